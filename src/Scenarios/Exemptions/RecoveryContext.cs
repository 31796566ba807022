using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The context in which the exemptions of the invariants L1 (converges), L7 (site-fails-over) and
/// L11 (served-during-faults) judge why a resource group is not running. The "core" is the set of healthy nodes that
/// are expected to run the group.
/// </summary>
/// <param name="mayHoldLock">The nodes that may have left under <c>shutdown-lock</c>.</param>
internal sealed class RecoveryContext(
    ITruth truth, NodeSet core, PlacementRuleEvaluator rules, RunnableNodes runnable, NodeSet mayHoldLock)
{
    public ITruth Truth => truth;

    public NodeSet Core => core;

    /// <summary>Evaluates the rules that restrict where a resource may be placed.</summary>
    public PlacementRuleEvaluator Rules => rules;

    /// <summary>Finds the nodes on which a resource can run.</summary>
    public RunnableNodes Runnable => runnable;

    public NodeSet PossibleShutdownLockHolders => mayHoldLock;

    /// <summary>A node of the core that is not remote.</summary>
    public NodeId FirstMember => (core - truth.RemoteNodes).Lowest;

    /// <summary>Whether one of the resources is active on a node outside the core.</summary>
    public bool IsAnyActiveOutsideCore(List<Resource> resources) =>
        resources.Exists(each => !core.Contains(truth.ActiveOn(each.Index)));

    /// <summary>
    /// Returns the nodes outside the core, and those that a failed stop or another failure may require to be fenced.
    /// </summary>
    public NodeSet FindNodesToFence()
    {
        var outsideCore = truth.Cluster.AllNodes - truth.RemovedNodes - core;
        var withFailedStop = FindNodesWithFailedStop(truth.Cluster.Resources);
        var withFenceOnFail =
            FindNodesWithFailure(truth.Cluster.Resources.Where(StopCauseTracker.FencesOnFailure), OnFail.Fence);
        return outsideCore | withFailedStop | withFenceOnFail;
    }

    /// <summary>Returns the nodes that some device can fence.</summary>
    /// <param name="unreachableTargets">Returns, for a device's index, the targets that it cannot reach.</param>
    public NodeSet FindFenceableNodes(Func<int, NodeSet> unreachableTargets) => truth.Cluster.Fencing
        .Where(device => !device.IsKdump && !device.IsHeuristic)
        .Aggregate(NodeSet.Empty, (all, device) => all | (device.Targets - unreachableTargets(device.Index)));

    /// <summary>Whether the node counts as fenced because an operator has confirmed that it is off.</summary>
    public bool IsConfirmedByOperator(NodeId node) =>
        truth.Fenced(node) && truth.Fencing.ConfirmedByOperator.Contains(node);

    /// <summary>
    /// Returns the nodes on which a resource with that <c>on-fail</c> response has failed. In the lab this is the whole
    /// core, because the lab knows only that an agent was faulty at some time, and not where it failed.
    /// </summary>
    public NodeSet FindNodesWithFailure(IEnumerable<Resource> resources, OnFail response)
    {
        var isSimulator = truth is IExactTruth;
        var nodes = NodeSet.Empty;
        foreach (var resource in resources.Where(each => each.OnFail.Has(response) && truth.FailCount(each.Index) > 0))
            nodes |= isSimulator ? truth.Resource(resource.Index).FailedOn : core;
        return nodes;
    }

    /// <summary>Returns the nodes of the core on which the stop of one of these resources may have failed.</summary>
    public NodeSet FindNodesWithFailedStop(IEnumerable<Resource> resources) =>
        core.Where(node => resources.Any(each => truth.MayBeStuck(each.Index, node)));
}
