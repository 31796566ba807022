using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>The side of the node.</summary>
public sealed class WitnessClientTests
{
    private static readonly View Alone = new(new ViewId(2, default), [new Member(default, 1, 1)], [1], 3);

    [Fact]
    public void The_status_warns_of_a_lost_arbiter_and_names_the_nodes_that_a_refused_view_needs()
    {
        var (client, bench) = Start(HeuristicsMode.Off);
        bench.Deliver(new VoteWanted(Alone.Id, [7], default, Alone.Nodes));
        Assert.Empty(bench.Deliver(new ArbiterReply(Poll(bench), null, "connection refused")).Take<VoteMissed>());
        Assert.Equal(["does not reach the arbiter third: connection refused"], client.GetFindingTexts());
        bench.Deliver(
            new ArbiterReply(Poll(bench), new VoteVerdict(Alone.Id, 7, VoteOutcome.Behind, new NodeSet(0b10))));
        Assert.StartsWith(
            "gets no vote from the arbiter third, because bob had it", Assert.Single(client.GetFindingTexts()));
        Assert.Single(bench.Take<VoteMissed>());
    }

    [Fact]
    public void A_vote_counts_only_in_its_view_even_if_it_overtakes_that()
    {
        var (_, bench) = Start(HeuristicsMode.Off);
        var next = Alone with { Id = new ViewId(3, default) };
        bench.Deliver(new ArbiterReply(Poll(bench), new VoteVerdict(new ViewId(1, default), 7, VoteOutcome.Granted)));
        Assert.Empty(bench.Deliver(new VoteRelayed(next.Id, 7)).Take<VoteGranted>());
        Assert.Equal([new VoteGranted(next.Id, 7)], bench.Deliver(new ViewInstalled(next)).Take<VoteGranted>());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Heuristics_run_again_for_a_view_and_periodically_only_when_on(bool isOn)
    {
        var (client, bench) = Start(isOn ? HeuristicsMode.On : HeuristicsMode.Sync);
        bench.Deliver(new HeuristicsReply(Assert.Single(bench.Take<HeuristicsCall>()).Id, "before the view"));
        Assert.Empty(client.GetFindingTexts());
        bench.Deliver(new HeuristicsReply(Assert.Single(bench.Take<HeuristicsCall>()).Id, "'ping' has exited with 1"));
        Assert.Equal(["fails its heuristics: 'ping' has exited with 1"], client.GetFindingTexts());
        foreach (var due in bench.Take<HeuristicsDue>()) bench.Deliver(due);
        Assert.Equal(isOn, bench.Take<HeuristicsCall>() is [_]);
    }

    private static long Poll(ComponentBench bench) => bench.Deliver(new WitnessPollDue()).Take<ArbiterCall>()[^1].Id;

    private static (WitnessClient, ComponentBench) Start(HeuristicsMode mode)
    {
        var quorum = new QuorumOptions { Device = new(new ArbiterAddress("third")) { Heuristics = new(mode) } };
        var cluster = new ClusterConfiguration(
            "pair", [new("alice"), new("bob")], quorum, TimingOptions.Default, ClusterProperties.Default, [], []);
        var client = new WitnessClient(new ComponentContext(default, cluster));
        var bench = new ComponentBench(client, default).Deliver(new Started(1, [])).Deliver(new ViewInstalled(Alone));
        return (client, bench);
    }
}
