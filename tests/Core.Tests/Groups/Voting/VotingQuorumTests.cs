using Ocf.Groups;
using Ocf.Hosting;

namespace Ocf.Tests.Groups;

/// <summary>A vote is valid only with the quorum rule of its group.</summary>
public sealed class VotingQuorumTests
{
    private static readonly Proposal Lenient = new("", TimeSpan.FromSeconds(20), "v2", ApprovesByDefault: true);

    private readonly MiniCluster _cluster = TestClient.Formed(3);

    /// <param name="decided">Whether a proposal is taken with three voters, then with two, and then with one.</param>
    [Theory]
    [InlineData(GroupQuorumRule.None, "", "", "yes yes yes")]
    [InlineData(GroupQuorumRule.Majority, "", "", "yes yes no")]
    [InlineData(GroupQuorumRule.Majority, "n1,n2", "", "yes no no")]
    [InlineData(GroupQuorumRule.LastView, "", "", "yes yes yes")]
    [InlineData(GroupQuorumRule.LastView, "n1,n2", "", "yes yes no")]
    [InlineData(GroupQuorumRule.Sets, "", "n0,n2;n1,n2", "yes no no")]
    public void A_proposal_needs_the_group_quorum(GroupQuorumRule rule, string nodes, string sets, string decided)
    {
        var taken = new List<string>();
        foreach (var voter in Enumerable.Reverse(Join(new JoinVoting("g", "", 1, rule, nodes, sets))))
        {
            voter.Ask(new ProposeVote(1, Lenient with { Limit = null, State = null }));
            taken.Add(voter.Told[^1] is VoteDecided ? "yes" : "no");
            voter.End(hasDied: false);
        }

        Assert.Equal(decided, string.Join(' ', taken));
        Assert.Equal("", _cluster.Nodes[0].Read("votes/"));
    }

    [Theory]
    [InlineData(GroupQuorumRule.None, true)]
    [InlineData(GroupQuorumRule.Majority, false)]
    [InlineData(GroupQuorumRule.LastView, false)]
    public void The_default_votes_of_lost_voters_do_not_make_up_for_quorum(GroupQuorumRule rule, bool isApproved)
    {
        var voters = Join(new JoinVoting("g", "", 1, rule));
        var asked = voters[0].Ask(new ProposeVote(1, Lenient)).Last<VoteAsked>();
        foreach (var voter in voters[1..]) voter.End(hasDied: true);
        var result = voters[0].Ask(new CastVote(1, new Ballot(asked.Number, 1, Vote.Approve))).Last<VoteDecided>();
        Assert.Equal((isApproved, !isApproved), (result.IsApproved, result.LacksQuorum));
    }

    [Fact]
    public void A_client_names_the_rule_of_the_group_or_none()
    {
        var join = new JoinVoting("g", "", 1, GroupQuorumRule.LastView);
        Join(join);
        Assert.IsType<VotersTold>(Join(join with { Quorum = default })[0].Told[0]);
        Assert.Equal(RefusalReason.OtherRules, Join(join with { Quorum = GroupQuorumRule.Majority })[0].Refusal);
        Assert.Equal(RefusalReason.Invalid, Join(join with { Voters = "nobody" })[0].Refusal);
    }

    [Fact]
    public void A_group_counts_by_the_votes_of_a_new_configuration_and_takes_new_voters()
    {
        var join = new JoinVoting("g", "", 1, GroupQuorumRule.Majority);
        var voter = new TestClient(_cluster, 0).Ask(join);
        var propose = new ProposeVote(1, Lenient with { Limit = null });
        Assert.Equal(RefusalReason.TooFewVoters, Assert.IsType<ProgramRefused>(voter.Ask(propose).Told[^1]).Reason);
        var now = _cluster.Configuration;
        var next = now with { Nodes = [now.Nodes[0] with { Votes = 3 }, .. now.Nodes.Skip(1)] };
        foreach (var node in _cluster.Nodes) node.Raise(new Reconfigured(next, 0));
        _cluster.RunSeconds(2);
        Assert.IsType<VoteDecided>(voter.Ask(propose).Told[^1]);
        Assert.IsType<VotersTold>(new TestClient(_cluster, 1).Ask(join).Told[0]);
    }

    private TestClient[] Join(JoinVoting join) =>
        [.. Enumerable.Range(0, 3).Select(node => new TestClient(_cluster, node).Ask(join))];
}
