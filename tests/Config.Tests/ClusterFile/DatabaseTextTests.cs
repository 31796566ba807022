using Ocf.Resources;

namespace Ocf.Tests;

public sealed class DatabaseTextTests
{
    private const string Agent = "agent: 'ocf:ocf:postgresql'";

    [Fact]
    public void The_agent_implies_a_promotable_clone_whose_failures_expire()
    {
        var database = Sample.Read(Text(Agent)).Cluster.Resources[0];
        Assert.Equal((3, 1), (database.MaxActive, database.MaxPromoted));
        Assert.Equal((1.0, 30.0), (database.Monitor.TotalSeconds, database.FailureTimeout.TotalSeconds));
    }

    [Fact]
    public void A_database_keeps_off_the_nodes_that_it_does_not_name() => Assert.Equal(
        [0, Score.MinusInfinity, 0], Sample.Read(Text(Agent + ", params: {nodes: n1 n3}")).Cluster.Groups[0].Scores);

    [Theory]
    [InlineData(Agent + ", params: {replication: quorum}", "sync, strict or async")]
    [InlineData(Agent + ", params: {max_lag: 1MB}", "needs 'replication: async'")]
    [InlineData(Agent + ", params: {replication: async, max_lag: 5s}", "such as 16MB")]
    [InlineData(Agent + ", params: {nodes: n1 n4}", "unknown node 'n4'")]
    [InlineData(Agent + ", params: {nodes: n1, replication: strict}", "would never commit")]
    [InlineData(Agent + ", params: {never_sync: n4}", "unknown node 'n4'")]
    [InlineData(Agent + ", params: {never_sync: n1 n2, replication: strict}", "name fewer in 'never_sync'")]
    [InlineData(Agent + ", params: {pgbackrest: main, restore_command: 'cp %f %p'}", "either it or them")]
    [InlineData(Agent + ", params: {restore_backup_command: 'fetch %d'}", "give 'restore_command' too")]
    [InlineData(Agent + ", clone: {promoted-max: 2}", "has one primary")]
    [InlineData(Agent + ", clone: {clone-max: 2}", "in the parameter 'nodes'")]
    [InlineData(Agent + ", start-timeout: 10s", "at least 20s")]
    [InlineData("group: [{id: inner, " + Agent + "}]", "cannot be in a group")]
    public void What_the_agent_cannot_obey_is_refused(string keys, string message) =>
        Assert.Contains(message, Sample.ErrorOf(Text(keys)));

    private static string Text(string keys) => $$"""
        ocf: 1
        name: copies
        steps: [{at: 1s, crash: {node: n1} }]
        expect: {invariants: [converges]}
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch"}]
          resources: [{id: db, {{keys}} }]
        """;
}
