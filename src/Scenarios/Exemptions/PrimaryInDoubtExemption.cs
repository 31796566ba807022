using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a process group with dynamic voting that lacks quorum because it cannot know its last primary.
/// </summary>
/// <remarks>
/// With dynamic voting (<c>LastView</c>), a group's quorum is counted against its last primary: the set of nodes with
/// which the group last had quorum. Members on all of those nodes would normally have quorum. But a later attempt to
/// form a primary, a restart, a new disk or a change of nodes can leave them unsure which primary was the last. The
/// checker of process groups then accepts "no quorum", as long as all members receive the same answer.
/// </remarks>
internal static class PrimaryInDoubtExemption
{
    public static Exemption Definition { get; } = new(
        "primary-in-doubt",
        "With dynamic voting, members on all nodes of the last primary may lack quorum after a later attempt, a "
        + "restart, a new disk or a change of nodes. They must still agree.");

    /// <summary>Excuses a group without quorum whose rule is dynamic voting.</summary>
    /// <param name="ruleInDoubt">
    /// The group's rule, if its members received "no quorum" where either answer could be right; otherwise null.
    /// </param>
    public static bool Excuses(ITruth truth, GroupQuorumRule? ruleInDoubt) =>
        ruleInDoubt == GroupQuorumRule.LastView && truth.Exempts(Definition);
}
