using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// Translates a call of cibadmin(8) in a script. A call that creates an object becomes the equivalent <c>xml</c>
/// statement of the crm shell.
/// </summary>
internal static partial class CibadminCommand
{
    /// <summary>Whether the script calls cibadmin, outside a comment, to create an object from inline XML.</summary>
    public static bool OccursIn(string text) => CreateCallPattern().IsMatch(text);

    public static bool IsQuery(List<CibWord> words) => words.Exists(word => word.IsKeyword("--query", "-Q", "-Ql"));

    /// <summary>Converts a <c>cibadmin --create</c> call into an <c>xml</c> statement.</summary>
    /// <param name="hereDocument">The here-document on its standard input.</param>
    /// <exception cref="CibFault">The command does something else, or its XML is in another file.</exception>
    public static CibStatement ToStatement(List<CibWord> words, CibWord? hereDocument)
    {
        var xml = FindXml(words, hereDocument);
        if (xml is null || !words.Exists(word => word.IsKeyword("--create", "-C")))
            throw words[0].CreateFault(
                "of cibadmin, Ocf reads only --create with --xml-text or a here-document; use the output of "
                + "'cibadmin --query' instead");
        var lines =
            from line in PastedText.SplitLines(xml.Text).Index()
            where !string.IsNullOrWhiteSpace(line.Item)
            select new CibWord(line.Item.Trim(), xml.Line + line.Index, Column: 1, UnquotedLength: 0);
        return new CibStatement([words[0].WithText("xml"), .. lines]);
    }

    /// <summary>Returns the XML that the call passes on standard input or as an argument, or null.</summary>
    private static CibWord? FindXml(List<CibWord> words, CibWord? hereDocument)
    {
        if (words.Exists(word => word.IsKeyword("--xml-pipe", "-p"))) return hereDocument;
        if (words.Find(word => word.Name == "--xml-text" && word.IsPair) is { } pair) return pair.WithText(pair.Value);
        return words.SkipWhile(word => !word.IsKeyword("--xml-text", "-X")).ElementAtOrDefault(1);
    }

    /// <summary>Matches an uncommented line with cibadmin, its create option, and an option for inline XML.</summary>
    [GeneratedRegex(
        @"^(?![ \t]*#)(?=.*\bcibadmin )(?=.* (--create|-C)\b).* (--xml-pipe|--xml-text|-p|-X)\b",
        RegexOptions.Multiline)]
    private static partial Regex CreateCallPattern();
}
