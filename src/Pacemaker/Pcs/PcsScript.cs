using System.Text.RegularExpressions;
using static Ocf.Pacemaker.ImportImpact;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds the commands of pcs in a shell script, or in the copy of a terminal or a guide. It follows variables and loops
/// over words. It starts no program, reads no other file and no environment, and reports what would need one of those.
/// </summary>
internal sealed partial class PcsScript
{
    private const int MaxCommands = 100_000;
    private const int MaxLoops = 8;

    private const string Call = @"(sudo )?(\S*\bpcs|""?\$\{?(?i:pcs)\w*\}?""?)( +-\S+( +\S+)?){0,4} +"
        + @"(resource +(create|defaults)|stonith +create|property +set|cluster +setup"
        + @"|constraint +(location|order|colocation) +(?!show|config|-)\S)";

    private static readonly string[] Silent =
    [
        "set", "echo", "printf", "sleep", "cd", "true", ":", "[", "[[", "test", "grep", "rm", "cp", "exit", "return",
    ];

    private readonly PcsDraft _draft = new();
    private readonly ShellVariables _variables = new();
    private readonly HashSet<string> _reported = new(StringComparer.Ordinal);
    private readonly List<CibWord> _assignedAfterPcs = [];
    private int _count;
    private int _openBlocks;
    private bool _followsPcs;

    /// <param name="orCommented">Guides have '#' as their prompt.</param>
    public static bool IsMeant(string text, bool orCommented) => Paste.Lines(text).Any(line =>
        line.Contains("pcs", StringComparison.OrdinalIgnoreCase) && (orCommented || line.TrimStart() is not ['#', ..])
        && Sign().IsMatch(line));

    /// <exception cref="CibFault">A shell could not split the text, or it exceeds a limit.</exception>
    public static CibText Read(string text, CorosyncFile? corosync)
    {
        CibText.Check(text);
        var script = new PcsScript();
        script.Read(ShellLexer.Read(script.WithoutOutput(text)), 0);
        foreach (var word in script._assignedAfterPcs.Where(each => !script._variables.Used.Contains(each.Name)))
            script._draft.Remark(word, Placement, $"{word.Shown} is left out: the line before may lack a backslash");
        return script._draft.Finish(corosync);
    }

    /// <summary>Where commands have prompts, other lines are output or prose, whose quotes need not match.</summary>
    private string WithoutOutput(string text)
    {
        var lines = Array.ConvertAll(Paste.Lines(text), line => line.TrimEnd());
        var isGuide = !IsMeant(text, orCommented: false) && !text.StartsWith("#!", StringComparison.Ordinal);
        var isCopy = isGuide || lines.Any(line => PromptOf(line) > 0 || line is ['`', '`', '`', ..]);
        var (continues, isReported) = (false, false);
        for (var i = 0; isCopy && i < lines.Length; i++)
        {
            var (line, prompt) = (lines[i], continues ? Continuation().Match(lines[i]).Length : PromptOf(lines[i]));
            var isCommand = continues || prompt > 0 || Command().IsMatch(line);
            lines[i] = isCommand ? line[prompt..].PadLeft(line.Length) : "";
            (continues, isReported) = (lines[i] is [.., '\\'], isReported && !isCommand);
            if (isCommand || line is "" or ['`', '`', '`', ..] || (isReported && !Tool().IsMatch(line))) continue;
            _draft.Remark(
                new CibWord("", i + 1, 1, 0), Tool().IsMatch(line) ? Placement : Cosmetic,
                "the text from here to the next command is left out: it has no prompt");
            isReported = true;
        }

        return string.Join('\n', lines);

        int PromptOf(string line) => isGuide && line.TrimStart() is ['#', .. var rest] && Command().IsMatch(rest)
            ? line.Length - rest.Length
            : Prompt().Match(line).Length;
    }

    private void Read(List<ShellCommand> commands, int loops)
    {
        for (var i = 0; i < commands.Count; i++)
        {
            var words = WithoutKeywords(commands[i], ref _openBlocks);
            if (++_count > MaxCommands)
                throw commands[i].Words[0].Fault($"a script may have {MaxCommands} commands, with its loops unrolled");
            var isCertain = _openBlocks == 0 && commands[i].Joint != "||" && (commands[i].Joint != "&&" || _followsPcs);
            if (words is [{ Text: "for" }, ..]) i = Loop(words, commands, i, loops);
            else if (words is [{ Text: "exit" } exit, ..] && isCertain && i + 1 < commands.Count)
                _draft.Remark(exit, Placement, "the commands behind this 'exit' are read too; remove those not wanted");
            else if (words is not ([] or [{ Text: "case" }, ..])) Read(words, isCertain);
        }
    }

