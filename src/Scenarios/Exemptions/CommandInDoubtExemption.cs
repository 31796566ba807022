using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>Exempts cases in which the run does not show whether an operator's command is in force.</summary>
internal static class CommandInDoubtExemption
{
    public static Exemption Definition { get; } = new(
        "command-in-doubt",
        "A standby, ban or disable may or may not be in force: the command that ends it may have been overtaken or "
        + "lost, or its lifetime ends by the coordinator's clock. Also, the simulated operator does not enable or "
        + "disable a resource that another operator has removed.");

    /// <summary>
    /// Returns the nodes on which the group need not start, because a standby or ban may be in force.
    /// </summary>
    public static NodeSet FindExemptNodes(ITruth truth, ResourceGroup group, NodeSet nodes) =>
        nodes.Where(node => truth.MayBeStandby(node) || truth.MayBeBanned(group.Members[0].Index, node));

    /// <summary>Returns the nodes on which no stop is required, because a standby may or may not be in force.</summary>
    public static NodeSet FindExemptNodes(ITruth truth, NodeSet nodes) => nodes.Where(truth.MayBeStandby);

    /// <summary>Returns whether the group may be disabled.</summary>
    public static bool Covers(ITruth truth, ResourceGroup group) => !truth.IsWanted(group.Index);

    /// <summary>
    /// For invariant L10 (true-conditions): returns whether the answer concerns a standby that may or may not be in
    /// force.
    /// </summary>
    public static bool Covers(ITruth truth, StatusAnswer answer) =>
        answer is { Fact: "standby", Node: { } node } && truth.MayBeStandby(node);

    /// <summary>
    /// Excuses, for invariant S15 (no-forbidden-start), a start against a prohibition that a later command may have
    /// replaced.
    /// </summary>
    public static bool ExcusesStart(ITruth truth, Prohibition prohibition) =>
        prohibition.MayBeReplaced && truth.Exempts(Definition);

    /// <summary>
    /// Excuses, for invariant L1 (converges), not issuing an enable or disable for a resource that is being removed. An
    /// enable would start something that no node can stop any more.
    /// </summary>
    public static bool ExcusesOmission(ITruth truth, OperatorAction action, bool isBeingRemoved) =>
        action is OperatorAction.Enable or OperatorAction.Disable && isBeingRemoved && truth.Exempts(Definition, "L1");
}
