using System.Text.RegularExpressions;
using static Ocf.Pacemaker.ImportImpact;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds the pcs or crm commands in a shell script, a terminal transcript or a guide. It expands variables and unrolls
/// loops over words. It never runs a program or reads another file or the environment, and it reports anything that
/// would need that. A variable that may have changed in a way that it cannot track is unknown from then on.
/// </summary>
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
    private readonly HashSet<string> _reportedUnknowns = new(StringComparer.Ordinal);

    // Variables whose assignment may or may not have run. A call of one of the script's functions makes them unknown.
    private readonly HashSet<string> _conditionallyAssigned = new(StringComparer.Ordinal);
    private readonly HashSet<string> _functions = new(StringComparer.Ordinal);

    // Assignments directly after a tool's command. If never used, they were probably meant as its arguments.
    private readonly List<CibWord> _assignedAfterTool = [];
    private int _commandCount;
    private int _openBlocks;
    private bool _followsTool;

    // The here-document that the previous command, a plain 'cat', pipes into the next one.
    private CibWord? _pipedDocument;

    // Whether the previous command changed the configuration. After a query, which may fail, && may skip a command.
    private bool _followsChange;

    /// <summary>Whether it has skipped a program that may change the CIB.</summary>
    public bool HasSkippedCommands { get; private set; }

    /// <param name="isGuide">Whether the commands have '#' as their prompt.</param>
    /// <exception cref="CibFault">A shell could not split the text, or it exceeds a limit.</exception>
    public void Read(string text, bool isGuide)
    {
        _functions.UnionWith(FunctionPattern().Matches(text).Select(each => each.Groups["name"].Value));
        var script = WithoutOutput(text, isGuide && !text.StartsWith("#!", StringComparison.Ordinal));
        Read(ShellLexer.Read(script), loopDepth: 0);
        foreach (var word in _assignedAfterTool.Where(each => !_variables.UsedNames.Contains(each.Name)))
            addRemark(word, Placement, $"{word.DisplayText} is left out: the line before may lack a backslash");
    }

    /// <summary>
    /// Blanks the output and prose in a text whose commands have prompts, because the quotes in such lines need not be
    /// balanced.
    /// </summary>
    private string WithoutOutput(string text, bool isGuide)
    {
        var lines = Array.ConvertAll(PastedText.Lines(text), line => line.TrimEnd());
        var isTranscript = isGuide || lines.Any(line => PromptLength(line) > 0 || line is ['`', '`', '`', ..]);
        var isContinued = false;
        // One remark covers a whole run of skipped lines, unless a later line looks like a tool's command.
        var isReported = false;
        for (var i = 0; isTranscript && i < lines.Length; i++)
        {
            var line = lines[i];
            var promptLength =
                isContinued ? ContinuationPromptPattern().Match(lines[i]).Length : PromptLength(lines[i]);
            var isCommand = isContinued || promptLength > 0 || CommandPattern().IsMatch(line);
            lines[i] = isCommand ? line[promptLength..].PadLeft(line.Length) : "";
            isContinued = lines[i] is [.., '\\'];
            isReported = isReported && !isCommand;
            if (isCommand) i = StripDocumentPrompts(lines, i);
            if (isCommand || line is "" or ['`', '`', '`', ..]) continue;
            var mayAffectCib = ToolCallPattern().IsMatch(line) || mayConfigure(line);
            if (isReported && !mayAffectCib) continue;
            addRemark(
                new CibWord(Text: "", i + 1, Column: 1, UnquotedLength: 0), mayAffectCib ? Placement : Cosmetic,
                "the text from here to the next command is left out: it has no prompt");
            isReported = true;
        }

        return string.Join('\n', lines);

        // Returns the length of the line's prompt, or zero if it has none.
        int PromptLength(string line) =>
            isGuide && line.TrimStart() is ['#', .. var rest] && CommandPattern().IsMatch(rest)
                ? line.Length - rest.Length
                : PromptPattern().Match(line).Length;
    }

    /// <summary>Removes the secondary prompts from a command's here-document, and returns its last line.</summary>
    private static int StripDocumentPrompts(string[] lines, int command)
    {
        var last = ShellLexer.LastLineOfDocument(lines, command);
        for (var i = command + 1; i <= last; i++)
            if (lines[i].TrimStart() is ['>'] or ['>', ' ', ..])
                lines[i] = lines[i].TrimStart()[1..].PadLeft(lines[i].Length);
        return last;
    }

    private void Read(List<ShellCommand> commands, int loopDepth)
    {
        for (var i = 0; i < commands.Count; i++)
        {
            var words = WithoutKeywords(commands[i], ref _openBlocks);
            _commandCount++;
            if (_commandCount > MaxCommands)
                throw commands[i].Words[0].Fault($"a script may have {MaxCommands} commands, with its loops unrolled");
            // A command is certain to run if it is outside all blocks, and the command before it cannot prevent it.
            var isCertain = _openBlocks == 0 && commands[i].PrecedingOperator != "||"
                && (commands[i].PrecedingOperator != "&&" || _followsChange);
            // A subshell's assignments do not outlive it, and (( )) assigns by arithmetic, so neither gives a known
            // value.
            var isInSubshell = commands[i].IsInParentheses || commands[i].PrecedingOperator == "|"
                || commands.ElementAtOrDefault(i + 1)?.PrecedingOperator is "|" or "&";
            if (commands[i].IsArithmetic) words.ForEach(_variables.ForgetNamesIn);
            else if (IsPipedIntoTool(words, commands.ElementAtOrDefault(i + 1))) _pipedDocument = words[^1];
            else if (words is [{ Text: "for" }, ..]) i = UnrollLoop(words, commands, i, loopDepth);
            else if (words is [{ Text: "exit" } exit, ..] && isCertain && i + 1 < commands.Count)
                addRemark(exit, Placement, "the commands behind this 'exit' are read too; remove those not wanted");
            else if (words is not ([] or [{ Text: "case" }, ..])) Read(words, isCertain, isInSubshell);
        }
    }

    /// <summary>Whether the words are a <c>cat</c> of a here-document that is piped into one of the tools.</summary>
    private bool IsPipedIntoTool(List<CibWord> words, ShellCommand? next)
    {
        var isPlainCat = words is [{ Text: "cat" }, _] or [{ Text: "cat" }, { Text: "-" }, _];
        if (!isPlainCat || !ShellLexer.IsHereDocument(words[^1])) return false;
        return next is { PrecedingOperator: "|" } && WithoutSudo(next.Words) is [var program, ..] && IsTool(program);
    }

    private bool IsTool(CibWord program) => tools.Contains(program.Text.Split('/')[^1]);

    /// <summary>
    /// Strips a command's leading shell keywords, and updates the count of open blocks. A loop's block opens at its
    /// 'for'.
    /// </summary>
    private static List<CibWord> WithoutKeywords(ShellCommand command, ref int openBlocks)
    {
        foreach (var (index, word) in command.Words.Index())
        {
            var isFunctionName = index == 1 && command.Words[0].Is("function");
            if (word.Is("if", "while", "until", "{", "for", "case")) openBlocks++;
            else if (word.Is("fi", "done", "esac", "}")) openBlocks = Math.Max(0, openBlocks - 1);
            else if (!isFunctionName && !word.Is("then", "else", "elif", "do", "!", "time", "function"))
                return command.Words[index..];
            if (word.Is("for", "case")) return command.Words[index..];
        }

        return [];
    }

    /// <summary>
    /// Unrolls a 'for' loop. A loop over unknown words is not unrolled, so the caller reads its body once.
    /// </summary>
    /// <returns>The index of the last command that was read.</returns>
    private int UnrollLoop(List<CibWord> head, List<ShellCommand> commands, int index, int loopDepth)
    {
        var unknown = new List<CibWord>();
        if (head is not [_, var name, { Text: "in" }, .. var list]) return index;
        var values = list.SelectMany(word => _variables.Expand(word, unknown)).SelectMany(ExpandRange).ToList();
        _variables.Set(name.Text, null);
        // Ranges in braces have just been expanded. Any other braces are still in the values, like file name patterns.
        unknown.RemoveAll(each => each.Text[0] == '{');
        var hasPattern = values.Exists(each => each.AsSpan().ContainsAny("*?{"));
        if (unknown.Count > 0 || loopDepth == MaxLoopDepth || hasPattern) return index;

        // Find the matching 'done'.
        var end = index;
        var openBlocks = 1;
        while (openBlocks > 0)
        {
            end++;
            if (end == commands.Count) throw head[0].Fault("this loop has no 'done'");
            WithoutKeywords(commands[end], ref openBlocks);
        }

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
        var parts = match.Groups;
        if (CibValue.ParseCount(parts[2].Value) is { } first && CibValue.ParseCount(parts[3].Value) is { } last
            && first <= last)
            return Enumerable.Range(first, last - first + 1).Select(number => $"{parts[1]}{number}");
        return [word.Text];
    }

    /// <summary>Reads one simple command, which either assigns variables or calls a program.</summary>
    private void Read(List<CibWord> rawWords, bool isCertain, bool isInSubshell)
    {
        List<CibWord>? assigned = null;
        if (rawWords[0].Is("export", "local", "readonly", "declare"))
            assigned = rawWords.FindAll(ShellVariables.IsAssignment);
        else if (rawWords.TrueForAll(ShellVariables.IsAssignment))
        {
            assigned = rawWords;
            if (_followsTool) _assignedAfterTool.AddRange(rawWords);
        }

        _followsTool = false;
        _followsChange = false;
        if (assigned is null)
        {
            ReadProgramCall(rawWords, isCertain);
            return;
        }

        assigned.ForEach(word => _variables.Assign(word, isCertain && !isInSubshell));
        if (!isCertain) _conditionallyAssigned.UnionWith(assigned.Select(word => word.Name.TrimEnd('+')));
        // The flags of 'declare' make an assignment compute, change case or refer to another variable.
        if (rawWords.Exists(word => word.Text is ['-', ..] && word.Text.Any("ilun".Contains)))
            assigned.ForEach(word => _variables.MarkAlwaysUnknown(word.Name));
    }

    private void ReadProgramCall(List<CibWord> rawWords, bool isCertain)
    {
        var unknown = new List<CibWord>();
        var document = rawWords.Find(ShellLexer.IsHereDocument) ?? _pipedDocument;
        _pipedDocument = null;
        var words = rawWords.SkipWhile(ShellVariables.IsAssignment)
            .Where(word => word != document)
            .SelectMany(word => _variables.Expand(word, unknown))
            .ToList();
        words = WithoutSudo(words);
        if (words is not [var program, ..]) return;
        _followsTool = IsTool(program);
        if (!_followsTool)
        {
            SkipProgram(rawWords, program);
            return;
        }

        var expandedDocument = document is null ? null : _variables.ExpandDocument(document, unknown);
        _followsChange = apply(words, expandedDocument);
        if (!_followsChange) return;
        if (!isCertain)
            addRemark(program, Placement, "this command is read as if it ran once; the script may not do so");
        foreach (var each in unknown)
        {
            if (!_reportedUnknowns.Add(each.Text)) continue;
            var subject = each.Text is ['`', ..] or [_, '(', ..] ? "the output of a command" : each.DisplayText;
            addRemark(each, Setup, subject + " is not known, so it stays as it is written; replace it");
        }
    }

    private static List<CibWord> WithoutSudo(List<CibWord> words)
    {
        if (words is not [{ Text: "sudo" }, ..]) return words;
        var index = 1;
        while (index < words.Count && (words[index].Text is ['-', ..] || ShellVariables.IsAssignment(words[index])))
            index += words[index].Is("-u", "-g", "--user", "--group") ? 2 : 1;
        return words[Math.Min(index, words.Count)..];
    }

    /// <summary>Reports a command of another program, and forgets the variables that it may have changed.</summary>
    private void SkipProgram(List<CibWord> rawWords, CibWord program)
    {
        var text = string.Join(' ', rawWords.Select(word => word.Text));
        if (program.Is(VariableSetters) || rawWords is [{ Text: "printf" }, { Text: "-v" }, ..])
            rawWords.ForEach(_variables.ForgetNamesIn);
        if (program.Is("source", ".", "eval")) _variables.ForgetAll();
        if (_functions.Contains(program.Text))
            foreach (var name in _conditionallyAssigned)
                _variables.Set(name, null);
        // The part of a [[ ]] test after || or && is not a program.
        var isSilent = SilentCommands.Contains(program.Text) || rawWords[^1].Is("]]");
        if (isSilent && !mayConfigure(text)) return;
        var mayAffectCib =
            ToolCallPattern().IsMatch(text) || CommandPattern().IsMatch(text) || program.Text is ['$', ..]
            || program.Is("source", ".", "eval", "sh", "bash", "break", "continue") || mayConfigure(text);
        HasSkippedCommands |= mayAffectCib;
        addRemark(
            program, mayAffectCib ? Placement : Cosmetic,
            $"{program.DisplayText} is left out: only commands of {tools[0]} are read, and nothing is run");
    }

    [GeneratedRegex(@"^[ \t]*(function[ \t]+(?<name>[\w-]+)|(?<name>[\w-]+)[ \t]*\(\))", RegexOptions.Multiline)]
    private static partial Regex FunctionPattern();

    [GeneratedRegex(@"^\s*" + PastedText.Prompt + @"(\s+|$)")]
    private static partial Regex PromptPattern();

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

    [GeneratedRegex(@"^([\w.-]*)\{(0|[1-9]\d{0,3})\.\.(\d{1,4})\}$")]
    private static partial Regex RangePattern();
}
