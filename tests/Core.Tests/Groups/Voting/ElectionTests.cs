using Ocf.Groups;

namespace Ocf.Tests.Groups;

/// <summary>An election is an exclusive entry of the replicated state.</summary>
public sealed class ElectionTests
{
    /// <summary>Neither the number of a node nor the text of a candidate breaks a tie.</summary>
    [Theory]
    [InlineData(2, 0, 1)]
    [InlineData(1, 2, 0)]
    public void Candidates_lead_in_the_order_of_the_log(params int[] order)
    {
        var cluster = TestClient.Formed(3);
        var candidates = order
            .Select(node => new TestClient(cluster, node).Ask(new HoldEntry("lead", $"{node}", IsExclusive: true)))
            .ToArray();
        var token = 0UL;
        foreach (var (turn, leader) in candidates.Index())
        {
            Assert.Equal([leader], candidates[turn..].Where(each => each.Last<HoldTold>().State == HoldState.Held));
            Assert.All(cluster.Nodes, node => Assert.Equal($"lead={order[turn]}", node.Read("lead")));
            Assert.True(leader.Last<HoldTold>().Token > token);
            token = leader.Last<HoldTold>().Token;
            leader.End(hasDied: false);
        }
    }
}
