using System.Diagnostics;
using Ocf.Client;

namespace Ocf.Tests;

/// <summary>The stated numbers of groups and members, on real nodes and through their local socket.</summary>
[Slow]
public sealed class ManyGroupsTests(ITestOutputHelper output) : ChangingCluster
{
    private const int Groups = 10_000;
    private const int Members = 1000;

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(2);

    private Cluster Other => new(Folder.At("b.sock"));

    /// <summary><c>GroupLimitTests</c> shows on a simulated clock that they cause no packets.</summary>
    [Fact]
    public async Task Ten_thousand_idle_groups_of_a_dotnet_program_cost_little()
    {
        await StartAsync("a b", Text("a b", "web") + "timing: {token: 10s}\n");
        var cluster = new Cluster(Socket);
        await (await JoinAsync(cluster, 0)).DisposeAsync();
        var before = (A: MemoryOf("a"), B: MemoryOf("b"));
        var places = new List<Group>();
        foreach (var some in Enumerable.Range(0, Groups).Chunk(100))
            places.AddRange(await Task.WhenAll(some.Select(number => JoinAsync(cluster, number))));
        await UntilAsync(Groups);
        var grown = (A: MemoryOf("a") - before.A, B: MemoryOf("b") - before.B);
        output.WriteLine($"more bytes on each node: {grown}");
        Assert.InRange(Math.Max(grown.A, grown.B), long.MinValue, 40_000_000);
        await Task.WhenAll(places.Select(place => place.DisposeAsync().AsTask()));
        await UntilAsync(groups: 0);
    }

    [Fact]
    public async Task A_thousand_members_join_at_once_see_each_other_and_hear_a_message()
    {
        await StartAsync("a b", Text("a b", "web") + "timing: {token: 10s}\n");
        var (cluster, time) = (new Cluster(Socket), Stopwatch.StartNew());
        var members = await Task.WhenAll(Enumerable.Range(0, Members).Select(_ => cluster.JoinAsync("g")));
        var lists = await Task.WhenAll(members.Select(member => member.ReadAsync().OfType<GroupMembers>()
            .FirstAsync(told => told.Members.Count == Members).AsTask())).WaitAsync(Limit);
        output.WriteLine($"all know each other after {time.Elapsed}");
        Assert.Equal(members.Select(member => member.Own?.Id).Order(), lists[0].Members.Select(one => one.Id).Order());
        Assert.Equal(lists[0].Members, await cluster.ListMembersAsync("g").WaitAsync(Limit));
        await using var speaker = await Other.ListenAsync("g");
        await speaker.SendAsync("hello");
        await Task.WhenAll(members.Select(member => member.ReadAsync().OfType<GroupMessage>().FirstAsync().AsTask()))
            .WaitAsync(Limit);
        await Task.WhenAll(members.Select(member => member.DisposeAsync().AsTask())).WaitAsync(Limit);
        await UntilAsync(groups: 0);
        output.WriteLine($"all have left after {time.Elapsed}");
    }

    /// <summary>
    /// Limits the young generation to 4 MB. The working set includes its garbage, which would otherwise vary by 16 MB
    /// with the timing of the collections.
    /// </summary>
    private protected override OcfProgram StartDaemon(DirectoryInfo folder, string[] arguments) => new(
        "env", folder, ["DOTNET_GCgen0size=400000", "DOTNET_GCgen0MaxBudget=400000", OcfProgram.Tested, .. arguments]);

    private static async Task<Group> JoinAsync(Cluster cluster, int number)
    {
        var group = await cluster.JoinAsync($"g{number}");
        await group.ReadAsync().FirstAsync().AsTask().WaitAsync(Limit);
        return group;
    }

    /// <summary>Until the other node knows so many groups.</summary>
    private async Task UntilAsync(int groups)
    {
        using var timeout = new CancellationTokenSource(Limit);
        while ((await Other.ListGroupsAsync(timeout.Token)).Count != groups) await Task.Delay(200, timeout.Token);
    }

    private long MemoryOf(string node)
    {
        using var process = Process.GetProcessById(Nodes[node].Id);
        return process.WorkingSet64;
    }
}
