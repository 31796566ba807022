using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Evaluates the conditions of <c>ocf query</c> and <c>ocf wait</c> about nodes from a status snapshot. An answer is
/// null if the snapshot does not decide it, because scripts act on both "true" and "false". In tests, the invariant L10
/// (<c>true-conditions</c>) checks each answer against the cluster's actual state.
/// </summary>
/// <remarks>
/// The snapshot comes from one node. <c>Details</c> is that node's own status, and <c>Facts</c> includes what the
/// members have sent it. The node can speak for the cluster if its view is confirmed as current, and it either has
/// quorum or has lost no node that might form the real cluster.
/// <para>
/// This folder evaluates the conditions that scripts query and wait for. <c>ClusterConditions</c> covers nodes, and
/// <c>ResourceConditions</c> covers resources. <c>CountBounds</c> and <c>NodeBounds</c> express what an incomplete
/// snapshot leaves open.
/// </para>
/// </remarks>
internal sealed class ClusterConditions(ClusterSnapshot snapshot)
{
    /// <summary>The gauges (numeric status values) that each member sends with its findings (its warnings).</summary>
    public static IReadOnlyList<Gauge> Gauges { get; } =
    [
        PeerReporter.ImpairedLinks, GroupMessaging.MembersGauge, ReplicatedState.RevisionGauge,
        TransactionMonitor.CommitsGauge, NodeAttributes.KnownGauge, LockManager.LocksGauge, LockManager.GrantsGauge,
        LockManager.DeadlocksGauge,
    ];

    public ResourceConditions Resources { get; } = new(snapshot);

    public NodeSet? Members => snapshot.CanSpeakForCluster ? Details.View?.Nodes : null;

    /// <summary>The coordinator as a set of one node; empty if there is none, and null if that is unknown.</summary>
    public NodeSet? Coordinator
    {
        get
        {
            if (Details.IsQuorate && snapshot.ConfirmedView is { } view) return NodeSet.Of(view.Coordinator);
            return snapshot.CanSpeakForCluster ? NodeSet.Empty : null;
        }
    }

    /// <summary>
    /// Whether the cluster has nothing left to do. Only the coordinator knows that its plan has no further step.
    /// </summary>
    public bool? IsStable
    {
        get
        {
            var instances = snapshot.Status.Resources.SelectMany(each => each.Instances);
            if (Details.Fencing.Any(each => each.Outcome == FenceLine.Pending)) return false;
            if (snapshot.Facts.Members.Any(each => each.IsBusy && Details.IsQuorate)) return false;
            if (instances.Any(each => each.State.IsChanging())) return false;
            // A member that is fenced from its storage reports its resources as stopped while it still stops them.
            if (snapshot.Findings.Any(each => each.IsOfKind(Unfencing.FencedFinding))) return null;
            if (Details.IsCoordinator) return Details.IsStable;
            if (!Details.IsQuorate || snapshot.ConfirmedView is not { } view) return null;
            // This node is not the coordinator. If the coordinator has sent its facts, the check above has shown that
            // it is not busy. Without them, the cluster is known to be stable only if all resources are running.
            var hasCoordinatorFacts = FindMemberFacts(view.Coordinator) is not null;
            return hasCoordinatorFacts || Resources.AreAllRunning ? true : null;
        }
    }

    private StatusDetails Details => snapshot.Details;

    public NodeSet? GetMembersSeenBy(NodeId node) =>
        GetNodeSummary(node).IsRemote ? NodeSet.Empty : FindViewContaining(node)?.Nodes;

    public int? GetProtocolLevel(NodeId node) => FindViewContaining(node)?.Level;

    public bool? IsQuorate(NodeId node)
    {
        var summary = GetNodeSummary(node);
        if (summary.Name == Details.Node) return Details.IsQuorate;

        // A view without quorum may list a remote node that is still attached to a member of another partition
        // (scenario a-minority-does-not-know-whether-a-remote-node-has-quorum).
        var mayBeAttachedElsewhere = summary.IsRemote && !Details.IsQuorate;
        var sharesOwnQuorum = summary.IsMember && snapshot.ConfirmedView is not null && !mayBeAttachedElsewhere;
        if (sharesOwnQuorum) return Details.IsQuorate;
        return snapshot.CanSpeakForCluster ? false : null;
    }

    /// <summary>
    /// Whether the node is in standby. Only a quorum proves that the operators' decisions are current
    /// (scenario <c>a-node-without-quorum-does-not-vouch-for-a-standby</c>).
    /// </summary>
    public bool? IsStandby(NodeId node) =>
        Details.IsQuorate && snapshot.CanSpeakForCluster ? GetNodeSummary(node).IsStandby : null;

