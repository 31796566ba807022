using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

using static Ocf.Tests.ChangingCluster;

namespace Ocf.Tests;

/// <summary>A change that would break quorum or fencing is refused, with the reason.</summary>
public sealed class ChangeRulesTests
{
    /// <summary>Compares with all ways to divide the nodes among the old and the new configuration.</summary>
    [Fact]
    public void Two_halves_can_have_quorum_exactly_where_some_division_gives_it_to_both()
    {
        var random = new Random(1);
        var found = new int[2];
        for (var i = 0; i < 2000; i++)
        {
            int[] old = Votes(), next = [.. old];
            for (var changes = random.Next(1, 4); changes > 0; changes--) next[random.Next(6)] = random.Next(4);
            var expected = Enumerable.Range(0, 1 << 7).Any(by =>
                old.Where((_, node) => (by >> node & 1) == 1).Sum() * 2 > old.Sum()
                && next.Where((_, node) => (by >> node & 1) == 0).Sum() * 2 > next.Sum());
            Assert.Equal(expected, VoteChange.CanSplit(WithVotes(old), WithVotes(next)));
            found[expected ? 1 : 0]++;
        }

        Assert.All(found, count => Assert.True(count > 100));

        int[] Votes() => [.. Enumerable.Range(0, 6).Select(_ => random.Next(3) == 0 ? 0 : random.Next(1, 4)), 1];
    }

    [Fact]
    public void One_node_more_or_less_never_splits_a_cluster()
    {
        for (var nodes = 1; nodes < 64; nodes++)
        {
            int[] few = [.. Enumerable.Repeat(1, nodes)];
            Assert.False(VoteChange.CanSplit(WithVotes(few), WithVotes([.. few, 1])));
            Assert.False(VoteChange.CanSplit(WithVotes([.. few, 1]), WithVotes(few)));
        }
    }

    [Theory]
    [InlineData("2 1", "1 1", false, "with force: no side of any split would have quorum")]
    [InlineData("1 1", "2 1", false, null)]
    [InlineData("1 1 1", "2 1 1", false, null)]
    [InlineData("1 1 1", "3 1 1", false, "never: some nodes could have quorum by the old votes")]
    [InlineData("1 1 1", "1 1 2", true, "with force: the members would have no quorum")]
    [InlineData("1 1 1", "1 1 1 1", false, null)]
    [InlineData("1 1 1", "1 1 1 1", true, "never: the members would have no quorum")]
    [InlineData("1 1 1 1", "1 1 1 1 1", true, null)]
    [InlineData("1", "1 1", false, null)]
    [InlineData("1 1 1 1", "1 1 1", false, "never: 'n3' is a member")]
    [InlineData("1 1 1 1", "1 1 1", true, null)]
    public void Votes_are_judged(string votes, string next, bool isLastOff, string? says)
    {
        var nodes = new ChangingCluster(WithVotes([.. votes.Split(' ').Select(int.Parse)]));
        if (isLastOff) Lose(nodes, ^1);
        AssertJudged(nodes, WithVotes([.. next.Split(' ').Select(int.Parse)]), says);
    }

    [Fact]
    public void A_change_answers_for_the_cycles_that_it_adds()
    {
        var plain = WithVotes(1, 1, 1);
        var starts = OrderConstraint.AfterAny(["a"], "start", "b", "start", symmetrical: true);
        var stops = OrderConstraint.AfterAny(["a"], "stop", "b", "stop", symmetrical: true);
        var certain = plain with { Orders = [starts, stops] };
        var possible = plain with { Orders = [starts, stops with { Kind = OrderKind.Optional }] };
        var nodes = new ChangingCluster(plain);
        Assert.Equal(ChangeOutcome.Refused, nodes.Decide(nodes.Request(certain) with { IsForced = true }).Outcome);
        Assert.Equal([true, true], nodes.Decide(nodes.Request(possible)).Objections.Select(each => each.CanBeForced));
        Assert.Empty(ConstraintConflict.FindAddedByChange(certain, certain));
        Assert.Empty(ConstraintConflict.FindAddedByChange(certain, possible));
        Assert.NotEmpty(ConstraintConflict.FindAddedByChange(possible, certain));
    }

