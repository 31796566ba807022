using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Exempts a recovery that waits for a fencing or unfencing that cannot succeed.</summary>
/// <remarks>
/// The "core" is the set of healthy nodes that should form the cluster. Only the simulator provides an
/// <see cref="IServiceTruth"/>, which knows for each fencing request whether it would fail. The lab knows only whether
/// a device is healthy as a whole.
/// </remarks>
internal static class FencingUnavailableExemption
{
    public static Exemption Definition { get; } = new(
        "fencing-unavailable",
        "A node must first be fenced or unfenced, and cannot be. Its device is missing, is only kdump, or fails the "
        + "requests of a member; or a heuristic forbids every member to fence; or a status says that its watchdog is "
        + "in doubt, after a change of that watchdog, or for a remote node below level 6 or that was heard but never "
        + "attached. For L3 and L7, any unfenced node is an excuse, and for L3 also a lost node that the cluster does "
        + "not fence in maintenance mode.")
    { AwaitsOperator = true };

    /// <summary>Returns whether a node that must first be fenced or unfenced has no device, or a failing one.</summary>
    public static bool BlocksRecovery(RecoveryContext recovery)
    {
        var truth = recovery.Truth;
        if (!truth.Cluster.Properties.FencingEnabled) return false;
        var mustBeFenced = recovery.FindNodesToFence();
        var nodesWithDevice = recovery.FindFenceableNodes(unreachableTargets: _ => NodeSet.Empty);
        if (!nodesWithDevice.Contains(mustBeFenced)) return true;
        if (mustBeFenced.Overlaps(FindNodesInDoubt(recovery))) return true;

        // A device that leaves the power on cuts a node's storage or network, and must also unfence the node later.
        return truth.Cluster.Fencing.Any(device =>
            CannotFence(truth, recovery.Core, device, mustBeFenced & device.Targets)
            || (device.LeavesPower && CannotUnfence(truth, recovery.Core, device)));
    }

    /// <summary>
    /// For invariant L3 (operators-answered): excuses an election without a leader while a lost node is not yet fenced.
    /// </summary>
    public static bool ExcusesVacancy(IExactTruth truth, NodeId clientNode, NodeSet members)
    {
        if (!truth.Cluster.Properties.FencingEnabled) return false;
        var lost = truth.Cluster.MemberNodes - members;
        var unfenced = lost.Where(node => !IsFenced(truth, node));
        // In maintenance mode no node is fenced, so the members cannot learn that a lost node has no power
        // (scenario in-maintenance-mode-an-election-waits-for-a-lost-holder). A plain watchdog needs no request.
        if (truth is IServiceTruth { IsClusterInMaintenance: true } simulator)
            unfenced |= (lost - simulator.KnownOffOn(clientNode)).Where(NeedsFenceRequest);
        return !unfenced.IsEmpty && truth.Exempts(Definition);

        bool NeedsFenceRequest(NodeId node) => truth.Cluster.Fencing.Any(
            device => device.Targets.Contains(node) && device is not { IsWatchdog: true, IsPoisonPill: false });
    }

    /// <summary>
    /// For invariant L7 (site-fails-over): excuses a ticket that no site holds, while a lost node of the site whose
    /// lease was revoked may still run the ticket's resources.
    /// </summary>
    public static bool ExcusesRevokedLease(ITruth truth, IServiceTruth site)
    {
        var unclean = (site.Cluster.AllNodes - site.RemovedNodes)
            .Where(node => !site.Quorate(node) && !site.Fenced(node) && !site.IsLetGo(node));
        return !unclean.IsEmpty && truth.Exempts(Definition);
    }

    /// <summary>
    /// Returns the lost nodes whose watchdog a status doubts for a reason. Either two cluster files give the node
    /// different watchdogs (scenario <c>an-operator-confirms-a-node-whose-watchdog-is-in-doubt</c>), or it is a remote
    /// node, whose file no member compares below level 6. At any level, the first incarnation of a remote node that the
    /// members hear must report its watchdog, which it can do only once it is attached.
    /// </summary>
    private static NodeSet FindNodesInDoubt(RecoveryContext recovery)
    {
        if (recovery.Truth is not IServiceTruth truth) return NodeSet.Empty;
        var isBelowLevel6 =
            !recovery.Core.Where(node => truth.ViewOf(node)?.Level < FeatureLevel.RemoteWatchdogs).IsEmpty;
        var neverReported = (truth.RemoteNodes - truth.EverAttached).Where(node => truth.LifeOf(node) > 0);
        var withReason = truth.Nodes.Where(HasChangedWatchdog) | (isBelowLevel6 ? truth.RemoteNodes : neverReported);
        return withReason.IsEmpty ? NodeSet.Empty : withReason & truth.NodesWithDoubtedWatchdog;

        bool HasChangedWatchdog(NodeId node) =>
            truth.Configurations.Any(file => file.GetWatchdogKey(node) != truth.Cluster.GetWatchdogKey(node));
    }

    /// <summary>Returns whether the device fails some member's request to fence one of the targets.</summary>
    private static bool CannotFence(ITruth truth, NodeSet core, FencingDevice device, NodeSet targets)
    {
        if (targets.IsEmpty) return false;
        if (truth is not IServiceTruth simulatorTruth) return !truth.IsDeviceHealthy(device.Index);
        var members = core - truth.RemoteNodes;
        // A heuristic is a test that a member must pass before it may fence. A member that is unplugged from the
        // network fails the test, so nobody can fence if all members are unplugged.
        if (device.IsHeuristic && simulatorTruth.Unplugged.Contains(members)) return true;
        return !targets.Where(HasFailingRequester).IsEmpty;

        bool HasFailingRequester(NodeId target)
        {
            // A node resets itself by its watchdog or poison pill, so a fault on its own side counts too.
            var requesters = device.IsWatchdog ? members + target : members;
            return !requesters.Where(requester => simulatorTruth.FailsRequest(device.Index, requester, target)).IsEmpty;
        }
    }

    /// <summary>
    /// Returns whether a node of the core cannot be unfenced. It runs nothing until the device has restored or
    /// confirmed its access to storage.
    /// </summary>
    private static bool CannotUnfence(ITruth truth, NodeSet core, FencingDevice device)
    {
        if (truth is not IServiceTruth simulatorTruth) return !truth.IsDeviceHealthy(device.Index);
        // A node requests its own unfencing, so it is both the requester and the target below.
        var awaitingUnfencing = (core & device.Targets) - simulatorTruth.NodesKnownUnfenced.Where(truth.HasStorage);
        return !awaitingUnfencing.Where(node => simulatorTruth.FailsRequest(device.Index, node, node)).IsEmpty;
    }

    /// <summary>
    /// Returns whether the node is provably fenced. A poison pill proves nothing about a node that has not registered
    /// on its disk.
    /// </summary>
    private static bool IsFenced(IExactTruth truth, NodeId node) =>
        truth.Fenced(node) && !truth.Cluster.Fencing.Any(device => truth.UnregisteredOn(device.Index).Contains(node));
}
