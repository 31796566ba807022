using Ocf.Changes;
using Ocf.Configuration;
using Ocf.Hosting;

namespace Ocf.Tests;

/// <summary>Every member checks a file before it is committed.</summary>
public sealed class MemberTrialTests
{
    private static readonly ClusterConfiguration First = ChangingCluster.WithVotes(1, 1, 1);

    private readonly ChangingCluster _nodes = new(First);

    [Theory]
    [InlineData(0, false)]
    [InlineData(2, false)]
    [InlineData(2, true)]
    public void A_file_that_a_member_cannot_run_is_refused_with_its_name_even_if_forced(int member, bool isDryRun)
    {
        _nodes.Fault = (node, call) => node == member && call is TryFile ? new FileTried(call.Id, "no key") : null;
        var request = _nodes.Request(First) with { IsDryRun = isDryRun, IsForced = true };
        Assert.Equal(
            new(ChangeOutcome.Refused, 0, [new($"'n{member}' cannot run this file: no key")], [], []),
            _nodes.Decide(request));
        _nodes.Fault = (_, _) => null;
        Assert.Equal(isDryRun ? ChangeOutcome.Acceptable : ChangeOutcome.Committed, _nodes.Decide(request).Outcome);
    }

    [Theory]
    [InlineData("", 0, "'n1' has not answered")]
    [InlineData("", 7, "'n1' has another key")]
    [InlineData("an address is absent", 0, "on 'n1', an address is absent")]
    public void A_doubt_needs_force(string doubt, ulong key, string objection)
    {
        _nodes.Fault = (node, call) => node == 1 && call is TryFile ? new FileTried(call.Id, "", doubt, key) : null;
        _nodes.Cluster.Lose = (from, _, message) => from.Index == 1 && message is TrialResult { Doubt: "", Key: 0 };
        var refused = _nodes.Decide(_nodes.Request(First));
        Assert.Equal(ChangeOutcome.Refused, refused.Outcome);
        Assert.StartsWith(objection, Assert.Single(refused.Objections).Why);
        Assert.Equal(ChangeOutcome.Committed, _nodes.Decide(_nodes.Request(First) with { IsForced = true }).Outcome);
    }

    [Fact]
    public void A_long_file_reaches_the_members_over_a_lossy_link()
    {
        var sent = 0;
        _nodes.Cluster.Lose = (_, _, message) => message is TrialPart or TrialPartWanted && ++sent % 7 == 0;
        Assert.Equal(ChangeOutcome.Committed, _nodes.Decide(_nodes.Request(First, 0, 50_000)).Outcome);
    }
}
