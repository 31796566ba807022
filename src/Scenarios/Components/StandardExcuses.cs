using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>Which faults excuse which promises: this table and nothing else.</summary>
internal static class StandardExcuses
{
    /// <summary>The exit code of a monitor that found its resource stopped (OCF_NOT_RUNNING).</summary>
    private const int NotRunning = 7;

    public static IReadOnlyList<Excuse> All { get; } =
    [
        new(
            "A disk forgets what it confirmed: what a node promised and then forgot, no other node can know.",
            verb => verb is DiskFault { How: DiskFaultKind.LoseSync or DiskFaultKind.RotTail },
            promise => promise != ResourcesTestbed.Converges)
        {
            Name = "lying-disk",
        },
        new(
            "A power switch says that a node is off which is not: a node that believes so starts its resources, and "
            + "counts it out of a quorum that waits for all.",
            verb => verb is FailDevice { How: DeviceFaultKind.Lie or DeviceFaultKind.WrongOutlet },
            promise => promise == ResourcesTestbed.Exclusive || promise == FencingTestbed.FenceFirst
                || promise == QuorumTestbed.OnePrimary || promise == FencingTestbed.Thrifty
                || promise == ServicesTestbed.NoLostWrite || promise == ServicesTestbed.NoForbiddenStart
                || promise == ServicesTestbed.NoNeedlessDemotion || promise == TicketsTestbed.OneSite
                || RestsOnState(promise))
        {
            Name = "lying-fence-device",
        },
        new(
            "An agent says that a resource is stopped which runs, or demoted which is not: it may be started or "
            + "promoted elsewhere. Other lies of agents cost availability only.",
            verb => verb is FailResource
            {
                How: ResourceFaultKind.Lie,
                Action: AgentAction.Stop or AgentAction.Demote,
            } or FailResource
            {
                How: ResourceFaultKind.Lie,
                Action: AgentAction.Monitor,
                ExitCode: NotRunning,
            },
            promise => promise == ResourcesTestbed.Exclusive || promise == FencingTestbed.FenceFirst
                || promise == ServicesTestbed.NoLostWrite || promise == TicketsTestbed.OneSite)
        {
            Name = "lying-agent",
        },
        new(
            "The disk of one of two nodes is replaced: what that node agreed on alone, while the other was off, was on "
            + "no other disk.",
            verb => verb is DiskFault { ChangesDisk: true },
            RestsOnState)
        {
            Name = "pair-disk-replaced",
            Where = cluster => cluster.Quorum.TwoNode,
            When = (verb, quorums) => verb is DiskFault fault && fault.Nodes.Named.Overlaps(quorums.WereAlone),
        },
        new(
            "A majority has empty disks, no evidence of the cluster beside its cluster files or in them, and no "
            + "contact with a node that has data: it cannot tell that from a first start, and founds an empty cluster. "
            + "That one keeps the nodes with data out, and fences them.",
            verb => verb is DiskFault { ChangesDisk: true },
            promise => RestsOnState(promise) || promise == ResourcesTestbed.Converges
                || promise == FencingTestbed.Thrifty)
        {
            Name = "founded-anew",
            When = (_, quorums) => quorums.IsFoundedAnew,
        },
        new(
            "The disks of a majority are lost before any of them has caught up again. Once all nodes are present, the "
            + "cluster goes on with what is left, and warns.",
            verb => verb is DiskFault { ChangesDisk: true },
            RestsOnState)
        {
            Name = "majority-disks-lost",
            When = (_, quorums) => quorums.HasLostMajority,
        },
        new(
            "A disk is rolled back to a snapshot, and its node votes, in the cluster or in a group, before it meets "
            + "a peer that remembers a later promise. It is then a disk that forgets what it confirmed.",
            verb => verb is DiskFault { How: DiskFaultKind.RolledBack },
            promise => promise != ResourcesTestbed.Converges)
        {
            Name = "unnoticed-rollback",
            When = (_, quorums) => quorums.HasUnnoticedRollback,
        },
        new(
            "An operator has declared nodes lost, and starts them with their data where they reach no survivor. They "
            + "form their old quorum.",
            verb => verb is Recover,
            promise => promise != ResourcesTestbed.Converges)
        {
            Name = "lost-nodes-serve",
            When = (_, quorums) => quorums.HaveLostNodesServed,
        },
        new(
            "A quorum rule or their zones have let some nodes commit by themselves, and all of their disks are "
            + "replaced before the others have caught up.",
            verb => verb is DiskFault { ChangesDisk: true },
            RestsOnState)
        {
            Name = "winners-disks-replaced",
            When = (_, quorums) => quorums.Winners is { HasLostWriteQuorum: true },
        },
        new(
            "A node's disk is replaced without a reboot, while it still runs an instance that its cluster file has "
            + "changed or deleted. No agent can find that instance without its old parameters.",
            verb => verb is DiskFault { ChangesDisk: true },
            promise => promise == ResourcesTestbed.Exclusive || promise == FencingTestbed.FenceFirst
                || promise == ResourcesTestbed.Converges || promise == TicketsTestbed.OneSite)
        {
            Name = "definition-lost",
            When = (_, history) => history.HasLostDefinition,
        },
        new(
            "A resource is deleted while unmanaged, so it runs on outside the cluster, and its node leaves. If it is "
            + "created again, no probe can find that instance.",
            verb => verb is MaintenanceMode or Unmanage,
            promise => promise == ResourcesTestbed.Exclusive || promise == FencingTestbed.FenceFirst)
        {
            Name = "released-on-absent-node",
            When = (_, history) => history.HasLeftWithDeleted,
        },
    ];

    private static bool RestsOnState(Promise promise) =>
        promise == StateTestbed.StateAgreement || promise == LocksTestbed.Exclusion
        || promise == TransactionsTestbed.Atomic || promise == EventsTestbed.Order
        || promise == VotingTestbed.Agreement || promise == BarriersTestbed.Agreement
        || promise == QueuesTestbed.Delivery || promise == RetriesTestbed.AtMostOnce;
}
