using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// Extracts the commands from a transcript of an interactive crm session, with prompts such as
/// <c>crm(live)configure#</c>. In a guide they are mixed with prose and shell commands, which have other rules for
/// quotes, parentheses and '#'.
/// </summary>
internal static partial class CrmSession
{
    /// <summary>Whether the text has a crm prompt, and also something that configures the cluster.</summary>
    public static bool Recognizes(string text)
    {
        if (!text.Contains("crm(", StringComparison.Ordinal)) return false;
        var lines = PastedText.SplitLines(text);
        return lines.Any(CrmPromptPattern().IsMatch)
            && (lines.Any(TopLevelConfigurePattern().IsMatch) || CrmText.Recognizes(text));
    }

    /// <summary>
    /// Separates the crm commands from the rest of the text. In the remainder, each of their lines is replaced by an
    /// empty shell prompt (<c>$</c>), which keeps the line numbers.
    /// </summary>
    /// <exception cref="CibFault">A command cannot be split into words.</exception>
    public static (Queue<CrmSessionCommand> Commands, string Remainder) Split(string text)
    {
        var lines = PastedText.SplitLines(text);
        var commands = new Queue<CrmSessionCommand>();
        var followsProse = false;
        for (var lineIndex = 0; lineIndex < lines.Length; lineIndex++)
        {
            var line = lines[lineIndex].Trim();
            var prompt = CrmPromptPattern().Match(line);
            // A configuration statement without a prompt is the output of a command such as 'show'. Prose can also
            // begin with a keyword such as 'group', so a line counts as output only if it does not follow prose.
            var isOutput = !followsProse && CrmText.IsStatement(line);
            if (prompt.Success || isOutput)
            {
                var end = FindLastLine(lines, lineIndex) + 1;
                var level = isOutput ? "configure" : prompt.Groups["level"].Value;
                var lexer = new CrmLexer(string.Join('\n', lines[lineIndex..end]), lineIndex + 1);
                foreach (var words in lexer.ReadStatements())
                    commands.Enqueue(new(level, [words.Keyword, .. words.TakeAll(_ => true)], isOutput));
                Array.Fill(lines, "$", lineIndex, end - lineIndex);
                lineIndex = end - 1;
                followsProse = false;
            }
            else if (ShellCommandPattern().IsMatch(line))
            {
                // Leave a shell command in the remainder. Skip its continuation lines and its here-document, so that
                // they are mistaken neither for crm output nor for prose.
                while (lineIndex + 1 < lines.Length && EndsWithBackslash(lines[lineIndex])) lineIndex++;
                lineIndex = ShellLexer.FindLastLineOfDocument(lines, lineIndex);
                followsProse = false;
            }
            else if (!NonProsePattern().IsMatch(line)) followsProse = true;
        }

        return (commands, string.Join('\n', lines));
    }

    /// <summary>
    /// Returns the index of a command's last line. A web page may have doubled the command's line breaks, or lost its
    /// backslashes.
    /// </summary>
    private static int FindLastLine(string[] lines, int first)
    {
        var last = first;
        for (var next = first + 1; next < lines.Length; next++)
        {
            if (string.IsNullOrWhiteSpace(lines[next])) continue;
            if (!EndsWithBackslash(lines[last]) && !ContinuationClausePattern().IsMatch(lines[next])) break;
            last = next;
        }

        return last;
    }

    private static bool EndsWithBackslash(string line) => line.AsSpan().TrimEnd() is [.., '\\'];

    /// <summary>Matches a prompt such as <c>crm(live)configure#</c>, and captures its level.</summary>
    [GeneratedRegex(@"^\s*crm\([^)]*\)(?<level>\w*)#(\s|$)")]
    private static partial Regex CrmPromptPattern();

    /// <summary>Matches a <c>configure</c> command that is typed at the top-level prompt.</summary>
    [GeneratedRegex(@"^\s*crm\([^)]*\)#\s+configure\s+\S")]
    private static partial Regex TopLevelConfigurePattern();

    /// <summary>Matches a shell prompt, a call of crm from the shell, or <c>cat</c> with a here-document.</summary>
    [GeneratedRegex(@"^(" + PastedText.Prompt + @"(\s|$)|(# *)?(sudo )?crm(\s|$)|cat .*<<)")]
    private static partial Regex ShellCommandPattern();

    /// <summary>An empty line, a comment, a code fence or a message of crm.</summary>
    [GeneratedRegex("^($|#|```|(INFO|WARNING|ERROR): )")]
    private static partial Regex NonProsePattern();

    /// <summary>Matches the start of a line that continues a statement and is unlikely to be prose.</summary>
    [GeneratedRegex(@"^\s*((params|meta|op(erations|_params|_meta)?|utilization|attributes|rule)\s|[$\w.-]+=)")]
    private static partial Regex ContinuationClausePattern();
}

/// <summary>One command of an interactive crm session.</summary>
/// <param name="Level">The level in its prompt, such as <c>configure</c>; empty at the top.</param>
/// <param name="IsOutput">
/// Whether the line had no prompt, like the output of <c>show</c>. It may then repeat an earlier statement.
/// </param>
internal sealed record CrmSessionCommand(string Level, List<CibWord> Words, bool IsOutput);