    [Fact]
    public void Quorum_rules_need_level_three_and_members_that_win_by_them()
    {
        var pair = WithVotes(1, 1) with { Quorum = new() { AutoTieBreaker = AutoTieBreakerOptions.Lowest } };
        AssertJudged(new ChangingCluster(WithVotes(1, 1), level: 2), pair, "never: these quorum rules need protocol");
        var highest = pair with { Quorum = new() { AutoTieBreaker = AutoTieBreakerOptions.Highest } };
        var nodes = new ChangingCluster(pair);
        AssertJudged(nodes, WithVotes(1, 1), "with force: no side of any split would have quorum");
        Lose(nodes, 1);
        AssertJudged(nodes, highest, null);
        AssertJudged(nodes, WithVotes(1, 1), "never: the members would have no quorum by the new rules");
    }

    [Fact]
    public void Nodes_that_have_missed_a_rule_never_get_a_majority()
    {
        var nodes = new ChangingCluster(WithVotes(1, 1, 1));
        var rules = new QuorumOptions { AutoTieBreaker = AutoTieBreakerOptions.Lowest };
        Lose(nodes, 2);
        foreach (var votes in (int[])[1, 2])
        {
            var request = nodes.Request(WithVotes(1, 1, votes) with { Quorum = rules });
            Assert.Equal(ChangeOutcome.Committed, nodes.Decide(request).Outcome);
            nodes.Cluster.RunSeconds(10);
        }

        AssertJudged(nodes, WithVotes(1, 1, 3) with { Quorum = rules }, "never: n2 may not know the quorum rules");
    }

    [Theory]
    [InlineData(3, false, "with force: until all nodes are upgraded, a change of its watchdog")]
    [InlineData(3, true, "never: 'n2' is away and has not armed this watchdog")]
    [InlineData(4, true, null)]
    public void A_watchdog_for_a_lost_node_needs_level_four(int level, bool isLost, string? says)
    {
        var now = WithVotes(1, 1, 1);
        var dog = now.Fencing[0] with { Id = "dog", Agent = FencingDevice.WatchdogAgent, Targets = TestViews.Set(2) };
        now = now with { Fencing = [now.Fencing[0] with { Targets = NodeSet.FirstNodes(2) }] };
        var nodes = new ChangingCluster(now, level);
        if (isLost) Lose(nodes, 2);
        AssertJudged(nodes, now with { Fencing = [now.Fencing[0], dog with { Index = 1 }] }, says);
    }

    [Fact]
    public void Names_numbers_and_fencing_are_judged()
    {
        var now = WithVotes(1, 1, 1);
        var nodes = new ChangingCluster(now);
        AssertJudged(nodes, now with { Name = "other" }, "never: the file is that of the cluster 'other'");
        AssertJudged(nodes, now with { Nodes = [.. now.Nodes.Reverse()] }, "never: 'n2' would get another number");
        AssertJudged(
            nodes, now with { Properties = now.Properties with { FencingEnabled = false } },
            "with force: without fencing a resource");
        AssertJudged(
            nodes, now with { Fencing = [now.Fencing[0] with { Targets = NodeSet.FirstNodes(2) }] },
            "with force: no device could fence 'n2'");
    }

    /// <summary>The node that is asked still runs four equal votes, by which both files are harmless.</summary>
    [Fact]
    public void A_change_is_also_judged_against_a_removal_that_waits()
    {
        var nodes = new ChangingCluster(WithVotes(1, 1, 1, 1));
        var removal = new StateWrite(ConfigurationChanges.KeyOf(1), nodes.Write(WithVotes(1, 1, 1)).Text);
        nodes.Begin(new ChangeState([], [removal], "", TimeSpan.FromSeconds(1)));
        nodes.Cluster.RunSeconds(3);
        AssertJudged(nodes, WithVotes(2, 1, 1, 1), "never: some nodes could have quorum by change 1");
        AssertJudged(nodes, WithVotes(1, 1, 1, 1), "with force: this node does not run change 1");
    }

