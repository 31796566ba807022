using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Detects the transitions of a recovery: the steps, such as a vote or the start of a resource, at which an exhaustive
/// rehearsal may inject its next fault. A repeated transition counts only once. Otherwise a cluster that retries a
/// broken device, or keeps losing views on a lossy link, would offer an endless number of transitions.
/// </summary>
/// <param name="distinguishesNodes">
/// If true, each node's vote or view is a transition of its own. If false, only that of the first node counts, which
/// still gives a moment at which some nodes have made the step and others have not.
/// </param>
internal sealed class TransitionDetector(bool distinguishesNodes)
{
    /// <summary>
    /// The kinds that the world itself tracks: a node installs a view, votes, changes its cluster file, or departs.
    /// </summary>
    private static readonly Transition[] TrackedKinds =
        [Transition.View, Transition.Vote, Transition.Change, Transition.Detach];

    /// <summary>
    /// The transitions since the last fault. The subject tells those of one kind apart: it holds the bits of the view's
    /// members, the index of a resource, or 0 if the kind needs no subject.
    /// </summary>
    private readonly HashSet<(string Kind, NodeId? Node, long Subject)> _seen = [];

    /// <summary>The nodes whose daemon was running when the machines last changed.</summary>
    private NodeSet _upNodes;

    /// <summary>The index of the first entry of the fencing log that has not been read yet.</summary>
    private int _nextFencingEntry;

    /// <summary>Forgets the transitions seen so far, because a new fault starts a new recovery.</summary>
    public void Reset() => _seen.Clear();

    /// <summary>
    /// Describes the transition that has just happened for the first time, as in "when n2 installs a view"; null if
    /// there is none.
    /// </summary>
    public string? Observe(World world, IFacts facts, Aspect changed)
    {
        // Every source is read, so that all simultaneous transitions are marked as seen. Only the first is described.
        var tracked = FindTrackedTransition(world, facts);
        var fencing = FindFencingTransition(world);
        var agentAction = FindAgentAction(world);
        var daemonStart = (changed & Aspect.Machines) != 0 ? FindDaemonStart(world, facts) : null;
        return tracked ?? fencing ?? agentAction ?? daemonStart;
    }

    private string? FindTrackedTransition(World world, IFacts facts)
    {
        var cluster = world.Configuration;
        string? firstDescription = null;
        foreach (var transition in TrackedKinds)
            foreach (var node in world.Transitions.NodesAt(transition))
            {
                var members = facts.ViewOf(node)?.Nodes ?? NodeSet.Empty;
                if (TryMarkSeen(transition.Name, distinguishesNodes ? node : null, (long)members.Bits))
                    firstDescription ??= $"{cluster.NameOf(node)} {Describe(transition, cluster.NamesOf(members))}";
            }

        return firstDescription;
    }

    private string? FindFencingTransition(World world)
    {
        var cluster = world.Configuration;
        var entries = world.Truth.Fencing.Entries;
        string? firstDescription = null;
        for (; _nextFencingEntry < entries.Count; _nextFencingEntry++)
        {
            var entry = entries[_nextFencingEntry];
            if (Describe(entry, cluster.NameOf(entry.Target)) is not { } text) continue;
            if (TryMarkSeen(text, entry.By, subject: 0)) firstDescription ??= $"{cluster.NameOf(entry.By)} {text}";
        }

        return firstDescription;
    }

    private string? FindAgentAction(World world)
    {
        var cluster = world.Configuration;
        string? firstDescription = null;
        foreach (var (node, resource, action, _, _) in world.Truth.NewlyBegunActions)
            if (TryMarkSeen(GetVerb(action), node, resource))
                firstDescription ??=
                    $"{cluster.NameOf(node)} begins to {GetVerb(action)} {cluster.Resources[resource].Id}";
        return firstDescription;
    }

    private string? FindDaemonStart(World world, IFacts facts)
    {
        var cluster = world.Configuration;
        var started = cluster.AllNodes.Where(facts.IsUp) - _upNodes;
        _upNodes = cluster.AllNodes.Where(facts.IsUp);
        string? firstDescription = null;
        foreach (var node in started)
            if (TryMarkSeen("boot", node, subject: 0))
                firstDescription ??= $"the cluster process of {cluster.NameOf(node)} starts";
        return firstDescription;
    }

    /// <summary>Records a transition, and returns whether it is new.</summary>
    private bool TryMarkSeen(string kind, NodeId? node, long subject) => _seen.Add((kind, node, subject));

    private static string Describe(Transition transition, string members)
    {
        if (transition == Transition.View) return $"installs the view of {members}";
        return transition == Transition.Vote ? "votes on a view" : transition.Description;
    }

    private static string? Describe(FencingEntry entry, string target) => entry.Kind switch
    {
        FencingKind.Asked => $"asks a device to fence {target}",
        FencingKind.Cut => $"has {target} cut off, and does not know it yet",
        // Told is the device's answer to a query of the power state.
        FencingKind.Told when entry.Outcome == PowerOutcome.Off => $"learns that {target} is fenced",
        _ => null,
    };

    private static string GetVerb(AgentAction action) => action switch
    {
        AgentAction.Start => "start",
        AgentAction.Promote => "promote",
        AgentAction.Demote => "demote",
        AgentAction.Stop => "stop",
        _ => "migrate",
    };
}
