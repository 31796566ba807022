using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// Rejoins the lines that pcs has wrapped on a terminal. pcs wraps at a blank, which it drops, after a hyphen, or
/// inside a word that is too long for a line. A continuation is indented by four more columns, whereas a child line is
/// indented by two. pcs quotes any value with a blank or '=', so only inside quotes can it be unclear whether a break
/// replaced a blank.
/// </summary>
/// <remarks>
/// A "part" is a physical line of the text, and a logical line consists of one or more parts. The text is processed in
/// two passes. The first groups the parts into logical lines, mainly by their indentation. The second joins the parts
/// of each line, and decides for every break whether pcs dropped a blank there.
/// </remarks>
internal static partial class PcsWrapping
{
    private const int MaxLength = 64 << 10;
    private const int ChildIndent = 2;
    private const int ContinuationIndent = 4;

    /// <summary>The number of physical lines after which an unclosed parenthesis no longer continues a line.</summary>
    private const int MaxUnfinishedParts = MaxLength / 64;

    private const string Remedy = "print it through a pipe, as in 'pcs config | cat', or use 'pcs cluster cib'";

    /// <summary>Returns the logical lines of the text. The column of each line is its indentation.</summary>
    /// <exception cref="CibFault">A value could be read in two ways, and neither is much likelier.</exception>
    public static List<CibWord> Join(string text, Action<CibWord, string> reportAssumption)
    {
        // The physical parts of each logical line.
        var lines = new List<List<CibWord>>();
        // The columns of the current logical line and its ancestors.
        var indents = new Stack<int>();
        foreach (var (index, line) in PastedText.WithoutPrompts(text).Split('\n').Index())
        {
            // Columns count from 1. A CibWord is a text with its position, and here holds a whole physical line.
            var column = line.Length - line.TrimStart().Length + 1;
            var part = new CibWord(line.Trim(), index + 1, column, UnquotedLength: int.MaxValue);
            var isContinuation = lines is [.., [var first, ..]] && IsIndentedAsContinuation(part, first, indents);
            if (!isContinuation && IgnoredLinePattern().IsMatch(part.Text)) continue;
            // Older releases wrap before or inside an id in parentheses, without indenting the continuation.
            var continuesParentheses = !isContinuation && lines is [.., var last]
                && (part.Text[0] == '(' || EndsInUnclosedId(last));
            if (isContinuation || continuesParentheses)
            {
                lines[^1].Add(part);
                continue;
            }

            lines.Add([part]);
            while (indents.TryPeek(out var outer) && outer >= part.Column) indents.Pop();
            indents.Push(part.Column);
        }

        // The terminal's width is estimated from the longest part of a wrapped line.
        var width = lines.Where(parts => parts.Count > 1)
            .SelectMany(parts => parts)
            .Select(EndColumn)
            .DefaultIfEmpty()
            .Max();
        return lines.ConvertAll(parts => Validate(Join(parts, width, reportAssumption)));
    }

    /// <summary>
    /// Whether a physical line is indented as a continuation of the line that begins with <paramref name="first"/>.
    /// That line must itself be two columns deeper than its parent. Otherwise the text is not indented in steps of two,
    /// and four more columns could also mean a child line.
    /// </summary>
    private static bool IsIndentedAsContinuation(CibWord part, CibWord first, Stack<int> indents)
    {
        if (part.Text == "" || part.Column != first.Column + ContinuationIndent) return false;
        // The top of the stack is the column of that line itself, and the next entry is the column of its parent.
        return indents.Count > 1 && indents.ElementAt(1) == first.Column - ChildIndent;
    }

    private static int EndColumn(CibWord part) => part.Column - 1 + part.Text.Length;

    /// <summary>
    /// Whether the line ends inside an id. Older releases wrap before and inside an id, without extra indentation.
    /// </summary>
    private static bool EndsInUnclosedId(List<CibWord> parts)
    {
        var lastWithParenthesis = parts.FindLast(part => part.Text.AsSpan().ContainsAny('(', ')'));
        return lastWithParenthesis is not null
            && UnclosedIdPattern().IsMatch(lastWithParenthesis.Text)
            && parts.Count < MaxUnfinishedParts;
    }

    private static CibWord Validate(CibWord line)
    {
        if (line.Text.Length > MaxLength) throw line.CreateFault("a line may have 64 KiB");
        if (line.Text.Any(PastedText.IsTypographic) && !line.Text.StartsWith("Description:", StringComparison.Ordinal))
            throw line.CreateFault("this line has a typographic quote or dash; write a plain one");
        return line;
    }