    [Fact]
    public void Two_nodes_remove_a_remote_node_only_together()
    {
        var pair = WithVotes(1, 1) with { Quorum = new QuorumOptions(TwoNode: true) };
        var nodes = new ChangingCluster(WithVotes(1, 1, 0) with
        {
            Quorum = pair.Quorum, Nodes = [.. pair.Nodes, new("n2", 0) { IsRemote = true }],
        });
        Lose(nodes, 2);
        AssertJudged(nodes, pair, null);
        Lose(nodes, 1);
        AssertJudged(nodes, pair, "never: with 'two-node' a node is removed only while both members are there");
    }

    [Fact]
    public void A_single_node_takes_back_the_addition_of_a_node_that_is_confirmed_off()
    {
        var nodes = new ChangingCluster(WithVotes(1));
        nodes.Cluster.Lose = (_, to, _) => to.Index > 0;
        Assert.Equal(ChangeOutcome.Committed, Force(WithVotes(1, 1)));
        nodes.Cluster.Nodes[0].Receive(new(1), new OffNotice(default, [new(new(1), 0, OffReason.Fenced)]));
        Assert.Equal(ChangeOutcome.Committed, Force(WithVotes(1)));
        Assert.Equal([2], nodes.Revisions);

        ChangeOutcome Force(ClusterConfiguration next) =>
            nodes.Decide(nodes.Request(next) with { IsForced = true }).Outcome;
    }

    [Fact]
    public void The_kernels_DLM_keeps_its_fencing_and_its_connection()
    {
        var now = Resources.DlmRecoveryTests.WithDlm;
        var nodes = new ChangingCluster(now);
        AssertJudged(nodes, now with { Properties = now.Properties with { FencingEnabled = false } }, "never: ");
        var disarmed = now with { Properties = now.Properties with { IsFencingDisarmed = true } };
        AssertJudged(nodes, disarmed, "with force: after an outage of the network the kernel's DLM");
        var watchdog = now.Fencing[0] with { Agent = FencingDevice.WatchdogAgent, Timeout = TimeSpan.FromMinutes(1) };
        AssertJudged(nodes, now with { Fencing = [watchdog] }, "with force: after the restart of all nodes");
    }

    [Fact]
    public void Arming_beside_a_lost_node_advises_to_fence_it()
    {
        var armed = WithVotes(1, 1, 1);
        var nodes = new ChangingCluster(armed with { Properties = armed.Properties with { IsFencingDisarmed = true } });
        Lose(nodes, 2);
        AssertJudged(
            nodes, armed,
            "with force: 'n2' is away and would have to be fenced; wait until it is back, or run: ocf fence n2;");
    }

    private static void Lose(ChangingCluster nodes, Index node)
    {
        nodes.Cluster.Nodes[node].PowerOff();
        nodes.Cluster.RunSeconds(20);
    }

    private static void AssertJudged(ChangingCluster nodes, ClusterConfiguration next, string? says)
    {
        var request = nodes.Request(next) with { IsDryRun = true };
        var (plain, forced) = (nodes.Decide(request), nodes.Decide(request with { IsForced = true }));
        var verdict = (plain.Outcome, forced.Outcome) switch
        {
            (ChangeOutcome.Acceptable, ChangeOutcome.Acceptable) => "accepted",
            (ChangeOutcome.Refused, ChangeOutcome.Acceptable) => $"with force: {plain.Objections[0].Why}",
            (ChangeOutcome.Refused, ChangeOutcome.Refused) => $"never: {plain.Objections[0].Why}",
            var other => $"{other}",
        };
        Assert.StartsWith(says ?? "accepted", verdict);
    }
}