    /// <summary>
    /// Whether the node is fenced. A node that is fenced from the network keeps running, and does not know it.
    /// </summary>
    public bool? IsFenced(NodeId node)
    {
        var summary = GetNodeSummary(node);
        if (snapshot.Facts.Fenced.Contains(node)) return true;

        var isOfflineWithPastFencing = summary is { Condition: NodeCondition.Offline }
            && Details.View is not null && FindLastFencing(node) is not null;
        if (isOfflineWithPastFencing)
        {
            // An earlier release sends neither findings nor a list of fenced nodes, so the history has to count as yes.
            var isFromEarlierRelease = !snapshot.Facts.HasFindings;
            if (isFromEarlierRelease) return true;
            // The node is not listed as fenced, so it left by itself. That may have been before or after the fencing.
            return null;
        }

        // The node has rejoined, and no device has unfenced it yet.
        if (snapshot.MayLackStorage(summary)) return null;
        return snapshot.CanSpeakForCluster ? false : null;
    }

    /// <summary>Whether the node has access to its storage, from which a storage fence device can cut it off.</summary>
    public bool? HasStorage(NodeId node)
    {
        var summary = GetNodeSummary(node);
        // A snapshot without findings comes from an earlier release, and does not tell.
        if (!snapshot.Facts.HasFindings) return null;
        string[] storageDevices =
        [
            .. Details.Devices.Where(each => each.Targets.Contains(summary.Name)).Select(each => each.Id)
                .Intersect(snapshot.Facts.StorageDevices),
        ];
        var canBeCutFromStorage = storageDevices.Length > 0;
        if (!canBeCutFromStorage) return true;
        if (!summary.IsMember)
        {
            var isFencedByStorageDevice =
                IsFenced(node) == true && storageDevices.Contains(FindLastFencing(node)?.Device);
            return isFencedByStorageDevice ? false : null;
        }

        // Another partition may have fenced the member since it last checked its device
        // (scenario a-node-without-quorum-does-not-vouch-for-its-storage).
        if (!Details.IsQuorate) return null;

        // A member that knows of its fencing asks to be unfenced, and learns the result only later. So the answer is
        // yes only if the member has sent its facts, and none of its findings casts doubt on its storage.
        return FindMemberFacts(node) is not null && !snapshot.MayLackStorage(summary) ? true : null;
    }

    /// <summary>The number of locks held on the node. Clients lose their locks when their node loses quorum.</summary>
    public int? CountLocksOn(NodeId node) =>
        IsQuorate(node) switch { true => ReadGauge(LockManager.LocksGauge, node), false => 0, null => null };

    /// <summary>
    /// Returns the number of clients that hold up the node's leave, because the node is asking or awaiting them.
    /// </summary>
    public int? CountAwaitedClients(NodeId node)
    {
        if (FindMemberFacts(node) is null) return null;
        return snapshot.AllFindings.Count(each => each.Node == GetNodeSummary(node).Name
            && (each.IsOfKind(LeaveWatch.AsksClientFinding) || each.IsOfKind(LeaveWatch.AwaitsClientFinding)));
    }

    /// <summary>
    /// Returns the value of one of the <see cref="Gauges"/> on a node, from the snapshot's own node or else from that
    /// member's report. Returns null if it is unknown.
    /// </summary>
    public int? ReadGauge(Gauge gauge, NodeId node)
    {
        var number = GetNodeSummary(node).Name == Details.Node ? gauge.ReadFrom(Details.Components) : null;
        number ??=
            FindMemberFacts(node)?.Gauges.Where(each => (each.Component, each.Key) == (gauge.Component, gauge.Key))
                .Sum(each => each.Number);
        // The comparison is false for null, so an unknown value stays null, and so does one that is too large.
        return number <= int.MaxValue ? (int)number : null;
    }

    private View? FindViewContaining(NodeId node) =>
        snapshot.ConfirmedView is { } view && view.Contains(node) ? view : null;

    private MemberFacts? FindMemberFacts(NodeId node) =>
        snapshot.Facts.Members.FirstOrDefault(each => each.Node == node);

    private NodeSummary GetNodeSummary(NodeId node) =>
        snapshot.Status.Nodes.FirstOrDefault(each => each.Number == node.Index);

    /// <summary>Returns the node's last confirmed fencing.</summary>
    private FenceLine? FindLastFencing(NodeId node) => Details.Fencing
        .FirstOrDefault(each => each.Target == GetNodeSummary(node).Name && each.Outcome == FenceLine.Confirmed);
}
