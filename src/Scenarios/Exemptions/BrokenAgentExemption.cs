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
    /// faulty. The lab knows only that something keeps the resource from running.
    /// </summary>
    public static bool Covers(RecoveryContext recovery, ResourceGroup group) => group.Members.Any(each =>
        recovery.Truth is IExactTruth exact
            ? Covers(exact, each.Index)
            : recovery.Truth.MayRun(each.Index, recovery.FirstMember) != true);

    /// <summary>For invariant L10 (true-conditions): returns whether the resource's agent is faulty.</summary>
    public static bool Covers(IExactTruth truth, int resource) => truth.IsAgentBroken(resource);

    /// <summary>
    /// Excuses, for invariant L8 (no-false-ok), an outage whose agent was still faulty when the outage should have been
    /// noticed.
    /// </summary>
    public static bool ExcusesHealth(ITruth truth, long? brokenAt, long noticeCutoff) =>
        brokenAt > noticeCutoff && truth.Exempts(Definition);
}
