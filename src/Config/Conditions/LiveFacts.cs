using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// The facts that a condition can use on a running cluster, such as <c>quorate(alice)</c>. Each has a name, a help text
/// and an implementation for a testbed (the simulator or the lab). A testbed adds further facts that need the physical
/// state. <see cref="StatusFacts"/> implements the same facts from the cluster's status.
/// </summary>
public static class LiveFacts
{
    internal static IReadOnlyList<Fact> Liveness { get; } =
    [
        Fact.OfNode(
            "impaired",
            "impaired(alice): how many links to the peers that it hears are lossy or down, counted by network",
            static (facts, node) => ReadGauge(facts, node, PeerReporter.ImpairedLinks)),
    ];

    internal static IReadOnlyList<Fact> Membership { get; } =
    [
        Fact.Of(
            "members",
            "members: the one view of all quorate nodes, or of all that are up if none is quorate",
            static facts => facts.Members()),
        Fact.OfNode(
            "members",
            "members(alice): the view of one node",
            static (facts, node) => facts.ViewOf(node)?.Nodes ?? NodeSet.Empty),
        Fact.OfNode(
            "member",
            "member(alice): it is in the view of the cluster",
            static (facts, node) => facts.Members().Contains(node)),
        Fact.OfNode(
            "level",
            "level(alice): the protocol level of its view",
            static (facts, node) => facts.ViewOf(node)?.Level),
        Fact.Of("dc", "dc: the coordinator of the quorate partition", static facts => facts.Coordinators()),
    ];

    internal static IReadOnlyList<Fact> Quorum { get; } =
    [
        Fact.OfNode(
            "quorate",
            "quorate(alice), quorate(majority): it is up and takes its view for one with quorum",
            static (facts, node) => facts.Quorate(node)),
    ];

    internal static IReadOnlyList<Fact> Messaging { get; } =
    [
        Fact.OfNode(
            "group_members",
            "group_members(alice): how many members of groups it knows",
            static (facts, node) => ReadGauge(facts, node, GroupMessaging.MembersGauge)),
    ];

    internal static IReadOnlyList<Fact> State { get; } =
    [
        Fact.OfNode(
            "revision",
            "revision(alice): how many commands its copy of the replicated state has applied",
            static (facts, node) => ReadGauge(facts, node, ReplicatedState.RevisionGauge)),
    ];

    internal static IReadOnlyList<Fact> Transactions { get; } =
    [
        Fact.OfNode(
            "commits",
            "commits(alice): how many transactions of clients on it were committed in several stores, in its "
            + "current incarnation",
            static (facts, node) => ReadGauge(facts, node, TransactionMonitor.CommitsGauge)),
    ];

    internal static IReadOnlyList<Fact> Attributes { get; } =
    [
        Fact.OfNode(
            "attributes",
            "attributes(alice): how many attributes of nodes it knows",
            static (facts, node) => ReadGauge(facts, node, NodeAttributes.KnownGauge)),
    ];

    internal static IReadOnlyList<Fact> Locks { get; } =
    [
        Fact.OfNode(
            "locks",
            "locks(alice): how many locks clients on it have or want, while it has quorum",
            static (facts, node) => facts.Quorate(node) ? ReadGauge(facts, node, LockManager.LocksGauge) : 0),
        Fact.OfNode(
            "grants",
            "grants(alice): how many locks, and new modes of locks, clients on it got in this incarnation",
            static (facts, node) => ReadGauge(facts, node, LockManager.GrantsGauge)),
        Fact.OfNode(
            "deadlocks",
            "deadlocks(alice): how many requests for locks it refused in this incarnation to end a deadlock",
            static (facts, node) => ReadGauge(facts, node, LockManager.DeadlocksGauge)),
    ];

    internal static IReadOnlyList<Fact> Fencing { get; } =
    [
        Fact.OfNode(
            "fenced",
            "fenced(alice), fenced(any): confirmed off; in the simulator also off with a watchdog or poison pill",
            static (facts, node) => facts.Fenced(node)),
        Fact.OfNode(
            "has_storage",
            "has_storage(alice): no fence device keeps it from the storage that it shares",
            static (facts, node) => facts.HasStorage(node)),
    ];

    internal static IReadOnlyList<Fact> Resources { get; } =
    [
        Fact.OfResources(
            "active",
            "active(vip): on how many nodes it, or any member of a group, is active",
            static (facts, resources) => facts.ActiveOn(resources).Count),
        Fact.OfResources(
            "running",
            "running(web): it and every member is active, on one node only",
            static (facts, resources) => facts.Running(resources)),
        Fact.OfResources(
            "owner",
            "owner(vip): the nodes on which it is active",
            static (facts, resources) => facts.ActiveOn(resources)),
        Fact.OfResources(
            "promoted",
            "promoted(db): on how many nodes it has the promoted role",
            static (facts, resources) => facts.PromotedOn(resources).Count),
        Fact.OfResources(
            "primary",
            "primary(db): the nodes on which it has the promoted role",
            static (facts, resources) => facts.PromotedOn(resources)),
        Fact.OfResources("failcount", "failcount(vip): how many of its actions failed", SumFailCounts),
        Fact.OfNodeAndResources(
            "active_on",
            "active_on(alice), active_on(alice, vip): how many resources are active there",
            static (facts, node, resources) => facts.CountActiveOn(node, resources)),
        Fact.OfNode(
            "standby",
            "standby(alice): an operator wants nothing to run there",
            static (facts, node) => facts.IsStandby(node)),
        Fact.Of(
            "stable",
            "stable: all nodes that are up have one view, no node is being fenced, no resource is on its way",
            static facts => facts.Stable),
    ];

    internal static IReadOnlyList<Fact> Operators { get; } =
    [
        Fact.OfNode(
            "awaited",
            "awaited(alice): for how many clients it waits before it leaves, up to ten",
            // The component that watches a leave has one warning for each client that the node waits for.
            static (facts, node) => facts.StatusOf(node, LeaveWatch.Kind.Role)?.Warnings.Count ?? 0),
    ];

    public static IReadOnlyList<Fact> All { get; } =
    [
        .. Liveness, .. Membership, .. Quorum, .. Messaging, .. State, .. Transactions, .. Attributes,
        .. Locks, .. Fencing, .. Resources, .. Operators,
    ];

    /// <summary>
    /// Reads a gauge (a number in a component's status) of a node. Returns null, for unknown, if the value does not fit
    /// an int. That happens to the revision after a recovery.
    /// </summary>
    private static int? ReadGauge(IFacts facts, NodeId node, Gauge gauge)
    {
        var number = gauge.ReadFrom(facts.StatusOf(node, gauge.Component)) ?? 0;
        return number <= int.MaxValue ? (int)number : null;
    }

    private static int? SumFailCounts(IFacts facts, int[] resources)
    {
        var sum = 0;
        foreach (var resource in resources) sum += facts.FailCount(resource);
        return sum;
    }
}
