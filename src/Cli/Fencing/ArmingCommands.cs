using System.CommandLine;
using Ocf.Client;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf fence disarm</c> and <c>arm</c>: before and after work on the network.</summary>
internal static class ArmingCommands
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    public static Command Disarm(Terminal terminal) => Create(
        "disarm", "Stop fencing and watchdogs for work on the network; resources run on unmanaged", true, terminal);

    public static Command Arm(Terminal terminal) =>
        Create("arm", "Undo 'disarm': fence lost nodes and manage resources again", false, terminal);

    private static Command Create(string name, string description, bool disarms, Terminal terminal) =>
        EditCommand.Create(
            name, description, [], terminal,
            _ => new((new SetProperties([$"fencing-disarmed={(disarms ? "true" : "")}"]), null)),
            finish: cluster => AwaitAllNodesAsync(cluster, disarms));

    /// <summary>The operator pulls the cables at "done", so that needs the word of each node that may run.</summary>
    private static async Task AwaitAllNodesAsync(RunningCluster cluster, bool disarms)
    {
        while (Lagging(await cluster.StatusWithFactsAsync(), disarms) is not "" and var nodes)
        {
            if (cluster.IsOverdue)
                throw new CommandFailure(
                    ExitCode.Timeout,
                    $"the change is committed, but fencing may still be {(disarms ? "armed" : "disarmed")} on {nodes}; "
                    + "see 'ocf status'");
            await Task.Delay(PollInterval, cluster.Stop);
        }
    }

    private static string Lagging(ClusterStatus status, bool disarms) => string.Join(
        ", ",
        from node in status.Nodes
        where node.IsMember
            ? status.ToSnapshot().Reports(node, SelfFencing.Disarmed) != disarms
            : node.IsUnclean || node.IsPending
        select node.Name);
}
