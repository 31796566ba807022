using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a second primary if the agent's demotion only records the new role, and the old primary serves until it is
/// stopped. For example, n1 is demoted but not stopped, and n2 is promoted, so both serve as the primary. The oracle
/// lists nodes such as n1 in <c>SwitchedOver</c>.
/// </summary>
internal static class SwitchoverWithoutStopExemption
{
    public static Exemption Definition { get; } = new(
        "switchover-without-stop",
        "An agent with `primary-until-stopped` is demoted, and no stop of that instance is ordered, or due "
        + "by a standby. It reports the unpromoted role, so another instance is promoted beside it.");

    /// <summary>
    /// Excuses, for the invariants S1 (no-split-brain) and S2 (fence-before-takeover), too many promoted instances if
    /// the surplus consists only of such demoted primaries.
    /// </summary>
    public static bool Excuses(ITruth truth, Resource resource, NodeSet promoted) =>
        (promoted - truth.Promotion(resource.Index).SwitchedOver).Count <= resource.MaxPromoted
        && truth.Exempts(Definition);

    /// <summary>
    /// For invariant L10 (true-conditions): returns whether the answer concerns the promoted role of a resource that
    /// has a primary whose demotion is only recorded, whether or not another instance is promoted
    /// (scenario <c>a-primary-that-only-records-its-demotion-is-reported-as-demoted</c>).
    /// </summary>
    public static bool Covers(ITruth truth, StatusAnswer answer) =>
        answer.Fact is "promoted" or "primary" && !truth.Promotion(answer.Resource).DemotedOnRecord.IsEmpty;
}
