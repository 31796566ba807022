using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a broken constraint if the coordinator could not know the state of the constraint's other resource.
/// </summary>
internal sealed class UnseenChangeExemption(IServiceTruth truth)
{
    private readonly UnseenChangeTracker _unseenChanges = new(truth);

    public static Exemption Definition { get; } = new(
        "unseen-change",
        "The other resource of a constraint has died, was handled by hand or was stopped by its own node, or its agent "
        + "has lied, and the coordinator could not know that when it ordered the action. Or a node stops alone, and "
        + "cannot know that a live migration has arrived.");

    /// <summary>
    /// Excuses a missing prerequisite if the instances that the coordinator may have believed in satisfy the ordering
    /// constraint.
    /// </summary>
    public bool ExcusesMissingPrerequisite(
        ActionRequest request, int prerequisite, NodeSet present, Func<NodeSet, bool> isMet) =>
        isMet(present | _unseenChanges.FindDifferingNodes(request, prerequisite)) && truth.Exempts(Definition);

    /// <summary>Excuses an action if the other instance may have been believed to be stopped or unpromoted.</summary>
    public bool ExcusesHiddenInstance(ActionRequest request, int resource, NodeId node) =>
        _unseenChanges.IsHidden(request, resource, node) && truth.Exempts(Definition);

    /// <summary>Excuses a lack of capacity if the instances that the coordinator knew of left enough.</summary>
    public bool ExcusesCapacityShortage(
        StartedAction startedAction, List<int> others, Func<List<int>, bool> fitsBeside) =>
        fitsBeside(others.FindAll(each => !_unseenChanges.IsHidden(startedAction.Order, each, startedAction.Node)))
        && truth.Exempts(Definition);

    /// <summary>Excuses an action if the node has the role without the cluster knowing.</summary>
    public bool ExcusesUnnoticedRole(ResourceTruth role, NodeId node) =>
        role.UnnoticedChangeOn.Contains(node) && truth.Exempts(Definition);

    /// <summary>Excuses an action if a fault has hit one of these groups.</summary>
    public bool ExcusesDisturbed(List<ResourceGroup> groups) =>
        groups.SelectMany(each => each.Members).Any(each => truth.Resource(each.Index).IsDisturbed)
        && truth.Exempts(Definition);

    public void Observe() => _unseenChanges.Update();
}
