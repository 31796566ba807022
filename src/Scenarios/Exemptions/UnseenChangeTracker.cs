using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks when the real state of an instance differed from what the cluster's own actions had produced, for example
/// because the instance had died. A coordinator may not have known the real state at such a time.
/// An action's order has the time zero if no coordinator gave it, as when a node stops its resources on its own.
/// </summary>
internal sealed class UnseenChangeTracker(IServiceTruth truth)
{
    // By instance: when its real state last stopped differing from the expected one, or it ended without an order.
    private readonly Dictionary<(int Resource, NodeId Node), long> _differedUntil = [];
    private readonly Known[] _states = new Known[truth.ResourceCount];

    /// <summary>
    /// Returns the nodes on which the resource's state may have differed from what the coordinator knew when it ordered
    /// that action.
    /// </summary>
    public NodeSet FindDifferingNodes(ActionRequest order, int resource)
    {
        var orderedAt = order.At > 0 ? order.At : truth.Now;
        // A lost node is detected within a token plus a consensus, and a slow disk may delay an action for two tokens.
        var windowStart = orderedAt - (3 * truth.Cluster.Timing.Token + truth.Cluster.Timing.Consensus).Ticks;
        return _states[resource].Differing | truth.Nodes.Where(MayHaveDiffered);

        bool MayHaveDiffered(NodeId node)
        {
            if (!_differedUntil.TryGetValue((resource, node), out var differedUntil)) return false;
            if (differedUntil >= windowStart) return true;
            // An older difference counts only if a fault may have delayed its report.
            var wereBothHealthy =
                truth.FaultlessSince(node) < windowStart && truth.SoundSince(order.From) < windowStart;
            return !wereBothHealthy && truth.Exemptions.Settling.IsRecent(differedUntil);
        }
    }

    /// <summary>Whether an instance that runs may have counted as stopped or unpromoted.</summary>
    public bool IsHidden(ActionRequest order, int resource, NodeId node)
    {
        var unnoticed = truth.Resource(resource).UnnoticedChangeOn | truth.Promotion(resource).UnnoticedChangeOn;
        if (unnoticed.Contains(node)) return true;
        // A node that acts without a coordinator cannot know that a live migration has arrived.
        if (order.At <= 0) return order.At == 0 && _states[resource].MigrationTargets.Contains(node);
        return (truth.Resource(resource).IsDisturbed && FindDifferingNodes(order, resource).Contains(node))
            || !truth.ActiveOn(resource).Contains(node);
    }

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
        var differing = running.UnnoticedChangeOn | promoted.UnnoticedChangeOn | (running.PresentOn - running.ActiveOn);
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
