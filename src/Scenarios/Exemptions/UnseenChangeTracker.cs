using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks when the real state of a resource on a node differed from what the cluster's own actions had produced, for
/// example because the resource had died. A coordinator may not have known the real state at such a time, so the
/// checkers use this class to excuse actions that were based on outdated knowledge.
/// </summary>
/// <remarks>
/// An "order" is the coordinator's request for an action. Its <c>From</c> is the coordinator, and its <c>At</c> is when
/// it was sent. <c>At</c> is zero if no coordinator sent it, as when a node stops its resources on its own.
/// </remarks>
internal sealed class UnseenChangeTracker(IServiceTruth truth)
{
    // By resource and node: when the real state last stopped differing from the expected one, or when the resource last
    // stopped or was demoted there without an order.
    private readonly Dictionary<(int Resource, NodeId Node), long> _differedUntil = [];
    private readonly Known[] _states = new Known[truth.ResourceCount];

    /// <summary>
    /// Returns the nodes on which the resource's state may have differed from what the coordinator knew when it ordered
    /// the action. These are the nodes on which it differs now, or differed too recently to have been reported.
    /// </summary>
    public NodeSet FindDifferingNodes(ActionRequest order, int resource)
    {
        var orderedAt = order.At > 0 ? order.At : truth.Now;
        // News of a change may take this long to reach the coordinator: one token plus the consensus timeout to detect
        // a lost node, and two more tokens for which a slow disk may delay an action.
        var maxReportDelay = 3 * truth.Cluster.Timing.Token + truth.Cluster.Timing.Consensus;
        var windowStart = orderedAt - maxReportDelay.Ticks;
        return _states[resource].Differing | truth.Nodes.Where(MayHaveDiffered);

        bool MayHaveDiffered(NodeId node)
        {
            if (!_differedUntil.TryGetValue((resource, node), out var differedUntil)) return false;
            if (differedUntil >= windowStart) return true;
            // An older difference counts only if a fault of the node or of the coordinator may have delayed its report.
            // FaultlessSince and SoundSince are null during a fault, which makes the comparison false.
            var wereBothHealthy =
                truth.FaultlessSince(node) < windowStart && truth.SoundSince(order.From) < windowStart;
            return !wereBothHealthy && truth.Exemptions.Settling.IsRecent(differedUntil);
        }
    }

    /// <summary>
    /// Whether the sender of the order may have believed the resource to be stopped or unpromoted on the node, although
    /// it runs there.
    /// </summary>
    public bool MayHaveSeemedInactive(ActionRequest order, int resource, NodeId node)
    {
        var unnoticed = truth.Resource(resource).UnnoticedChangeOn | truth.Promotion(resource).UnnoticedChangeOn;
        if (unnoticed.Contains(node)) return true;
        // A node that acts without a coordinator cannot know that a live migration has arrived.
        if (order.At <= 0) return order.At == 0 && _states[resource].MigrationTargets.Contains(node);
        // IsDisturbed means that the resource has ever failed, died or migrated, or that its agent has misbehaved.
        if (truth.Resource(resource).IsDisturbed && FindDifferingNodes(order, resource).Contains(node)) return true;
        // A resource that runs without its storage is not "active".
        return !truth.ActiveOn(resource).Contains(node);
    }

    /// <summary>Records the newly started actions, and then compares each resource with its previous state.</summary>
    public void Update()
    {
        foreach (var startedAction in truth.NewlyStartedActions)
        {
            var isOrderedByCoordinator = startedAction.Order.At > 0;
            if (startedAction.Action is AgentAction.Stop or AgentAction.Demote && isOrderedByCoordinator)
                _states[startedAction.Resource].OrderedToEnd += startedAction.Node;
            else if (startedAction.Action is AgentAction.Start or AgentAction.Promote)
                _states[startedAction.Resource].OrderedToEnd -= startedAction.Node;
        }

        foreach (var startedAction in truth.NewlyStartedActions)
        {
            if (startedAction.Action == AgentAction.MigrateTo)
                _states[startedAction.Resource].MigrationTargets += startedAction.Node;
            else _states[startedAction.Resource].MigrationTargets -= startedAction.Node;
        }

        for (var i = 0; i < _states.Length; i++) Update(i, ref _states[i]);
    }

    private void Update(int resource, ref Known state)
    {
        var running = truth.Resource(resource);
        var promoted = truth.Promotion(resource);
        var endedWithoutOrder =
            ((state.Active - running.ActiveOn) | (state.Promoted - promoted.ActiveOn)) - state.OrderedToEnd;
        var runningWithoutStorage = running.PresentOn - running.ActiveOn;
        var differing = running.UnnoticedChangeOn | promoted.UnnoticedChangeOn | runningWithoutStorage;
        var noLongerDiffering = state.Differing - differing;
        foreach (var node in endedWithoutOrder | noLongerDiffering) _differedUntil[(resource, node)] = truth.Now;
        state.Active = running.ActiveOn;
        state.Promoted = promoted.ActiveOn;
        state.Differing = differing;
    }

    /// <summary>What is tracked for one resource, as sets of nodes.</summary>
    /// <param name="Differing">
    /// The nodes on which the real state differs now from what the cluster has produced.
    /// </param>
    /// <param name="OrderedToEnd">The nodes on which the last ordered action was a stop or a demotion.</param>
    /// <param name="MigrationTargets">The targets of a live migration on which no further action has followed.</param>
    private record struct Known(
        NodeSet Active, NodeSet Promoted, NodeSet OrderedToEnd, NodeSet Differing, NodeSet MigrationTargets);
}
