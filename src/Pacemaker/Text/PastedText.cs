using System.Text.RegularExpressions;
using System.Xml;

namespace Ocf.Pacemaker;

/// <summary>
/// Removes what a terminal or a web page adds to copied text, such as prompts and colours. Line numbers are preserved.
/// </summary>
internal static partial class PastedText
{
    /// <summary>
    /// The pattern of a shell prompt, such as <c>[root@ash ~]#</c>, <c>root@ash:/etc$</c>, <c>ash:~ #</c> or
    /// <c>ash#</c>.
    /// </summary>
    public const string Prompt =
        @"((\[[^\]\n]{1,200}\] ?|[\w.@-]+:[~/]\S* ?|[\w.-]+@[\w.-]+ \S+ ?)[#$>%]|[\w.@-]+[#$]|root #|\$)";

    /// <summary>Splits the text into lines, without terminal escape sequences and byte order marks.</summary>
    public static string[] SplitLines(string text) =>
        EscapeSequencePattern().Replace(text, "").Split(["\r\n", "\n", "\r"], StringSplitOptions.None);

    /// <summary>
    /// Blanks the lines that have a prompt, and replaces non-breaking spaces. This is for command output, in which the
    /// lines with a prompt carry no information.
    /// </summary>
    public static string WithoutPrompts(string text) =>
        string.Join(
            '\n',
            SplitLines(text).Select(line => PromptLinePattern().IsMatch(line) ? "" : line.Replace('\u00a0', ' ')));

    /// <summary>
    /// Removes the prompts and comment lines around an XML document. Any other text stays, so that it is reported.
    /// </summary>
    public static string ExtractXml(string text)
    {
        if (FindXmlStart(text) is not { } start) return text;
        var xml = text[start..FindXmlEnd(text, start)];
        if (start == 0) return xml;
        // Whitespace replaces the text before the XML, so that positions stay the same. The XML declaration is then
        // removed, because it is legal only at the very beginning.
        var before = SplitLines(text[..start]);
        var padding = new string('\n', before.Length - 1) + new string(' ', before[^1].Length);
        return padding + XmlDeclarationPattern().Replace(xml, "");
    }

    /// <summary>Checks that XML can hold every character of the lines.</summary>
    /// <exception cref="CibFault">It cannot hold one. The exception has the line and column.</exception>
    public static void CheckCharacters(string[] lines)
    {
        foreach (var (index, line) in lines.Index())
        {
            for (var column = 0; column < line.Length; column++)
            {
                // A surrogate pair is one valid character, so skip its second half.
                if (char.IsSurrogatePair(line, column)) column++;
                else if (!XmlConvert.IsXmlChar(line[column]))
                    throw new CibFault(index + 1, column + 1, "this is a control character; remove it");
            }
        }
    }

    /// <summary>Whether it is a curly quote, a double prime or an en dash, which web pages substitute.</summary>
    public static bool IsTypographic(char character) =>
        character is '\u201C' or '\u201D' or '\u2018' or '\u2019' or '\u2033' or '\u2013';

    /// <summary>
    /// Returns the index of the first tag. Returns null if anything but prompts and comments precedes it.
    /// </summary>
    private static int? FindXmlStart(string text)
    {
        for (var start = 0; start < text.Length;)
        {
            var length = text.AsSpan(start).IndexOfAny('\r', '\n');
            var line = length < 0 ? text[start..] : text.Substring(start, length);
            if (EscapeSequencePattern().Replace(line, "").AsSpan().TrimStart() is ['<', ..])
                return start + line.IndexOf('<');
            if (!HasOnlyPromptsAndComments(line)) return null;
            start += line.Length + 1;
        }

        return null;
    }

    /// <summary>
    /// Returns where the XML ends. If only prompts and comments follow the last tag, even on that tag's line, this is
    /// the index after the tag. Otherwise it is the length of the text, so that the XML parser reports what follows.
    /// </summary>
    private static int FindXmlEnd(string text, int start)
    {
        // Walk backwards over the trailing lines of prompts and comments, which may themselves contain '<' or '>'.
        var end = text.Length;
        while (true)
        {
            var lineStart = Math.Max(start, text.AsSpan(0, end).LastIndexOfAny('\r', '\n') + 1);
            var line = text[lineStart..end];

            // The last line of an XML comment may begin with '#', but belongs to the document.
            var endsXmlComment = line.Contains("-->", StringComparison.Ordinal);
            if (lineStart == start || endsXmlComment || !HasOnlyPromptsAndComments(line)) break;
            end = lineStart - 1;
        }

        // The XML's last tag is the last one before those lines. tagEnd is zero if that tag is not closed.
        var lastTagStart = text.AsSpan(0, end).LastIndexOf('<');
        var tagEnd = text.IndexOf('>', lastTagStart) + 1;
        var hasTrailingPrompts =
            tagEnd > 0 && !text.AsSpan(tagEnd).IsWhiteSpace() && HasOnlyPromptsAndComments(text[tagEnd..]);
        return hasTrailingPrompts ? tagEnd : text.Length;
    }

    private static bool HasOnlyPromptsAndComments(string text) =>
        WithoutPrompts(text).Split('\n').All(line => line.Trim() is "" or ['#', ..]);

    /// <summary>Matches a terminal's code for a colour or a character set, or a byte order mark.</summary>
    [GeneratedRegex(@"\e(\[[0-9;?]*[A-Za-z]|\(B)|\x0f|\uFEFF")]
    private static partial Regex EscapeSequencePattern();

    /// <summary>Matches a line that begins with a prompt, or with the fence of a Markdown code block.</summary>
    [GeneratedRegex(@"^\s*(```|" + Prompt + @"(\s|$))")]
    private static partial Regex PromptLinePattern();

    [GeneratedRegex(@"\A<\?xml [^>\n]*>")]
    private static partial Regex XmlDeclarationPattern();
}
