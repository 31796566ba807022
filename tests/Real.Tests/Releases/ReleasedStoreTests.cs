using System.Text.Json.Nodes;
using Ocf.Client;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary>Today's nodes start on the data directories that <see cref="ReleaseRecorder"/> has kept.</summary>
[Slow]
public sealed class ReleasedStoreTests : IDisposable
{
    private readonly ReleaseCluster _cluster = new(ReleaseCluster.RecordedAddress, ["a", "b", "c"]);

    private Cluster ClientOfA => new(_cluster.SocketOf("a"));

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
        if (release == Releases.First) return;
        await AssertReplicatedDataAsync();
        await using var transaction = await ClientOfA.Transactions.BeginAsync();
        var branch = await transaction.OpenAsync(await ClientOfA.Transactions.OpenNodeStoreAsync());
        Assert.Equal("10", await branch.GetAsync("alice"));
    }

    [Theory, MemberData(nameof(Releases.FromLevel3), MemberType = typeof(Releases))]
    public async Task A_backup_is_restored(string release)
    {
        string[] nodes = ["a", "b", "c"];
        File.Copy(Releases.Recording(release, "cluster.backup"), _cluster.At("backup"));
        foreach (var node in nodes)
            await _cluster.RunAsync(
                node, $"cluster restore backup --node {node} --config {node}/cluster.yaml --data {node}/data");
        await _cluster.StartAsync(nodes);
        await _cluster.AssertDecisionsAsync("a");
        await AssertReplicatedDataAsync();
        await _cluster.UntilAsync("a", "the history is kept", now => HistoryOf(now).Any());
    }

    private static IEnumerable<string> HistoryOf(JsonNode status) =>
        from entry in status["fencing"]!["history"]!.AsArray()
        select $"{entry["target"]} {entry["coordinator"]} {entry["executor"]} {entry["device"]} {entry["attempt"]} "
            + $"{entry["outcome"]} {string.Concat($"{entry["text"]}".Take(100))}";

    private async Task AssertReplicatedDataAsync()
    {
        Assert.Equal("hello", await _cluster.RunAsync("c", "state get greeting"));
        Assert.Equal("42", await _cluster.RunAsync("c", "state add counter"));
        Assert.Contains("r7", await _cluster.RunAsync("a", "node attribute rack"));
        Assert.Matches(@"(?m)^\D*1\b.*@", await _cluster.RunAsync("c", "config history"));
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        Assert.Equal("first", (await ClientOfA.Topic("news").ReadAsync(after: 0).FirstAsync(timeout.Token)).Text);
    }
}
