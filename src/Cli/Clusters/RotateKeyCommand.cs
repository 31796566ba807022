using System.CommandLine;
using Ocf.Changes;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf cluster rotate-key</c>: replaces the cluster key on all nodes, like <c>pcs cluster authkey corosync</c>.
/// </summary>
internal static class RotateKeyCommand
{
    public static Command Create(Terminal terminal)
    {
        var socket = LocalNode.SocketOption();
        var dryRun = ChangeCommand.DryRunOption();
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        var force = new Option<bool>("--force") { Description = "Go on without nodes and arbiters that are away" };
        var key = new Option<string?>("--key")
        {
            Description = "A key that you have copied to every node, as 'key-file' is to name it (default: a new one)",
            HelpName = "FILE",
        };
        var command = new Command("rotate-key", "Replace the cluster key on all nodes; safe to interrupt and repeat")
        {
            socket, timeout, dryRun, force, key,
        };
        command.SetAction((parsed, stop) => AppliedChange.RunAsync(
            new RunningCluster(parsed.GetValue(socket), TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop),
            cluster =>
                RunAsync(cluster, parsed.GetValue(key), parsed.GetValue(force), parsed.GetValue(dryRun), terminal)));
        return command;
    }

    private static async Task RunAsync(
        RunningCluster cluster, string? newKey, bool isForced, bool isDryRun, Terminal terminal)
    {
        var file = ConfigurationApplier.ParseClusterFile((await cluster.ReadAsync()).File, "the running configuration");
        // A cluster file names a previous key only while a rotation is unfinished, in which case this resumes it.
        var oldKey = file.FormerKeyFile == "" ? file.KeyFile : file.FormerKeyFile;
        var isResuming = oldKey != file.KeyFile;
        if (isResuming && !isDryRun)
            terminal.Output.WriteLine($"going on with the rotation from {oldKey} to {file.KeyFile}");
        var goal = new ProcedureGoal(ProcedureKind.RotateKey, OldKey: oldKey, NewKey: newKey ?? "");
        var decision = await new ProcedureClient(cluster, goal, isForced).RunAsync(isDryRun);
        foreach (var each in decision.Objections) terminal.Error.WriteLine($"warning: {each.Why}");
        var status = await cluster.StatusAsync();
        var memberNames = string.Join(", ", from each in status.Nodes where each.IsMember select each.Name);
        if (isDryRun)
        {
            PrintDryRun(file, newKey, memberNames, terminal);
            return;
        }

        // Read the configuration again, because it now names the new key.
        var key = ConfigurationApplier.ParseClusterFile(
            (await cluster.ReadAsync()).File, "the running configuration").KeyFile;
        terminal.Output.WriteLine($"done: the key of {memberNames} is {key}");
    }

    /// <summary>
    /// Prints the steps of the rotation. <paramref name="newKey"/> is null if a key is to be generated.
    /// </summary>
    private static void PrintDryRun(ClusterFile file, string? newKey, string memberNames, Terminal terminal)
    {
        var steps = new List<string>();
        // With a previous key, a rotation is unfinished, and only its last step remains.
        var oldKey = file.FormerKeyFile;
        var startsNewRotation = oldKey == "" && newKey != file.KeyFile;
        if (startsNewRotation)
        {
            if (newKey is null) steps.Add($"store a new key on {memberNames}");
            oldKey = file.KeyFile;
            steps.Add($"accept {newKey ?? "it"} beside {oldKey}");
        }

        if (oldKey != "") steps.Add($"drop and delete {oldKey}, once all nodes and arbiters have the new key");
        terminal.DryRun.WouldChange = steps.Count > 0;
        terminal.Output.WriteLine($"rotate-key: the cluster would {(steps.Count == 0 ? "do nothing" : "do this:")}");
        foreach (var step in steps) terminal.Output.WriteLine($"  {step}");
    }
}
