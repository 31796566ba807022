using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Locks;

namespace Ocf.Tests.Locks;

/// <summary>Paper 4.5: "Recovering locks in case of failures is a very complex topic".</summary>
public sealed class LockRecoveryTests
{
    private static readonly string[] Names = [.. Enumerable.Range(0, 30).Select(i => $"orders/{i}")];

    /// <summary>Every node is the master of some names, and each holds some.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void No_lock_of_a_survivor_is_lost_with_any_node(int lost)
    {
        var cluster = Formed(3);
        var held = Names.Select((name, i) => Taken.By(cluster, i % 3, name)).ToArray();
        cluster.RunSeconds(1);
        var next = Names.Select((name, i) => Taken.By(cluster, (lost + 1 + i % 2) % 3, name)).ToArray();
        cluster.RunSeconds(1);
        Assert.All(held, each => Assert.True(each.IsHeld));
        cluster.Nodes[lost].PowerOff();
        cluster.RunSeconds(30);
        for (var i = 0; i < Names.Length; i++)
        {
            Assert.Equal(i % 3 != lost, held[i].IsHeld);
            Assert.Equal(i % 3 == lost, next[i].IsHeld);
        }
    }

    /// <summary>A node that is cut off goes on with what it has, and no other gets it.</summary>
    [Fact]
    public void A_lock_of_a_lost_node_is_free_only_when_that_node_is_off()
    {
        var cluster = Formed(3);
        var first = Taken.By(cluster, 0, "a");
        cluster.RunSeconds(1);
        var (second, other) = (Taken.By(cluster, 1, "a"), Taken.By(cluster, 2, "b"));
        cluster.RunSeconds(1);
        cluster.Nodes[1].Switch = cluster.Nodes[2].Switch = _ => PowerOutcome.Failed;
        cluster.Isolate(0);
        cluster.RunSeconds(30);
        Assert.Equal((true, false, true), (first.IsHeld, second.IsHeld, other.IsHeld));
        cluster.Heal();
        cluster.RunSeconds(10);
        Assert.Equal((true, false, true), (first.IsHeld, second.IsHeld, other.IsHeld));
        cluster.Nodes[1].Switch = cluster.Nodes[2].Switch = null;
        cluster.Isolate(0);
        cluster.RunSeconds(60);
        Assert.Equal((false, true, true), (first.IsHeld, second.IsHeld, other.IsHeld));
    }

    /// <summary>A writer that was frozen since before a power cut is refused by storage that goes by tokens.</summary>
    [Fact]
    public void Tokens_grow_when_all_nodes_have_lost_power()
    {
        var cluster = Formed(3);
        var last = 0UL;
        for (var i = 0; i < 3; i++)
        {
            var taken = Taken.By(cluster, i, "a");
            cluster.RunSeconds(5);
            Assert.True(taken.Token > last);
            last = taken.Token;
            foreach (var node in cluster.Nodes) node.PowerOff();
            cluster.BootAll().RunSeconds(10);
        }
    }

    /// <summary>Each node dies after each of its effects in turn, while three clients take one lock.</summary>
    [Fact]
    public void Whenever_a_node_dies_the_lock_has_one_holder_and_gets_the_next()
    {
        const int effects = 100;
        for (var i = 0; i < effects * 3; i++)
        {
            var cluster = Formed(3);
            var victim = cluster.Nodes[i % 3];
            victim.CrashAfterEffect(victim.Effects + i / 3 + 1, () => { });
            var users = cluster.Nodes.Select((_, node) => Taken.By(cluster, node, "a")).ToArray();
            cluster.AfterStep = _ => Assert.InRange(users.Count(user => user.IsHeld), 0, 1);
            for (var turn = 0; turn < 6; turn++)
            {
                cluster.Run(TimeSpan.FromMilliseconds(turn < 3 ? 20 : 5000));
                foreach (var user in users.Where(user => user.IsHeld)) user.End();
            }

            Assert.All(users, user => Assert.True(user.IsOver, $"effect {i / 3 + 1} of node {i % 3}"));
        }
    }

