namespace Ocf.Scenarios;

/// <summary>What the invariants of <see cref="ServicesTestbed"/> do not demand.</summary>
internal static class ServiceExemptions
{
    public static Exemption AsynchronousLag { get; } = new(
        "asynchronous-lag",
        "With `rep_mode: async` a promotion loses the writes that had not reached a standby which still counted as "
        + "streaming.");

    public static Exemption StateLost { get; } = new(
        "replicated-state-lost",
        "At least half of the members had an empty disk, or one that had quorum alone; with quorum rules or "
        + "zones, all nodes of a write quorum, or a recovery gave up the last winners. So a committed attribute or "
        + "decision may be gone.");

    public static Exemption SurvivorGivenUp { get; } = new(
        "survivor-given-up",
        "One node has worked alone, and an operator confirms to its peer in a pair that it is off, or recovers the "
        + "cluster without it. The others then promote a replica without the writes of that time.");

    public static Exemption CommandGivenUp { get; } = new(
        "command-given-up",
        "One node of a pair has committed a ban, a disable or the revocation of a manual ticket alone. An operator "
        + "confirms that it is off to its peer, which never received that commit.");

    public static Exemption LonePartition { get; } = new(
        "partition-acts-alone",
        "With `no-quorum-policy: ignore`, and in a pair without fencing, a partition lacks what others committed.");

    public static Exemption UnmarkedBoot { get; } = new(
        "reboot-before-level-3",
        "Below protocol level 3 a coordinator cannot wait for a rebooted node to remove its transient attributes.");

    public static Exemption PlacedPrimary { get; } = new(
        "primary-placed-by-constraints",
        "A location, ticket, node health, utilization or a dependency on another resource may move the promoted "
        + "role, as may another instance of a globally unique clone.");

    public static Exemption LastingFault { get; } = new(
        "fenced-for-lasting-fault",
        "A node may be fenced after each return while one of its links, a machine or a fence device stays degraded.");

    /// <summary>Whether there is an exemption, and it is granted.</summary>
    public static bool Exempts(this ITruth truth, Exemption? exemption) =>
        exemption is not null && truth.Exemptions.Grant(exemption);
}
