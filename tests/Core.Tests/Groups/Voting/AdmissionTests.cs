using Ocf.Groups;
using static Ocf.Groups.Vote;

namespace Ocf.Tests.Groups;

/// <summary>The voters of a group decide on each new one, in as many phases as they want.</summary>
public sealed class AdmissionTests
{
    private static readonly Admission Rule = new(TimeSpan.FromSeconds(20));

    private readonly MiniCluster _cluster = TestClient.Formed(3);
    private readonly TestClient _first;

    public AdmissionTests() => _first = Join(0, Rule);

    [Fact]
    public void An_applicant_hears_nothing_until_the_last_phase_has_approved()
    {
        var (subscriber, applicant) = (Join(2, weight: 0), Join(1));
        Assert.Equal(("n1", "me"), (_first.Last<VoteAsked>().Applicant?.Node, _first.Last<VoteAsked>().Proposal.Text));
        Cast(_first, Continue, state: "two voters");
        Assert.Equal(2, _first.Last<VoteAsked>().Phase);
        Assert.Empty(applicant.Told);
        Cast(_first, Approve);
        var told = Assert.IsType<VotersTold>(Assert.Single(applicant.Told));
        Assert.Equal((2, "two voters"), (told.Voters.Count, told.State));
        Assert.Equal(told.Own, subscriber.Last<VoteDecided>().Proposal.Admit);
        Assert.Equal(told.Voters, subscriber.Last<VotersTold>().Voters);
    }

    [Fact]
    public void Admitted_voters_hear_the_same_messages_in_one_order()
    {
        _first.Ask(Send("before"));
        var second = Join(1);
        Assert.Equal(RefusalReason.NotAsked, second.Ask(Send("early")).Refusal);
        Cast(_first, Continue);
        Cast(_first, Approve);
        var known = _first.Told.Length;
        second.Ask(Send("one"));
        _first.Ask(Send("two"));
        Assert.Equal(["one", "two"], Heard(second.Told));
        Assert.Equal(["one", "two"], Heard(_first.Told[known..]));

        static ProposeVote Send(string text) => new(1, new Proposal(text, Limit: null));

        // A proposer is also answered with the result.
        static IEnumerable<string> Heard(IEnumerable<Ocf.Kernel.ClientAnswer> told) =>
            told.OfType<VoteDecided>().Select(each => each.Proposal.Text).Distinct();
    }

    /// <summary>A change of the members takes precedence.</summary>
    [Fact]
    public void Applicants_wait_for_the_vote_under_way_and_each_votes_on_the_next()
    {
        _first.Ask(new ProposeVote(1, new Proposal("", Rule.Limit)));
        var (second, third) = (Join(1), Join(2));
        Cast(_first, Approve);
        Assert.Equal(RefusalReason.Busy, _first.Ask(new ProposeVote(1, new Proposal("", null))).Refusal);
        Cast(_first, Approve);
        Cast(_first, Approve);
        Cast(second, Reject, "too old");
        Assert.Equal(RefusalReason.NotAdmitted, third.Refusal);
        Assert.EndsWith("a voter on n1 rejects it: too old", third.Last<ProgramRefused>().Why);
        Assert.Equal(2, _first.Last<VotersTold>().Voters.Count);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_tardy_voter_counts_with_the_default_vote_of_the_rule(bool approves)
    {
        _first.End(hasDied: false);
        Join(0, Rule with { ApprovesByDefault = approves });
        var applicant = Join(1);
        _cluster.RunSeconds(21);
        Assert.Equal(approves, Assert.Single(applicant.Told) is VotersTold);
    }

    [Fact]
    public void Where_all_voters_are_lost_the_next_applicant_decides_on_the_others()
    {
        var (second, third, fourth) = (Join(1), Join(1), Join(2));
        _cluster.Nodes[0].PowerOff();
        _cluster.RunSeconds(5);
        Assert.EndsWith("was lost", second.Last<ProgramRefused>().Why);
        Assert.Equal(RefusalReason.TryAgain, second.Last<ProgramRefused>().Reason);
        Cast(third, Approve);
        Assert.Equal(2, fourth.Last<VotersTold>().Voters.Count);
    }

    [Fact]
    public void An_applicant_that_has_died_does_not_become_a_voter()
    {
        Join(1).End(hasDied: true);
        Cast(_first, Approve);
        Assert.Single(_first.Told.OfType<VotersTold>());
        _first.End(hasDied: false);
        Assert.Equal("", _cluster.Nodes[0].Read("votes/"));
    }

    [Fact]
    public void No_client_gets_around_the_rule()
    {
        Assert.Equal(RefusalReason.OtherRules, Join(1, Rule with { ApprovesByDefault = true }).Refusal);
        Assert.Equal(RefusalReason.Invalid, Join(1, new Admission(TimeSpan.Zero)).Refusal);
        var applicant = Join(1);
        var own = new Proposal("", null, Admit: _first.Last<VoteAsked>().Proposal.Admit);
        Assert.Equal(RefusalReason.Invalid, _first.Ask(new ProposeVote(1, own)).Refusal);
        Assert.Equal(RefusalReason.NotAsked, applicant.Ask(new ProposeVote(1, own with { Admit = 0 })).Refusal);
    }

    private static void Cast(TestClient voter, Vote vote, string message = "", string? state = null)
    {
        var asked = voter.Last<VoteAsked>();
        voter.Ask(new CastVote(1, new Ballot(asked.Number, asked.Phase, vote, message, state)));
    }

    private TestClient Join(int node, Admission? rule = null, int weight = 1) =>
        new TestClient(_cluster, node).Ask(new JoinVoting("g", "me", weight, Admission: rule));
}
