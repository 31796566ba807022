using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>Builds the scheduler's nodes and instances in their current state from the planning input.</summary>
/// <remarks>
/// The input describes copies: a copy is the reported state of one resource on one node. The scheduler works with
/// instances: a plain resource has one, and a clone has several numbered ones. This class creates the nodes and the
/// instances, and then applies each copy to the instance that represents it.
/// </remarks>
internal sealed class InitialStateBuilder
{
    private readonly PlanningInput _input;
    private readonly InstanceBuilder _instanceBuilder;
    private readonly Node[] _nodes;

    public InitialStateBuilder(PlanningInput input, SchedulerInput configuration)
    {
        var model = input.Model;
        State = new ClusterState(configuration)
        {
            // The scheduler can imitate oddities of Pacemaker, which Ocf's own planning does not want.
            HasQuirk = _ => false,
            PromotionScoreOf = (instance, node) =>
                input[instance.Definition.Index, model.GetNodeId(node)].PromotionScore,
        };
        _input = input;
        _instanceBuilder = new InstanceBuilder(State);
        _nodes = new Node[input.Nodes.Length];
        foreach (var definition in model.Input.Nodes) Add(new Node(State.Nodes.Count, definition));
        _instanceBuilder.Build(State.Input.Resources);
        // By resource: its first instance, from which the right instance of a clone is found.
        var firstInstances = new Instance[model.ComponentByResource.Length];
        foreach (var instance in State.Primitives) firstInstances[instance.Definition.Index] ??= instance;

        // Add broken instances of a clone in a second pass, so that they get the highest numbers, which are the first
        // to be stopped (scenario a-failed-probe-does-not-displace-a-healthy-instance).
        AddCopies(firstInstances, isBrokenClonePass: false);
        AddCopies(firstInstances, isBrokenClonePass: true);
        // A half-done migration also counts as running on its target. Add the targets only now, because AddCopies
        // matches instances by the nodes on which they run, and would mistake the target for the instance's own node.
        foreach (var instance in State.Primitives)
            if (instance.PartialMigration is var (_, target))
                instance.RunningOn = [target, .. instance.RunningOn];
    }

    public ClusterState State { get; }

    public Node GetNode(NodeId node) => _nodes[node.Index];

    /// <summary>Applies the broken copies of clones in the second pass, and all other copies in the first.</summary>
    private void AddCopies(Instance[] firstInstances, bool isBrokenClonePass)
    {
        foreach (var node in _input.Model.Cluster.AllNodes)
        {
            if (!_input.Nodes[node.Index].IsPresent) continue;
            for (var i = 0; i < firstInstances.Length; i++)
            {
                var isBrokenCloneInstance = _input[i, node].IsBroken && firstInstances[i].EnclosingClone is not null;
                if (isBrokenCloneInstance == isBrokenClonePass) Add(firstInstances[i], GetNode(node), _input[i, node]);
            }
        }
    }

    private void Add(Node node)
    {
        var id = _input.Model.GetNodeId(node);
        var nodeInput = _input.Nodes[id.Index];
        _nodes[id.Index] = node;
        State.AddNode(node);
        State.SetAttributes(node, [_input.GetAttributes(id, _input.Model.RulesReadScores)]);
        node.IsOnline = nodeInput.IsPresent;
        node.IsStandby = nodeInput.MustBeEvacuated;
        node.IsLeaving = nodeInput.IsLeaving;
        node.IsUnderMaintenance = nodeInput.IsUnderMaintenance;
        node.IsDegraded = nodeInput.IsDegraded;
    }

    /// <summary>Applies a resource's state on one node to the instance that represents it there.</summary>
    private void Add(Instance instance, Node node, Copy copy)
    {
        if (copy.State == CopyState.Unknown) return;
        if (instance.EnclosingClone is { CloneSettings.IsUnique: false } clone)
        {
            // The instances of an anonymous clone are interchangeable, so choose the one that stands for this node.
            var isActive = copy.State != CopyState.Stopped;
            var match = _instanceBuilder.MatchAnonymousInstance(clone, instance.Definition.Id, node, isActive);
            instance = match ?? instance;
        }

        instance.IsKnownOn[node.Index] = true;
        if (copy.State == CopyState.Leftover) instance.LeftoverNodes = [.. instance.LeftoverNodes, node];
        if (copy.State is CopyState.Stopped or CopyState.Leftover) return;

        instance.MarkRunningOn(node, copy.IsPromoted ? Role.Promoted : instance.ActiveRole);
        instance.IsFailed |= copy.IsBroken || copy.State == CopyState.StopFailed;
        instance.RecoversByDemotion |= copy.State == CopyState.BrokenRole;
        // A copy that has departed is the source of a half-done migration, and its peer is the target.
        if (copy.State == CopyState.Departed) instance.PartialMigration = (node, GetNode(copy.Peer));
        if (copy.State is CopyState.Blocked or CopyState.StopFailed)
        {
            instance.IsBlocked = true;
            instance.IsManaged = false;
        }
        if (copy.State == CopyState.StopFailed)
            instance.AddScore(node, Score.MinusInfinity, new(ReasonKind.Failures, instance.Definition.Id));
    }
}
