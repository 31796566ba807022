using Ocf.Groups;
using Ocf.Resources;
using Ocf.Tests.Groups;
using static Ocf.Groups.BarrierOutcome;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.3.5: clients wait for each other.</summary>
public sealed class Section4_3_5_GroupBarriers
{
    private readonly MiniCluster _cluster = TestClient.Formed(3);

    /// <summary>All parties are told the same list, whose first party is the serial one.</summary>
    [Theory]
    [InlineData(BarrierParties.Count)]
    [InlineData(BarrierParties.Joined)]
    [InlineData(BarrierParties.Nodes)]
    public void Parties_pass_together_again_and_again(BarrierParties kind)
    {
        var parties = JoinAll(kind);
        for (var generation = 1; generation <= 3; generation++)
        {
            Enter(parties[2], "c");
            Enter(parties[0], "a");
            Assert.All(parties, party => Assert.Equal(generation, party.Told.Length));
            Enter(parties[1], "b");
            var all = parties.Select(party => party.Last<BarrierTold>()).ToArray();
            Assert.All(all, told => Assert.Equal((Released, generation), (told.Outcome, (int)told.Generation)));
            Assert.All(all, told => Assert.Equal(["c", "a", "b"], told.Parties.Select(party => party.Text)));
            Assert.Single(all, told => told.Parties[0].Id == told.Party);
        }

        foreach (var party in parties) party.End(hasDied: false);
        Assert.Equal("", _cluster.Nodes[0].Read("barriers/"));
    }

    [Theory]
    [InlineData(BarrierParties.Count, PartyLoss.Break, PartyLost)]
    [InlineData(BarrierParties.Count, PartyLoss.Shrink, Released)]
    [InlineData(BarrierParties.Joined, PartyLoss.Shrink, Released)]
    [InlineData(BarrierParties.Nodes, PartyLoss.Shrink, Released)]
    [InlineData(BarrierParties.Count, PartyLoss.Wait, Joined)]
    [InlineData(BarrierParties.Nodes, PartyLoss.Wait, Joined)]
    public void A_lost_party_means_the_same_to_all(BarrierParties kind, PartyLoss onLoss, BarrierOutcome outcome)
    {
        var parties = JoinAll(kind, onLoss);
        foreach (var party in parties[..2]) Enter(party);
        parties[2].End(hasDied: true);
        Assert.Equal([outcome, outcome], Outcomes(parties[..2]));
        if (onLoss == PartyLoss.Break) return;
        parties[2] = Join(2, Rules(kind, onLoss));
        foreach (var party in parties) Enter(party);
        Assert.Equal(3, parties[0].Last<BarrierTold>().Parties.Count);
    }

    /// <summary>Also a party that has not entered is told.</summary>
    [Fact]
    public void The_loss_of_the_leader_of_the_log_breaks_the_barrier()
    {
        var parties = JoinAll(BarrierParties.Count);
        Enter(parties[1]);
        Crash(0);
        Assert.Equal([PartyLost, PartyLost], Outcomes(parties[1..]));
        Assert.Equal([NameOf(0)], parties[2].Last<BarrierTold>().Nodes);
    }

    /// <summary>A node that is down when the barrier is made may be booting, and is waited for.</summary>
    [Theory]
    [InlineData(PartyLoss.Break, false, PartyLost)]
    [InlineData(PartyLoss.Break, true, Joined)]
    [InlineData(PartyLoss.Shrink, false, Released)]
    [InlineData(PartyLoss.Shrink, true, Joined)]
    [InlineData(PartyLoss.Wait, false, Joined)]
    [InlineData(PartyLoss.Wait, true, Joined)]
    public void A_named_node_is_lost_before_its_party_joins(PartyLoss onLoss, bool isDown, BarrierOutcome outcome)
    {
        if (isDown) Crash(0);
        var parties = Enumerable.Range(1, 2).Select(node => Enter(Join(node, Rules(BarrierParties.Nodes, onLoss))))
            .ToArray();
        if (!isDown) Crash(0);
        Assert.Equal([outcome, outcome], Outcomes(parties));
        string[] lost = outcome == PartyLost ? [NameOf(0)] : [];
        Assert.All(parties, party => Assert.Equal(lost, party.Last<BarrierTold>().Nodes));
    }

    [Fact]
    public void A_node_that_comes_back_counts_again_once_its_party_has_joined()
    {
        var rules = Rules(BarrierParties.Nodes, PartyLoss.Shrink);
        TestClient[] parties = [Join(0, rules), Join(1, rules)];
        Crash(2);
        _cluster.Nodes[2].Boot();
        _cluster.RunSeconds(5);
        foreach (var party in parties) Enter(party);
        Assert.Equal([Released, Released], Outcomes(parties));
        var back = Join(2, rules);
        foreach (var party in parties.Append(back)) Enter(party);
        Assert.Equal((2UL, 3), (back.Last<BarrierTold>().Generation, back.Last<BarrierTold>().Parties.Count));
    }

    [Fact]
    public void A_late_joiner_counts_in_the_next_generation()
    {
        var parties = JoinAll(BarrierParties.Joined);
        Enter(parties[0]);
        var late = Enter(Join(1, Rules(BarrierParties.Joined)));
        foreach (var party in parties[1..]) Enter(party);
        Assert.Equal([Released, Joined], Outcomes(parties[0], late));
        foreach (var party in parties) Enter(party);
        Assert.Equal((2UL, 4), (late.Last<BarrierTold>().Generation, late.Last<BarrierTold>().Parties.Count));
    }

