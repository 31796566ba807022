using System.Text;
using Ocf.Cli;
using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

public sealed class ConfigurationDifferenceTests
{
    [Fact]
    public void A_constraint_that_a_tag_repeats_is_compared_with_all_its_scores() => Assert.Equal(
        ["~ constraints.colocation.web with db: 5, 6 -> 5, 7"], new ConfigurationDifference(With(6), With(7)).Lines);

    private static ClusterConfiguration With(int score) => ClusterFileReader.Read(
        Encoding.UTF8.GetBytes($$"""
            name: a
            key-file: k
            nodes: {n1: {address: 10.0.0.1} }
            resources: [{id: db, agent: "ocf:heartbeat:Dummy"}, {id: web, agent: "ocf:heartbeat:Dummy"}]
            tags: {apps: [web]}
            constraints: [{colocation: apps with db, score: 5}, {colocation: web with db, score: {{score}} }]
            """),
        "").Value!.Cluster;
}
