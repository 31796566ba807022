using System.Xml;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>A word of crmsh or pcs without its quotes, and its place.</summary>
/// <param name="Unquoted">The number of characters before its first quote.</param>
internal sealed record CibWord(string Text, int Line, int Column, int Unquoted)
{
    /// <summary>Whether it is NAME=VALUE. A plain name may be in quotes too.</summary>
    public bool IsPair => Text.IndexOf('=') is > 0 and var sign
        && (sign < Unquoted || Text[..sign].All(each => char.IsLetterOrDigit(each) || "-_.#".Contains(each)));

    /// <summary>Whether it ends in a colon, as scores and some ids do.</summary>
    public bool IsLabel => !IsPair && Text is [_, .., ':'];

    public string Name => IsPair ? Text[..Text.IndexOf('=')] : IsLabel ? Text[..^1] : Text;

    public string Value => Text[(Text.IndexOf('=') + 1)..];

    /// <summary>The word as shown in a message: shortened, and without its value, which may be a password.</summary>
    public string Shown => Name.Length > 60 ? $"'{Name[..57]}...'" : IsPair ? $"'{Name}=...'" : $"'{Text}'";

    /// <summary>Returns the word from which an element, or else its nearest ancestor, was created.</summary>
    public static CibWord Of(XElement element) =>
        element.AncestorsAndSelf().Select(each => each.Annotation<CibWord>()).FirstOrDefault(word => word is not null)
        ?? new CibWord(Text: "", Line: 1, Column: 1, Unquoted: 0);

    /// <summary>Another text at the same place.</summary>
    public CibWord With(string text) => new(text, Line, Column, int.MaxValue);

    public CibWord From(int start) => new(Text[start..], Line, Column + start, int.MaxValue);

    public bool Is(params ReadOnlySpan<string> keywords) => Unquoted >= Text.Length && keywords.Contains(Text);

    /// <summary>An element that remembers this place. Attributes without a value are left out.</summary>
    public XElement Element(string name, params ReadOnlySpan<(string Name, string? Value)> attributes)
    {
        var element = new XElement(name);
        element.AddAnnotation(this);
        foreach (var (key, value) in attributes) element.SetAttributeValue(key, value);
        return element;
    }

    /// <summary>Makes this pair an XML attribute.</summary>
    public void SetOn(XElement element)
    {
        var name = Name.TrimStart('$');
        if (name is "" or "xmlns" || !XmlConvert.IsStartNCNameChar(name[0]) || !name.All(XmlConvert.IsNCNameChar))
            throw Fault($"{Shown} is not an option");
        if (element.Attribute(name) is { } known && known.Value != Value)
            throw Fault($"'{name}' has another value already; remove one");
        element.SetAttributeValue(name, Value);
    }

    public CibFault Fault(string message) => new(Line, Column, message);
}

/// <summary>A mistake in a text of crmsh or pcs.</summary>
internal sealed class CibFault(int line, int column, string message) : Exception($"{line}:{column}: {message}")
{
    public string Problem { get; } = message;

    /// <summary>
    /// If an id names no object of an acceptable kind, that id and those kinds. Null for any other mistake.
    /// </summary>
    public (string Id, string Kinds)? Missing { get; init; }
}
