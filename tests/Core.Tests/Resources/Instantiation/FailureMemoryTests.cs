using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>Paper 4.4.2: what has failed on a node counts in the next incarnation of its process.</summary>
public sealed class FailureMemoryTests
{
    private static readonly ClusterConfiguration Usual = TestResources.Cluster(3, 1, 1);

    /// <summary>Each change of the configuration starts all nodes anew.</summary>
    [Theory]
    [InlineData(false, false, 1)]
    [InlineData(true, false, 0)]
    [InlineData(false, true, 0)]
    public void What_was_cleaned_up_or_deleted_is_forgotten(bool isCleanedUp, bool isDeleted, int recalled)
    {
        NodeId? broken = null;
        var cluster = new ResourceCluster(Usual);
        cluster.Agents.Fault = (node, call) =>
            call is { Resource: 1, Action: AgentAction.Start } && node == (broken ??= node)
                ? new AgentReply(0, AgentOutcome.Exited, 1, "")
                : null;
        cluster.World.BootAll();
        cluster.Run(10);
        Assert.NotEqual(broken, cluster.Where(1));
        cluster.Agents.Fault = (_, _) => null;
        if (isCleanedUp) cluster.Command(0, OperatorAction.Cleanup, 1);
        cluster.Run(5);
        if (isDeleted) Restart(cluster, Usual with { Groups = [Usual.Groups[0]] });
        Restart(cluster, Usual);
        var told = cluster.World.Nodes.SelectMany(node => node.Raised).OfType<FailuresRecalled>();
        Assert.Equal(recalled, told.Select(each => each.Resource).Distinct().Count());
        Assert.All(told, each => Assert.Equal(AgentAction.Start, each.Failed?.Action));
    }

    private static void Restart(ResourceCluster cluster, ClusterConfiguration next)
    {
        foreach (var node in cluster.World.Nodes) node.PowerOff();
        foreach (var node in cluster.World.Nodes) node.Raised.Clear();
        cluster.World.ConfigurationOf = _ => next;
        cluster.Run(1);
        cluster.World.BootAll();
        cluster.Run(10);
    }
}
