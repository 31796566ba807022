using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>Exempts a process group that lacks quorum under a rule inherited from a member that has left.</summary>
internal static class InheritedRuleExemption
{
    public static Exemption Definition { get; } = new(
        "inherited-rule",
        "Members that name no rule may lack quorum by the rule of a member that is gone. They must still agree.");

    /// <summary>Excuses a group without quorum whose rule is any other than dynamic voting.</summary>
    /// <param name="truth">The ground truth of the run.</param>
    /// <param name="ruleInDoubt">
    /// The group's rule, if its members received "no quorum" where either answer could be right; otherwise null.
    /// </param>
    public static bool Excuses(ITruth truth, GroupQuorumRule? ruleInDoubt) =>
        ruleInDoubt is not (null or GroupQuorumRule.LastView) && truth.Exempts(Definition);
}
