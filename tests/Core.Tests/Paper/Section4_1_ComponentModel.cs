using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Plugins;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.1: components can be exchanged and added.</summary>
public sealed class Section4_1_ComponentModel
{
    private static readonly ComponentKind Never = new("quorum", "never", 4)
    {
        Create = _ => new NeverQuorate(),
        Hears = [typeof(ViewInstalled), typeof(NodesKnownOff)],
        Raises = [typeof(QuorumDecided)],
    };

    private static readonly ComponentKind Counter = new("counter", "of-views", 99)
    {
        Create = _ => new ViewCounter(),
        Hears = [typeof(ViewInstalled)],
    };

    private static readonly ClusterConfiguration Two = TestConfiguration.Of(2, new QuorumOptions());

    [Fact]
    public void A_cluster_runs_the_implementation_that_its_configuration_names()
    {
        var cluster = new MiniCluster(Two with { Components = [Never] }).BootAll();
        cluster.RunSeconds(3);
        Assert.All(cluster.Nodes, node => Assert.NotNull(node.View));
        var decisions = cluster.Nodes.SelectMany(node => node.Raised).OfType<QuorumDecided>().ToArray();
        Assert.NotEmpty(decisions);
        Assert.DoesNotContain(decisions, decided => decided.Quorate);
    }

    [Fact]
    public void A_component_with_a_part_of_its_own_joins_the_others()
    {
        var cluster = new MiniCluster(Two with { Components = [Counter] }).BootAll();
        cluster.RunSeconds(3);
        Assert.All(cluster.Nodes, node => Assert.NotEqual(0, node.Stack?.Of<ViewCounter>().Views));
    }

    [Fact]
    public void A_component_that_lacks_the_interface_of_its_role_is_refused()
    {
        Composition.Check(Two with { Components = [Counter] });
        var fault = Assert.Throws<CompositionFault>(() => Composition.Check(Two with { Components = [Never] }));
        Assert.Equal("'quorum: never' does not implement Ocf.Nodes.IQuorum, as every 'quorum' must", fault.Message);
    }

    [Fact]
    public void Without_a_name_the_first_implementation_that_can_run_is_taken()
    {
        var twoNode = Two with { Quorum = new QuorumOptions(TwoNode: true) };
        Assert.Contains(NodeQuorum.Majority, Composition.For(Two));
        Assert.Contains(NodeQuorum.TwoNode, Composition.For(twoNode));
    }

    [Fact]
    public void Nodes_that_run_different_implementations_do_not_work_together() => Assert.False(
        SettingList.AgreeOnVital(SettingList.Of(Two).Hash, SettingList.Of(Two with { Components = [Never] }).Hash));

    private sealed class NeverQuorate : IComponent
    {
        public void Step(in Input input, Effects effects)
        {
            if (input.Event is ViewInstalled installed) effects.Raise(new QuorumDecided(installed.View, false));
        }
    }

    private sealed class ViewCounter : IComponent
    {
        public int Views { get; private set; }

        public void Step(in Input input, Effects effects)
        {
            if (input.Event is ViewInstalled) Views++;
        }
    }
}
