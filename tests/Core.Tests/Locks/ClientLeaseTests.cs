using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Locks;
using Ocf.Nodes;
using Ocf.Tests.Groups;

namespace Ocf.Tests.Locks;

/// <summary>Without fencing a lost node keeps running, and its clients lose what they hold with its lease.</summary>
public sealed class ClientLeaseTests
{
    [Theory]
    [InlineData(0, 3)]
    [InlineData(2, 3)]
    [InlineData(0, 2)]
    public void The_holders_on_an_isolated_node_are_told_before_their_successors(int lost, int level)
    {
        var cluster = new MiniCluster(3);
        foreach (var node in cluster.Nodes) node.Speaks = new LevelRange(1, level);
        cluster.BootAll().RunSeconds(5);
        var (first, second) = (new Holder(cluster, lost), new Holder(cluster, 1));
        Assert.Equal((2, 0), (first.Held, second.Held));

        cluster.AfterStep = _ => Assert.True(first.Held == 0 || second.Held == 0);
        cluster.Isolate(lost);
        cluster.RunSeconds(6);
        Assert.Equal((0, 2), (first.Held, second.Held));
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.Equal((0, 2), (first.Held, second.Held));
    }

    [Fact]
    public void The_loss_of_another_node_costs_no_lock_and_no_lead()
    {
        var cluster = GroupSteps.Formed(3);
        var holder = new Holder(cluster, 1);
        cluster.Nodes[0].PowerOff();
        cluster.RunSeconds(20);
        Assert.Equal(2, holder.Held);
    }

    [Fact]
    public void A_member_without_a_lease_gets_nothing_until_it_has_one()
    {
        var cluster = GroupSteps.Formed(3);
        cluster.Lose = (_, to, message) => to.Index == 1 && message is ClientLeaseGranted;
        cluster.RunSeconds(4);
        var holder = new Holder(cluster, 1);
        Assert.Equal(0, holder.Held);
        cluster.Lose = (_, _, _) => false;
        cluster.RunSeconds(1);
        Assert.Equal(2, holder.Held);
    }

    /// <summary>Each side has granted the lock, so neither holder can trust what it protects.</summary>
    [Fact]
    public void Both_holders_of_a_split_pair_lose_the_lock_when_the_nodes_meet()
    {
        var cluster = new MiniCluster(TestConfiguration.Of(2, new QuorumOptions { TwoNode = true })).BootAll();
        cluster.RunSeconds(5);
        var (first, second) = (new Holder(cluster, 0), new Holder(cluster, 1));
        cluster.Isolate(0);
        cluster.RunSeconds(10);
        Assert.Equal((true, true, false), (first.HasLock, second.HasLock, second.Leads));
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.Equal((0, false, true), (first.Held, second.HasLock, second.Leads));
    }

    /// <summary>A client that wants one lock and one lead.</summary>
    private sealed class Holder
    {
        private readonly MiniNode _node;
        private readonly ClientCall _lock;
        private readonly ClientCall _lead;

        public Holder(MiniCluster cluster, int node)
        {
            _node = cluster.Nodes[node];
            var take = new TakeLock("a", LockMode.Exclusive, Timeout.InfiniteTimeSpan, "", "");
            _lock = StateClients.Ask(_node, call => take with { Call = call });
            _lead = StateClients.Ask(_node, call => new HoldEntry("e", "", IsExclusive: true) { Call = call });
            cluster.RunSeconds(1);
        }

        public bool HasLock => LastOf(_lock) is LockTold { Outcome: LockOutcome.Granted or LockOutcome.Wanted };

        public bool Leads => LastOf(_lead) is HoldTold { State: HoldState.Held };

        public int Held => (HasLock ? 1 : 0) + (Leads ? 1 : 0);

        private ClientAnswer? LastOf(ClientCall call) =>
            _node.LostCalls.Contains(call) ? null : _node.Told<ClientAnswer>(call).LastOrDefault();
    }
}
