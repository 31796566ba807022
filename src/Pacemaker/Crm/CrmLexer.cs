using System.Text;
using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// Splits crm shell text into statements. The text may have been pasted from a terminal or a web page, so the lexer
/// tolerates prompts, colours, no-break spaces, doubled line breaks, and backslashes that were lost or are followed by
/// blanks.
/// </summary>
/// <param name="firstLine">The line number at which the text begins in its file.</param>
internal sealed partial class CrmLexer(string text, int firstLine = 1)
{
    private readonly string[] _lines = Paste.Lines(text);
    private int _line;
    private int _at;

    /// <summary>The lines without their prompts, used to detect the format.</summary>
    public IEnumerable<string> Commands => _lines.Select(line => line[Prompt().Match(line).Length..]);

    private ReadOnlySpan<char> Rest => _lines[_line].AsSpan(_at);

    /// <summary>Whether only a backslash and blanks remain, so that the statement continues on the next line.</summary>
    private bool IsAtContinuation => Rest is ['\\', .. var blanks] && blanks.IsWhiteSpace();

    public IEnumerable<CibStatement> Read()
    {
        var words = new List<CibWord>();
        var continues = false;
        for (_line = 0; _line < _lines.Length; _line++)
        {
            _at = (continues ? SecondaryPrompt() : Prompt()).Match(_lines[_line]).Length;
            if (Rest.IsWhiteSpace() || (!continues && Noise().IsMatch(Rest))) continue;
            if (!continues && words.Count > 0 && !Clause().IsMatch(Rest))
            {
                yield return new CibStatement(words);
                words = [];
            }

            continues = ReadLine(words);
        }

        if (words.Count == 0) yield break;
        if (continues) throw words[^1].Fault("the text ends with a backslash, so its end is missing");
        yield return new CibStatement(words);
    }

    /// <summary>
    /// Adds the words of the current line to the list. Returns whether the line ends with a backslash.
    /// </summary>
    private bool ReadLine(List<CibWord> words)
    {
        while (true)
        {
            _at += Rest.Length - Rest.TrimStart().Length;
            // '#' begins a comment only before a blank or the end of the line, so that #uname stays a word.
            if (Rest is [] or ['#'] or ['#', ' ' or '\t', ..] || IsAtContinuation) return Rest.TrimEnd() is [.., '\\'];
            words.Add(words is [{ Text: "xml" }, ..] ? ReadRaw() : ReadWord());
        }
    }

    /// <summary>Reads the rest of the line as one word, because the quotes in XML must be kept.</summary>
    private CibWord ReadRaw()
    {
        var word = new CibWord(Rest.TrimEnd().TrimEnd('\\').ToString(), _line + firstLine, _at + 1, Unquoted: 0);
        _at += Math.Max(1, word.Text.Length);
        return word;
    }

    private CibWord ReadWord()
    {
        var word = new StringBuilder();
        var line = _line + firstLine;
        var column = _at + 1;
        var unquoted = int.MaxValue;
        while (Rest is [var next, ..] && !char.IsWhiteSpace(next) && !IsAtContinuation)
        {
            _at++;
            if (Paste.IsTypographic(next))
                throw new CibFault(_line + firstLine, _at, "this is a typographic quote or dash; write a plain one");
            if (next is '"' or '\'')
            {
                unquoted = Math.Min(unquoted, word.Length);
                ReadQuoted(word, next);
            }
            else
            {
                var isEscape = next == '\\' && Rest is [' ' or '"' or '\'', ..];
                word.Append(isEscape ? ReadChar() : next);
            }
        }

        return new CibWord(word.ToString(), line, column, unquoted);
    }

    private char ReadChar() => _lines[_line][_at++];

    /// <summary>Appends the text up to the closing quote. The opening quote has been consumed already.</summary>
    private void ReadQuoted(StringBuilder word, char quote)
    {
        var line = _line + firstLine;
        var column = _at;
        while (Rest is [var next, ..])
        {
            if (IsAtContinuation && _line + 1 < _lines.Length)
            {
                _line++;
                _at = 0;
                continue;
            }

            _at++;
            if (next == quote) return;
            var isEscape = quote == '"' && next == '\\' && Rest is ['"' or '\\', ..];
            word.Append(isEscape ? ReadChar() : next);
        }

        throw new CibFault(line, column, "this quote is not closed in its line");
    }

    /// <summary>
    /// Matches a prompt, such as <c>[root@ash ~]# crm configure</c>, <c>ash:~ #</c> or <c>crm(live)configure#</c>.
    /// </summary>
    [GeneratedRegex(
        @"^\s*((crm\([^)]*\)\w*#|" + Paste.Prompt + @")(\s+|$))?"
        + @"((sudo\s+)?crm(\s+conf\w*)?(\s+|$))?")]
    private static partial Regex Prompt();

    /// <summary>Matches the prompt that a terminal shows on a continuation line.</summary>
    [GeneratedRegex(@"^\s*>(\s|$)")]
    private static partial Regex SecondaryPrompt();

    /// <summary>Comments, code fences, and commands and messages of the shell that configure nothing.</summary>
    [GeneratedRegex(
        @"^(#(?!uname )|```|(INFO|WARNING): |show(\s|$)|((cd )?configure|commit|verify|exit|quit|bye)\s*$)")]
    private static partial Regex Noise();

    /// <summary>Matches the start of a line that can only be the continuation of a statement.</summary>
    [GeneratedRegex(@"^((params|meta|op(erations|_params|_meta)?|utilization|attributes|rule|to)\s|[$\w.-]+=|<)")]
    private static partial Regex Clause();
}
