using System.Text;
using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// Splits crm shell text into statements. The text may have been pasted from a terminal or a web page, so the lexer
/// tolerates prompts, colours, no-break spaces, doubled line breaks, and backslashes that were lost or are followed by
/// blanks.
/// </summary>
/// <param name="firstLineNumber">The line number at which the text begins in its file.</param>
internal sealed partial class CrmLexer(string text, int firstLineNumber = 1)
{
    private readonly string[] _lines = PastedText.SplitLines(text);

    // The reading position: the index of the current line, and the index of the next character in that line.
    private int _lineIndex;
    private int _position;

    /// <summary>The lines without their prompts, used to detect the format.</summary>
    public IEnumerable<string> LinesWithoutPrompts => _lines.Select(line => line[PromptPattern().Match(line).Length..]);

    private ReadOnlySpan<char> RestOfLine => _lines[_lineIndex].AsSpan(_position);

    /// <summary>Whether only a backslash and blanks remain, so that the statement continues on the next line.</summary>
    private bool IsAtContinuation => RestOfLine is ['\\', .. var blanks] && blanks.IsWhiteSpace();

    public IEnumerable<CibStatement> ReadStatements()
    {
        var words = new List<CibWord>(); // The words of the statement that is being collected.
        var isContinued = false; // Whether the previous line with content ended with a backslash.
        for (_lineIndex = 0; _lineIndex < _lines.Length; _lineIndex++)
        {
            var promptPattern = isContinued ? SecondaryPromptPattern() : PromptPattern();
            _position = promptPattern.Match(_lines[_lineIndex]).Length;
            if (RestOfLine.IsWhiteSpace()) continue;
            if (!isContinued && IgnoredLinePattern().IsMatch(RestOfLine)) continue;

            // A line such as "params ip=..." continues the statement even if the backslash before it was lost.
            var continuesStatement = isContinued || ContinuationClausePattern().IsMatch(RestOfLine);
            if (!continuesStatement && words.Count > 0)
            {
                yield return new CibStatement(words);
                words = [];
            }

            isContinued = ReadLine(words);
        }

        if (words.Count == 0) yield break;
        if (isContinued) throw words[^1].CreateFault("the text ends with a backslash, so its end is missing");
        yield return new CibStatement(words);
    }

    /// <summary>
    /// Adds the words of the current line to the list. Returns whether the line ends with a backslash.
    /// </summary>
    private bool ReadLine(List<CibWord> words)
    {
        while (true)
        {
            var blankCount = RestOfLine.Length - RestOfLine.TrimStart().Length;
            _position += blankCount;
            // '#' begins a comment only before a blank or the end of the line, so that #uname stays a word.
            var isAtComment = RestOfLine is ['#'] or ['#', ' ' or '\t', ..];
            var hasNoMoreWords = RestOfLine.IsEmpty || isAtComment || IsAtContinuation;
            if (hasNoMoreWords) return RestOfLine.TrimEnd() is [.., '\\'];
            var isXmlStatement = words is [{ Text: "xml" }, ..];
            words.Add(isXmlStatement ? ReadRestOfLine() : ReadWord());
        }
    }

    /// <summary>Reads the rest of the line as one word, because the quotes in XML must be kept.</summary>
    private CibWord ReadRestOfLine()
    {
        var word = new CibWord(
            RestOfLine.TrimEnd().TrimEnd('\\').ToString(), _lineIndex + firstLineNumber, _position + 1,
            UnquotedLength: 0);
        // Advance by at least one character. The word is empty if only backslashes remain, and the caller would then
        // loop forever.
        _position += Math.Max(1, word.Text.Length);
        return word;
    }

    /// <summary>Reads up to the next blank outside quotes, and removes the quotes and escapes.</summary>
    private CibWord ReadWord()
    {
        var word = new StringBuilder();
        var line = _lineIndex + firstLineNumber;
        var column = _position + 1;
        // The number of characters before the first quote. It keeps the maximum value if the word has no quote.
        var unquotedPrefixLength = int.MaxValue;
        while (RestOfLine is [var next, ..] && !char.IsWhiteSpace(next) && !IsAtContinuation)
        {
            _position++;
            if (PastedText.IsTypographic(next))
                throw new CibFault(
                    _lineIndex + firstLineNumber, _position, "this is a typographic quote or dash; write a plain one");
            if (next is '"' or '\'')
            {
                unquotedPrefixLength = Math.Min(unquotedPrefixLength, word.Length);
                ReadQuoted(word, next);
            }
            else
            {
                var isEscape = next == '\\' && RestOfLine is [' ' or '"' or '\'', ..];
                word.Append(isEscape ? ReadChar() : next);
            }
        }

        return new CibWord(word.ToString(), line, column, unquotedPrefixLength);
    }

    private char ReadChar() => _lines[_lineIndex][_position++];

    /// <summary>Appends the text up to the closing quote. The opening quote has been consumed already.</summary>
    private void ReadQuoted(StringBuilder word, char quote)
    {
        var line = _lineIndex + firstLineNumber;
        var column = _position;
        while (RestOfLine is [var next, ..])
        {
            if (IsAtContinuation && _lineIndex + 1 < _lines.Length)
            {
                // A backslash at the end of the line continues the quoted text on the next line.
                _lineIndex++;
                _position = 0;
                continue;
            }

            _position++;
            if (next == quote) return;
            var isEscape = quote == '"' && next == '\\' && RestOfLine is ['"' or '\\', ..];
            word.Append(isEscape ? ReadChar() : next);
        }

        throw new CibFault(line, column, "this quote is not closed in its line");
    }

    /// <summary>
    /// Matches a prompt, such as <c>[root@ash ~]# crm configure</c>, <c>ash:~ #</c> or <c>crm(live)configure#</c>.
    /// </summary>
    [GeneratedRegex(
        @"^\s*((crm\([^)]*\)\w*#|" + PastedText.Prompt + @")(\s+|$))?"
        + @"((sudo\s+)?crm(\s+conf\w*)?(\s+|$))?")]
    private static partial Regex PromptPattern();

    /// <summary>Matches the prompt that a terminal shows on a continuation line.</summary>
    [GeneratedRegex(@"^\s*>(\s|$)")]
    private static partial Regex SecondaryPromptPattern();

    /// <summary>Comments, code fences, and commands and messages of the shell that configure nothing.</summary>
    [GeneratedRegex(
        @"^(#(?!uname )|```|(INFO|WARNING): |show(\s|$)|((cd )?configure|commit|verify|exit|quit|bye)\s*$)")]
    private static partial Regex IgnoredLinePattern();

    /// <summary>Matches the start of a line that can only be the continuation of a statement.</summary>
    [GeneratedRegex(@"^((params|meta|op(erations|_params|_meta)?|utilization|attributes|rule|to)\s|[$\w.-]+=|<)")]
    private static partial Regex ContinuationClausePattern();
}
