using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>The exemptions for faults that no cluster can detect, and the invariants that each excuses.</summary>
/// <remarks>
/// The ids below stand for S1 no-split-brain, S2 fence-before-takeover, S3 single-dc, S7 lock-exclusion,
/// S14 no-lost-write, S15 no-forbidden-start, S16 one-site, L1 converges, L2 no-needless-fencing and
/// L5 no-needless-demotion. S3b is about the quorum of process groups. A verb is the action of a scenario's step.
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
    /// Each entry gives its reason, the injected faults that trigger it, and the invariants that it excuses.
    /// <c>AppliesWhen</c> is a further condition, and <c>IsRepaired</c> must hold before the exemption ends.
    /// </summary>
    public static IReadOnlyList<Excuse> All { get; } =
    [
        new(LyingDiskReason, verb => verb is DiskFault { How: DiskFaultKind.LoseSync }, IsNotConvergence)
        {
            Name = "lying-disk",
            IsRepaired = truth => truth.Exemptions.ReplicaLag.IsLogComplete,
        },

        // This exemption never ends, because the damage shows only at the next start, however late that is.
        new(LyingDiskReason, verb =>
            verb is DiskFault { How: DiskFaultKind.RotTail }, IsNotConvergence) { Name = "lying-disk" },
        new(LyingDiskReason, verb => verb is DiskFault { How: DiskFaultKind.RolledBack }, IsNotConvergence)
        {
            Name = "lying-disk",
            AppliesWhen = truth => truth.Exemptions.ReplicaLag.HasUnnoticedRollback,
        },
        new(
            LyingDiskReason,
            verb => verb is DiskFault { How: DiskFaultKind.RolledBack },
            invariant => invariant.Id is "S3b")
        {
            Name = "lying-disk",
            AppliesWhen = truth => truth.Exemptions.Quorums.HasVotedWithOldPrimaries,
        },
        new(
            LyingDeviceReason,
            IsLyingDevice,
            invariant => invariant.Id is "S1" or "S2" or "S3" or "S7" or "S14" or "S15" or "S16" or "L2" or "L5")
        {
            Name = "lying-fence-device",
            AppliesWhen = truth => !truth.Nodes.Where(node => truth.FenceAttempts(node) > 0).IsEmpty,
            IsRepaired = _ => true,
        },
        new(LyingDeviceReason, IsLyingDevice, DependsOnReplicatedState)
        {
            Name = "lying-fence-device",
            AppliesWhen = truth => truth.Exemptions.Quorums.MayUseTwoNodeRule(truth.Cluster),
            IsRepaired = _ => true,
        },
        new(
            "An agent says that a resource is stopped which runs, or demoted which is not: it may be started or "
            + "promoted elsewhere. Other lies of agents cost availability only. It ends when all nodes have been "
            + "at rest, and no instance from the time of the fault runs.",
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
            invariant => invariant.Id is "S1" or "S2" or "S14" or "S16")
        {
            Name = "lying-agent",
            IsRepaired = truth => !MayHideInstance(truth),
        },
        ReplicatedStateLostExemption.AfterNewDisks,
        FoundedAnewExemption.AfterNewDisks,
        new(
            "An operator has declared nodes lost, and starts them with their data where they reach no survivor. They "
            + "form their old quorum.",
            verb => verb is Recover,
            IsNotConvergence)
        {
            Name = "lost-nodes-serve",
            AppliesWhen = truth => truth.Exemptions.Quorums.HaveLostNodesServed,
        },
        new(
            "With `startup-fencing: false`, a node runs that no member of a quorum has seen since its own boot, or had "
            + "lost before. It counts as off. This ends when all nodes have been at rest.",
            _ => true,
            invariant => invariant.Id is "S1" or "S2" or "S14" or "S16" or "L2" or "L5")
        {
            Name = "unseen-node",
            // It applies if a running node has counted as off since the cluster was last fully healthy.
            AppliesWhen = truth =>
                truth.Exemptions.Settling.FullyHealthyHorizon <= truth.Exemptions.UnseenNodes.WronglyAssumedOffAt,
        },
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

    /// <summary>
    /// Returns whether an instance that was falsely reported as stopped may still be running, unmonitored.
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
