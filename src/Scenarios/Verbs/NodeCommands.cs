using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>What the verbs of an operator share: finding a node for a command, and telling its fate.</summary>
internal static class NodeCommands
{
    /// <summary>A leave cannot be taken back, so a node may still go this long after its command was undone.</summary>
    private static readonly TimeSpan LeaveTimeout = TimeSpan.FromSeconds(90);

    private static readonly TimeSpan StartDelay = TimeSpan.FromSeconds(1);

    /// <summary>Gives the command for each of the nodes, and tells it in the story of the run.</summary>
    public static void Command(this IStage stage, NodeSelector nodes, OperatorAction action, string verb, string text)
    {
        foreach (var node in stage.Targets(nodes, OperatorActionKind.Of(action).Word))
        {
            stage.Report(verb, node, text);
            stage.Acts.Command(action, node, 0);
        }
    }

    /// <summary>The nodes that a command is about. If there are none, the story says so.</summary>
    public static NodeSet Targets(this IStage stage, NodeSelector nodes, string command)
    {
        if (nodes.Named.IsEmpty) stage.Report(null, CommandStory.NoEffect(command, "no node fits the step"));
        return nodes.Named;
    }

    /// <summary>Whether the node can be given a command. If not, the story says so.</summary>
    public static bool IsReachable(this IStage stage, NodeId node, string command) =>
        !stage.IsRefused(command, stage.Facts.IsUp(node) ? null : $"{stage.Cluster.NameOf(node)} is down");

    /// <summary>Whether there is a reason against a command. If so, the story gives it.</summary>
    public static bool IsRefused(this IStage stage, string command, string? why)
    {
        if (why is not null) stage.Report(null, CommandStory.NoEffect(command, why));
        return why is not null;
    }

    /// <summary>The first healthy member with quorum that fits; null if there is none.</summary>
    public static NodeId? FindQuorate(this IStage stage, Predicate<NodeId> fits)
    {
        foreach (var node in stage.Cluster.MemberNodes)
            if (stage.Acts.IsHealthy(node) && stage.Facts.Quorate(node) && fits(node))
                return node;
        return null;
    }

    /// <summary>Starts the nodes that have left, or that are still going to.</summary>
    public static void StartWhenLeft(this IStage stage, NodeSet nodes)
    {
        foreach (var node in nodes) StartWhenLeft(stage, node, stage.Now + LeaveTimeout);
    }

    private static void StartWhenLeft(IStage stage, NodeId node, TimeSpan until) => stage.When(
        () => stage.Now > until || (stage.Acts.HasBooted(node) && !stage.Facts.IsUp(node)),
        () => stage.After(StartDelay, () =>
        {
            // What another step has killed is left to that step.
            if (stage.Now > until || (stage.Facts is IExactTruth exact && !exact.IsLetGo(node))) return;
            stage.Acts.Start(node);
            StartWhenLeft(stage, node, until);
        }));
}
