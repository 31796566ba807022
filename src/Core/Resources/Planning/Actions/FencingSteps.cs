using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>A node of unknown state is switched off before anything that it may run is started elsewhere.</summary>
internal sealed class FencingSteps
{
    private readonly ClusterState _state;
    private readonly ClusterAction?[] _fences;

    public FencingSteps(ClusterState state, ActionGraph graph)
    {
        _state = state;
        _fences = new ClusterAction?[state.Nodes.Count];
        foreach (var node in state.Nodes)
        {
            if (!node.IsUnclean || state.Options.Maintenance) continue;
            if (!state.Options.FencingEnabled && node.Kind != NodeKind.Guest) continue;
            if (state.Has(Quirk.FencingNeedsResources) && !state.Resources.Exists(Placement.IsManaged)) continue;
            var fence = graph.Add(state.Options.FencingAction, null, node, true, node.FenceReason ?? "unclean");
            fence.IsPseudo = node.Kind == NodeKind.Guest;
            if (!state.CanFence(node)) graph.Forbid(fence, "no quorum");
            _fences[node.Index] = fence;
        }
    }

    /// <summary>What runs on a node that is switched off needs no stop; the power switch has seen to it.</summary>
    public void ReplaceStop(ClusterAction stop, Node node)
    {
        Invariant.That(stop.Node == node);
        if (_fences[node.Index] is not { } fence) return;
        stop.IsPseudo = true;
        ClusterAction.Connect(fence, stop, Link.NeedsFirst);
    }

    /// <summary>A resource may have been started on any node that nobody has heard of.</summary>
    public void DelayStart(ClusterAction start, Instance instance)
    {
        Invariant.That(start.Instance == instance);
        if (!instance.NeedsFencing) return;
        // Without quorum nobody is fenced. What a frozen partition runs it may still move, for nobody else has it.
        if (!_state.HasQuorum && instance.RunningOn is [{ IsOnline: true, IsUnclean: false }]) return;
        foreach (var fence in _fences)
            if (fence is not null)
                ClusterAction.Connect(fence, start, Link.NeedsFirstToAct);
    }

    /// <summary>A lost node may still have the promoted instance.</summary>
    public void DelayPromotion(ClusterAction promote)
    {
        Invariant.That(promote.Action == AgentAction.Promote);
        foreach (var fence in _fences)
            if (fence is not null)
                ClusterAction.Connect(fence, promote, Link.Order);
    }

    public bool WillFence(Node node) => _fences[node.Index] is { IsPlanned: true };
}
