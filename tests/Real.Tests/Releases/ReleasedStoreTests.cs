using System.Text.Json.Nodes;
using Ocf.Client;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>Today's nodes start on the data directories that <see cref="ReleaseRecorder"/> has kept.</summary>
[Slow]
public sealed class ReleasedStoreTests : IDisposable
{
    private readonly ReleaseCluster _cluster = new("a", "b", "c");

    public void Dispose() => _cluster.Dispose();

    [Theory, MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    public async Task Promises_fencing_records_decisions_and_data_are_kept(string release)
    {
        _cluster.Restore(release);
        var before = JsonNode.Parse(File.ReadAllText(_cluster.At("status.json")))!;
        await _cluster.StartAsync("a", "b");
        await _cluster.AssertDecisionsAsync("a");
        var after = await _cluster.StatusAsync("a");
        Assert.True((ulong)after["view"]!["epoch"]! > (ulong)before["view"]!["epoch"]!);
        Assert.Equal((ulong)before["view"]!["lastSeen"]![2]!, (ulong)after["view"]!["lastSeen"]![2]!);
        Assert.Equal(["c"], after["fencing"]!["knownOff"]!.AsArray().GetValues<string>());

        await _cluster.StartAsync("c");
        await _cluster.UntilLoggedAsync("a", $"at protocol level {ProtocolLevel.Newest}");
        await _cluster.RunAsync("c", "state set written today");
        _cluster.Kill("a", "b", "c");
        await _cluster.StartAsync("a", "b", "c");
        Assert.Equal("today", await _cluster.RunAsync("c", "state get written"));
        await _cluster.AssertDecisionsAsync("c");
        await _cluster.UntilAsync("c", "the history is kept", now => HistoryOf(now).SequenceEqual(HistoryOf(before)));
        Assert.False(_cluster.HasFenced);
        if (release != Releases.First) await AssertClientDataAsync();
    }

    private static IEnumerable<string> HistoryOf(JsonNode status) =>
        from entry in status["fencing"]!["history"]!.AsArray()
        select $"{entry["target"]} {entry["coordinator"]} {entry["executor"]} {entry["device"]} {entry["attempt"]} "
            + $"{entry["outcome"]} {string.Concat($"{entry["text"]}".Take(100))}";

    private async Task AssertClientDataAsync()
    {
        Assert.Equal("hello", await _cluster.RunAsync("c", "state get greeting"));
        Assert.Equal("42", await _cluster.RunAsync("c", "state add counter"));
        Assert.Contains("r7", await _cluster.RunAsync("a", "node attribute rack"));
        Assert.Matches(@"(?m)^\D*1\b.*@", await _cluster.RunAsync("c", "config history"));
        var client = new Cluster(_cluster.SocketOf("a"));
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        Assert.Equal("first", (await client.Topic("news").ReadAsync(after: 0).FirstAsync(timeout.Token)).Text);
        await using var transaction = await client.Transactions.BeginAsync();
        var branch = await transaction.OpenAsync(await client.Transactions.OpenNodeStoreAsync());
        Assert.Equal("10", await branch.GetAsync("alice"));
    }
}