    /// <summary>A single party does not have two nodes fenced.</summary>
    [Theory]
    [InlineData(BarrierTimeout.Withdraw, Withdrawn, Joined)]
    [InlineData(BarrierTimeout.Break, TimedOut, TimedOut)]
    [InlineData(BarrierTimeout.Fence, TimedOut, TimedOut)]
    public void A_timeout_ends_the_wait_of_one_or_all(BarrierTimeout wish, BarrierOutcome own, BarrierOutcome others)
    {
        var parties = JoinAll(BarrierParties.Nodes);
        EnterForASecond(parties[0], wish);
        Assert.Equal([NameOf(1), NameOf(2)], parties[0].Last<BarrierTold>().Nodes);
        foreach (var party in parties[1..]) Enter(party);
        Assert.Equal([own, others, others], Outcomes(parties));
    }

    [Theory]
    [InlineData(true, Released)]
    [InlineData(false, TimedOut)]
    public void Parties_pass_without_a_straggler_only_when_its_node_is_off(bool isFenced, BarrierOutcome outcome)
    {
        var parties = JoinAll(BarrierParties.Nodes);
        Enter(parties[0]);
        EnterForASecond(parties[1], BarrierTimeout.Fence);
        Enter(parties[2]);
        Assert.Equal([Joined, Fence, Joined], Outcomes(parties));
        if (isFenced) parties[1].Ask(new FenceNode(NameOf(2), "test", false, TimeSpan.FromMinutes(1), Life: 1));
        _cluster.RunSeconds(isFenced ? 10 : 121);
        Assert.Equal([outcome, outcome], Outcomes(parties[..2]));
        Assert.Equal(isFenced, !_cluster.Nodes[2].IsOn);
    }

    [Fact]
    public void A_party_enters_again_only_after_it_has_cancelled()
    {
        var parties = JoinAll(BarrierParties.Count);
        Enter(parties[0], "first").Cancel();
        Enter(parties[0], "second");
        Assert.Equal(RefusalReason.Busy, Enter(parties[0], "third").Refusal);
        foreach (var party in parties[1..]) Enter(party);
        Assert.Equal("second", parties[1].Last<BarrierTold>().Parties[0].Text);
    }

    /// <summary>The withdrawal and the last arrival are under way at once, and the log orders them.</summary>
    [Theory]
    [InlineData(0, 1, Withdrawn, Joined)]
    [InlineData(1, 0, Released, Released)]
    public void A_party_that_withdraws_is_told_whether_it_was_counted(
        int node, int otherNode, BarrierOutcome own, BarrierOutcome others)
    {
        var rules = Rules(BarrierParties.Count) with { Count = 2 };
        var (party, other) = (Enter(Join(node, rules)), Join(otherNode, rules));
        // The first node leads the log, so its request comes first.
        party.Begin(new WithdrawFromBarrier(Entry: 2));
        Enter(other);
        Assert.Equal([own, others], Outcomes(party, other));
        Assert.Single(party.Told.OfType<WithdrawalTaken>());
    }

    [Fact]
    public void Wrong_rules_are_refused()
    {
        var rules = Rules(BarrierParties.Count);
        JoinBarrier[] wrong =
        [
            rules with { Count = 0 }, rules with { Barrier = "a#1" }, rules with { Nodes = [NameOf(0)] },
            Rules(BarrierParties.Joined, PartyLoss.Wait), Rules(BarrierParties.Nodes) with { Nodes = ["nobody"] },
            Rules(BarrierParties.Nodes) with { Nodes = [NameOf(1)] },
        ];
        Assert.All(wrong, join => Assert.Equal(RefusalReason.Invalid, Join(0, join).Refusal));
        var vote = new CastVote(1, new Ballot(1, 1, Vote.Approve));
        Assert.Equal(RefusalReason.Invalid, Join(0, rules).Ask(vote).Refusal);
        Assert.Equal(RefusalReason.OtherRules, Join(1, rules with { Count = 2 }).Refusal);
    }

    private static BarrierOutcome[] Outcomes(params TestClient[] parties) =>
        [.. parties.Select(party => party.Last<BarrierTold>().Outcome)];

    private static TestClient Enter(TestClient party, string text = "") =>
        party.Ask(new EnterBarrier(1, new BarrierArrival(text)));

    private void EnterForASecond(TestClient party, BarrierTimeout wish)
    {
        party.Ask(new EnterBarrier(1, new BarrierArrival("", TimeSpan.FromSeconds(1), wish)));
        Assert.Single(party.Told);
        _cluster.RunSeconds(2);
    }

    private void Crash(int node)
    {
        _cluster.Nodes[node].Crash();
        _cluster.RunSeconds(5);
    }

    private string NameOf(int node) => _cluster.Configuration.Nodes[node].Name;

    private JoinBarrier Rules(BarrierParties kind, PartyLoss onLoss = default) => new(
        "b", kind, kind == BarrierParties.Count ? 3 : 0,
        kind == BarrierParties.Nodes ? [.. _cluster.Configuration.Names] : [], onLoss);

    private TestClient Join(int node, JoinBarrier join) => new TestClient(_cluster, node).Ask(join);

    private TestClient[] JoinAll(BarrierParties kind, PartyLoss onLoss = default) =>
        [.. Enumerable.Range(0, 3).Select(node => Join(node, Rules(kind, onLoss)))];
}
