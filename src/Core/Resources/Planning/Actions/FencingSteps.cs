using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Adds a fencing step for each unclean node, and orders it before the start elsewhere of anything that the node may
/// run.
/// </summary>
internal sealed class FencingSteps
{
    private readonly ClusterState _state;

    // By node index: the node's fencing step; null if it has none.
    private readonly ClusterAction?[] _fences;

    public FencingSteps(ClusterState state, ActionGraph graph)
    {
        _state = state;
        _fences = new ClusterAction?[state.Nodes.Count];
        foreach (var node in state.Nodes)
        {
            if (!node.IsUnclean || state.Options.Maintenance) continue;
            // A guest is fenced even if fencing is disabled, because stopping its container is enough.
            if (!state.Options.FencingEnabled && node.Kind != NodeKind.Guest) continue;
            // When Pacemaker's behaviour is imitated, no node is fenced unless some resource is managed.
            if (state.HasQuirk(Quirk.FencingNeedsResources) && !state.Resources.Exists(Placement.IsManaged)) continue;
            var fence = graph.Add(
                state.Options.FencingAction, instance: null, node, isRequired: true, node.FenceReason ?? "unclean");
            // A guest needs no fence device, because it ends with its container.
            fence.IsPseudo = node.Kind == NodeKind.Guest;
            if (!state.CanFence(node)) graph.Forbid(fence, "no quorum");
            _fences[node.Index] = fence;
        }
    }

    /// <summary>
    /// Turns a stop on a node that will be fenced into a pseudo-action, because fencing stops the resource.
    /// </summary>
    public void ReplaceStopWithFencing(ClusterAction stop, Node node)
    {
        Invariant.That(stop.Node == node);
        if (_fences[node.Index] is not { } fence) return;
        stop.IsPseudo = true;
        ClusterAction.Connect(fence, stop, Link.NeedsFirst);
    }

    /// <summary>
    /// Orders a start after all fencing steps, because the resource may have been started on any unclean node.
    /// </summary>
    public void OrderStartAfterFencing(ClusterAction start, Instance instance)
    {
        Invariant.That(start.Instance == instance);
        if (!instance.NeedsFencing) return;
        // Without quorum no node is fenced. With no-quorum-policy freeze, a partition may still move a resource that it
        // runs, because no other partition has that resource.
        if (!_state.HasQuorum && instance.RunningOn is [{ IsOnline: true, IsUnclean: false }]) return;
        foreach (var fence in _fences)
            if (fence is not null)
                ClusterAction.Connect(fence, start, Link.NeedsFirstToAct);
    }

    /// <summary>
    /// Orders a promotion after all fencing steps, because a lost node may still have the promoted instance.
    /// </summary>
    public void OrderPromotionAfterFencing(ClusterAction promote)
    {
        Invariant.That(promote.Action == AgentAction.Promote);
        foreach (var fence in _fences)
            if (fence is not null)
                ClusterAction.Connect(fence, promote, Link.Order);
    }

    public bool WillFence(Node node) => _fences[node.Index] is { IsPlanned: true };
}
