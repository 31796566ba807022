using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>The exemptions for faults that no cluster can detect, and the invariants that each excuses.</summary>
/// <remarks>
/// The invariants that this file names by id are:
/// <list type="bullet">
/// <item>for resources: S1 no-split-brain, S2 fence-before-takeover, S14 no-lost-write, S15 no-forbidden-start and
/// S16 one-site;</item>
/// <item>for quorum: S3 single-dc and S3b group-quorum;</item>
/// <item>for the replicated state: S6 state-agreement, S7 lock-exclusion, S8 atomic-transactions, S9 event-order,
/// S10 vote-agreement, S11 barrier-agreement, S12 queue-delivery and S13 at-most-once;</item>
/// <item>for liveness: L1 converges, L2 no-needless-fencing and L5 no-needless-demotion.</item>
/// </list>
/// The cluster is "at rest" when it has nothing left to do.
/// </remarks>
internal static class UndetectableFaults
{
    /// <summary>The exit code of a monitor that found its resource stopped (OCF_NOT_RUNNING).</summary>
    private const int NotRunning = 7;

    private const string LyingDiskReason =
        "A disk forgets what it confirmed: it loses a sync or its last record, or is rolled back and its node votes "
        + "before it meets a peer that remembers more. No other node can know what was promised. The exemption "
        + "ends when all nodes have been at rest and nothing is lost. If the disk has lost its last record, it never "
        + "ends.";

    private const string LyingDeviceReason =
        "A power switch says that a node is off which is not. The others start its resources, take its locks, and "
        + "count it out of a quorum that waits for all. Covers S6 and S8 to S13 only in a pair, and ends when the "
        + "switch is repaired and all nodes have been at rest.";

    /// <summary>
    /// Each entry gives its reason, a test for the verb (the action of a scenario's step) that injects the fault, and a
    /// test for the invariants that it excuses. <c>AppliesWhen</c> is a further condition. An exemption ends when the
    /// cluster has been at rest and <c>IsRepaired</c> holds. Without <c>IsRepaired</c> it never ends.
    /// </summary>
    public static IReadOnlyList<Excuse> All { get; } =
    [
        // A disk loses writes that it has confirmed. The exemption ends once no committed log entry is missing.
        new(LyingDiskReason, verb => verb is DiskFault { How: DiskFaultKind.LoseSync }, IsNotConvergence)
        {
            Name = "lying-disk",
            IsRepaired = truth => truth.Exemptions.ReplicaLag.IsLogComplete,
        },

        // A disk loses its last record. The exemption never ends, because the damage shows only at the next start.
        new(LyingDiskReason, verb => verb is DiskFault { How: DiskFaultKind.RotTail }, IsNotConvergence)
        {
            Name = "lying-disk",
        },

        // A disk is rolled back to a snapshot, and no peer has noticed.
        new(LyingDiskReason, verb => verb is DiskFault { How: DiskFaultKind.RolledBack }, IsNotConvergence)
        {
            Name = "lying-disk",
            AppliesWhen = truth => truth.Exemptions.ReplicaLag.HasUnnoticedRollback,
        },

        // A rolled-back node votes in a process group, with an outdated memory of which views had the group's quorum.
        new(
            LyingDiskReason,
            verb => verb is DiskFault { How: DiskFaultKind.RolledBack },
            invariant => invariant.Id is "S3b")
        {
            Name = "lying-disk",
            AppliesWhen = truth => truth.Exemptions.Quorums.HasVotedWithOldPrimaryViews,
        },

        // A power switch falsely reports a node as off, so the others take over that node's resources and locks.
        new(
            LyingDeviceReason,
            IsLyingDevice,
            invariant => invariant.Id is "S1" or "S2" or "S3" or "S7" or "S14" or "S15" or "S16" or "L2" or "L5")
        {
            Name = "lying-fence-device",
            AppliesWhen = HasAttemptedFencing,
            IsRepaired = _ => true,
        },

        // In a two-node cluster both halves have quorum, so the same false report lets the replicated state diverge.
        new(LyingDeviceReason, IsLyingDevice, DependsOnReplicatedState)
        {
            Name = "lying-fence-device",
            AppliesWhen = truth => truth.Exemptions.Quorums.MayUseTwoNodeRule(truth.Cluster),
            IsRepaired = _ => true,
        },

        // An agent falsely reports a running resource as stopped, or a promoted one as demoted.
        new(
            "An agent says that a resource is stopped which runs, or demoted which is not: it may be started or "
            + "promoted elsewhere. Other lies of agents cost availability only. It ends when all nodes have been "
            + "at rest, and no instance from the time of the fault runs.",
            IsLyingAgent,
            invariant => invariant.Id is "S1" or "S2" or "S14" or "S16")
        {
            Name = "lying-agent",
            IsRepaired = truth => !MayHideInstance(truth),
        },

        // Two exemptions that other files define, for nodes whose disks were replaced.
        ReplicatedStateLostExemption.AfterNewDisks,
        FoundedAnewExemption.AfterNewDisks,

        // An operator has recovered the cluster without some nodes, and those nodes then form a quorum of their own.
        new(
            "An operator has declared nodes lost, and starts them with their data where they reach no survivor. They "
            + "form their old quorum.",
            verb => verb is Recover,
            IsNotConvergence)
        {
            Name = "lost-nodes-serve",
            AppliesWhen = truth => truth.Exemptions.Quorums.HaveLostNodesHadQuorum,
        },

        // Without startup fencing, a running node that the members have not seen is assumed to be off. No particular
        // verb causes this.
        new(
            "With `startup-fencing: false`, a node runs that no member of a quorum has seen since its own boot, or had "
            + "lost before. It counts as off. This ends when all nodes have been at rest.",
            _ => true,
            invariant => invariant.Id is "S1" or "S2" or "S14" or "S16" or "L2" or "L5")
        {
            Name = "unseen-node",
            AppliesWhen = WasNodeWronglyAssumedOff,
        },

        // A resource that was deleted while unmanaged keeps running, and no remaining node knows its definition.
        new(
            "An instance runs on that no reachable node can describe, so no probe finds it: it was deleted while "
            + "unmanaged, and its node has left.",
            verb => verb is MaintenanceMode or Unmanage,
            invariant => invariant.Id is "S1" or "S2")
        {
            Name = "definition-lost",
            AppliesWhen = truth => truth.Exemptions.Quorums.HasNodeLeftWithDeletedResource,
        },
    ];

