using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Helpers for the operator verbs: finding a node to send a command to, and reporting the outcome in the timeline.
/// </summary>
internal static class StageCommandExtensions
{
    /// <summary>
    /// How long to wait for a node to leave. A leave cannot be cancelled, so the node may still leave this long after
    /// the step that commanded the leave has been undone.
    /// </summary>
    private static readonly TimeSpan LeaveTimeout = TimeSpan.FromSeconds(90);

    private static readonly TimeSpan StartDelay = TimeSpan.FromSeconds(1);

    /// <summary>Issues the command for each of the nodes, and reports it in the timeline.</summary>
    public static void SendCommandToEach(
        this IScenarioHost host, NodeSelector nodes, OperatorAction action, string verb, string text)
    {
        foreach (var node in host.GetTargets(nodes, OperatorActionKind.Of(action).Word))
        {
            host.Report(verb, node, text);
            host.Injector.SendCommand(action, node, subject: 0);
        }
    }

    /// <summary>Returns the nodes that a command targets. If there are none, reports that in the timeline.</summary>
    public static NodeSet GetTargets(this IScenarioHost host, NodeSelector nodes, string command)
    {
        if (nodes.Named.IsEmpty)
            host.Report(node: null, CommandTimelineEntries.NoEffect(command, "no node fits the step"));
        return nodes.Named;
    }

    /// <summary>Returns whether the node is up to receive a command. If not, reports that in the timeline.</summary>
    public static bool CheckReachable(this IScenarioHost host, NodeId node, string command) =>
        !host.ReportIfRefused(command, host.Facts.IsUp(node) ? null : $"{host.Cluster.NameOf(node)} is down");

    /// <summary>Returns whether a reason for refusal is given, and if so reports it in the timeline.</summary>
    public static bool ReportIfRefused(this IScenarioHost host, string command, string? reason)
    {
        if (reason is not null) host.Report(node: null, CommandTimelineEntries.NoEffect(command, reason));
        return reason is not null;
    }

    /// <summary>Returns the first healthy member with quorum that matches the predicate, or null.</summary>
    public static NodeId? FindQuorateNode(this IScenarioHost host, Predicate<NodeId> predicate)
    {
        foreach (var node in host.Cluster.MemberNodes)
            if (host.Injector.IsHealthy(node) && host.Facts.Quorate(node) && predicate(node))
                return node;
        return null;
    }

    /// <summary>Starts each of the nodes once it has left, and again if it leaves again before the timeout.</summary>
    public static void StartAfterLeaving(this IScenarioHost host, NodeSet nodes)
    {
        foreach (var node in nodes) StartAfterLeaving(host, node, host.Now + LeaveTimeout);
    }

    private static void StartAfterLeaving(IScenarioHost host, NodeId node, TimeSpan deadline)
    {
        host.RunWhen(
            () => host.Now > deadline || IsDaemonDown(),
            () => host.Schedule(StartDelay, () => StartIfLeftCleanly(host, node, deadline)));

        bool IsDaemonDown() => host.Injector.HasBooted(node) && !host.Facts.IsUp(node);
    }

    private static void StartIfLeftCleanly(IScenarioHost host, NodeId node, TimeSpan deadline)
    {
        if (host.Now > deadline) return;

        // A node that is down without having left cleanly was killed by another step, which will also restart it.
        // Only the simulator (IExactTruth) can tell the difference.
        var wasKilled = host.Facts is IExactTruth exact && !exact.IsLetGo(node);
        if (wasKilled) return;
        host.Injector.Start(node);

        // Keep watching until the deadline, because a leave may still be pending.
        StartAfterLeaving(host, node, deadline);
    }
}
