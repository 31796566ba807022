using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>Exempts a process group that lacks quorum under a rule inherited from a member that has left.</summary>
internal static class InheritedRuleExemption
{
    public static Exemption Definition { get; } = new(
        "inherited-rule",
        "A process group whose members name no quorum rule may lack quorum under the rule of a member that has left. "
        + "The members must still agree on whether they have quorum.");

    /// <summary>Excuses a process group that lacks quorum, unless its rule is dynamic voting.</summary>
    /// <param name="truth">The ground truth of the run.</param>
    /// <param name="ruleInDoubt">
    /// The group's quorum rule, if the members were told that they have no quorum, and the checker cannot tell whether
    /// that is right. Null in any other case, in which there is nothing to excuse.
    /// </param>
    public static bool Excuses(ITruth truth, GroupQuorumRule? ruleInDoubt)
    {
        if (ruleInDoubt is null) return false;
        var isDynamicVoting = ruleInDoubt == GroupQuorumRule.LastView;
        return !isDynamicVoting && truth.Exempts(Definition);
    }
}
