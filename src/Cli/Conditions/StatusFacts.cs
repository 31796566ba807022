using Ocf.Client;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// A live cluster in the form in which conditions ask for it, as far as one node knows. A node cannot tell what another
/// one runs that it does not hear.
/// </summary>
internal sealed class StatusFacts(ClusterStatus status) : IFacts
{
    /// <summary>A node of an earlier release reports neither its protocol level nor fencing.</summary>
    public IReadOnlyList<Fact> Askable =>
        [.. LiveFacts.All.Where(fact => !status.IsOfEarlierRelease || fact.Name is not ("level" or "fenced"))];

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
            if (status.Details is { IsCoordinator: true } details)
                return details.IsStable && details.Fencing.All(each => each.Outcome != FenceLine.Pending);
            var areAllSettled = status is { Details.IsQuorate: true, IsComplete: true }
                && status.Resources.All(one => one.RunsOn.Any() && one.Instances.All(
                    each => each.State is ResourceState.Started or ResourceState.Promoted or ResourceState.Stopped));
            IsAskedTooMuch |= !areAllSettled;
            return areAllSettled;
        }
    }

    public bool HasPower(NodeId node) => IsUp(node);

    public bool IsUp(NodeId node) => SummaryOf(node).IsMember;

    public View? ViewOf(NodeId node) => status.Details.View is { } view && view.Contains(node) ? view : null;

    public bool Quorate(NodeId node) => IsUp(node) && status.Details.IsQuorate;

    public bool Fenced(NodeId node) =>
        status.Details.View is not null && SummaryOf(node) is { Condition: NodeCondition.Offline, Name: var name }
        && status.Details.Fencing.Any(entry => entry.Target == name && entry.Outcome == "confirmed");

    public int FenceAttempts(NodeId node) => 0;

    public bool IsStandby(NodeId node) => SummaryOf(node).IsStandby;

    public NodeSet ActiveOn(int resource) => NodesWhere(
        resource, state => state is not (ResourceState.Stopped or ResourceState.Unknown or ResourceState.Starting));

    public NodeSet PromotedOn(int resource) => NodesWhere(resource, state => state == ResourceState.Promoted);

    public NodeId? PreviousOwner(int resource) => null;

    public bool TakeoverNow(int resource) => false;

    public int FailCount(int resource)
    {
        IsAskedTooMuch |= !status.IsComplete;
        return status.Resources[resource].Instances.Sum(one => one.FailCount);
    }

    public bool StepDone(int step) => false;

    private NodeSet NodesWhere(int resource, Func<ResourceState, bool> isMeant)
    {
        IsAskedTooMuch |= !status.IsComplete;
        var nodes = NodeSet.Empty;
        foreach (var one in status.Resources[resource].Instances)
            if (isMeant(one.State) && Cluster.FindNode(one.Node) is { } node)
                nodes += node;
        return nodes;
    }

    private NodeSummary SummaryOf(NodeId node) => status.Nodes.FirstOrDefault(each => each.Number == node.Index);

    /// <summary>As much of the configuration as its names need.</summary>
    private static ClusterConfiguration ClusterOf(ClusterStatus status)
    {
        var nodes = Enumerable.Repeat(NodeConfiguration.Gap, status.Nodes.Max(node => node.Number) + 1).ToArray();
        foreach (var node in status.Nodes)
            nodes[node.Number] = new NodeConfiguration(node.Name) { IsRemote = node.IsRemote };
        var count = 0;
        var groups = new List<ResourceGroup>();
        foreach (var its in status.Resources.GroupBy(one => one.Group))
        {
            Resource[] members =
            [
                .. from one in its
                   select new Resource(
                       count++, one.Id, one.Agent, [], default, default, default, default, 0, default),
            ];
            groups.Add(new ResourceGroup(groups.Count, its.Key, members, [], 0, !its.First().IsDisabled));
        }

        return new ClusterConfiguration(
            "", nodes, new QuorumOptions(), TimingOptions.Default, ClusterProperties.Default, [], groups);
    }
}