    private static bool IsNotConvergence(Promise invariant) => invariant.Id != "L1";

    private static bool IsLyingDevice(Verb verb) =>
        verb is FailDevice { How: DeviceFaultKind.Lie or DeviceFaultKind.WrongOutlet };

    private static bool HasAttemptedFencing(ITruth truth) =>
        !truth.Nodes.Where(node => truth.FenceAttempts(node) > 0).IsEmpty;

    /// <summary>Whether the verb makes an agent fake a stop or a demotion, or report "not running".</summary>
    private static bool IsLyingAgent(Verb verb) =>
        verb is FailResource { How: ResourceFaultKind.Lie, Action: AgentAction.Stop or AgentAction.Demote }
            or FailResource { How: ResourceFaultKind.Lie, Action: AgentAction.Monitor, ExitCode: NotRunning };

    /// <summary>Whether a running node has counted as off since the cluster was last fully healthy.</summary>
    private static bool WasNodeWronglyAssumedOff(ITruth truth) =>
        truth.Exemptions.Settling.FullyHealthyHorizon <= truth.Exemptions.UnseenNodes.WronglyAssumedOffAt;

    /// <summary>
    /// Returns whether an instance that was falsely reported as stopped may still be running, unmonitored. That is so
    /// if a resource has had a fault, and one of its instances has been running since an agent was last faulty.
    /// </summary>
    private static bool MayHideInstance(ITruth truth) => Enumerable.Range(0, truth.ResourceCount)
        .Select(truth.Resource).Any(resource => resource.IsDisturbed && resource.Intervals.Any(interval =>
        {
            var isStillRunning = interval.Until < 0;
            return isStillRunning && interval.From <= truth.Exemptions.Settling.AgentBrokenAt;
        }));

    public static bool DependsOnReplicatedState(Promise invariant) =>
        invariant.Id is "S6" or "S7" or "S8" or "S9" or "S10" or "S11" or "S12" or "S13";
}
