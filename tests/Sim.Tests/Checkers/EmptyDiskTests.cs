using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

public sealed class EmptyDiskTests
{
    /// <summary>With a remote node, a member that is alone on an empty disk begins at protocol level 2.</summary>
    [Fact]
    public void A_node_that_is_alone_repeats_no_number_of_a_primary()
    {
        var scenario = ScenarioTexts.Read("""
            ocf: 1
            name: alone
            limit: 10s
            cluster: {nodes: {n1: {}, n2: {}, x1: {remote: true}}}
            workload: [{id: members, kind: quorum-members}]
            steps: [{at: 2s, partition: [[n1], [n2, x1]]}, {at: 2s, disk: {node: n1, how: replaced}}]
            expect: {invariants: [group-quorum]}
            """);
        var results = Enumerable.Range(1, 30)
            .SelectMany(seed => ScenarioRunner.Run(scenario, (ulong)seed).Promises).ToList();
        Assert.Contains(results, each => each.Judgement == Judgement.Held);
        Assert.All(results, each => Assert.Null(each.Violation));
    }
}
