using System.CommandLine;
using System.Globalization;
using System.Text;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary><c>ocf config</c>: changes the configuration of a running cluster (paper 4.7).</summary>
/// <remarks>
/// A change is "in force" once the cluster has accepted the new file, and "carried out" once the resources match it.
/// A "mode" is a temporary setting, such as <c>maintenance-mode</c>, that an operator has set by command. Applying a
/// file or rolling back must not end such a mode by accident, so the modes are copied into the new file.
/// </remarks>
internal static class ConfigCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("FILE") { Description = "The cluster file as it is to be" };
        var number = new Argument<ulong>("CHANGE") { Description = "Its number, as 'ocf config history' lists it" };
        var force = ForceOption();
        var noWait = NoWaitOption();
        var dryRun = ChangeCommand.DryRunOption();
        var format = FormatOption.Create("yaml", "json", "xml");
        var check = new Command("check", "Find mistakes in a cluster file, without a cluster") { file };
        check.SetAction(parsed => FileCheck.Run([parsed.GetRequiredValue(file)], terminal));
        return new Command("config", "See and change the configuration of the running cluster")
        {
            check,
            CreateSubcommand("show", "Print the cluster file that this node runs", [format], async (parsed, cluster) =>
                terminal.Output.Write(FormatConfiguration(await cluster.ReadAsync(), parsed.GetValue(format)))),
            CreateSubcommand(
                "diff", "Show what a cluster file would change, and what forbids it",
                [file, new DryRunOptions.FormatChoice()],
                (parsed, cluster) => ApplyFileAsync(parsed, cluster, isDryRun: true)),
            CreateSubcommand(
                "apply", "Apply a cluster file to the running cluster",
                [file, force, dryRun, noWait],
                (parsed, cluster) => ApplyFileAsync(parsed, cluster, parsed.GetValue(dryRun))),
            CreateSubcommand(
                "history", "List the last changes: when, by which user, and what", symbols: [], (_, cluster) =>
                PrintHistoryAsync(cluster, terminal)),
            CreateSubcommand(
                "rollback", "Return to an earlier revision of the configuration", [number, force, dryRun, noWait],
                RollBackAsync),
        };

        async Task RollBackAsync(ParseResult parsed, RunningCluster cluster)
        {
            var revision = parsed.GetRequiredValue(number);
            var buildFile = await PrepareRollbackAsync(cluster, revision, terminal);
            await ApplyAsync(parsed, cluster, parsed.GetValue(dryRun), $"change {revision}", buildFile);
        }

        Task ApplyFileAsync(ParseResult parsed, RunningCluster cluster, bool isDryRun)
        {
            var path = parsed.GetRequiredValue(file);
            return ApplyAsync(parsed, cluster, isDryRun, path, running => ReadWithModes(path, running, terminal));
        }

        // buildFile receives the running cluster file, and returns the new one.
        async Task ApplyAsync(
            ParseResult parsed, RunningCluster cluster, bool isDryRun, string name, Func<byte[], byte[]> buildFile)
        {
            var options = new ChangeOptions { IsForced = parsed.GetValue(force), IsDryRun = isDryRun };
            var change = await new ConfigurationApplier(cluster, terminal, options).ReplaceAsync(buildFile, name);
            if (change is { AffectsResources: true } && !parsed.GetValue(noWait))
                await AwaitCarriedOutOrWarnAsync(change, terminal);
        }
    }

    /// <summary>
    /// Reads an earlier revision. Returns a function that receives the running cluster file, and returns the file to
    /// apply: the earlier revision, but with the current cluster keys and modes.
    /// </summary>
    private static async Task<Func<byte[], byte[]>> PrepareRollbackAsync(
        RunningCluster cluster, ulong revision, Terminal terminal)
    {
        var history = await cluster.ReadHistoryAsync();
        if (!history.TryGetValue(revision, out var change) || change is null)
            throw new CommandFailure(ExitCode.NoSuchObject, $"there is no change {revision} any more");
        var earlier = RevisionHeader.Split(change.File, $"change {revision}").File;
        return running =>
        {
            // A rollback must not undo a rotation of the cluster key. Copy the key settings from the latest revision
            // and not from the running file, which may be an edit that still names a retired key.
            var latest = history.Last().Value?.File ?? running;
            var withCurrentKeys = KeyChanges.KeepKeys(latest, earlier, terminal);
            return CarryOverModes(running, withCurrentKeys, Scenarios.CommandedModes.PreserveModesInRollback, terminal);
        };
    }

    public static Option<bool> ForceOption() =>
        new("--force") { Description = "Change it although something could be lost" };

    public static Option<bool> NoWaitOption() =>
        new("--no-wait") { Description = "End when the change is in force, not when it is carried out" };

    /// <summary>
    /// Waits for the change to be carried out, but only warns if that takes too long. Scripts expect success once a
    /// file is in force, however long its resources take to start.
    /// </summary>
    private static async Task AwaitCarriedOutOrWarnAsync(AppliedChange appliedChange, Terminal terminal)
    {
        try
        {
            if (await appliedChange.WaitForOutcomeAsync(subject: null) is { } shortfall)
                terminal.Error.WriteLine($"warning: the change is in force, but {shortfall}");
        }
        catch (CommandFailure fault) when (fault.ExitCode == ExitCode.Indeterminate)
        {
            terminal.Error.WriteLine($"warning: {fault.Message}");
        }
    }

    /// <summary>
    /// Returns the new file with the modes of the running file, and prints each mode that this overrides. The node
    /// would merge the modes anyway, but merging them here makes the printed difference and steps accurate.
    /// </summary>
    private static byte[] CarryOverModes(
        byte[] running, byte[] file, Func<string, string, string> mergeModes, Terminal terminal)
    {
        var text = Encoding.UTF8.GetString(file);
        // For compatibility with release 0.3, the new file may overwrite the modes instead.
        var merged = CompatibilityMode.ReplacesCommandedModes
            ? Scenarios.CommandedModes.OverrideModes(Encoding.UTF8.GetString(running), text)
            : mergeModes(Encoding.UTF8.GetString(running), text);
        foreach (var (mode, isOn) in Scenarios.CommandedModes.FindDifferingModes(merged, text))
        {
            var state = isOn ? $"on; to end it, run: {Scenarios.CommandedModes.GetCommandToEndMode(mode)}" : "off";
            terminal.Output.WriteLine($"{mode} stays as a command has set it, which is {state}");
        }

        return merged == text ? file : Encoding.UTF8.GetBytes(merged);
    }

    private static string FormatConfiguration(ConfigurationRevision running, string? format) => format switch
    {
        "json" => Scenarios.ClusterList.AsJson(Encoding.UTF8.GetString(running.File)) + "\n",
        "xml" =>
            Pacemaker.CibWriter
                .Write(ConfigurationApplier.ParseClusterFile(running.File, "the running configuration").Cluster)
                + "\n",
        _ => RevisionHeader.Add(running.Revision, running.File),
    };

    private static Command CreateSubcommand(
        string name, string description, Symbol[] symbols, Func<ParseResult, RunningCluster, Task> run)
    {
        var socket = LocalNode.SocketOption();
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        var command = new Command(name, description) { socket, timeout };
        foreach (var part in symbols)
        {
            if (part is Argument argument) command.Add(argument);
            else if (part is Option option) command.Add(option);
        }

        command.SetAction((parsed, stop) => AppliedChange.RunAsync(
            new RunningCluster(parsed.GetValue(socket), TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop),
            cluster => run(parsed, cluster)));
        return command;
    }

    private static async Task PrintHistoryAsync(RunningCluster cluster, Terminal terminal)
    {
        var running = (await cluster.ReadAsync()).Revision;
        var previous = default(Scenarios.ClusterFile);
        foreach (var (number, change) in await cluster.ReadHistoryAsync())
        {
            if (change is null)
            {
                // The history's entry could not be read as a cluster file, so the nodes ignore this revision.
                terminal.Output.WriteLine($"change {number} is no cluster file, so no node follows it");
                continue;
            }

            var time = change.At.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);
            var runningNote = number == running ? ", which this node runs" : "";
            terminal.Output.WriteLine($"change {number}, {time}, by {change.By}{runningNote}");
            var file = ConfigurationApplier.ParseClusterFile(change.File, $"change {number}");
            if (previous is not null)
                foreach (var line in new ConfigurationDifference(previous.Cluster, file.Cluster).Lines)
                    terminal.Output.WriteLine($"  {line}");
            previous = file;
        }
    }

    private static byte[] ReadWithModes(string path, byte[] running, Terminal terminal)
    {
        // Parse the file before modes are added to it, so that errors give the line numbers of the file as written.
        var written = InputFiles.ReadBytes(path);
        ConfigurationApplier.ParseClusterFile(written, path);
        return CarryOverModes(running, written, Scenarios.CommandedModes.PreserveModes, terminal);
    }
}
