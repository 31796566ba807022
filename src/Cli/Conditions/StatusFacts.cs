using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// A live cluster in the form in which conditions ask for it, as far as one node knows. A node cannot tell what another
/// one runs that it does not hear.
/// </summary>
internal sealed class StatusFacts(NodeStatus status) : IFacts
{
    private View? _view;

    public ClusterConfiguration Cluster { get; } = ClusterOf(status);

    /// <summary>Something was asked that this node does not know: the answer means nothing.</summary>
    public bool IsAskedTooMuch { get; private set; }

    public NodeSet Nodes => Cluster.AllNodes;

    public NodeSet RemoteNodes => Cluster.RemoteNodes;

    public int ResourceCount => Cluster.Resources.Count;

    /// <summary>The coordinator knows. Any other node knows it only where everything runs.</summary>
    public bool Stable
    {
        get
        {
            if (status.Coordinator) return status.Stable && status.Fencing.Pending.Count == 0;
            var areAllSettled = status is { Quorate: true, KnowsAll: true }
                && status.Resources.All(one => one.State is "started" or "promoted" or "stopped")
                && Cluster.Resources.All(one => !ActiveOn(one.Index).IsEmpty);
            IsAskedTooMuch |= !areAllSettled;
            return areAllSettled;
        }
    }

    public bool HasPower(NodeId node) => IsUp(node);

    public bool IsUp(NodeId node) => TheView?.WithRemotes().Contains(node) == true;

    public View? ViewOf(NodeId node) => TheView?.Contains(node) == true ? TheView : null;

    public bool Quorate(NodeId node) => IsUp(node) && status.Quorate;

    public bool Fenced(NodeId node)
    {
        var name = Cluster.NameOf(node);
        return status.Fencing.KnownOff.Contains(name)
            && status.Fencing.History.Any(entry => entry.Target == name && entry.Outcome == "confirmed");
    }

    public int FenceAttempts(NodeId node) => 0;

    public bool IsStandby(NodeId node) => status.Standby.Contains(Cluster.NameOf(node));

    public NodeSet ActiveOn(int resource) =>
        NodesWhere(resource, state => state is not ("stopped" or "unknown" or "starting"));

    public NodeSet PromotedOn(int resource) => NodesWhere(resource, state => state == "promoted");

    public NodeId? PreviousOwner(int resource) => null;

    public bool TakeoverNow(int resource) => false;

    public int FailCount(int resource)
    {
        IsAskedTooMuch |= !status.KnowsAll;
        return status.Resources.Where(one => one.Id == Cluster.Resources[resource].Id).Sum(one => one.FailCount);
    }

    public bool StepDone(int step) => false;

    private NodeSet NodesWhere(int resource, Func<string, bool> isMeant)
    {
        IsAskedTooMuch |= !status.KnowsAll;
        var nodes = NodeSet.Empty;
        foreach (var one in status.Resources)
            if (one.Id == Cluster.Resources[resource].Id && isMeant(one.State)
                && Cluster.FindNode(one.Node) is { } node)
                nodes += node;
        return nodes;
    }

    private View? TheView => _view ??= status.View?.In(Cluster);

    /// <summary>As much of the configuration as its names need.</summary>
    private static ClusterConfiguration ClusterOf(NodeStatus status)
    {
        var nodes = Enumerable.Repeat(NodeConfiguration.Gap, status.Nodes.Max(node => node.Number) + 1).ToArray();
        foreach (var node in status.Nodes)
            nodes[node.Number] = new NodeConfiguration(node.Name) { IsRemote = node.Remote };
        var count = 0;
        var groups = new List<ResourceGroup>();
        foreach (var its in status.Groups)
        {
            Resource[] members =
            [
                .. from one in status.Resources.DistinctBy(one => one.Id)
                   where one.Group == its.Id || one.Id == its.Id
                   select new Resource(
                       count++, one.Id, one.Agent, [], default, default, default, default, 0, default),
            ];
            groups.Add(new ResourceGroup(groups.Count, its.Id, members, [], 0, !its.Disabled));
        }

        return new ClusterConfiguration(
            status.Cluster, nodes, new QuorumOptions(), TimingOptions.Default, ClusterProperties.Default, [], groups);
    }
}
