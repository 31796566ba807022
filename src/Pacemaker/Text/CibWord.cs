using System.Xml;
using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// A word of a Pacemaker configuration in the syntax of crmsh or pcs, which the parsers translate into XML elements of
/// a CIB. It holds the text without quotes, and the word's position for error messages.
/// </summary>
/// <param name="UnquotedLength">
/// The number of characters before its first quote. It is at least the length of the text if the word had no quotes.
/// </param>
internal sealed record CibWord(string Text, int Line, int Column, int UnquotedLength)
{
    private const int MaxShownLength = 60;

    /// <summary>
    /// Whether the word is NAME=VALUE. If the '=' was inside or after quotes, the word counts as a pair only if NAME
    /// looks like an identifier: <c>"ip=10.0.0.1"</c> is a pair, and <c>"a b=c"</c> is not.
    /// </summary>
    public bool IsPair
    {
        get
        {
            var equalsIndex = Text.IndexOf('=');
            if (equalsIndex <= 0) return false;
            if (equalsIndex < UnquotedLength) return true;
            return Text[..equalsIndex].All(each => char.IsLetterOrDigit(each) || "-_.#".Contains(each));
        }
    }

    /// <summary>Whether it ends in a colon, as scores and some ids do.</summary>
    public bool IsLabel => !IsPair && Text is [_, .., ':'];

    /// <summary>The name of a pair, a label without its colon, or else the whole text.</summary>
    public string Name
    {
        get
        {
            if (IsPair) return Text[..Text.IndexOf('=')];
            return IsLabel ? Text[..^1] : Text;
        }
    }

    /// <summary>The text after the first '=', or the whole text if it has none.</summary>
    public string Value => Text[(Text.IndexOf('=') + 1)..];

    /// <summary>The word as shown in a message: shortened, and without its value, which may be a password.</summary>
    public string DisplayText
    {
        get
        {
            if (Name.Length > MaxShownLength) return $"'{Name[..(MaxShownLength - "...".Length)]}...'";
            return IsPair ? $"'{Name}=...'" : $"'{Text}'";
        }
    }

    /// <summary>
    /// Returns the word from which an element, or else its nearest ancestor, was created. If there is none, returns an
    /// empty word at the start of the text.
    /// </summary>
    public static CibWord FindSourceWord(XElement element) =>
        element.AncestorsAndSelf().Select(each => each.Annotation<CibWord>()).FirstOrDefault(word => word is not null)
        ?? new CibWord(Text: "", Line: 1, Column: 1, UnquotedLength: 0);

    /// <summary>Returns an unquoted word with another text at the same position.</summary>
    public CibWord WithText(string text) => new(text, Line, Column, int.MaxValue);

    /// <summary>Returns the part of this word from an offset on, as an unquoted word.</summary>
    public CibWord Slice(int start) => new(Text[start..], Line, Column + start, int.MaxValue);

    /// <summary>Whether it is one of the keywords. A quoted word is never a keyword.</summary>
    public bool IsKeyword(params ReadOnlySpan<string> keywords) =>
        UnquotedLength >= Text.Length && keywords.Contains(Text);

    /// <summary>Creates an element with this word as its source. Attributes whose value is null are left out.</summary>
    public XElement CreateElement(string name, params ReadOnlySpan<(string Name, string? Value)> attributes)
    {
        var element = new XElement(name);
        element.AddAnnotation(this);
        foreach (var (key, value) in attributes) element.SetAttributeValue(key, value);
        return element;
    }

    /// <summary>Sets this pair as an XML attribute. Throws if the name is invalid or has a different value.</summary>
    public void SetAsAttributeOn(XElement element)
    {
        // crmsh writes some attributes with a leading '$', as in $id=web.
        var name = Name.TrimStart('$');
        if (name is "" or "xmlns" || !XmlConvert.IsStartNCNameChar(name[0]) || !name.All(XmlConvert.IsNCNameChar))
            throw CreateFault($"{DisplayText} is not an option");
        if (element.Attribute(name) is { } existing && existing.Value != Value)
            throw CreateFault($"'{name}' has another value already; remove one");
        element.SetAttributeValue(name, Value);
    }

    /// <summary>Creates the exception for a mistake at the position of this word.</summary>
    public CibFault CreateFault(string message) => new(Line, Column, message);
}

/// <summary>A mistake in a text of crmsh or pcs.</summary>
internal sealed class CibFault(int line, int column, string message) : Exception($"{line}:{column}: {message}")
{
    /// <summary>The message without the line and column.</summary>
    public string Problem { get; } = message;

    /// <summary>
    /// If an id names no object of an acceptable kind, that id and those kinds. Null for any other mistake.
    /// </summary>
    public (string Id, string Kinds)? Missing { get; init; }
}
