using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>Exempts a process group that lacks quorum under a rule inherited from a member that has left.</summary>
internal static class InheritedRuleExemption
{
    public static Exemption Definition { get; } = new(
        "inherited-rule",
        "A process group whose members name no quorum rule may lack quorum under the rule of a member that has left. "
        + "The members must still agree on whether they have quorum.");

    /// <summary>Excuses a group without quorum, unless its rule is dynamic voting (<c>LastView</c>).</summary>
    /// <param name="truth">The ground truth of the run.</param>
    /// <param name="ruleInDoubt">
    /// The group's rule, if its members received "no quorum" where either answer could be right; otherwise null.
    /// </param>
    public static bool Excuses(ITruth truth, GroupQuorumRule? ruleInDoubt) =>
        ruleInDoubt is not (null or GroupQuorumRule.LastView) && truth.Exempts(Definition);
}
