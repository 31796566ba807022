using System.Text.RegularExpressions;

namespace Ocf.Pacemaker;

/// <summary>
/// Reads a shell script that sets up a cluster with crm(8), and passes its statements to a <see cref="CrmParser"/>. The
/// statements may be arguments, here-documents, or part of a <see cref="CrmSession"/>. The script may also create
/// objects with cibadmin(8). <see cref="ShellScript"/> interprets the shell syntax.
/// </summary>
/// <remarks>
/// The crm shell has levels, such as <c>configure</c> and <c>resource</c>, each with its own commands. Only those of
/// <c>configure</c> can be imported. A session is the transcript of an interactive crm shell, whose prompts show the
/// level.
/// </remarks>
internal sealed partial class CrmScript(CrmParser parser, List<ImportRemark> remarks)
{
    private const string UnsupportedCommandMessage =
        "Ocf does not read it; use the output of 'crm configure show' instead";

    // The commands of a session that have not been applied yet, in the order of the text.
    private Queue<CrmSessionCommand> _sessionCommands = [];

    /// <summary>
    /// Whether the text should be read as a shell script. A terminal transcript that has only crm commands does not
    /// count as a script. It is read as plain crm text instead, whose reader tolerates lost backslashes and treats
    /// every mistake as an error.
    /// </summary>
    public static bool Recognizes(string text) =>
        (ContainsCrmCall(text) && ShellSyntaxPattern().IsMatch(text)) || CrmSession.Recognizes(text)
            || CibadminCommand.OccursIn(text);

    public static bool ContainsCrmCall(string text) => CrmCallPattern().IsMatch(text);

    /// <summary>
    /// Whether a command could not be read and was skipped. See <see cref="CibText.HasSkippedCommands"/>.
    /// </summary>
    public bool HasSkippedCommands { get; private set; }

    public void Read(string text)
    {
        var isSession = CrmSession.Recognizes(text);
        // Take the commands of a session out of the text. What remains is read as shell commands and prose.
        if (isSession) (_sessionCommands, text) = CrmSession.Split(text);
        // The script reader gets the programs to look for, a test for text that has crm statements, and two callbacks.
        var script = new ShellScript(
            ["crm", "cibadmin"], words => ContainsCrmCall(words) || CrmText.Recognizes(words), ApplyShellCommand,
            AddRemark);
        // With isGuide, '#' counts as the prompt before a command, and not as the start of a comment.
        script.Read(text, isGuide: isSession);
        ApplySessionCommandsBefore(int.MaxValue);
        HasSkippedCommands |= script.HasSkippedCommands;
    }

    private void AddRemark(CibWord place, ImportImpact impact, string message) =>
        remarks.Add(new ImportRemark(File: "", place.Line, message) { Impact = impact });

    /// <summary>
    /// Applies the queued session commands that come before a line, so that they and the surrounding shell commands
    /// take effect in the order of the text.
    /// </summary>
    private void ApplySessionCommandsBefore(int line)
    {
        while (_sessionCommands.TryPeek(out var command) && command.Words[0].Line < line)
        {
            _sessionCommands.Dequeue();
            var words = command.Words;
            if (command.Level == "configure")
            {
                // The output of "show" repeats earlier statements, which must not count as duplicates.
                TryApply(new CibStatement(words), isAtConfigureLevel: true, mayRedefine: command.IsOutput);
            }
            else if (command.Level == "")
            {
                // At the top level, a command is like the arguments of a call of crm.
                ApplyArguments(words, hereDocument: null);
            }
            else if (!LeavesConfigurationUnchanged(new CibStatement(words)))
            {
                // At any other level, treat the command as "crm LEVEL COMMAND".
                var levelWord = words[0].WithText(command.Level);
                ApplyArguments([levelWord, .. words], hereDocument: null);
            }
        }
    }

    /// <summary>Applies one call of crm or cibadmin, and returns whether it changed the configuration.</summary>
    private bool ApplyShellCommand(List<CibWord> commandLine, CibWord? hereDocument)
    {
        ApplySessionCommandsBefore(commandLine[0].Line);
        if (!commandLine[0].Text.EndsWith("cibadmin", StringComparison.Ordinal))
        {
            // Skip "crm" itself and its options.
            var arguments = commandLine.Skip(1).SkipWhile(word => word.Text is ['-', ..]).ToList();
            return ApplyArguments(arguments, hereDocument);
        }

        return !CibadminCommand.IsQuery(commandLine)
            && TryOrWarn(commandLine[0], () => parser.Apply(CibadminCommand.ToStatement(commandLine, hereDocument)));
    }

    /// <summary>
    /// Applies the arguments that follow crm's own options, and returns whether they changed the configuration.
    /// </summary>
    private bool ApplyArguments(List<CibWord> arguments, CibWord? hereDocument)
    {
        var isAtConfigureLevel = arguments is [var level, ..] && ConfigurePattern().IsMatch(level.Text);
        var words = isAtConfigureLevel ? arguments[1..] : arguments;
        var statementText = FindStatementText(words, isAtConfigureLevel, hereDocument);

        // Without such a text, the arguments themselves are the statement.
        if (statementText is null) return words is [_, ..] && TryApply(new CibStatement(words), isAtConfigureLevel);
        var hasChanged = false;
        // The statements keep the lines that they have in the script.
        foreach (var statement in new CrmLexer(statementText.Text, statementText.Line).ReadStatements())
        {
            // A statement in the text may itself begin with "configure".
            var withoutLevel = ConfigurePattern().IsMatch(statement.Keyword.Text) ? statement.SkipKeyword() : statement;
            hasChanged |= TryApply(withoutLevel, isAtConfigureLevel: true);
        }

        return hasChanged;
    }

