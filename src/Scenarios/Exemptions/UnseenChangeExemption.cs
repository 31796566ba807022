using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a broken constraint if the coordinator could not know the state of the constraint's other resource. For
/// example, a web server must start after its database, and the database dies just before that start is ordered.
/// </summary>
/// <remarks>
/// The checkers of constraints call one of the <c>Excuses</c> methods for each violation. An instance is "hidden" if it
/// really runs, but the coordinator may have believed that it was stopped or unpromoted.
/// </remarks>
internal sealed class UnseenChangeExemption(IServiceTruth truth)
{
    private readonly UnseenChangeTracker _unseenChanges = new(truth);

    public static Exemption Definition { get; } = new(
        "unseen-change",
        "The other resource of a constraint has died, was handled by hand or was stopped by its own node, or its agent "
        + "has lied, and the coordinator could not know that when it ordered the action. Or a node stops alone, and "
        + "cannot know that a live migration has arrived.");

    /// <summary>
    /// Excuses an action whose prerequisite was missing, if the coordinator may have believed that it was present.
    /// </summary>
    /// <param name="request">The coordinator's order for the action.</param>
    /// <param name="prerequisite">The index of the resource that the ordering constraint requires first.</param>
    /// <param name="present">The nodes on which the prerequisite really is present.</param>
    /// <param name="isMet">Tells whether the constraint holds if the prerequisite is on the given nodes.</param>
    public bool ExcusesMissingPrerequisite(
        ActionRequest request, int prerequisite, NodeSet present, Func<NodeSet, bool> isMet)
    {
        var possiblyBelievedPresent = present | _unseenChanges.FindDifferingNodes(request, prerequisite);
        return isMet(possiblyBelievedPresent) && truth.Exempts(Definition);
    }

    /// <summary>Excuses an action that conflicts with the resource's instance on the node, if that is hidden.</summary>
    public bool ExcusesHiddenInstance(ActionRequest request, int resource, NodeId node) =>
        _unseenChanges.MayHaveSeemedInactive(request, resource, node) && truth.Exempts(Definition);

    /// <summary>Excuses overloading a node, if its capacity would suffice without the hidden instances.</summary>
    /// <param name="startedAction">The action that has exceeded the capacity.</param>
    /// <param name="others">The indices of the other resources on that node.</param>
    /// <param name="fitsBeside">Tells whether the action's resource fits on the node beside the given ones.</param>
    public bool ExcusesCapacityShortage(
        StartedAction startedAction, List<int> others, Func<List<int>, bool> fitsBeside)
    {
        var knownResources =
            others.FindAll(
                each => !_unseenChanges.MayHaveSeemedInactive(startedAction.Order, each, startedAction.Node));
        return fitsBeside(knownResources) && truth.Exempts(Definition);
    }

    /// <summary>
    /// Excuses an action if a role, such as the promoted one, has changed on the node without the cluster noticing.
    /// </summary>
    public bool ExcusesUnnoticedRole(ResourceTruth role, NodeId node) =>
        role.UnnoticedChangeOn.Contains(node) && truth.Exempts(Definition);

    /// <summary>
    /// Excuses an action if a resource of these groups has ever failed, died or migrated, or its agent has misbehaved.
    /// </summary>
    public bool ExcusesDisturbedGroups(List<ResourceGroup> groups) =>
        groups.SelectMany(each => each.Members).Any(each => truth.Resource(each.Index).IsDisturbed)
        && truth.Exempts(Definition);

    /// <summary>Records the latest changes of the resources, on which the methods above rely.</summary>
    public void Observe() => _unseenChanges.Update();
}
