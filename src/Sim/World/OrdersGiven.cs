using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>From which nodes operators have ever ordered each group away. A later order takes nothing back.</summary>
internal sealed class OrdersGiven(ClusterConfiguration cluster)
{
    private readonly NodeSet[] _off = new NodeSet[cluster.Groups.Count];
    private NodeSet _emptied;

    /// <summary>The incarnations that operators wanted fenced.</summary>
    public HashSet<(NodeId Node, int Life)> Fenced { get; } = [];

    /// <summary>The groups that an operator has ever unmanaged.</summary>
    public HashSet<int> Unmanaged { get; } = [];

    public NodeSet Off(int group) => _off[group] | _emptied;

    /// <summary>A disk without space is as good a reason as a standby.</summary>
    public void Empty(NodeId node) => _emptied += node;

    /// <summary>An edit of the configuration may restart a group, or move those whose place it bears on.</summary>
    public void Add(ClusterConfiguration now, ClusterConfiguration next)
    {
        foreach (var (one, other) in now.Groups.Zip(next.Groups))
            if (next.Properties.StopAllResources || Placers.Of(now, one) != Placers.Of(next, other)
                || one.Stickiness != other.Stickiness || !one.Scores.SequenceEqual(other.Scores)
                || one.StartedMembers != other.StartedMembers || one.QuorumScope != other.QuorumScope
                || one.StaysUnpromoted != other.StaysUnpromoted || one.CriticalMembers != other.CriticalMembers
                || !one.Members.Zip(other.Members, RunningCopies.AreEqual).All(isEqual => isEqual)
                || !ConstraintsOn(one, now).SequenceEqual(ConstraintsOn(other, next)))
                _off[one.Index] = cluster.AllNodes;
    }

    /// <param name="subject">The index of a group or of a resource, as the action has it.</param>
    public void Add(OperatorAction action, NodeId node, int subject)
    {
        if (OperatorActionKind.Of(action).Subject == OperatorSubject.Resource)
            subject = cluster.FindGroupWith(cluster.Resources[subject].Id);
        switch (action)
        {
            case OperatorAction.Standby or OperatorAction.Leave or OperatorAction.Lock:
                _emptied += node;
                break;
            case OperatorAction.Unmanage:
                Unmanaged.Add(subject);
                break;
            case OperatorAction.Ban:
                _off[subject] += node;
                break;
            case OperatorAction.Move:
                _off[subject] |= cluster.AllNodes - node;
                break;
            case OperatorAction.Disable or OperatorAction.Restart or OperatorAction.Reload:
                _off[subject] = cluster.AllNodes;
                break;
        }
    }

    private static IEnumerable<string> ConstraintsOn(ResourceGroup group, ClusterConfiguration file) =>
    [
        .. from each in file.Locations where each.Resources.Any(@group.Has) select each.Id,
        .. from each in file.Tickets where @group.Has(each.Resource) select each.Id,
        .. from each in file.Colocations where @group.Has(each.Dependent) || @group.Has(each.Primary) select each.Id,
        .. Placers.OrdersBefore(group, file).Select(each => each.Id),
    ];
}
