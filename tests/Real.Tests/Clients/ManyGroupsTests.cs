using System.Diagnostics;
using System.Net.Sockets;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>GM10: the stated number of groups, on real nodes and through their local socket.</summary>
public sealed class ManyGroupsTests(ITestOutputHelper output) : ChangingCluster
{
    private const int Groups = 10_000;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private Cluster Other => new(Folder.At("b.sock"));

    [Fact]
    public async Task Ten_thousand_idle_groups_cost_little_and_a_dotnet_program_joins_them_all()
    {
        await StartAsync("a b", Text("a b", "web", network: 174) + "timing: {token: 10s}\n");
        await (await JoinAsync(0)).DisposeAsync();
        var (idle, before) = (await CountPacketsAsync(), (A: MemoryOf("a"), B: MemoryOf("b")));
        var programs = new List<RawClient>();
        foreach (var some in Enumerable.Range(0, Groups).Chunk(ProgramCalls.MaxOpen))
            programs.Add(await JoinOnOneConnectionAsync(some));
        await UntilAsync(members: 1);
        var (packets, grown) = (await CountPacketsAsync(), (A: MemoryOf("a") - before.A, B: MemoryOf("b") - before.B));
        output.WriteLine($"packets in two seconds: {idle}, then {packets}; more bytes on each node: {grown}");
        // A few heartbeats may fall into one count and not into the other. The simulated nodes are counted exactly.
        Assert.InRange(packets, 0, idle + 10);
        Assert.InRange(Math.Max(grown.A, grown.B), long.MinValue, 40_000_000);

        var places = new List<Group>();
        foreach (var some in Enumerable.Range(0, Groups).Chunk(50))
            places.AddRange(await Task.WhenAll(some.Select(JoinAsync)));
        await UntilAsync(members: 2);
        await Task.WhenAll(places.Select(place => place.DisposeAsync().AsTask()));
        await UntilAsync(members: 1);
        foreach (var program in programs) program.Dispose();
    }

    private async Task<Group> JoinAsync(int number)
    {
        var group = await new Cluster(Socket).JoinAsync($"g{number}");
        await group.ReadAsync().FirstAsync().AsTask().WaitAsync(Limit);
        return group;
    }

    private async Task<RawClient> JoinOnOneConnectionAsync(int[] numbers)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(Socket));
        var program = new RawClient(new NetworkStream(socket, ownsSocket: true));
        foreach (var number in numbers)
            await program.AskAsync((ulong)number + 1, new JoinGroup($"g{number}", "", true));
        foreach (var _ in numbers) Assert.IsType<GroupChanged>((await program.HearAsync())?.Answer);
        return program;
    }

    /// <summary>Until the other node knows so many members of each group.</summary>
    private async Task UntilAsync(int members)
    {
        using var patience = new CancellationTokenSource(Limit);
        while ((await Other.ListGroupsAsync(patience.Token)).Count(group => group.Value == members) < Groups)
            await Task.Delay(200, patience.Token);
    }

    private long MemoryOf(string node)
    {
        using var process = Process.GetProcessById(Nodes[node].Id);
        return process.WorkingSet64;
    }

    private async Task<long> CountPacketsAsync()
    {
        await Task.Delay(500); // The last acknowledgements.
        var before = await CountAllPacketsAsync();
        await Task.Delay(2000);
        return await CountAllPacketsAsync() - before;
    }

    private async Task<long> CountAllPacketsAsync()
    {
        using var client = await ControlClient.ConnectAsync(Socket, default);
        Assert.NotNull(client);
        var counters = (await client.WatchAsync(default).FirstAsync()).Counters;
        return counters.PacketsSent + counters.PacketsReceived;
    }
}
