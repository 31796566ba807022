using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;

namespace Ocf.Cli;

/// <summary>
/// The command line of <c>ocf</c>: builds the command tree, parses and runs a command, and explains usage errors.
/// </summary>
internal static class CommandLine
{
    private static readonly Option<bool> Debug = new("--debug")
    {
        Description = "Show where an internal error happened",
        Recursive = true,
    };

    private static readonly Option<bool> NoColor = new("--no-color")
    {
        Description = "No colours (as NO_COLOR=1)",
        Recursive = true,
    };

    /// <summary>The factories of the top-level commands, by name.</summary>
    private static readonly (string Name, Func<Terminal, Command> Create)[] Commands =
    [
        TestbedEntry("demo", "Watch three simulated nodes survive a pulled cable"),
        TestbedEntry("sim", "Run clusters in virtual time, deterministically"),
        TestbedEntry("rehearse", "Learn how long your services would be down, before it happens"),
        ("simulate", terminal =>
            terminal.Testbed?.CreateCommand("simulate", terminal)
                ?? TransitionCommand.Create(terminal, simulator: null)),
        ("doctor", DoctorCommand.Create),
        ("import", ImportCommand.Create),
        ("export", ExportCommand.Create),
        TestbedEntry("real", "Run scenarios on real nodes in a lab of namespaces"),
        ("cluster", ClusterCommands.Create),
        ("node", NodeCommand.Create),
        ("resource", ResourceCommand.Create),
        ("database", DatabaseCommand.Create),
        ("constraint", ConstraintCommand.Create),
        ("property", PropertyCommand.Create),
        ("ticket", TicketCommand.Create),
        ("alert", AlertCommand.Create),
        ("fence", FenceCommand.Create),
        ("quorum", QuorumCommand.Create),
        ("arbiter", ArbiterCommand.Create),
        ("agent", AgentCommand.Create),
        ("config", ConfigCommand.Create),
        ("state", StateCommand.Create),
        ("group", GroupCommand.Create),
        ("event", EventCommand.Create),
        ("queue", QueueCommand.Create),
        ("election", ElectionCommand.Create),
        ("lock", LockCommand.Create),
        ("semaphore", _ => SemaphoreCommand.Create()),
        ("transaction", TransactionCommand.Create),
        ("barrier", BarrierCommand.Create),
        ("vote", VoteCommand.Create),
        ("mpi", MpiCommand.Create),
        TestbedEntry("history", "Judge the history of a group of processes"),
        ("status", StatusCommand.Create),
        ("why", WhyCommand.Create),
        ("report", terminal => ReportCommand.Create(terminal, RunAsync)),
        ("query", QueryCommand.Create),
        ("wait", WaitCommand.Create),
        ("monitor", MonitorCommand.Create),
        ("completion", terminal => CompletionCommand.Create(terminal, () => BuildTree(terminal))),
    ];

    /// <param name="onlyCommandName">
    /// The one command to build, because building all takes longer than most commands run. If no command has that name,
    /// all are built.
    /// </param>
    public static Command BuildTree(Terminal terminal, string? onlyCommandName = null)
    {
        var root = new Command("ocf", "High availability, in a simulator and on real nodes")
        {
            new HelpOption { Recursive = true },
            new VersionOption(terminal),
            Debug,
            NoColor,
        };
        var matching = Array.FindAll(Commands, each => each.Name == onlyCommandName);
        foreach (var (_, create) in matching is [] ? Commands : matching) root.Add(create(terminal));
        DryRunOptions.AddTo(root);
        return root;
    }

