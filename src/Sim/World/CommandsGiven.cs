using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Records the operators' commands and configuration edits in the <see cref="CommandHistory"/>.</summary>
internal sealed class CommandsGiven(World world)
{
    /// <summary>The incarnations that operators wanted fenced.</summary>
    public HashSet<(NodeId Node, int Incarnation)> Fenced { get; } = [];

    /// <summary>The groups that an operator has ever unmanaged.</summary>
    public HashSet<int> Unmanaged { get; } = [];

    /// <summary>The history, after the settling periods have been advanced to the current time.</summary>
    private CommandHistory History
    {
        get
        {
            world.Exemptions.Settling.Advance(world.Simulation.Now);
            return world.Exemptions.Commands;
        }
    }

    private NodeSet All => world.Configuration.AllNodes;

    /// <inheritdoc cref="CommandHistory.Off"/>
    public NodeSet Off(int group) => History.Off(group);

    /// <summary>Records that the node's disk is full, until the next change of that disk.</summary>
    public void Empty(NodeId node) => History.OnSpace(node, isFull: true);

    public void OnDiskChanged(NodeId node) => History.OnSpace(node, isFull: false);

    /// <summary>Records that the cluster file replaces a group's preference for a node.</summary>
    public void Prefer((int Group, NodeId Node)? previous, (int Group, NodeId Node)? next)
    {
        if (previous == next) return;
        if (previous is var (group, node))
        {
            History.OnPreference(group, NodeSet.Empty);

            // The preference may have been all that admitted the group to its node.
            History.OnEdited(group, NodeSet.Of(node));
        }

        if (next is var (preferring, place)) History.OnPreference(preferring, All - place);
    }

    /// <summary>
    /// Records an edit of the configuration, which may restart a group or move the groups whose placement it affects.
    /// </summary>
    public void Add(ClusterConfiguration now, ClusterConfiguration next)
    {
        world.Truth.DryRuns.OnDisturbed();
        History.OnFileChanged(All);
        foreach (var (one, other) in now.Groups.Zip(next.Groups))
        {
            var mayMove = next.Properties.StopAllResources || Placers.Of(now, one) != Placers.Of(next, other)
                || DifferInPlacement(one, other) || DifferInRoles(one, other);
            var isEdited = mayMove
                || !one.Members.Zip(other.Members, RunningCopies.AreEqual).All(isEqual => isEqual)
                || !ConstraintsOn(one, now).SequenceEqual(ConstraintsOn(other, next));
            if (isEdited) History.OnEdited(one.Index, All);
        }
    }

    /// <summary>Records an operator's command about a node, a group or a resource.</summary>
    /// <param name="subject">The index of a group or a resource, depending on the action.</param>
    /// <param name="until">The date at which a move or a ban ends; zero for none.</param>
    public void Add(OperatorAction action, NodeId node, int subject, long until = 0)
    {
        world.Truth.DryRuns.OnDisturbed();
        var cluster = world.Configuration;
        var about = OperatorActionKind.Of(action).Subject;
        if (about == OperatorSubject.Resource) subject = cluster.FindGroupWith(cluster.Resources[subject].Id);
        if (action == OperatorAction.Unmanage) Unmanaged.Add(subject);
        if (about == OperatorSubject.Node)
            History.OnNodeCommand(action, node, world.Nodes[node.Index].IncarnationCount);
        else History.OnGroupCommand(action, subject, node, All, until);
    }

    private static bool DifferInPlacement(ResourceGroup first, ResourceGroup second) =>
        first.Stickiness != second.Stickiness || !first.Scores.SequenceEqual(second.Scores)
        || first.StartedMembers != second.StartedMembers || first.QuorumScope != second.QuorumScope;

    private static bool DifferInRoles(ResourceGroup first, ResourceGroup second) =>
        first.StaysUnpromoted != second.StaysUnpromoted || first.CriticalMembers != second.CriticalMembers;

    private static IEnumerable<string> ConstraintsOn(ResourceGroup group, ClusterConfiguration file) =>
    [
        .. from each in file.Locations where each.Resources.Any(@group.Has) select each.Id,
        .. from each in file.Tickets where @group.Has(each.Resource) select each.Id,
        .. from each in file.Colocations where @group.Has(each.Dependent) || @group.Has(each.Primary) select each.Id,
        .. Placers.OrdersBefore(group, file).Select(each => each.Id),
    ];
}
