using System.Xml;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>A word of the crm shell without its quotes, and its place.</summary>
/// <param name="Unquoted">The number of characters before its first quote.</param>
internal sealed record CrmWord(string Text, int Line, int Column, int Unquoted)
{
    /// <summary>Whether it is NAME=VALUE. A plain name may be in quotes too.</summary>
    public bool IsPair => Text.IndexOf('=') is > 0 and var sign
        && (sign < Unquoted || Text[..sign].All(each => char.IsLetterOrDigit(each) || "-_.#".Contains(each)));

    /// <summary>Whether it ends in a colon, as scores and some ids do.</summary>
    public bool IsLabel => !IsPair && Text is [_, .., ':'];

    public string Name => IsPair ? Text[..Text.IndexOf('=')] : IsLabel ? Text[..^1] : Text;

    public string Value => Text[(Text.IndexOf('=') + 1)..];

    /// <summary>For a message: short, and without a value, which may be a password.</summary>
    public string Shown => Name.Length > 60 ? $"'{Name[..57]}...'" : IsPair ? $"'{Name}=...'" : $"'{Text}'";

    /// <summary>The word that an element, or the nearest one around it, was made of.</summary>
    public static CrmWord Of(XElement element) =>
        element.AncestorsAndSelf().Select(each => each.Annotation<CrmWord>()).FirstOrDefault(word => word is not null)
        ?? new CrmWord("", 1, 1, 0);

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

    public CrmFault Fault(string message) => new(Line, Column, message);
}

/// <summary>A mistake in the text of the crm shell.</summary>
internal sealed class CrmFault(int line, int column, string message) : Exception($"{line}:{column}: {message}");