    /// <summary>
    /// Returns the text that holds a call's statements: its here-document, or a single quoted argument. Returns null
    /// if there is no such text, as when the arguments themselves are the statement.
    /// </summary>
    private static CibWord? FindStatementText(List<CibWord> words, bool isAtConfigureLevel, CibWord? hereDocument)
    {
        // A call reads its standard input if it has no arguments, or if it is "load update -" or "load replace -".
        var readsStandardInput = words is [] or [{ Text: "load" }, { Text: "update" or "replace" }, { Text: "-" }];
        if (readsStandardInput) return hereDocument;

        // As in: crm configure "primitive vip IPaddr2 ..."
        return isAtConfigureLevel && words is [var whole] && whole.Text.Contains(' ') ? whole : null;
    }

    private static bool LeavesConfigurationUnchanged(CibStatement words) =>
        NonModifyingCommandPattern().IsMatch($"{words.Keyword.Text} {words.Next?.Text}");

    /// <summary>
    /// Applies one statement, and returns whether it changed the configuration. <paramref name="isAtConfigureLevel"/>
    /// says whether it was given at the level <c>configure</c>. A change at another level is reported as unsupported.
    /// </summary>
    private bool TryApply(CibStatement words, bool isAtConfigureLevel, bool mayRedefine = false)
    {
        if (LeavesConfigurationUnchanged(words)) return false;
        return TryOrWarn(words.Keyword, () =>
        {
            var isUnsupported =
                !isAtConfigureLevel || words.Keyword.IsKeyword("delete", "erase", "edit", "load", "rename", "set");
            if (isUnsupported) throw words.Keyword.CreateFault(UnsupportedCommandMessage);
            parser.Apply(words, mayRedefine);
        });
    }

    /// <summary>
    /// Runs the reader of one command, and returns whether it succeeded. A mistake is a warning and not an error,
    /// because a script continues after a failed command.
    /// </summary>
    private bool TryOrWarn(CibWord command, Action read)
    {
        try
        {
            read();
            return true;
        }
        catch (CibFault fault)
        {
            // The levels "cluster" and "corosync" configure membership, so skipping their commands may affect quorum.
            var impact = command.IsKeyword("cluster", "corosync") ? ImportImpact.Quorum : ImportImpact.Placement;
            AddRemark(command, impact, $"this command is left out: {fault.Problem}");
            HasSkippedCommands = true;
            return false;
        }
    }

    /// <summary>
    /// Matches any of these uses of crm: <c>crm configure STATEMENT</c> (except show, save, edit and verify), crm with
    /// a here-document, a pipe into crm, and a primitive typed at the prompt <c>crm(live)configure#</c>.
    /// </summary>
    [GeneratedRegex(
        """
        (?<![\w.-])crm(\ +-\S*)*(\ +conf\w*\ +(?!show|save|edit|verify)\S | \ *<<)
        | \|\ *(sudo\ +)?([\w/]*/)?crm(?!\S) | crm\([^)\n]*\)configure\#\ +primitive\x20
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex CrmCallPattern();

    [GeneratedRegex("^conf(ig(ure)?)?$")]
    private static partial Regex ConfigurePattern();

    /// <summary>
    /// Matches the signs of a shell script. The pattern's first line matches a shebang, a here-document, and the use or
    /// assignment of a variable. The second matches a shell keyword or another common program, and the third a use of
    /// crm other than configuring.
    /// </summary>
    [GeneratedRegex(
        """
        \A\#! | <<-?\ ?['"]?\w+['"]?([\s|]|$) | \$(\{\w|\(|[A-Z_]{2}) | (?<!\\\s*)^(export\ )?[A-Z]\w*=\S*$
        | ^\s*(for|if|while|echo|sleep|set|cd|(sudo\ )?(systemctl|zypper|apt(-get)?|crm_mon))\x20
        | ^\s*(sudo\ )?crm\ (-|resource|status|cluster|node)
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.Multiline)]
    private static partial Regex ShellSyntaxPattern();

    /// <summary>
    /// Matches the first two words of a command that leaves the configuration as it is, such as <c>show</c> or
    /// <c>resource cleanup</c>. The last alternative is the name of a level alone, which only enters that level.
    /// </summary>
    [GeneratedRegex(
        """
        ^( (show|status|verify|commit|save|help|ra|history|report|end|up|cd|quit|exit|bye|options|cib)\x20
        | resource\ (status|show|list|cleanup|refresh|restart|failcount|locate)$
        | cluster\ (status|start|stop|restart|enable|disable)$ | (node|corosync)\ (status|show)$
        | (resource|node|cluster|corosync)\ $ )
        """,
        RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex NonModifyingCommandPattern();
}
