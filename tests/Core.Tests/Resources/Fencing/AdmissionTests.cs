using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using static Ocf.Tests.TestViews;

namespace Ocf.Tests.Resources;

public sealed class AdmissionTests
{
    private static readonly NodeId Peer = new(1);
    private static readonly View Trio = View(1, 0, 1, 2) with { Level = FeatureLevel.Admission };

    private static ClusterConfiguration Cluster
    {
        get
        {
            var cluster = TestConfiguration.Of(3, new QuorumOptions());
            return cluster with { Fencing = [cluster.Fencing[0] with { Agent = FencingDevice.WatchdogAgent }] };
        }
    }

    [Fact]
    public void An_armed_node_is_admitted_when_a_majority_has_stored_that()
    {
        var fencer = new Fencer(default, Cluster);
        var node = new ComponentBench(fencer, default).Deliver(new Started(1, []))
            .Deliver(new SelfFencingChanged(true, "")).Deliver(new QuorumDecided(Trio, true))
            .Deliver(Peer, new AdmissionStored(ViewId.None));
        Assert.False(Assert.Single(node.Take<AdmissionChanged>()).IsAdmitted);
        Assert.Equal(Set(1, 2), fencer.Admitted);

        node.Deliver(Peer, new AdmissionStored(Trio.Id));
        Assert.True(Assert.Single(node.Take<AdmissionChanged>()).IsAdmitted);
        Assert.Equal(Trio.Nodes, fencer.Admitted);
    }

    [Fact]
    public void A_report_that_overtakes_its_view_is_answered_in_that_view()
    {
        var node = new ComponentBench(new Fencer(default, Cluster), default).Deliver(new Started(1, []))
            .Deliver(Peer, new AdmissionReport(Trio.Id, NodeStage.Voter, true, NodeSet.Empty));
        Assert.Empty(node.Take<AdmissionStored>());
        Assert.Single(node.Deliver(new QuorumDecided(Trio, true)).Take<AdmissionStored>());
    }

    [Theory]
    [InlineData(0, 10), InlineData(1, 20), InlineData(2, 40)]
    public void A_probation_doubles_with_each_relapse(int before, int tokens) =>
        Assert.Equal(tokens * Cluster.Timing.Token, Serve(before, lossy: NodeSet.Empty));

    [Fact]
    public void A_node_whose_link_stays_lossy_tries_again_after_the_window() =>
        Assert.Equal(Cluster.Properties.FenceLoopWindow, Serve(0, lossy: Set(1)));

    /// <summary>Its watchdog runs, and would reset a node that stayed out.</summary>
    [Fact]
    public void A_restart_of_the_daemon_begins_no_probation() => Assert.Empty(Start("first", 0).Take<PeersIgnored>());

    /// <summary>A member that ignored a peer would keep that peer out of the view, and so get it fenced.</summary>
    [Fact]
    public void A_node_on_probation_ignores_no_peer_while_it_has_quorum()
    {
        var node = new ComponentBench(new ProbationWithoutStorage(), default)
            .Deliver(new Started(2, [new ProbationRecord("first", Set(1), 1, IsInForce: true)]) { Boot = "first" });
        Assert.Equal(Set(1), Assert.Single(node.Take<PeersIgnored>()).Peers);

        node.Deliver(new QuorumDecided(Trio, true));
        Assert.Equal(NodeSet.Empty, Assert.Single(node.Take<PeersIgnored>()).Peers);

        node.Deliver(new QuorumDecided(View(2, 0), false));
        Assert.Equal(Set(1), Assert.Single(node.Take<PeersIgnored>()).Peers);
    }

    private static ComponentBench Start(string boot, int relapses) =>
        new ComponentBench(new Unfencing(default, Cluster), default)
            .Deliver(new Started(2, [new ProbationRecord("first", Set(1), relapses, false)]) { Boot = boot });

    private static TimeSpan Serve(int relapses, NodeSet lossy)
    {
        var node = Start("second", relapses);
        Assert.Equal(Set(1), Assert.Single(node.Take<PeersIgnored>()).Peers);
        var own = Heartbeat.None with { Doubts = lossy };
        node.Deliver(new ConnectivityChanged(new Connectivity(default, [own, Heartbeat.None]) { Returning = Set(1) }));
        var start = node.Now;
        while (node.Take<PeersIgnored>() is [] && node.Now - start < TimeSpan.FromHours(1))
        {
            node.Now += Cluster.Timing.Token;
            node.Deliver(Assert.Single(node.Take<ProbationDue>()));
        }

        return node.Now - start;
    }

    /// <summary>The probation of a node that is fenced from its storage, which quorum alone does not end.</summary>
    private sealed class ProbationWithoutStorage : IComponent
    {
        private readonly Probation _probation = new(default, Cluster);

        public void Step(in Input input, Effects effects) =>
            _probation.Step(input, StorageAccess.Cut, FeatureLevel.Admission, effects);
    }
}