    /// <exception cref="TestbedNeeded">The terminal has no testbed, and the command needs one.</exception>
    public static async Task<int> RunAsync(IReadOnlyList<string> args, Terminal terminal)
    {
        // Read the process path now, so that the runtime caches it. After a package update, the kernel would report
        // the path of a deleted file.
        _ = Environment.ProcessPath;
        // The program also starts itself as the supervisor of a command that runs under a lock.
        if (args is [CommandGuard.StartArgument, ..]) return CommandGuard.Run(args, terminal);
        if (PcsAdvice.Find(args) is { } advice)
        {
            await terminal.Error.WriteLineAsync($"ocf: Ocf differs from pcs here: {advice}");
            return ExitCode.Usage;
        }

        var tree = BuildTree(terminal, args.FirstOrDefault());

        // A request for help on a command is rewritten to the form "COMMAND --help".
        var topic = HelpWords.FindTopic(tree, args);
        var words = topic is null ? HelpWords.TranslateVersion(args) : [.. topic, "--help"];
        var parsed =
            tree.Parse(VerbatimArguments.InsertOptionTerminator(tree, PcsSyntaxTranslator.Translate(tree, words)));
        // The caller catches this exception, and leaves the command to the separate program ocf-testbed.
        if (parsed.CommandResult.Command is TestbedCommand) throw new TestbedNeeded();
        terminal.WrapLines(PrintsProse(parsed));

        // Help was requested for something that is no command.
        if (topic is not null && parsed.UnmatchedTokens.Count > 0) return ReportUsageError(parsed, terminal);
        if (parsed.Action is HelpAction && parsed.CommandResult.Command == tree)
        {
            // The tree above may have only one command, and the overview lists all.
            CommandOverview.Write(BuildTree(terminal), terminal.Output);
            return ExitCode.Success;
        }

        var isHelpOrVersion = parsed.Action is HelpAction or VersionAction;
        if (!isHelpOrVersion && (parsed.Errors.Count > 0 || FindUsageError(parsed.CommandResult) is not null))
            return ReportUsageError(parsed, terminal);
        if (parsed.GetValue(NoColor)) terminal.UseColor = false;
        terminal.Command = AuditedCommandLine.Format(parsed);
        return await InvokeAsync(parsed, isHelpOrVersion, terminal);
    }

    /// <summary>Runs the command, and turns its failures into messages and exit codes.</summary>
    /// <param name="isHelpOrVersion">The command only asks for the help or the version.</param>
    private static async Task<int> InvokeAsync(ParseResult parsed, bool isHelpOrVersion, Terminal terminal)
    {
        try
        {
            if (!isHelpOrVersion && CompatibilityMode.Error is { } error)
                throw new CommandFailure(ExitCode.Usage, error);
            return await DryRunOptions.InvokeAsync(parsed, terminal, new InvocationConfiguration
            {
                Output = terminal.Output,
                Error = terminal.Error,
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
            });
        }
        catch (CommandFailure failure)
        {
            await terminal.Error.WriteLineAsync($"ocf: {failure.Message}");
            return failure.ExitCode;
        }
        catch (UnauthorizedAccessException denied)
        {
            await terminal.Error.WriteLineAsync($"ocf: {denied.Message} Run the command as a user who has that right.");
            return ExitCode.Unavailable;
        }
        catch (Exception bug) when (bug is not TestbedNeeded && !parsed.GetValue(Debug))
        {
            await terminal.Error
                .WriteLineAsync($"ocf: internal error: {bug.GetType().Name}: {CollapseWhitespace(bug.Message)}");
            await terminal.Error.WriteLineAsync("ocf: this is a bug of ours; --debug shows where it is");
            return ExitCode.InternalError;
        }
        catch (Exception bug) when (bug is not TestbedNeeded)
        {
            await terminal.Error.WriteLineAsync($"ocf: internal error: {bug}");
            return ExitCode.InternalError;
        }
    }

    /// <summary>Returns the entry for a command that the separate program <c>ocf-testbed</c> implements.</summary>
    private static (string, Func<Terminal, Command>) TestbedEntry(string name, string description) =>
        (name, terminal => TestbedCommand.Create(terminal, name, description));

    /// <summary>Returns whether the command's output is text for people, whose long lines may be wrapped.</summary>
    private static bool PrintsProse(ParseResult parsed)
    {
        var format = parsed.CommandResult.Children.OfType<OptionResult>()
            .FirstOrDefault(each => each.Option.Name == "--output-as")?.Tokens;
        if (format is [{ Value: not "text" }]) return false;
        var command = parsed.RootCommandResult.Children.OfType<CommandResult>().FirstOrDefault();
        return command is null || CommandOverview.PrintsProse(command.Command.Name);
    }

    /// <summary>Returns a usage error that the parser does not detect, or null.</summary>
    private static string? FindUsageError(CommandResult command) =>
        FindEmptyValue(command) is { } empty ? $"the value of {empty} is empty" : FindMisplacedOption(command);

    /// <summary>
    /// Returns an error if an option or argument precedes a subcommand, which would never see it. For example, <c>fence
    /// --dry-run confirm</c> would not be a dry run.
    /// </summary>
    private static string? FindMisplacedOption(CommandResult command)
    {
        if (command.Parent is not CommandResult outer) return null;
        var misplaced = outer.Children.Select(child => child switch
        {
            OptionResult { Implicit: false, Option.Recursive: false } option => option.Option.Name,
            ArgumentResult { Tokens: [var word, ..] } => word.Value,
            _ => null,
        }).OfType<string>().FirstOrDefault();
        return misplaced is null
            ? FindMisplacedOption(outer)
            : $"'{misplaced}' cannot stand before '{command.Command.Name}'";
    }

