using System.CommandLine;
using Ocf.Changes;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf cluster cancel</c>: aborts a node addition, node removal or key rotation. The cluster otherwise continues
/// such a procedure after the command that started it has exited.
/// </summary>
internal static class CancelCommand
{
    public static Command Create(Terminal terminal)
    {
        var socket = LocalNode.SocketOption();
        var dryRun = ChangeCommand.DryRunOption();
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        var command = new Command("cancel", "Give up the removal or addition of a node, or the rotation of the key")
        {
            socket, timeout, dryRun,
        };
        command.SetAction((parsed, stop) => AppliedChange.RunAsync(
            new RunningCluster(parsed.GetValue(socket), TimeSpan.FromSeconds(parsed.GetValue(timeout)), stop),
            cluster => RunAsync(cluster, parsed.GetValue(dryRun), terminal)));
        return command;
    }

    private static async Task RunAsync(RunningCluster cluster, bool isDryRun, Terminal terminal)
    {
        var decision = await cluster.Client.Configuration.CallAsync<ChangeDecided>(
            new CancelProcedure(cluster.RemainingTime, isDryRun), cluster.RemainingTime, cluster.Stop);
        var text = string.Join("; ", decision.Objections.Select(each => each.Why));
        if (decision.Outcome is not (ChangeOutcome.Committed or ChangeOutcome.Unchanged or ChangeOutcome.Acceptable))
            throw new CommandFailure(ProcedureClient.ExitCodeOf(decision.Outcome), text);
        // "Acceptable" is the outcome of a dry run that would have changed something.
        terminal.DryRun.WouldChange = decision.Outcome == ChangeOutcome.Acceptable;
        terminal.Output.WriteLine(text);
    }
}
