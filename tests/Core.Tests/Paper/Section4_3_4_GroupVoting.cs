using Ocf.Groups;
using Ocf.Tests.Groups;
using static Ocf.Groups.Vote;

namespace Ocf.Tests.Paper;

/// <summary>Paper 4.3.4: the clients of a group decide on proposals.</summary>
public sealed class Section4_3_4_GroupVoting
{
    private static readonly Proposal Upgrade = new("upgrade", TimeSpan.FromSeconds(20), "v2");

    private readonly MiniCluster _cluster = TestClient.Formed(3);
    private readonly TestClient[] _voters;
    private readonly TestClient _subscriber;

    public Section4_3_4_GroupVoting() => (_voters, _subscriber) = ([Join(0, 1), Join(1, 1), Join(2, 2)], Join(0, 0));

    private VoteDecided Result => _subscriber.Last<VoteDecided>();

    /// <summary>A second proposal is not queued, and a join does not wait for the first one.</summary>
    [Fact]
    public void A_second_proposal_collides_and_a_new_voter_is_not_asked()
    {
        Propose(Upgrade);
        Assert.Equal(RefusalReason.Busy, _voters[1].Ask(new ProposeVote(1, Upgrade)).Refusal);
        var late = Join(1, 1);
        Assert.Equal(4, _voters[0].Last<VotersTold>().Voters.Count);
        Cast(Approve, Approve, Approve);
        Assert.Equal([late.Last<VotersTold>(), Result], late.Told);
    }

    /// <summary>The state value outlives the members, and the group goes when it is cleared.</summary>
    [Fact]
    public void A_proposal_with_one_phase_is_approved_at_once()
    {
        Propose(Upgrade with { Limit = null });
        foreach (var client in _voters.Append(_subscriber)) client.End(hasDied: false);
        var next = Join(1, 0);
        Assert.Equal("v2", next.Last<VotersTold>().State);
        next.Ask(new ProposeVote(1, new Proposal("", null, ""))).End(hasDied: false);
        Assert.Equal("", _cluster.Nodes[0].Read("votes/"));
    }

    /// <summary>The voters have the weights 1, 1 and 2.</summary>
    [Theory]
    [InlineData(Approve, Approve, Approve, false, 0, true)]
    [InlineData(Reject, Continue, Approve, false, 0, false)]
    [InlineData(Reject, Approve, Approve, true, 0, true)]
    [InlineData(Approve, Approve, Reject, true, 0, false)]
    [InlineData(Reject, Reject, Approve, false, 2, true)]
    [InlineData(Approve, Reject, Reject, false, 2, false)]
    public void All_are_told_the_same_result(Vote a, Vote b, Vote c, bool isMajority, int needed, bool isApproved)
    {
        Propose(Upgrade with { NeedsMajority = isMajority, Needed = needed });
        Cast(a, b, c);
        Assert.Equal((isApproved, isApproved ? "v2" : ""), (Result.IsApproved, Result.State));
        Assert.All(_voters, voter => Assert.Equal(Result, voter.Told[^1]));
        Assert.Empty(_subscriber.Told.OfType<VoteAsked>());
    }

    [Fact]
    public void A_vote_asks_for_another_phase_with_a_message_and_another_state()
    {
        Propose(Upgrade);
        Cast(Approve, Approve);
        _voters[2].Ask(new CastVote(1, BallotOf(Continue) with { Message = "v3 is out", State = "v3" }));
        var asked = _voters[0].Last<VoteAsked>();
        Assert.Equal((2, "v3", "v3 is out"), (asked.Phase, asked.Proposal.State, asked.Votes[2].Message));
        Cast(Approve, Approve);
        _voters[2].Ask(new CastVote(1, BallotOf(Approve) with { Message = "v3 is ready" }));
        Assert.Equal((2, "v3", "v3 is ready"), (Result.Phase, Result.State, Result.Votes[2].Message));
        Assert.All(_voters, voter => Assert.Equal(Result, voter.Told[^1]));
    }

