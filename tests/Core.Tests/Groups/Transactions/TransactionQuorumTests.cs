using Ocf.Groups;

namespace Ocf.Tests.Groups;

/// <summary>A transaction that names a voting group commits only while that group has quorum.</summary>
public sealed class TransactionQuorumTests
{
    private static readonly JoinVoting Join = new("g", "", 1, GroupQuorumRule.Majority);

    private readonly TestStore[] _stores = [new("orders"), new("stock")];
    private MiniCluster _cluster = TestClient.Formed(3);

    /// <summary>The quorum goes when all stores have prepared. A single store must not commit at once.</summary>
    [Theory]
    [InlineData(1, false)]
    [InlineData(2, false)]
    [InlineData(2, true)]
    public void The_quorum_counts_at_the_decision(int stores, bool isNodeLost)
    {
        new TestClient(_cluster, 1).Ask(Join);
        var voter = new TestClient(_cluster, 2).Ask(Join);
        Assert.Equal(TransactionOutcome.Committed, Begin(stores).Commit());
        var user = Begin(stores);
        Assert.Equal(Enumerable.Repeat(BranchAction.Prepare, stores), user.Report(BranchState.Worked));
        if (isNodeLost) _cluster.Nodes[2].Crash();
        else voter.End(hasDied: true);
        _cluster.RunSeconds(10);
        Assert.Equal(Enumerable.Repeat(BranchAction.Rollback, stores), user.Obey());
        Assert.Empty(user.Obey());
        Assert.Equal(TransactionOutcome.NoGroupQuorum, user.Told?.Outcome);
        Assert.Equal("", _cluster.Nodes[0].Read(TransactionEntries.CommitPrefix));
    }

    [Fact]
    public void A_group_without_a_rule_needs_one_voter()
    {
        Assert.Equal(TransactionOutcome.NoGroupQuorum, Begin().Commit());
        new TestClient(_cluster, 1).Ask(new JoinVoting("g", "", Weight: 0));
        Assert.Equal(TransactionOutcome.NoGroupQuorum, Begin().Commit());
        new TestClient(_cluster, 1).Ask(new JoinVoting("g", "", Weight: 1));
        Assert.Equal(TransactionOutcome.Committed, Begin().Commit());
    }

    [Fact]
    public void Nodes_count_with_their_votes_also_before_the_first_proposal()
    {
        var equal = _cluster.Configuration;
        _cluster = new MiniCluster(equal with { Nodes = [equal.Nodes[0] with { Votes = 3 }, .. equal.Nodes.Skip(1)] });
        _cluster.BootAll().RunSeconds(5);
        TestClient[] light = [new TestClient(_cluster, 1).Ask(Join), new TestClient(_cluster, 2).Ask(Join)];
        Assert.All(light, voter => Assert.IsType<VotersTold>(voter.Told[0]));
        Assert.Equal(TransactionOutcome.NoGroupQuorum, Begin().Commit());
        new TestClient(_cluster, 0).Ask(Join);
        Assert.Equal(TransactionOutcome.Committed, Begin().Commit());
    }

    /// <summary>The state keeps the rule of a group under such a name.</summary>
    [Fact]
    public void A_name_that_no_group_can_have_is_refused() => Assert.Equal(
        TransactionOutcome.Invalid, new TransactionUser(_cluster, 0).Begin(quorumOf: "#g").Told?.Outcome);

    private TransactionUser Begin(int stores = 2) =>
        new TransactionUser(_cluster, 0, _stores[..stores]).Begin(quorumOf: "g");
}
