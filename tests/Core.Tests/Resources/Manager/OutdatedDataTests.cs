using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>An instance that lacks acknowledged writes does not get the promoted role.</summary>
public sealed class OutdatedDataTests
{
    [Theory]
    [InlineData("sync", "STREAMING|SYNC", 100)]
    [InlineData("sync", "STREAMING|ASYNC", Score.MinusInfinity)]
    [InlineData("async", "STREAMING|ASYNC", 100)]
    [InlineData("async", "DISCONNECT", Score.MinusInfinity)]
    public void The_committed_data_status_overrules_an_old_score(string mode, string status, int expected)
    {
        var scores = new PromotionScores(Database(mode));
        scores.Apply(new([new(AttributeName.PromotionScore("n1", "r0"), "100")], IsWhole: true));
        scores.Apply(new([new(new(AttributeName.Permanent, "n1", "r0-data-status"), status)], IsWhole: false));
        Assert.Equal(expected, scores.All?[0, 1]);
    }

    [Fact]
    public void A_ban_overrules_a_transient_score_and_that_a_permanent_one()
    {
        var cluster = Database("sync");
        var (scores, transient) = (new PromotionScores(cluster), AttributeName.PromotionScore("n1", "r0"));
        var ban = new PromotionBan(cluster.Groups[0].Id, "fence", ["n0"], "");
        Assert.Equal(5, After(transient with { Scope = AttributeName.Permanent }, "5"));
        Assert.Equal(7, After(transient, "7"));
        Assert.Equal(Score.MinusInfinity, After(ban.AttributeName, ban.Value));
        Assert.Null(scores.All?[0, 0]);
        Assert.Equal(Score.MinusInfinity, After(transient, null));
        Assert.Equal(5, After(ban.AttributeName, null));

        int? After(AttributeName name, string? value)
        {
            Assert.True(scores.Apply(new([new(name, value)], IsWhole: false)));
            return scores.All?[0, 1];
        }
    }

    [Fact]
    public void A_move_demotes_no_primary_for_an_instance_that_refuses_the_role()
    {
        var table = new PlannerTable(Database("sync"), "P", ".");
        table.Situation = table.Situation with
        {
            Preferred = [new NodeId(1)], PromotionScores = new int?[,] { { 1000, Score.MinusInfinity } },
        };
        Assert.Equal(["start r0 n1"], table.Actions());
    }

    private static ClusterConfiguration Database(string mode) => TestResources.Cluster(
        2, ClusterProperties.Default,
        each => each with
        {
            Agent = "ocf:heartbeat:pgsql", Parameters = [new("rep_mode", mode)], CloneOptions = new(2, 1, false, false),
        },
        each => each, 1);
}