    /// <summary>Counts the blocks that a command opens and closes. That of a loop is open at its 'for'.</summary>
    private static List<CibWord> WithoutKeywords(ShellCommand command, ref int open)
    {
        foreach (var (index, word) in command.Words.Index())
        {
            if (word.Is("if", "while", "until", "{", "for", "case")) open++;
            else if (word.Is("fi", "done", "esac", "}")) open = Math.Max(0, open - 1);
            else if (!word.Is("then", "else", "elif", "do", "!", "time", "function")
                && !(index == 1 && command.Words[0].Is("function")))
                return command.Words[index..];
            if (word.Is("for", "case")) return command.Words[index..];
        }

        return [];
    }

    /// <returns>The last command that it has read. A loop over unknown words is left to be read once.</returns>
    private int Loop(List<CibWord> head, List<ShellCommand> commands, int at, int loops)
    {
        var (unknown, end) = (new List<CibWord>(), at);
        if (head is not [_, var name, { Text: "in" }, .. var list]) return at;
        var values = list.SelectMany(word => _variables.Expand(word, unknown)).SelectMany(Counted).ToList();
        _variables.Set(name.Text, null);
        unknown.RemoveAll(each => each.Text[0] == '{');
        if (unknown.Count > 0 || loops == MaxLoops || values.Exists(it => it.AsSpan().ContainsAny("*?{"))) return at;
        for (var open = 1; open > 0; WithoutKeywords(commands[end], ref open))
            if (++end == commands.Count) throw head[0].Fault("this loop has no 'done'");
        _openBlocks--;
        foreach (var value in values)
        {
            _variables.Set(name.Text, value);
            Read(commands[(at + 1)..end], loops + 1);
        }

        return end;

        static IEnumerable<string> Counted(CibWord word) =>
            Range().Match(word.Text) is { Success: true, Groups: var parts }
            && (CibValue.Count(parts[2].Value), CibValue.Count(parts[3].Value)) is ({ } first, { } last)
            && first <= last
                ? Enumerable.Range(first, last - first + 1).Select(number => $"{parts[1]}{number}")
                : [word.Text];
    }

    private void Read(List<CibWord> written, bool isCertain)
    {
        var assigned = written[0].Is("export", "local", "readonly", "declare")
            ? written.FindAll(ShellVariables.IsAssignment)
            : written.TrueForAll(ShellVariables.IsAssignment) ? written : null;
        if (_followsPcs && assigned == written) _assignedAfterPcs.AddRange(written);
        _followsPcs = false;
        assigned?.ForEach(word => _variables.Assign(word, isCertain));
        if (assigned is not null) return;
        var unknown = new List<CibWord>();
        var words = written.SkipWhile(ShellVariables.IsAssignment).SelectMany(it => _variables.Expand(it, unknown))
            .SkipWhile(word => word.Is("sudo")).ToList();
        if (words is not [var program, ..]) return;
        _followsPcs = program.Text.Split('/')[^1] == "pcs";
        if (!_followsPcs) Skip(written, program);
        else if (PcsCommands.Apply(words, _draft))
        {
            if (!isCertain)
                _draft.Remark(program, Placement, "this command is read as if it ran once; the script may not do so");
            foreach (var each in unknown.Where(each => _reported.Add(each.Text)))
                _draft.Remark(
                    each, Setup,
                    (each.Text is ['`', ..] or [_, '(', ..] ? "the output of a command" : each.Shown)
                    + " is not known, so it stays as it is written; replace it");
        }
    }

    private void Skip(List<CibWord> written, CibWord program)
    {
        var text = string.Join(' ', written.Select(word => word.Text));
        if (program.Is("read", "unset")) written.ForEach(word => _variables.Set(word.Text, null));
        if (Silent.Contains(program.Text) && !Sign().IsMatch(text)) return;
        var matters = Tool().IsMatch(text) || Command().IsMatch(text) || program.Text is ['$', ..]
            || program.Is("source", ".", "eval", "sh", "bash", "break", "continue");
        _draft.Remark(
            program, matters ? Placement : Cosmetic,
            $"{program.Shown} is left out: only commands of pcs are read, and nothing is run");
    }

    [GeneratedRegex(@"(?<!\S)" + Call)]
    private static partial Regex Sign();

    [GeneratedRegex(@"^\s*" + Paste.Prompt + @"(\s+|$)")]
    private static partial Regex Prompt();

    [GeneratedRegex("^[>#] ")]
    private static partial Regex Continuation();

    /// <summary>What is no output, even without a prompt: a command, or what may be the rest of one.</summary>
    [GeneratedRegex(@"^\s*((sudo )?pcs |(export )?[\w-]+=|for \w+ in |(do|done)$|(op|meta|clone|promotable) |--\w)")]
    private static partial Regex Command();

    [GeneratedRegex(@"\b((pcs|crm) +(-|conf|cons|res|ston|prop|node|clus|quo)|cibadmin\b|crm_(attribute|resource)\b)")]
    private static partial Regex Tool();

    [GeneratedRegex(@"^([\w.-]*)\{(0|[1-9]\d{0,3})\.\.(\d{1,4})\}$")]
    private static partial Regex Range();
}
