using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>Exempts cases in which the run does not show whether an operator's command is in force.</summary>
/// <remarks>
/// For example, an operator puts n1 in standby and then ends the standby, but the second command may have been lost.
/// A checker can then demand neither that resources stop on n1, nor that they start there.
/// The <c>Find…</c> and <c>Covers</c> methods only test whether the exemption applies. The <c>Excuses…</c> methods also
/// grant it, by calling <c>truth.Exempts</c>. That call comes last, because each grant is counted.
/// </remarks>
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

    /// <summary>Returns whether the group need not run, because the configuration or a command disables it.</summary>
    public static bool Covers(ITruth truth, ResourceGroup group) => !truth.IsWanted(group.Index);

    /// <summary>
    /// For invariant L10 (true-conditions): returns whether a node's status answer is about a standby that may or may
    /// not be in force.
    /// </summary>
    public static bool Covers(ITruth truth, StatusAnswer answer) =>
        answer is { Fact: "standby", Node: { } node } && truth.MayBeStandby(node);

    /// <summary>
    /// For invariant L2 (no-needless-fencing): excuses a stop in a pair without fencing, on a node whose standby may
    /// have come back with its peer, because the command that ended it was never committed.
    /// </summary>
    public static bool ExcusesStop(ITruth truth, NodeId node) =>
        truth.Cluster is { Quorum.TwoNode: true, Properties.FencingEnabled: false } && truth.MayBeStandby(node)
        && truth.Exempts(Definition);

    /// <summary>
    /// For invariant S15 (no-forbidden-start): excuses a start that violates a prohibition, such as a ban, if a later
    /// command may have replaced that prohibition.
    /// </summary>
    public static bool ExcusesStart(ITruth truth, Prohibition prohibition) =>
        prohibition.MayBeReplaced && truth.Exempts(Definition);

    /// <summary>
    /// For invariant L1 (converges): excuses the simulated operator for skipping an enable or disable of a resource
    /// that is being removed. An enable would start a resource that no node could stop after the removal.
    /// </summary>
    public static bool ExcusesSkippedCommand(ITruth truth, OperatorAction action, bool isBeingRemoved) =>
        action is OperatorAction.Enable or OperatorAction.Disable && isBeingRemoved && truth.Exempts(Definition, "L1");
}
