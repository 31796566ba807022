using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a resource from running on a node if a rule that the checker cannot evaluate may forbid it.
/// </summary>
internal static class UnevaluatedRuleExemption
{
    public static Exemption Definition { get; } = new(
        "unevaluated-rule",
        "A constraint may forbid the node or the role by something that the checker does not evaluate: a week, a "
        + "version, a score attribute, or `node-attribute`.");

    /// <summary>Returns the nodes for which the checker cannot tell whether a rule forbids the role.</summary>
    public static NodeSet FindExemptNodes(RecoveryContext recovery, ResourceGroup group, NodeSet nodes, Role role) =>
        nodes.Where(node => recovery.Rules.MayForbid(group, node, role) is null);
}
