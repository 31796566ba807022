using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>A seed draws a cluster that the reader accepts, the same each time.</summary>
public sealed class ScenarioGenerationTests
{
    private const int Seeds = 2000;

    private static readonly Scenario[] Generated =
        [.. Enumerable.Range(1, Seeds).Select(seed => Read().For((ulong)seed))];

    private static readonly Scenario[] WithAllObjects =
        [.. Enumerable.Range(1, 300).Select(seed => Sample.Read(Text("1..9, all-objects: true")).For((ulong)seed))];

    /// <summary>As a file of its own, so that a shrunk run is a plain scenario.</summary>
    [Fact, Slow]
    public void Every_generated_cluster_can_be_written_and_read_without_a_complaint()
    {
        foreach (var scenario in Generated.Concat(WithAllObjects))
        {
            var text = YamlWriter.Write(ScenarioWriter.BuildTree(scenario));
            Assert.DoesNotContain("drawn", text);
            var back = ScenarioReader.Read(text, scenario.FileName);
            Assert.Equal("", string.Join('\n', back.Diagnostics));
            Assert.Null(DeepEquality.Difference(scenario.Cluster, back.Value?.Cluster));
        }
    }

    [Fact]
    public void The_same_seed_draws_the_same_cluster() =>
        Assert.Null(DeepEquality.Difference(Generated[41], Read().For(42)));

    [Fact]
    public void The_seeds_draw_every_size_and_every_option()
    {
        var clusters = Generated.Select(scenario => scenario.Cluster).ToList();
        Assert.Equal(Enumerable.Range(1, 9), clusters.Select(each => each.AllNodes.Count).Distinct().Order());
        Assert.Contains(clusters, each => each.Quorum.TwoNode);
        Assert.Contains(clusters, each => each.Quorum is { TwoNode: false, WaitForAll: true });
        Assert.Contains(clusters, each => each.Nodes.Any(node => node.Votes > 1));
        Assert.Contains(clusters, each => each.AllNodes.Count < each.Nodes.Count);
        Assert.Contains(clusters, each => each.Properties.NoQuorumPolicy == NoQuorumPolicy.Freeze);
        Assert.Contains(clusters, each => each.Timing.Token > TimingOptions.Default.Token);
        Assert.Contains(clusters, each => each.Fencing.Count > 1 && each.Fencing[0].Delays.Any(IsLong));
        Assert.Contains(clusters, each => each.Groups.Any(group => group.Members.Count > 1));
        Assert.Contains(clusters, each => each.Groups.Any(group => group.Scores.Any(IsGiven)));
        Assert.Contains(clusters, each => each.Resources.Any(resource => resource.MigrationThreshold > 0));

        static bool IsLong(TimeSpan delay) => delay > TimeSpan.Zero;

        static bool IsGiven(int score) => score != 0;
    }

    [Theory]
    [InlineData("0..3")]
    [InlineData("3..2")]
    [InlineData("1..10")]
    [InlineData("many")]
    [InlineData("1..2..3")]
    public void A_range_that_cannot_be_drawn_from_is_refused(string nodes) =>
        Assert.Contains("is no number of nodes to draw", Sample.ErrorOf(Text(nodes)));

    /// <summary>The step would be right for one node, and for no other number.</summary>
    [Fact]
    public void The_rest_of_the_file_must_fit_the_largest_cluster_too() =>
        Assert.Contains("n3", Sample.ErrorOf(Text("2..3", "{at: 1s, partition: [[n1], [n2]]}")));

    [Fact]
    public void The_seeds_draw_all_objects_of_the_resource_manager()
    {
        var clusters = WithAllObjects.Select(scenario => scenario.Cluster).ToList();
        var resources = clusters.SelectMany(each => each.Resources).ToList();
        Assert.Contains(clusters, each => each.RemoteNodes.Count == 2);
        Assert.Contains(clusters, each => each.Tickets.Count > 0);
        Assert.Contains(clusters, each => each.Locations.Any(location => location.Rules.Count > 0));
        Assert.Contains(clusters, each => each.Orders.Any(order => order.Sets.Count > 0));
        Assert.Contains(resources, each => each.CloneOptions is { Notifies: true, IsPromotable: true });
        Assert.Contains(resources, each => each.Instance is { Owner: { IsBundle: false, NodeMax: 2 } });
        Assert.Contains(resources, each => each.Instance is { Owner.IsBundle: true });
        Assert.Contains(resources, each => each.AllowsMigration);
    }

    private static Scenario Read() => Sample.Read(Text("1..9"));

    private static string Text(string nodes, string step = "{at: 1s, kill: n1}") => $$$"""
        ocf: 1
        name: sample
        cluster: {drawn: {nodes: {{{nodes}}}}}
        steps: [{{{step}}}]
        expect:
          always: [{that: active(g1) <= 1}]
        """;
}
