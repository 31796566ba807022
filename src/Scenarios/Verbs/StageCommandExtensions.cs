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
        this IScenarioHost stage, NodeSelector nodes, OperatorAction action, string verb, string text)
    {
        foreach (var node in stage.GetTargets(nodes, OperatorActionKind.Of(action).Word))
        {
            stage.Report(verb, node, text);
            stage.Injector.SendCommand(action, node, subject: 0);
        }
    }

    /// <summary>Returns the nodes that a command targets. If there are none, reports that in the timeline.</summary>
    public static NodeSet GetTargets(this IScenarioHost stage, NodeSelector nodes, string command)
    {
        if (nodes.Named.IsEmpty)
            stage.Report(node: null, CommandTimelineEntries.NoEffect(command, "no node fits the step"));
        return nodes.Named;
    }

    /// <summary>Returns whether the node is up to receive a command. If not, reports that in the timeline.</summary>
    public static bool CheckReachable(this IScenarioHost stage, NodeId node, string command) =>
        !stage.ReportIfRefused(command, stage.Facts.IsUp(node) ? null : $"{stage.Cluster.NameOf(node)} is down");

    /// <summary>Returns whether a reason for refusal is given, and if so reports it in the timeline.</summary>
    public static bool ReportIfRefused(this IScenarioHost stage, string command, string? reason)
    {
        if (reason is not null) stage.Report(node: null, CommandTimelineEntries.NoEffect(command, reason));
        return reason is not null;
    }

    /// <summary>Returns the first healthy member with quorum that matches the predicate, or null.</summary>
    public static NodeId? FindQuorateNode(this IScenarioHost stage, Predicate<NodeId> predicate)
    {
        foreach (var node in stage.Cluster.MemberNodes)
            if (stage.Injector.IsHealthy(node) && stage.Facts.Quorate(node) && predicate(node))
                return node;
        return null;
    }

    /// <summary>Starts each of the nodes once it has left, and again if it leaves again before the timeout.</summary>
    public static void StartAfterLeaving(this IScenarioHost stage, NodeSet nodes)
    {
        foreach (var node in nodes) StartAfterLeaving(stage, node, stage.Now + LeaveTimeout);
    }

    private static void StartAfterLeaving(IScenarioHost stage, NodeId node, TimeSpan deadline)
    {
        stage.RunWhen(
            () => stage.Now > deadline || IsDaemonDown(),
            () => stage.Schedule(StartDelay, () => StartIfLeftCleanly(stage, node, deadline)));

        bool IsDaemonDown() => stage.Injector.HasBooted(node) && !stage.Facts.IsUp(node);
    }

    private static void StartIfLeftCleanly(IScenarioHost stage, NodeId node, TimeSpan deadline)
    {
        if (stage.Now > deadline) return;

        // A node that is down without having left cleanly was killed by another step, which will also restart it.
        // Only the simulator (IExactTruth) can tell the difference.
        var wasKilled = stage.Facts is IExactTruth exact && !exact.IsLetGo(node);
        if (wasKilled) return;
        stage.Injector.Start(node);

        // Keep watching until the deadline, because a leave may still be pending.
        StartAfterLeaving(stage, node, deadline);
    }
}
