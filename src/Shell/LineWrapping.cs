using System.Text.RegularExpressions;

namespace Ocf.Cli;

/// <summary>
/// Breaks long lines at words, with a hanging indent. A command stays whole, so that it can be copied.
/// </summary>
internal static partial class LineWrapping
{
    public const int DefaultColumns = 80;

    private const int HangingIndent = 2;

    public static IEnumerable<string> Wrap(string text, int columns) =>
        text.Split('\n').SelectMany(line => WrapLine(line, columns));

    /// <summary>
    /// Counts the screen rows that the wrapped text fills, including the extra rows of lines that are still too long.
    /// </summary>
    public static int CountRows(string text, int columns) =>
        Wrap(text, columns).Sum(line => Math.Max(1, (VisibleWidth(line) + columns - 1) / columns));

    private static List<string> WrapLine(string line, int columns)
    {
        if (VisibleWidth(line) <= columns || UnwrappableLinePattern().IsMatch(line)) return [line];
        var prefix = PrefixPattern().Match(line);
        var prefixWidth = VisibleWidth(prefix.Value);
        // Leave the line whole if its prefix leaves little room for words, as in the last column of a wide table.
        if (prefixWidth > columns / 2) return [line];
        var indent = new string(' ', prefix.Groups["aligned"].Success ? prefixWidth : prefixWidth + HangingIndent);
        var lines = new List<string>();
        var current = prefix.Value;
        var separator = "";
        foreach (Match word in WordPattern().Matches(line, prefix.Length))
        {
            if (separator != "" && VisibleWidth(current + separator + word.Value) > columns)
            {
                lines.Add(current);
                current = indent + word.Value;
            }
            else
            {
                current += separator + word.Value;
            }

            separator = " ";
        }

        return [.. lines, current];
    }

    /// <summary>Returns the number of visible characters, which excludes colour escape sequences.</summary>
    private static int VisibleWidth(string text) =>
        text.Contains('\e') ? ColourEscapePattern().Replace(text, "").Length : text.Length;

    /// <summary>
    /// Matches lines that are never wrapped: one with tabs, a quoted line of a file or the marker below it, a command,
    /// or a shell comment.
    /// </summary>
    [GeneratedRegex(@"\t|^ +\d* \| |^ *(?:sudo|ocf|pcs|crm|systemctl|#) ")]
    private static partial Regex UnwrappableLinePattern();

    /// <summary>
    /// Matches the prefix before a line's words: all columns of a table but the last, a bullet or number, or an indent.
    /// The group <c>aligned</c> is set for the first two, whose continuation lines start right below the words.
    /// </summary>
    [GeneratedRegex(@"^(?:(?<aligned>.*\S {2,}| *(?:[*-]|\d+\.) )| *)")]
    private static partial Regex PrefixPattern();

    /// <summary>
    /// Matches text that must stay on one line: a command in quotes, a command that follows a colon and ends its
    /// clause, or else a single word.
    /// </summary>
    [GeneratedRegex(@"\(?'(?:ocf|pcs|crm|systemctl) [^']*'\S*|(?<=: )(?:ocf|systemctl) [^;]*;?|[^ ]+")]
    private static partial Regex WordPattern();

    [GeneratedRegex(@"\e\[\d+m")]
    private static partial Regex ColourEscapePattern();
}