    /// <summary>The new masters fetch everything in a second, with two milliseconds a round trip.</summary>
    [Fact, Slow]
    public void A_hundred_thousand_locks_are_taken_over_in_a_second()
    {
        const int locks = 100_000;
        var cluster = Formed(3);
        var users = cluster.Nodes.Select((_, node) => new LockUser(cluster, node)).ToArray();
        for (var i = 0; i < locks; i++)
        {
            users[i % 3].Take($"orders/{i}");
            if (i % 1000 == 0) cluster.Run(TimeSpan.FromMilliseconds(10));
        }

        cluster.RunSeconds(1);
        Assert.All(cluster.Nodes, node => Assert.True(node.Answers.Count >= locks / 3));
        cluster.Nodes[0].PowerOff();
        while (cluster.Nodes[1].View?.Nodes.Count != 2) cluster.Run(TimeSpan.FromMilliseconds(10));
        var next = Enumerable.Range(0, 30).Select(i => Taken.By(cluster, 1, $"orders/{3 * i}")).ToArray();
        cluster.RunSeconds(1);
        Assert.All(next, each => Assert.True(each.IsHeld));
    }

    /// <summary>Some masters are lost and not yet missed. Later none answers, because the power switch fails.</summary>
    [Theory]
    [InlineData(0, 0)]
    [InlineData(5, 1)]
    public void A_timeout_is_kept_during_a_recovery(int after, int seconds)
    {
        var cluster = Formed(3);
        string[] names = ["a", "b", "c", "d", "e", "f"];
        foreach (var name in names) Taken.By(cluster, 0, name);
        foreach (var name in names) new LockUser(cluster, 1).Take(name, seconds: 0);
        cluster.RunSeconds(1);
        cluster.Nodes[1].Switch = cluster.Nodes[2].Switch = _ => PowerOutcome.Failed;
        cluster.Isolate(0);
        cluster.RunSeconds(after);
        var (user, wait) = (new Groups.TestClient(cluster, 1), TimeSpan.FromSeconds(seconds + 0.1));
        foreach (var name in names) user.Begin(new TakeLock(name, LockMode.Exclusive, wait, "", ""));
        cluster.Run(wait + 2 * PendingLockRequest.Grace);
        Assert.Equal(
            names.Length,
            user.Told.Count(told => told is LockTold { Outcome: LockOutcome.TimedOut or LockOutcome.Unavailable }));
    }

    /// <summary>Each request is a message of its own here, and they are more than a link can queue.</summary>
    [Fact]
    public void A_burst_of_requests_does_not_overflow_the_link_to_a_master()
    {
        const int locks = 6000;
        var cluster = Formed(3);
        var user = new LockUser(cluster, 0);
        foreach (var name in Names) user.Take(name);
        cluster.RunSeconds(1);
        var views = cluster.Views.Count;
        for (var i = 0; i < locks; i++)
        {
            user.Take($"burst/{i}");
            cluster.Run(TimeSpan.Zero);
        }

        cluster.RunSeconds(5);
        Assert.Equal((locks + Names.Length, views), (cluster.Nodes[0].Answers.Count, cluster.Views.Count));
    }

    private static MiniCluster Formed(int nodes)
    {
        var plain = TestConfiguration.Of(nodes, new QuorumOptions());
        var cluster = new MiniCluster(plain with
        {
            Properties = plain.Properties with { FencingEnabled = true },
        }).BootAll();
        cluster.RunSeconds(5);
        Assert.All(cluster.Nodes, node => Assert.True(node.IsQuorate));
        return cluster;
    }

    /// <summary>One exclusive lock that a client wants, has, or has had.</summary>
    private sealed class Taken(MiniCluster cluster, int node, LockUser user, ulong call)
    {
        private bool _isEnded;

        public bool IsOver => _isEnded || !cluster.Nodes[node].IsOn;

        public bool IsHeld => !IsOver && user.OutcomeOf(call) is LockOutcome.Granted or LockOutcome.Wanted;

        public ulong Token => user.Told(call) is [var first, ..] ? first.Token : 0;

        public static Taken By(MiniCluster cluster, int node, string name)
        {
            var user = new LockUser(cluster, node);
            return new Taken(cluster, node, user, user.Take(name));
        }

        public void End()
        {
            _isEnded = true;
            user.End(call);
        }
    }
}