    /// <summary>The loss is told after the result. The side without quorum decides nothing.</summary>
    [Theory]
    [InlineData(null, false)]
    [InlineData(true, true)]
    public void A_lost_voter_counts_with_the_default_vote(bool? byDefault, bool isApproved)
    {
        Propose(Upgrade);
        Cast(Approve);
        _voters[1].Ask(new CastVote(1, BallotOf(Approve) with { ApprovesByDefault = byDefault }));
        foreach (var node in _cluster.Nodes) node.Switch = _ => Ocf.Hosting.PowerOutcome.Failed;
        _cluster.Isolate(2);
        _cluster.RunSeconds(5);
        Assert.Equal((isApproved, VoteSource.Lost), (Result.IsApproved, Result.Votes[2].Source));
        Assert.Equal(2, Assert.IsType<VotersTold>(_voters[0].Told[^1]).Voters.Count);
        Assert.Equal((RefusalReason.Lost, RefusalReason.TryAgain), (_voters[2].Refusal, Join(2, 1).Refusal));
        Assert.Equal(RefusalReason.TooFewVoters, Propose(Upgrade with { Quorum = 3 }).Refusal);
    }

    [Fact]
    public void A_tardy_voter_is_named_and_late_second_or_foreign_votes_do_not_count()
    {
        Propose(Upgrade with { ApprovesByDefault = true });
        Cast(Approve, Approve);
        var veto = new CastVote(1, BallotOf(Reject));
        Assert.Equal(RefusalReason.NotAsked, _voters[0].Ask(veto).Refusal);
        Assert.Equal(RefusalReason.NotAsked, _subscriber.Ask(veto).Refusal);
        Assert.Equal(RefusalReason.Invalid, new TestClient(_cluster, 2).Ask(veto).Refusal);
        _cluster.RunSeconds(20);
        Assert.Equal((true, VoteSource.Tardy), (Result.IsApproved, Result.Votes[2].Source));
        Propose(Upgrade);
        Assert.Equal(RefusalReason.NotAsked, _voters[2].Ask(veto).Refusal);
    }

    [Fact]
    public void A_voter_is_expelled_by_the_votes_of_the_others()
    {
        Propose(Upgrade with { Expel = _voters[2].Last<VotersTold>().Own });
        Cast(Approve, Approve);
        Assert.Equal((RefusalReason.Expelled, 2), (_voters[2].Refusal, _subscriber.Last<VotersTold>().Voters.Count));
    }

    [Fact]
    public void The_longest_texts_fit_and_no_client_can_write_the_entries()
    {
        var text = new string('x', SessionLimits.Text);
        Propose(new Proposal(text, null, text));
        Propose(new Proposal(text, SessionLimits.Timeout, text));
        _voters[0].Ask(new CastVote(1, BallotOf(Approve) with { Message = text, State = text }));
        Assert.IsType<VoteTaken>(_voters[0].Told[^1]);
        Assert.Equal(StateOutcome.Invalid, _cluster.Nodes[0].OutcomeOf(_cluster.Nodes[0].Set("votes/g", null)));
    }

    [Fact]
    public void A_member_that_lags_behind_a_snapshot_misses_no_result()
    {
        _cluster.Lose = (_, to, message) => to.Index == 2 && message is Ocf.Nodes.Data;
        _cluster.Nodes[0].Set("long", new string('x', 30_000));
        for (var i = 0; i < 3; i++) Propose(Upgrade with { Limit = null });
        _cluster.Nodes[0].Set("long", new string('y', 32_000));
        _cluster.Nodes[0].Set("long", new string('z', 32_000));
        Propose(Upgrade with { Limit = null });
        _cluster.Lose = (_, _, _) => false;
        _cluster.RunSeconds(2);
        Assert.Equal(4, _voters[2].Told.OfType<VoteDecided>().Count());
    }

    private TestClient Join(int node, int weight) =>
        new TestClient(_cluster, node).Ask(new JoinVoting("g", "", weight));

    private TestClient Propose(Proposal proposal) => _subscriber.Ask(new ProposeVote(1, proposal));

    private Ballot BallotOf(Vote vote) =>
        new(_voters[0].Last<VoteAsked>().Number, _voters[0].Last<VoteAsked>().Phase, vote);

    private void Cast(params Vote[] votes)
    {
        foreach (var (voter, vote) in _voters.Zip(votes)) voter.Ask(new CastVote(1, BallotOf(vote)));
    }
}
