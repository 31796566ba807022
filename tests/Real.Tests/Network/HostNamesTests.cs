using System.Net;
using Microsoft.Extensions.Time.Testing;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class HostNamesTests : IDisposable
{
    private static readonly NodeId Alice = new(0), Bob = new(1);

    private readonly TemporaryFolder _folder = new();
    private readonly FakeTimeProvider _time = new();
    private readonly ClusterConfiguration _cluster = ClusterWith("bob.test");
    private string? _answer = "192.0.2.2";

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_node_starts_from_memory_without_asking_the_name_service()
    {
        (await StartAsync()).Save(_cluster);
        _answer = "192.0.2.99";
        Assert.Equal("192.0.2.2:5415", OfBob(await StartAsync()));
    }

    [Fact]
    public async Task The_address_of_an_arbiter_is_remembered_apart_from_a_node_of_that_name()
    {
        var (arbiter, address) = (new ArbiterAddress("bob.test", 5416, ""), IPAddress.Parse("192.0.2.77"));
        (await StartAsync()).Save(_cluster);
        (await StartAsync()).Remember(arbiter, address);
        _answer = null;
        (await StartAsync()).Save(_cluster);
        var hosts = await StartAsync();
        Assert.Equal((address, "192.0.2.2:5415"), (hosts.LastAddressOf(arbiter), OfBob(hosts)));
    }

    [Fact]
    public async Task Only_a_silent_node_follows_its_name()
    {
        var hosts = await StartAsync();
        _answer = "192.0.2.3";
        Assert.False(await hosts.RefreshAsync(_cluster, Alice, reachable: NodeSet.Of(Bob)));
        Assert.True(await hosts.RefreshAsync(_cluster, Alice, reachable: NodeSet.Empty));
        _answer = null;
        Assert.False(await hosts.RefreshAsync(_cluster, Alice, reachable: NodeSet.Empty));
        Assert.Equal("192.0.2.3:5415", OfBob(hosts));
    }

    [Theory]
    [InlineData("2001:db8::2 192.0.2.10 127.0.1.1 192.0.2.9", "192.0.2.9:5415")]
    [InlineData("127.0.1.1", null)]
    [InlineData("2001:db8::2", null)]
    public async Task All_nodes_choose_the_same_reachable_address(string answer, string? expected)
    {
        _answer = answer;
        Assert.Equal(expected, OfBob(await StartAsync()));
    }

    [Fact]
    public async Task A_hanging_name_service_stops_only_a_node_that_has_never_had_an_address()
    {
        var answer = new TaskCompletionSource<IPAddress[]>();
        var hosts = new HostNames(null) { Time = _time, Resolver = _ => WaitFor(answer.Task) };
        var start = hosts.PrepareAsync(_cluster, Alice);
        _time.Advance(TimeSpan.FromSeconds(3));
        await start;
        Assert.Equal(_cluster.AllNodes, hosts.EndPointsOf(_cluster, Alice).Nodes);
        Assert.Contains("DNS", Assert.Throws<ConfigurationFault>(() => hosts.EndPointsOf(_cluster, Bob)).Message);
        answer.SetResult([IPAddress.Parse("192.0.2.2")]);
        Assert.True(await hosts.RefreshAsync(_cluster, Alice, NodeSet.Empty));
    }

    [Fact]
    public async Task A_new_name_without_an_answer_keeps_the_former_address()
    {
        _answer = null;
        var hosts = await StartAsync();
        hosts.InheritAddresses(ClusterWith("192.0.2.7"), _cluster);
        Assert.Equal("192.0.2.7:5415", OfBob(hosts));
    }

    private static IPAddress[] WaitFor(Task<IPAddress[]> answer) => answer.Result;

    private static ClusterConfiguration ClusterWith(string bob) => new(
        "pair", [new("alice", 1, "192.0.2.1"), new("bob", 1, bob)], new QuorumOptions(), TimingOptions.Default,
        ClusterProperties.Default, [], []);

    private string? OfBob(HostNames hosts) => hosts.EndPointsOf(_cluster, Alice).Networks[0][Bob.Index]?.ToString();

    private async Task<HostNames> StartAsync()
    {
        var hosts = new HostNames(_folder.Path)
        {
            Time = _time,
            Resolver = _ => _answer?.Split(' ').Select(IPAddress.Parse).ToArray() ?? [],
        };
        await hosts.PrepareAsync(_cluster, Alice);
        return hosts;
    }
}
