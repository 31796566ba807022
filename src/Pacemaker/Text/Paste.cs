using System.Text.RegularExpressions;
using System.Xml;

namespace Ocf.Pacemaker;

/// <summary>What a terminal or a web page adds to a copied file. Removing it keeps the numbers of the lines.</summary>
internal static partial class Paste
{
    /// <summary>Such as <c>[root@ash ~]#</c>, <c>root@ash:/etc$</c>, <c>ash:~ #</c> or <c>ash#</c>.</summary>
    public const string Prompt =
        @"((\[[^\]\n]{1,200}\] ?|[\w.@-]+:[~/]\S* ?|[\w.-]+@[\w.-]+ \S+ ?)[#$>%]|[\w.@-]+[#$]|\$)";

    public static string[] Lines(string text) =>
        Colour().Replace(text, "").Split(["\r\n", "\n", "\r"], StringSplitOptions.None);

    /// <summary>For the output of a command, where a line with a prompt says nothing.</summary>
    public static string WithoutPrompts(string text) =>
        string.Join('\n', Lines(text).Select(line => PromptLine().IsMatch(line) ? "" : line.Replace('\u00a0', ' ')));

    /// <summary>The XML alone. Text that is no prompt stays, and is reported.</summary>
    public static string Xml(string text)
    {
        var (start, end) = (text.IndexOf('<'), text.LastIndexOf('<'));
        if (start < 0 || !IsNoise(text[..start])) return text;
        end = text.IndexOf('>', end) + 1;
        if (end == 0 || text.AsSpan(end).IsWhiteSpace() || !IsNoise(text[end..])) end = text.Length;
        if (start == 0) return text[..end];
        // A declaration is legal only at the very beginning.
        var (before, xml) = (Lines(text[..start]), text[start..end]);
        return new string('\n', before.Length - 1) + new string(' ', before[^1].Length)
            + Declaration().Replace(xml, "");

        static bool IsNoise(string part) => WithoutPrompts(part).Split('\n').All(it => it.Trim() is "" or ['#', ..]);
    }

    /// <exception cref="CibFault">XML cannot hold one of the characters.</exception>
    public static void CheckCharacters(string[] lines)
    {
        foreach (var (index, line) in lines.Index())
            for (var at = 0; at < line.Length; at++)
                if (char.IsSurrogatePair(line, at)) at++;
                else if (!XmlConvert.IsXmlChar(line[at]) || line[at] == '\uFFFD')
                    throw new CibFault(index + 1, at + 1, "this is a control character, or not UTF-8; remove it");
    }

    public static bool IsTypographic(char sign) =>
        sign is '\u201C' or '\u201D' or '\u2018' or '\u2019' or '\u2033' or '\u2013';

    [GeneratedRegex(@"\e(\[[0-9;?]*[A-Za-z]|\(B)|\x0f|\uFEFF")]
    private static partial Regex Colour();

    [GeneratedRegex(@"^\s*(```|" + Prompt + @"(\s|$))")]
    private static partial Regex PromptLine();

    [GeneratedRegex(@"\A<\?xml [^>\n]*>")]
    private static partial Regex Declaration();
}
