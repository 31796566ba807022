using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks until when the real state of each instance differed from the state that the cluster's own actions had
/// produced, so that a coordinator may not have known it. An action whose order has the time zero was not ordered by a
/// coordinator.
/// </summary>
internal sealed class UnseenChanges(IServiceTruth truth)
{
    // By instance: when its real state last stopped differing from the expected one, or it ended without an order.
    private readonly Dictionary<(int Resource, NodeId Node), long> _until = [];
    private readonly Known[] _known = new Known[truth.ResourceCount];

    /// <summary>
    /// Returns the nodes on which the resource's state may have differed from what the coordinator knew when it ordered
    /// that action.
    /// </summary>
    public NodeSet Before(IssuedOrder order, int resource)
    {
        // A lost node is detected within a token plus a consensus, and a slow disk may delay an action for two tokens.
        var orderedAt = order.At > 0 ? order.At : truth.Now;
        var since = orderedAt - (3 * truth.Cluster.Timing.Token + truth.Cluster.Timing.Consensus).Ticks;
        return _known[resource].Differing | truth.Nodes.Where(MayHaveDiffered);

        bool MayHaveDiffered(NodeId node)
        {
            if (!_until.TryGetValue((resource, node), out var until)) return false;
            if (until >= since) return true;
            // An older difference counts only if a fault may have delayed its report.
            var wereBothHealthy = truth.FaultlessSince(node) < since && truth.SoundSince(order.From) < since;
            return !wereBothHealthy && truth.Exemptions.Settling.IsRecent(until);
        }
    }

    /// <summary>Whether an instance that runs may have counted as stopped or unpromoted.</summary>
    public bool IsHidden(IssuedOrder order, int resource, NodeId node)
    {
        var unnoticed = truth.Resource(resource).Unnoticed | truth.Promotion(resource).Unnoticed;
        if (unnoticed.Contains(node)) return true;
        if (order.At <= 0) return order.At == 0 && _known[resource].Arriving.Contains(node);
        return (truth.Resource(resource).IsDisturbed && Before(order, resource).Contains(node))
            || !truth.ActiveOn(resource).Contains(node);
    }

    public void Check()
    {
        foreach (var begun in truth.NewlyBegun)
            if (begun.Action is AgentAction.Stop or AgentAction.Demote && begun.Order.At > 0)
                _known[begun.Resource].Ending += begun.Node;
            else if (begun.Action is AgentAction.Start or AgentAction.Promote)
                _known[begun.Resource].Ending -= begun.Node;
        foreach (var begun in truth.NewlyBegun)
            if (begun.Action == AgentAction.MigrateTo) _known[begun.Resource].Arriving += begun.Node;
            else _known[begun.Resource].Arriving -= begun.Node;
        for (var i = 0; i < _known.Length; i++) Check(i, ref _known[i]);
    }

    private void Check(int resource, ref Known known)
    {
        var running = truth.Resource(resource);
        var promoted = truth.Promotion(resource);
        var ended = ((known.Active - running.ActiveOn) | (known.Promoted - promoted.ActiveOn)) - known.Ending;
        var differing = running.Unnoticed | promoted.Unnoticed | (running.PresentOn - running.ActiveOn);
        foreach (var node in ended | (known.Differing - differing)) _until[(resource, node)] = truth.Now;
        known.Active = running.ActiveOn;
        known.Promoted = promoted.ActiveOn;
        known.Differing = differing;
    }

    /// <summary>What is tracked for one resource, as sets of nodes.</summary>
    /// <param name="Differing">
    /// The nodes on which the real state differs now from what the cluster has produced.
    /// </param>
    /// <param name="Ending">The nodes on which the last ordered action was a stop or a demotion.</param>
    /// <param name="Arriving">The targets of a live migration on which no further action has followed.</param>
    private record struct Known(NodeSet Active, NodeSet Promoted, NodeSet Ending, NodeSet Differing, NodeSet Arriving);
}
