using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Helpers for the operator verbs: finding a node to send a command to, and reporting the outcome in the timeline.
/// </summary>
internal static class NodeCommands
{
    /// <summary>
    /// How long a node may still leave after its command was undone, because a leave cannot be cancelled.
    /// </summary>
    private static readonly TimeSpan LeaveTimeout = TimeSpan.FromSeconds(90);

    private static readonly TimeSpan StartDelay = TimeSpan.FromSeconds(1);

    /// <summary>Issues the command for each of the nodes, and reports it in the timeline.</summary>
    public static void Command(this IStage stage, NodeSelector nodes, OperatorAction action, string verb, string text)
    {
        foreach (var node in stage.Targets(nodes, OperatorActionKind.Of(action).Word))
        {
            stage.Report(verb, node, text);
            stage.Acts.Command(action, node, subject: 0);
        }
    }

    /// <summary>Returns the nodes that a command targets. If there are none, reports that in the timeline.</summary>
    public static NodeSet Targets(this IStage stage, NodeSelector nodes, string command)
    {
        if (nodes.Named.IsEmpty) stage.Report(node: null, CommandStory.NoEffect(command, "no node fits the step"));
        return nodes.Named;
    }

    /// <summary>Returns whether the node is up to receive a command. If not, reports that in the timeline.</summary>
    public static bool IsReachable(this IStage stage, NodeId node, string command) =>
        !stage.IsRefused(command, stage.Facts.IsUp(node) ? null : $"{stage.Cluster.NameOf(node)} is down");

    /// <summary>Returns whether a reason for refusal is given, and if so reports it in the timeline.</summary>
    public static bool IsRefused(this IStage stage, string command, string? why)
    {
        if (why is not null) stage.Report(node: null, CommandStory.NoEffect(command, why));
        return why is not null;
    }

    /// <summary>Returns the first healthy member with quorum that matches the predicate, or null.</summary>
    public static NodeId? FindQuorate(this IStage stage, Predicate<NodeId> fits)
    {
        foreach (var node in stage.Cluster.MemberNodes)
            if (stage.Acts.IsHealthy(node) && stage.Facts.Quorate(node) && fits(node))
                return node;
        return null;
    }

    /// <summary>Starts each of the nodes as soon as it has left.</summary>
    public static void StartWhenLeft(this IStage stage, NodeSet nodes)
    {
        foreach (var node in nodes) StartWhenLeft(stage, node, stage.Now + LeaveTimeout);
    }

    private static void StartWhenLeft(IStage stage, NodeId node, TimeSpan until) => stage.When(
        () => stage.Now > until || (stage.Acts.HasBooted(node) && !stage.Facts.IsUp(node)),
        () => stage.After(StartDelay, () =>
        {
            // If another step killed the node, leave its restart to that step.
            if (stage.Now > until || (stage.Facts is IExactTruth exact && !exact.IsLetGo(node))) return;
            stage.Acts.Start(node);

            // Keep watching until the deadline, because a leave may still be pending.
            StartWhenLeft(stage, node, until);
        }));
}
