using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Exempts a resource while a fault injected into its agent is still active.</summary>
internal static class BrokenAgentExemption
{
    public static Exemption Definition { get; } = new(
        "broken-agent",
        "A fault of the resource's agent is still in force, or a fault of its database other than `refuses-sessions`.");

    /// <summary>
    /// For the invariants L1 (converges) and L11 (served-during-faults): returns whether an agent of the group is
    /// faulty. Only the simulator (<c>IExactTruth</c>) knows that exactly. In the lab, an agent counts as faulty unless
    /// <c>MayRun</c> confirms that nothing keeps the resource from running; null there means unknown.
    /// </summary>
    public static bool Covers(RecoveryContext recovery, ResourceGroup group) => group.Members.Any(each =>
        recovery.Truth is IExactTruth exact
            ? Covers(exact, each.Index)
            : recovery.Truth.MayRun(each.Index, recovery.FirstMember) != true);

    /// <summary>For invariant L10 (true-conditions): returns whether the resource's agent is faulty.</summary>
    public static bool Covers(IExactTruth truth, int resource) => truth.IsAgentBroken(resource);

    /// <summary>
    /// Excuses, for invariant L8 (no-false-ok), an outage that the cluster has not reported because the agent was
    /// faulty until recently. <paramref name="lastFaultyAt"/> is the last time at which the agent was faulty. The
    /// cluster must have noticed only what happened before <paramref name="noticeCutoff"/>.
    /// </summary>
    public static bool ExcusesHealth(ITruth truth, long? lastFaultyAt, long noticeCutoff) =>
        lastFaultyAt > noticeCutoff && truth.Exempts(Definition);
}
