using System.Text.RegularExpressions;
using static Ocf.Pacemaker.ImportImpact;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds the pcs or crm commands in a shell script, a terminal transcript or a guide. It expands variables and unrolls
/// loops over words. It never runs a program or reads another file or the environment, and it reports anything that
/// would need that. A variable that may have changed in a way that it cannot track is unknown from then on.
/// </summary>
/// <remarks>
/// A "tool" is a program whose commands are imported, such as pcs. A command is "certain" if the script is sure to run
/// it, unlike one inside an <c>if</c>. Whatever is skipped or guessed is reported to the user as a remark, whose
/// <see cref="ImportImpact"/> is <c>Placement</c> if the imported cluster may behave differently, <c>Setup</c> if the
/// user must fill in a value, and <c>Cosmetic</c> if it does not matter.
/// <para>The text passes through these stages:</para>
/// <list type="number">
/// <item>A transcript or guide loses its prompts, output and prose, which leaves a script.</item>
/// <item><see cref="ShellLexer"/> splits the script into commands. Each word is a <see cref="CibWord"/>: a text with
/// its position.</item>
/// <item>Loops are unrolled, assignments are recorded, and variables are expanded.</item>
/// <item>A tool's command goes to <c>apply</c>. The command of any other program is skipped.</item>
/// </list>
/// </remarks>
/// <param name="tools">The names of the programs whose commands are read.</param>
/// <param name="mayConfigure">Whether another program's command line contains a command of those tools.</param>
/// <param name="apply">Receives each command with its here-document, and returns whether it changed anything.</param>
internal sealed partial class ShellScript(
    string[] tools, Func<string, bool> mayConfigure, Func<List<CibWord>, CibWord?, bool> apply,
    Action<CibWord, ImportImpact, string> addRemark)
{
    private const int MaxCommands = 100_000;
    private const int MaxLoopDepth = 8;

    /// <summary>Commands that are skipped without a remark, unless their arguments contain a tool's command.</summary>
    private static readonly string[] SilentCommands =
    [
        "set", "echo", "printf", "sleep", "cd", "true", ":", "[", "[[", "test", "grep", "rm", "cp", "exit", "return",
    ];

    /// <summary>Builtins that set the variables which they name.</summary>
    private static readonly string[] VariableSetters =
        ["read", "unset", "let", "getopts", "mapfile", "readarray", "select", "typeset"];

    private readonly ShellVariables _variables = new();

    // The expansions with unknown values that already have a remark, so that each is reported once.
    private readonly HashSet<string> _reportedUnknowns = new(StringComparer.Ordinal);

    // Variables whose assignment may or may not have run. That includes the assignments in the body of a function, so
    // a call of any of the script's functions makes all of these variables unknown.
    private readonly HashSet<string> _conditionallyAssigned = new(StringComparer.Ordinal);

    // The names of the functions that the script defines.
    private readonly HashSet<string> _functions = new(StringComparer.Ordinal);

    // The assignments that directly follow a tool's command. If the line of that command lacks its final backslash,
    // its next NAME=VALUE argument reads as an assignment. That is reported if the variable is never used.
    private readonly List<CibWord> _assignedAfterTool = [];
    private int _commandCount;

    // The number of blocks (if, case, loops and braces) around the current command.
    private int _openBlocks;

    // Whether the previous command called a tool.
    private bool _wasPreviousCommandTool;

    // The here-document that the previous command, a plain 'cat', pipes into the next one.
    private CibWord? _pipedDocument;

    // Whether the previous command changed the configuration. A change is assumed to succeed, so a command after && is
    // then certain. After any other command, such as a query, it is not, because that command may fail.
    private bool _didPreviousCommandChangeConfig;

    /// <summary>Whether a program was skipped that may change the CIB, which is Pacemaker's configuration.</summary>
    public bool HasSkippedCommands { get; private set; }

    /// <summary>Reads the text, and passes each command of a tool to the <c>apply</c> callback.</summary>
    /// <param name="isGuide">Whether '#' is the prompt before a command, and not the start of a comment.</param>
    /// <exception cref="CibFault">A shell could not split the text, or it exceeds a limit.</exception>
    public void Read(string text, bool isGuide)
    {
        _functions.UnionWith(FunctionPattern().Matches(text).Select(each => each.Groups["name"].Value));
        // A text that begins with "#!" is a real script, in which '#' starts a comment.
        var script = ConvertTranscriptToScript(text, isGuide && !text.StartsWith("#!", StringComparison.Ordinal));
        Read(ShellLexer.Read(script), loopDepth: 0);
        foreach (var word in _assignedAfterTool.Where(each => !_variables.UsedNames.Contains(each.Name)))
            addRemark(word, Placement, $"{word.DisplayText} is left out: the line before may lack a backslash");
    }

    /// <summary>
    /// Turns a transcript into a script. A transcript is a text with prompts or Markdown code fences. Its prompts are
    /// replaced by spaces, so that columns stay the same. Its output and prose are blanked, because the quotes in such
    /// lines need not be balanced.
    /// </summary>
    private string ConvertTranscriptToScript(string text, bool isGuide)
    {
        var lines = Array.ConvertAll(PastedText.SplitLines(text), line => line.TrimEnd());
        var isTranscript = isGuide || lines.Any(line => GetPromptLength(line) > 0 || IsCodeFence(line));
        if (!isTranscript) return string.Join('\n', lines);

        // Whether the previous line was a command that ended with a backslash.
        var isContinued = false;
        // One remark covers a whole run of skipped lines, unless a later line looks like a tool's command.
        var isSkippedRunReported = false;
        for (var i = 0; i < lines.Length; i++)
        {
            var line = lines[i];
            var promptLength = isContinued ? ContinuationPromptPattern().Match(line).Length : GetPromptLength(line);
            var isCommand = isContinued || promptLength > 0 || CommandPattern().IsMatch(line);
            lines[i] = isCommand ? line[promptLength..].PadLeft(line.Length) : "";
            isContinued = lines[i] is [.., '\\'];
            if (isCommand)
            {
                isSkippedRunReported = false;
                i = StripDocumentPrompts(lines, i);
                continue;
            }

            if (line == "" || IsCodeFence(line)) continue;
            var mayAffectCib = ToolCallPattern().IsMatch(line) || mayConfigure(line);
            if (isSkippedRunReported && !mayAffectCib) continue;
            addRemark(
                new CibWord(Text: "", i + 1, Column: 1, UnquotedLength: 0), mayAffectCib ? Placement : Cosmetic,
                "the text from here to the next command is left out: it has no prompt");
            isSkippedRunReported = true;
        }

        return string.Join('\n', lines);

        // Returns the length of the line's prompt, or zero if it has none.
        int GetPromptLength(string line)
        {
            // In a guide, a '#' before a command is root's prompt.
            if (isGuide && line.TrimStart() is ['#', .. var rest] && CommandPattern().IsMatch(rest))
                return line.Length - rest.Length;
            return PromptPattern().Match(line).Length;
        }
    }

    private static bool IsCodeFence(string line) => line is ['`', '`', '`', ..];

    /// <summary>
    /// Removes the '&gt;' prompts from a command's here-document. Returns the index of the document's last line, or
    /// that of the command if it has no document.
    /// </summary>
    private static int StripDocumentPrompts(string[] lines, int commandIndex)
    {
        var last = ShellLexer.FindLastLineOfDocument(lines, commandIndex);
        for (var i = commandIndex + 1; i <= last; i++)
            if (lines[i].TrimStart() is ['>'] or ['>', ' ', ..])
                lines[i] = lines[i].TrimStart()[1..].PadLeft(lines[i].Length);
        return last;
    }

    /// <summary>Reads the commands of the whole script, or of one iteration of a loop.</summary>
    private void Read(List<ShellCommand> commands, int loopDepth)
    {
        for (var i = 0; i < commands.Count; i++)
        {
            var command = commands[i];
            var next = commands.ElementAtOrDefault(i + 1);
            var words = StripKeywords(command, ref _openBlocks);
            _commandCount++;
            if (_commandCount > MaxCommands)
                throw command.Words[0]
                    .CreateFault($"a script may have {MaxCommands} commands, with its loops unrolled");
            var dependsOnPrevious =
                command.PrecedingOperator == "||"
                    || (command.PrecedingOperator == "&&" && !_didPreviousCommandChangeConfig);
            var isCertain = _openBlocks == 0 && !dependsOnPrevious;
            // Parentheses, a pipeline and a background job all run in a subshell, whose assignments do not outlive it.
            var isInSubshell = command.IsInParentheses || command.PrecedingOperator == "|"
                || next?.PrecedingOperator is "|" or "&";
            if (command.IsArithmetic)
            {
                // Arithmetic in (( )) is not evaluated, so the variables that it may assign become unknown.
                words.ForEach(_variables.ForgetNamesIn);
            }
            else if (IsPipedIntoTool(words, next))
            {
                _pipedDocument = words[^1];
            }
            else if (words is [{ Text: "for" }, ..])
            {
                // Continue after the last command that the loop has consumed.
                i = UnrollLoop(words, commands, i, loopDepth);
            }
            else if (words is [{ Text: "exit" } exit, ..] && isCertain && i + 1 < commands.Count)
            {
                addRemark(exit, Placement, "the commands behind this 'exit' are read too; remove those not wanted");
            }
            else if (words is not ([] or [{ Text: "case" }, ..]))
            {
                // Only a real command is left: not bare keywords such as 'fi', and not the head of a 'case'.
                Read(words, isCertain, isInSubshell);
            }
        }
    }

    /// <summary>Whether the words are a <c>cat</c> of a here-document that is piped into one of the tools.</summary>
    private bool IsPipedIntoTool(List<CibWord> words, ShellCommand? next)
    {
        var isPlainCat = words is [{ Text: "cat" }, _] or [{ Text: "cat" }, { Text: "-" }, _];
        if (!isPlainCat || !ShellLexer.IsHereDocument(words[^1])) return false;
        return next is { PrecedingOperator: "|" } && StripSudo(next.Words) is [var program, ..] && IsTool(program);
    }

    private bool IsTool(CibWord program) => tools.Contains(program.Text.Split('/')[^1]);

    /// <summary>
    /// Strips a command's leading shell keywords, and updates the count of open blocks. 'for' and 'case' open a block
    /// but are not stripped, because the words after them are not a command, and the caller must recognise that.
    /// </summary>
    private static List<CibWord> StripKeywords(ShellCommand command, ref int openBlocks)
    {
        foreach (var (index, word) in command.Words.Index())
        {
            var isFunctionName = index == 1 && command.Words[0].IsKeyword("function");
            if (word.IsKeyword("if", "while", "until", "{", "for", "case")) openBlocks++;
            else if (word.IsKeyword("fi", "done", "esac", "}")) openBlocks = Math.Max(0, openBlocks - 1);
            else if (!isFunctionName && !word.IsKeyword("then", "else", "elif", "do", "!", "time", "function"))
                return command.Words[index..];
            if (word.IsKeyword("for", "case")) return command.Words[index..];
        }

        return [];
    }

    /// <summary>
    /// Unrolls a 'for' loop. A loop over unknown words is not unrolled, so the caller reads its body once.
    /// </summary>
    /// <returns>The index of the last command that was read.</returns>
    private int UnrollLoop(List<CibWord> head, List<ShellCommand> commands, int index, int loopDepth)
    {
        var unknownExpansions = new List<CibWord>();
        if (head is not [_, var name, { Text: "in" }, .. var list]) return index;
        var values =
            list.SelectMany(word => _variables.Expand(word, unknownExpansions)).SelectMany(ExpandRange).ToList();
        // The loop variable stays unknown unless the loop is unrolled below.
        _variables.Set(name.Text, null);
        // _variables.Expand reports every brace expression as unknown, even a range such as {1..3} that ExpandRange has
        // just resolved. So drop those reports, and instead look for braces and wildcards that remain in the values.
        unknownExpansions.RemoveAll(each => each.Text[0] == '{');
        var hasPattern = values.Exists(each => each.AsSpan().ContainsAny("*?{"));
        if (unknownExpansions.Count > 0 || loopDepth == MaxLoopDepth || hasPattern) return index;

        // Find the matching 'done'.
        var end = index;
        var openBlocks = 1;
        while (openBlocks > 0)
        {
            end++;
            if (end == commands.Count) throw head[0].CreateFault("this loop has no 'done'");
            StripKeywords(commands[end], ref openBlocks);
        }

        // The caller skips the 'done', so close the loop's block here. The unrolled commands are then certain.
        _openBlocks--;
        foreach (var value in values)
        {
            _variables.Set(name.Text, value);
            Read(commands[(index + 1)..end], loopDepth + 1);
        }

        return end;
    }

    /// <summary>Expands a word such as <c>node{1..3}</c>. Any other word is returned unchanged.</summary>
    private static IEnumerable<string> ExpandRange(CibWord word)
    {
        var match = RangePattern().Match(word.Text);
        if (!match.Success) return [word.Text];
        var prefix = match.Groups[1].Value;
        if (CibValue.ParseCount(match.Groups[2].Value) is not { } first) return [word.Text];
        if (CibValue.ParseCount(match.Groups[3].Value) is not { } last || first > last) return [word.Text];
        return Enumerable.Range(first, last - first + 1).Select(number => $"{prefix}{number}");
    }

    /// <summary>Reads one simple command, which either assigns variables or calls a program.</summary>
    private void Read(List<CibWord> rawWords, bool isCertain, bool isInSubshell)
    {
        List<CibWord>? assignments = null;
        if (rawWords[0].IsKeyword("export", "local", "readonly", "declare"))
            assignments = rawWords.FindAll(ShellVariables.IsAssignment);
        else if (rawWords.TrueForAll(ShellVariables.IsAssignment))
        {
            assignments = rawWords;
            if (_wasPreviousCommandTool) _assignedAfterTool.AddRange(rawWords);
        }

        _wasPreviousCommandTool = false;
        _didPreviousCommandChangeConfig = false;
        if (assignments is null)
        {
            ReadProgramCall(rawWords, isCertain);
            return;
        }

        assignments.ForEach(word => _variables.Assign(word, isCertain && !isInSubshell));
        // The name in an appending assignment, NAME+=VALUE, ends with the plus sign.
        if (!isCertain) _conditionallyAssigned.UnionWith(assignments.Select(word => word.Name.TrimEnd('+')));
        // With the flags -i, -l, -u and -n of 'declare', later assignments compute a number, change the case, or go to
        // another variable. None of that is tracked.
        var hasUntrackedFlag = rawWords.Exists(word => word.Text is ['-', ..] && word.Text.Any("ilun".Contains));
        if (hasUntrackedFlag) assignments.ForEach(word => _variables.MarkAlwaysUnknown(word.Name));
    }

    /// <summary>Expands a program's command line, and applies it if the program is a tool.</summary>
    private void ReadProgramCall(List<CibWord> rawWords, bool isCertain)
    {
        var unknownExpansions = new List<CibWord>();
        var document = rawWords.Find(ShellLexer.IsHereDocument) ?? _pipedDocument;
        _pipedDocument = null;
        var words = rawWords.SkipWhile(ShellVariables.IsAssignment)
            .Where(word => word != document)
            .SelectMany(word => _variables.Expand(word, unknownExpansions))
            .ToList();
        words = StripSudo(words);
        if (words is not [var program, ..]) return;
        _wasPreviousCommandTool = IsTool(program);
        if (!_wasPreviousCommandTool)
        {
            SkipProgram(rawWords, program);
            return;
        }

        var expandedDocument = document is null ? null : _variables.ExpandDocument(document, unknownExpansions);
        _didPreviousCommandChangeConfig = apply(words, expandedDocument);
        if (!_didPreviousCommandChangeConfig) return;
        if (!isCertain)
            addRemark(program, Placement, "this command is read as if it ran once; the script may not do so");
        foreach (var each in unknownExpansions)
        {
            if (!_reportedUnknowns.Add(each.Text)) continue;
            var isSubstitution = each.Text is ['`', ..] or [_, '(', ..]; // `command` or $(command)
            var subject = isSubstitution ? "the output of a command" : each.DisplayText;
            addRemark(each, Setup, subject + " is not known, so it stays as it is written; replace it");
        }
    }

    /// <summary>Strips a leading <c>sudo</c> with its options and variable assignments.</summary>
    private static List<CibWord> StripSudo(List<CibWord> words)
    {
        if (words is not [{ Text: "sudo" }, ..]) return words;
        var index = 1;
        while (index < words.Count && (words[index].Text is ['-', ..] || ShellVariables.IsAssignment(words[index])))
            // These options take a value, which is skipped too.
            index += words[index].IsKeyword("-u", "-g", "--user", "--group") ? 2 : 1;
        return words[Math.Min(index, words.Count)..];
    }

    /// <summary>Reports a command of another program, and forgets the variables that it may have changed.</summary>
    private void SkipProgram(List<CibWord> rawWords, CibWord program)
    {
        var text = string.Join(' ', rawWords.Select(word => word.Text));
        if (program.IsKeyword(VariableSetters) || rawWords is [{ Text: "printf" }, { Text: "-v" }, ..])
            rawWords.ForEach(_variables.ForgetNamesIn);
        if (program.IsKeyword("source", ".", "eval")) _variables.ForgetAll();
        if (_functions.Contains(program.Text))
            foreach (var name in _conditionallyAssigned)
                _variables.Set(name, null);
        // The lexer splits [[ a || b ]] into two commands, of which the second is not a program.
        var isSilent = SilentCommands.Contains(program.Text) || rawWords[^1].IsKeyword("]]");
        if (isSilent && !mayConfigure(text)) return;
        // These run commands that are not visible here, or change which commands of a loop run.
        var hasUnknownEffect =
            program.Text is ['$', ..] || program.IsKeyword("source", ".", "eval", "sh", "bash", "break", "continue");
        var mayAffectCib =
            ToolCallPattern().IsMatch(text) || CommandPattern().IsMatch(text) || hasUnknownEffect || mayConfigure(text);
        HasSkippedCommands |= mayAffectCib;
        addRemark(
            program, mayAffectCib ? Placement : Cosmetic,
            $"{program.DisplayText} is left out: only commands of {tools[0]} are read, and nothing is run");
    }

    /// <summary>Matches the start of a function definition: <c>function NAME</c> or <c>NAME()</c>.</summary>
    [GeneratedRegex(@"^[ \t]*(function[ \t]+(?<name>[\w-]+)|(?<name>[\w-]+)[ \t]*\(\))", RegexOptions.Multiline)]
    private static partial Regex FunctionPattern();

    /// <summary>Matches the shell prompt at the start of a transcript's line.</summary>
    [GeneratedRegex(@"^\s*" + PastedText.Prompt + @"(\s+|$)")]
    private static partial Regex PromptPattern();

    /// <summary>Matches the prompt of a line that continues the previous command.</summary>
    [GeneratedRegex("^[>#] ")]
    private static partial Regex ContinuationPromptPattern();

    /// <summary>
    /// Matches a line that is not output even without a prompt: a command, or a possible continuation of one.
    /// </summary>
    [GeneratedRegex(
        @"^\s*((sudo )?(pcs |crm |cibadmin -)|cat .*<<.*\||(export )?[\w-]+=|for \w+ in |(do|done)$"
        + @"|(op|meta|clone|promotable) |--\w)")]
    private static partial Regex CommandPattern();

    /// <summary>
    /// Matches a call of a tool that may change the CIB. U+FFFD counts as a blank, because a no-break space in Latin-1
    /// is decoded as that character.
    /// </summary>
    [GeneratedRegex(
        @"\b((pcs|crm)[ \uFFFD]+(-|conf|cons|res|ston|prop|node|clus|quo)|cibadmin\b|crm_(attribute|resource)\b)")]
    private static partial Regex ToolCallPattern();

    /// <summary>Matches <c>PREFIX{FIRST..LAST}</c>, with those three parts as its groups.</summary>
    [GeneratedRegex(@"^([\w.-]*)\{(0|[1-9]\d{0,3})\.\.(\d{1,4})\}$")]
    private static partial Regex RangePattern();
}
