using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Records the operators' commands and configuration edits in the <see cref="CommandHistory"/>. The checkers consult
/// that history to tell a stop or a move that an operator has caused from one that the cluster made without reason.
/// </summary>
internal sealed class CommandRecorder(World world)
{
    /// <summary>The incarnations that operators wanted fenced.</summary>
    public HashSet<(NodeId Node, int Incarnation)> Fenced { get; } = [];

    /// <summary>The groups that an operator has ever unmanaged.</summary>
    public HashSet<int> Unmanaged { get; } = [];

    /// <summary>
    /// The history, ready for a new entry. Reading this property first advances the settling periods to the current
    /// time. A settling period is the time that the cluster is given to react to a change.
    /// </summary>
    private CommandHistory History
    {
        get
        {
            world.Exemptions.Settling.Advance(world.Simulation.Now);
            return world.Exemptions.Commands;
        }
    }

    private NodeSet AllNodes => world.Configuration.AllNodes;

    /// <summary>Returns the nodes that the group may leave because of an operator's command.</summary>
    public NodeSet ExcludedNodesOf(int group) => History.GetNodesToVacate(group);

    /// <summary>Records that the node's disk is full, until the next change of that disk.</summary>
    public void OnDiskFull(NodeId node) => History.OnDiskSpaceChanged(node, isFull: true);

    /// <summary>Records that the node's disk has changed, and so no longer counts as full.</summary>
    public void OnDiskChanged(NodeId node) => History.OnDiskSpaceChanged(node, isFull: false);

    /// <summary>
    /// Records that the cluster file replaces a group's preference for a node; null means no preference. A preference
    /// gives the group a reason to leave all other nodes.
    /// </summary>
    public void RecordPreferenceChange((int Group, NodeId Node)? previous, (int Group, NodeId Node)? next)
    {
        if (previous == next) return;
        if (previous is var (group, node))
        {
            // The second argument of OnPreferenceEdited is the nodes that the group has a reason to leave.
            History.OnPreferenceEdited(group, NodeSet.Empty);

            // The preference may have been all that allowed the group on its node, so the group may now stop there.
            History.OnEdited(group, NodeSet.Of(node));
        }

        if (next is var (nextGroup, nextNode)) History.OnPreferenceEdited(nextGroup, AllNodes - nextNode);
    }

    /// <summary>
    /// Records an edit of the configuration, which may restart a group or move the groups whose placement it affects.
    /// </summary>
    public void Record(ClusterConfiguration current, ClusterConfiguration next)
    {
        // The test oracle compares the predictions of dry runs with what happens. An edit cancels that comparison.
        world.Truth.DryRuns.OnDisturbed();
        History.OnFileChanged(AllNodes);
        foreach (var (oldGroup, newGroup) in current.Groups.Zip(next.Groups))
        {
            var isPlacementAffected = next.Properties.StopAllResources
                || PlacementInfluences.GetFactors(current, oldGroup) != PlacementInfluences.GetFactors(next, newGroup)
                || DifferInPlacement(oldGroup, newGroup) || DifferInRoles(oldGroup, newGroup);
            var isEdited = isPlacementAffected || DifferInSettings(oldGroup, newGroup)
                || !ConstraintsOn(oldGroup, current).SequenceEqual(ConstraintsOn(newGroup, next));
            // An edited group may stop on any node.
            if (isEdited) History.OnEdited(oldGroup.Index, AllNodes);
        }
    }

    /// <summary>Records an operator's command about a node, a group or a resource.</summary>
    /// <param name="subject">The index of a group or a resource, depending on the action.</param>
    /// <param name="until">The date at which a move or a ban ends; zero for none.</param>
    public void Record(OperatorAction action, NodeId node, int subject, long until = 0)
    {
        // A command, like an edit, cancels the comparison of a dry run's prediction with what happens.
        world.Truth.DryRuns.OnDisturbed();
        var cluster = world.Configuration;
        var subjectKind = OperatorActionKind.Of(action).Subject;
        // The history is kept by group, so a command about a resource counts for the resource's group.
        if (subjectKind == OperatorSubject.Resource) subject = cluster.FindGroupWith(cluster.Resources[subject].Id);
        if (action == OperatorAction.Unmanage) Unmanaged.Add(subject);
        if (subjectKind == OperatorSubject.Node)
            History.OnNodeCommand(action, node, world.Nodes[node.Index].SimulatedIncarnation);
        else History.OnGroupCommand(action, subject, node, AllNodes, until);
    }

    private static bool DifferInSettings(ResourceGroup first, ResourceGroup second) =>
        !first.Members.Zip(second.Members, RunningCopyTracker.HaveEqualSettings).All(isEqual => isEqual);

    private static bool DifferInPlacement(ResourceGroup first, ResourceGroup second) =>
        first.Stickiness != second.Stickiness || !first.Scores.SequenceEqual(second.Scores)
        || first.StartedMembers != second.StartedMembers || first.QuorumScope != second.QuorumScope;

    private static bool DifferInRoles(ResourceGroup first, ResourceGroup second) =>
        first.StaysUnpromoted != second.StaysUnpromoted || first.CriticalMemberCount != second.CriticalMemberCount;

    /// <summary>Returns the ids of the constraints that affect the group.</summary>
    private static IEnumerable<string> ConstraintsOn(ResourceGroup group, ClusterConfiguration file) =>
    [
        .. from each in file.Locations where each.Resources.Any(@group.Has) select each.Id,
        .. from each in file.Tickets where @group.Has(each.Resource) select each.Id,
        .. from each in file.Colocations where @group.Has(each.Dependent) || @group.Has(each.Primary) select each.Id,
        .. PlacementInfluences.FindPrerequisiteOrders(group, file).Select(each => each.Id),
    ];
}
