using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// Rejoins the lines that pcs has wrapped on a terminal. pcs wraps at a blank, which it drops, after a hyphen, or
/// inside a word that is too long for a line. A continuation is indented by four more columns, whereas a child line is
/// indented by two. pcs quotes any value with a blank or '=', so only inside quotes can it be unclear whether a break
/// replaced a blank.
/// </summary>
internal static partial class PcsWrapping
{
    private const int MaxLength = 64 << 10;
    private const int ChildIndent = 2;
    private const int RestIndent = 4;

    /// <summary>The number of physical lines after which an unclosed parenthesis no longer continues a line.</summary>
    private const int MaxUnfinishedParts = MaxLength / 64;

    private const string Remedy = "print it through a pipe, as in 'pcs config | cat', or use 'pcs cluster cib'";

    /// <summary>Returns the logical lines of the text. The column of each line is its indentation.</summary>
    /// <exception cref="CibFault">A value could be read in two ways, and neither is much likelier.</exception>
    public static List<CibWord> Join(string text, Action<CibWord, string> assume)
    {
        // The physical parts of each logical line.
        var lines = new List<List<CibWord>>();
        // The columns of the current logical line and its ancestors.
        var indents = new Stack<int>();
        foreach (var (index, line) in Paste.WithoutPrompts(text).Split('\n').Index())
        {
            var column = line.Length - line.TrimStart().Length + 1;
            var word = new CibWord(line.Trim(), index + 1, column, Unquoted: int.MaxValue);
            var isRest = lines is [.., [var first, ..]] && IsIndentedAsContinuation(word, first, indents);
            if (!isRest && Noise().IsMatch(word.Text)) continue;
            var continuesParentheses = !isRest && lines is [.., var last]
                && (word.Text[0] == '(' || IsUnfinished(last));
            if (isRest || continuesParentheses)
            {
                lines[^1].Add(word);
                continue;
            }

            lines.Add([word]);
            while (indents.TryPeek(out var outer) && outer >= word.Column) indents.Pop();
            indents.Push(word.Column);
        }

        // The terminal's width is estimated from the longest part of a wrapped line.
        var width = lines.Where(parts => parts.Count > 1)
            .SelectMany(parts => parts)
            .Select(EndOf)
            .DefaultIfEmpty()
            .Max();
        return lines.ConvertAll(parts => Checked(Join(parts, width, assume)));
    }

    /// <summary>
    /// Whether a physical line is indented as a continuation of the line that begins with <paramref name="first"/>.
    /// That line must itself be indented by two columns, or else four columns could also be the step to a child.
    /// </summary>
    private static bool IsIndentedAsContinuation(CibWord part, CibWord first, Stack<int> indents)
    {
        if (part.Text == "" || part.Column != first.Column + RestIndent) return false;
        return indents.Count > 1 && indents.ElementAt(1) == first.Column - ChildIndent;
    }

    private static int EndOf(CibWord part) => part.Column - 1 + part.Text.Length;

    /// <summary>
    /// Whether the line ends inside an id. Older releases wrap before and inside an id, without extra indentation.
    /// </summary>
    private static bool IsUnfinished(List<CibWord> parts) =>
        parts.FindLast(part => part.Text.AsSpan().ContainsAny('(', ')')) is { } last && Unfinished().IsMatch(last.Text)
        && parts.Count < MaxUnfinishedParts;

    private static CibWord Checked(CibWord line)
    {
        if (line.Text.Length > MaxLength) throw line.Fault("a line may have 64 KiB");
        if (line.Text.Any(Paste.IsTypographic) && !line.Text.StartsWith("Description:", StringComparison.Ordinal))
            throw line.Fault("this line has a typographic quote or dash; write a plain one");
        return line;
    }

    private static CibWord Join(List<CibWord> parts, int width, Action<CibWord, string> assume)
    {
        var whole = parts[0];
        foreach (var (before, rest) in parts.Zip(parts.Skip(1)))
        {
            var isQuoted = whole.Text.Count('"') % 2 == 1 && whole.Text.Contains("=\"", StringComparison.Ordinal);
            var isBlank =
                isQuoted ? IsBlankInValue(parts, before, rest, width, assume) : IsBlank(whole.Text, rest.Text);
            whole = Checked(whole.With(whole.Text + (isBlank ? " " : "") + rest.Text));
        }

        return whole;
    }

    /// <summary>
    /// Whether a line break outside quotes replaced a blank. There, a blank occurs only before a pair, an id, a name or
    /// the words of a sentence.
    /// </summary>
    private static bool IsBlank(string before, string rest) => before[^1] != '-'
        && (rest[0] == '(' || Pair().IsMatch(rest) || !EndsInValueOrId().IsMatch(before));

    /// <summary>
    /// Whether a line break inside a quoted value replaced a blank. If that is uncertain, it reports an assumption or
    /// throws.
    /// </summary>
    private static bool IsBlankInValue(
        List<CibWord> parts, CibWord before, CibWord rest, int width, Action<CibWord, string> assume)
    {
        var isAtHyphen = AfterHyphen().IsMatch($"{before.Text}\n{rest.Text}");
        // The length of the word that results if the break replaced no blank.
        var word = before.Text.Length - before.Text.LastIndexOf(' ') - 1 + rest.Text.Split(' ')[0].Length;
        // pcs breaks inside a word only at the end of a full line, and only if the word fits on no line.
        var mayBeInsideWord = EndOf(before) >= width && word > width - rest.Column + 1;
        if (!isAtHyphen && !mayBeInsideWord && before.Text[^1] != '-') return true;
        // A word that ends in a hyphen is rare, and so is a blank in the very last column of a value that has no other.
        var value = string.Concat(parts.Select(part => part.Text)).Split('"', 2)[1];
        if (!isAtHyphen && value.Contains(' '))
            throw rest.Fault($"pcs has wrapped this value, and may have dropped a blank here; {Remedy}");
        // pcs quotes a value only if it has a blank or '='. Here neither is visible, so the only break was the blank.
        if (!value.AsSpan().ContainsAny(' ', '=') && parts.Count == 2) return true;
        assume(rest, $"pcs has wrapped this value, which is assumed to have no blank here; to be sure, {Remedy}");
        return false;
    }

    /// <summary>Matches a line without configuration: empty, a comment, a command, a notice or a warning.</summary>
    [GeneratedRegex(@"^($|#|(sudo )?pcs |No \w+ (set|defined)$|(Deprecation )?Warning: )")]
    private static partial Regex Noise();

    [GeneratedRegex(@"\((id:|class=)[^()]*$")]
    private static partial Regex Unfinished();

    [GeneratedRegex(@"^[\w.#-]+=")]
    private static partial Regex Pair();

    [GeneratedRegex(@"^(?!Description:)(.*=[^\s""]*|[\w -]+: \S+)$")]
    private static partial Regex EndsInValueOrId();

    [GeneratedRegex(@"\p{L}-\n\p{L}")]
    private static partial Regex AfterHyphen();
}