    /// <summary>
    /// Returns the name of an option or argument whose value is empty, or null. An unset shell variable produces such a
    /// value, and it cannot name a file, node or number.
    /// </summary>
    private static string? FindEmptyValue(CommandResult command) => command.Children
        .Where(child => child is not ArgumentResult { Argument: VerbatimArguments })
        .Where(child => child.Tokens.Any(token => token.Value == ""))
        .Select(child => child is OptionResult option ? option.Option.Name : ((ArgumentResult)child).Argument.Name)
        .FirstOrDefault();

    /// <summary>Prints what is wrong with the command line, and returns the exit code for a usage error.</summary>
    private static int ReportUsageError(ParseResult parsed, Terminal terminal)
    {
        var command = parsed.CommandResult;
        var unknownWord = parsed.UnmatchedTokens.FirstOrDefault();
        // If the first word is unknown, blame the root command, even if the parser has matched the words after it.
        if (parsed.Tokens is [var first, ..] && first.Value == unknownWord) command = parsed.RootCommandResult;
        if (unknownWord is not null)
        {
            terminal.Error.WriteLine(DescribeUnknownWord(command, unknownWord));
        }
        else if (parsed.Errors.Count == 0)
        {
            terminal.Error.WriteLine($"ocf: {FindUsageError(command)}");
        }
        else
        {
            foreach (var error in parsed.Errors.DistinctBy(error => error.Message))
                terminal.Error.WriteLine($"ocf: {CollapseWhitespace(error.Message)}");
        }

        terminal.Error.WriteLine($"Try '{FormatCommandPath(command)} --help'.");
        return ExitCode.Usage;
    }

    /// <summary>Returns the error message for a word that the parser did not match, with a hint if possible.</summary>
    private static string DescribeUnknownWord(CommandResult command, string word)
    {
        var isOption = word.StartsWith('-');
        var suggestion = isOption ? Spelling.NearestOption(command, word) : SuggestCommand(command, word);
        var kind = "argument";
        if (isOption) kind = "option";
        else if (command.Command.Subcommands.Any()) kind = "command";

        var missingOption = command.Command.Options.FirstOrDefault(option =>
            option.Required && command.GetResult(option) is not { Tokens.Count: > 0 });
        var hint = "";
        if (suggestion is not null) hint = $"; did you mean '{suggestion}'?";
        else if (kind == "argument" && missingOption is not null)
            hint = $"; did you mean '{missingOption.Name} {word}'?";
        return $"ocf: there is no {kind} '{word}' for '{FormatCommandPath(command)}'{hint}";
    }

    private static string? SuggestCommand(CommandResult command, string word) =>
        FindPcsEquivalent(FormatCommandPath(command), word)
        ?? Spelling.Nearest(word, command.Command.Subcommands.Select(inner => inner.Name));

    /// <summary>Maps a <c>pcs</c> command to its equivalent in Ocf, for use as a hint.</summary>
    private static string? FindPcsEquivalent(string path, string word) => (path, word) switch
    {
        ("ocf resource", "remove") => "delete",
        ("ocf resource", "status") => "ocf status",
        ("ocf constraint", "config" or "show") => "list",
        ("ocf cluster", "setup") => "init",
        ("ocf cluster", "node") => "ocf node",
        ("ocf cluster", "auth") => "invite",
        ("ocf cluster", "authkey") => "rotate-key",
        ("ocf cluster", "start" or "enable" or "disable") => $"systemctl {word} ocf",
        ("ocf constraint" or "ocf quorum device", "delete") => "remove",
        ("ocf quorum" or "ocf quorum device", "status") => "ocf quorum",
        ("ocf quorum device", "update") => "ocf quorum update",
        ("ocf quorum", "expected-votes") => "ocf cluster recover",
        ("ocf quorum", "unblock") => "ocf fence confirm",
        ("ocf", "qdevice") => "arbiter",
        _ => null,
    };

    private static string FormatCommandPath(CommandResult command) =>
        command.Parent is CommandResult outer
            ? $"{FormatCommandPath(outer)} {command.Command.Name}"
            : command.Command.Name;

    private static string CollapseWhitespace(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
