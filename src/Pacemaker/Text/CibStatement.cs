using System.Xml.Linq;

namespace Ocf.Pacemaker;

/// <summary>
/// A cursor over the words of one crmsh or pcs statement. The first word is its keyword, and a parser consumes the
/// other words from left to right. Syntax errors are thrown as <see cref="CibFault"/>.
/// </summary>
internal sealed class CibStatement(IReadOnlyList<CibWord> words)
{
    /// <summary>The index of the next word to consume. It starts after the keyword.</summary>
    private int _next = 1;

    public CibWord Keyword => words[0];

    /// <summary>The next word, which is not consumed yet. Null at the end of the statement.</summary>
    public CibWord? Next => _next < words.Count ? words[_next] : null;

    /// <summary>
    /// Returns the statement that starts at the second word, which becomes its keyword. Returns this statement if it
    /// has only one word.
    /// </summary>
    public CibStatement SkipKeyword() => words.Count > 1 ? new([.. words.Skip(1)]) : this;

    /// <summary>Consumes and returns the next word if it matches. Otherwise returns null.</summary>
    public CibWord? TakeIf(Func<CibWord, bool> predicate) =>
        Next is { } word && predicate(word) ? words[_next++] : null;

    /// <summary>Consumes words as long as they match.</summary>
    public List<CibWord> TakeAll(Func<CibWord, bool> predicate)
    {
        var consumed = new List<CibWord>();
        while (TakeIf(predicate) is { } word) consumed.Add(word);
        return consumed;
    }

    public CibWord? TakeKeyword(params string[] keywords) => TakeIf(word => word.IsKeyword(keywords));

    /// <summary>
    /// Consumes all keywords of the phrase, or none of them. '|' separates alternative spellings of a keyword.
    /// </summary>
    public bool TakePhrase(string phrase)
    {
        var start = _next;
        if (phrase.Split(' ').All(keyword => TakeKeyword(keyword.Split('|')) is not null)) return true;
        _next = start;
        return false;
    }

    /// <summary>Consumes and returns the next word if it is a NAME=VALUE pair. Otherwise returns null.</summary>
    /// <param name="names">The acceptable names. If there are none, any pair is accepted.</param>
    public CibWord? TakePair(params string[] names) =>
        TakeIf(word => word.IsPair && (names.Length == 0 || names.Contains(word.Name)));

    /// <summary>Consumes and returns the next word if it ends in a colon. Otherwise returns null.</summary>
    public CibWord? TakeLabel() => TakeIf(word => word.IsLabel);

    /// <summary>Consumes any word. At the end it throws a fault that asks for <paramref name="expectation"/>.</summary>
    public CibWord Take(string expectation) => TakeIf(_ => true) ?? throw CreateSyntaxFault(expectation);

    /// <summary>Consumes a word that is not a pair, a label or empty. Throws if there is none.</summary>
    public CibWord TakeName(string expectation) =>
        TakeIf(word => word is { IsPair: false, IsLabel: false, Text: not "" }) ?? throw CreateSyntaxFault(expectation);

    /// <summary>Consumes the next word as an id, and creates the XML element with that name and id.</summary>
    public XElement BeginElement(string element) => Keyword.CreateElement(element, ("id", TakeName("an id").Text));

    /// <summary>Consumes pairs and sets them as XML attributes of the element. Returns the element.</summary>
    public XElement ParseOptions(XElement element, params string[] names)
    {
        while (TakePair(names) is { } pair) pair.SetAsAttributeOn(element);
        return element;
    }

    /// <summary>Consumes the next word, which must be one of the keywords.</summary>
    public CibWord Require(params string[] keywords) =>
        TakeKeyword(keywords) ?? throw CreateSyntaxFault($"'{string.Join("' or '", keywords)}'");

    public void RequireEnd()
    {
        if (Next is not null) throw CreateSyntaxFault($"the end of this {Keyword.Text}");
    }

    /// <summary>Creates the fault for a syntax error at the next word, or at the end of the statement.</summary>
    public CibFault CreateSyntaxFault(string expectation) => Next is { } word
        ? word.CreateFault($"expected {expectation}, not {word.DisplayText}")
        : words[^1].CreateFault($"expected {expectation} after {words[^1].DisplayText}");
}
