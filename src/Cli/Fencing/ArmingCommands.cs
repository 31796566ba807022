using System.CommandLine;
using Ocf.Client;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf fence disarm</c> and <c>arm</c>: suspend fencing before work on the network, and resume it afterwards.
/// </summary>
internal static class ArmingCommands
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    public static Command Disarm(Terminal terminal) => Create(
        "disarm",
        "Stop fencing and watchdogs for work on the network; resources run on unmanaged",
        disarms: true,
        terminal);

    public static Command Arm(Terminal terminal) =>
        Create("arm", "Undo 'disarm': fence lost nodes and manage resources again", disarms: false, terminal);

    private static Command Create(string name, string description, bool disarms, Terminal terminal) =>
        EditCommand.Create(
            name, description, arguments: [], terminal,
            // An empty value removes the property. The edit concerns no particular resource, hence the null.
            buildEdit: _ => new((new SetProperties([$"fencing-disarmed={(disarms ? "true" : "")}"]), null)),
            awaitFurtherSteps: cluster => AwaitAllNodesAsync(cluster, disarms));

    /// <summary>
    /// Waits until every node that may be running reports the new state, because the operator pulls cables as soon as
    /// the command prints "done".
    /// </summary>
    private static async Task AwaitAllNodesAsync(RunningCluster cluster, bool disarms)
    {
        while (true)
        {
            var laggingNodeNames = ListLaggingNodes(await cluster.StatusWithFactsAsync(), disarms);
            if (laggingNodeNames == "") return;
            if (cluster.IsOverdue)
                throw new CommandFailure(
                    ExitCode.Timeout,
                    $"the change is committed, but fencing may still be {(disarms ? "armed" : "disarmed")} on "
                    + $"{laggingNodeNames}; "
                    + "see 'ocf status'");
            await Task.Delay(PollInterval, cluster.Stop);
        }
    }

    /// <summary>
    /// Lists the members that do not report the new state yet, and the other nodes that may be running. Returns an
    /// empty string if there are none.
    /// </summary>
    private static string ListLaggingNodes(ClusterStatus status, bool disarms) => string.Join(
        ", ",
        from node in status.Nodes
        where node.IsMember
            ? status.ToSnapshot().HasFinding(node, SelfFencing.DisarmedFinding) != disarms
            : node.IsUnclean || node.IsPending
        select node.Name);
}