    /// <summary>Joins the parts of one logical line. <paramref name="width"/> is the terminal's width.</summary>
    private static CibWord Join(List<CibWord> parts, int width, Action<CibWord, string> reportAssumption)
    {
        var joined = parts[0];
        foreach (var (before, continuation) in parts.Zip(parts.Skip(1)))
        {
            // The break is inside a quoted value if the text so far has opened a quote and not closed it.
            var isQuoted = joined.Text.Count('"') % 2 == 1 && joined.Text.Contains("=\"", StringComparison.Ordinal);
            var needsBlank = isQuoted
                ? BreakReplacedBlankInValue(parts, before, continuation, width, reportAssumption)
                : BreakReplacedBlank(joined.Text, continuation.Text);
            joined = Validate(joined.WithText(joined.Text + (needsBlank ? " " : "") + continuation.Text));
        }

        return joined;
    }

    /// <summary>
    /// Whether a line break outside quotes replaced a blank. There, a blank occurs only before a pair, an id, a name or
    /// the words of a sentence.
    /// </summary>
    private static bool BreakReplacedBlank(string before, string continuation)
    {
        // pcs breaks after a hyphen without dropping anything.
        if (before[^1] == '-') return false;
        var beginsIdOrPair = continuation[0] == '(' || PairPattern().IsMatch(continuation);
        // Any other text after an unquoted value or an id is the rest of that word.
        return beginsIdOrPair || !EndsInValueOrIdPattern().IsMatch(before);
    }

    /// <summary>
    /// Whether a line break inside a quoted value replaced a blank. If that is uncertain, it reports an assumption or
    /// throws.
    /// </summary>
    private static bool BreakReplacedBlankInValue(
        List<CibWord> parts, CibWord before, CibWord continuation, int width, Action<CibWord, string> reportAssumption)
    {
        // Whether the break follows a hyphen between two letters, where pcs breaks without dropping a blank.
        var isAtHyphen = BreakAfterHyphenPattern().IsMatch($"{before.Text}\n{continuation.Text}");

        // pcs breaks inside a word only at the end of a full line, and only if the word fits on no line. That word
        // would be the last one before the break, joined with the first one after it.
        var lastWordLength = before.Text.Length - before.Text.LastIndexOf(' ') - 1;
        var joinedWordLength = lastWordLength + continuation.Text.Split(' ')[0].Length;
        var continuationWidth = width - continuation.Column + 1;
        var mayBeInsideWord = EndColumn(before) >= width && joinedWordLength > continuationWidth;

        // If nothing else explains the break, it replaced a blank.
        if (!isAtHyphen && !mayBeInsideWord && before.Text[^1] != '-') return true;

        // Both readings are possible. "No blank" is much likelier at a hyphen between letters, because few words end in
        // a hyphen. It is also likelier in a value without any other blank, whose only blank would have to fall exactly
        // on the break. In the remaining case, refuse to guess.
        var value = string.Concat(parts.Select(part => part.Text)).Split('"', 2)[1];
        if (!isAtHyphen && value.Contains(' '))
            throw continuation.CreateFault($"pcs has wrapped this value, and may have dropped a blank here; {Remedy}");

        // But pcs quotes a value only if it has a blank or '='. If neither is visible and there is only this one break,
        // then the break was the blank.
        if (!value.AsSpan().ContainsAny(' ', '=') && parts.Count == 2) return true;
        reportAssumption(
            continuation, $"pcs has wrapped this value, which is assumed to have no blank here; to be sure, {Remedy}");
        return false;
    }

    /// <summary>Matches a line without configuration: empty, a comment, a command, a notice or a warning.</summary>
    [GeneratedRegex(@"^($|#|(sudo )?pcs |No \w+ (set|defined)$|(Deprecation )?Warning: )")]
    private static partial Regex IgnoredLinePattern();

    /// <summary>Matches <c>(id:</c> or <c>(class=</c> whose closing parenthesis is missing.</summary>
    [GeneratedRegex(@"\((id:|class=)[^()]*$")]
    private static partial Regex UnclosedIdPattern();

    /// <summary>Matches text that begins with <c>NAME=</c>.</summary>
    [GeneratedRegex(@"^[\w.#-]+=")]
    private static partial Regex PairPattern();

    /// <summary>
    /// Matches a line that ends in an unquoted value, or is <c>LABEL: WORD</c>. A description is prose, and is neither.
    /// </summary>
    [GeneratedRegex(@"^(?!Description:)(.*=[^\s""]*|[\w -]+: \S+)$")]
    private static partial Regex EndsInValueOrIdPattern();

    [GeneratedRegex(@"\p{L}-\n\p{L}")]
    private static partial Regex BreakAfterHyphenPattern();
}
