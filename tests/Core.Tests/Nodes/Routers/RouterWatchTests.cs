using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

/// <summary>A router is judged by the answers to pings.</summary>
public sealed class RouterWatchTests
{
    private readonly RouterWatch _watch = new(With("192.0.2.1"));
    private readonly ComponentBench _bench;

    public RouterWatchTests() => _bench = new ComponentBench(_watch, default).Deliver(new Started(1, []));

    /// <param name="pings">Answered (+), refused (-), or without a reply in time (?).</param>
    [Theory]
    [InlineData("+-+?+", "Alive", "11111")]
    [InlineData("+-?+", "Alive Suspect Alive", "1111")]
    [InlineData("+???++-+++", "Alive Suspect Dead Returning Alive", "1110000001")]
    [InlineData("---", "Dead", "0")]
    public void Three_pings_in_a_row_decide(string pings, string conditions, string counts)
    {
        foreach (var ping in pings) Ping(ping);
        Assert.Equal(conditions, string.Join(' ', _bench.Take<RouterJudged>().Select(each => each.Evidence.Condition)));
        Assert.Equal(counts, string.Concat(_bench.Take<RoutersCounted>().Select(each => each.Reached)));
    }

    [Fact]
    public void The_status_says_why_no_ping_can_be_sent()
    {
        foreach (var ping in "---") Ping(ping);
        Assert.Equal(["does not reach the router 192.0.2.1: no route"], _watch.Warnings);
    }

    [Fact]
    public void The_count_and_the_pings_end_with_the_last_router()
    {
        _bench.Deliver(new Reconfigured(With(), 0)).Forget();
        Assert.Equal(new RoutersCounted(null), Assert.Single(_bench.Deliver(new PingsDue()).All).Event);
        Assert.Single(_bench.Deliver(new Reconfigured(With("::1"), 0)).Take<PingCall>());
    }

    private void Ping(char outcome)
    {
        var call = Assert.Single(_bench.Take<PingCall>());
        if (outcome != '?') _bench.Deliver(new PingReply(call.Id, outcome == '+', outcome == '+' ? "" : "no route"));
        _bench.Deliver(new PingsDue());
    }

    private static ClusterConfiguration With(params string[] routers)
    {
        var plain = TestConfiguration.Of(3, new QuorumOptions());
        var properties = ClusterProperties.Default with { Routers = routers };
        return new(plain.Name, plain.Nodes, plain.Quorum, plain.Timing, properties, plain.Fencing, []);
    }
}
