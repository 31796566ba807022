using System.Text.Json.Nodes;

namespace Ocf.Tests;

/// <summary>
/// Today's programs start on what a <see cref="WitnessedPair"/> of a release has left. Node a had won the vote, and had
/// gone on alone. A witness that reads nothing of that votes for neither node, and one that reads half may vote for b.
/// </summary>
[Slow]
public sealed class ReleasedWitnessTests : IDisposable
{
    private readonly WitnessedPair _pair = new();

    private ReleaseCluster Cluster => _pair.Cluster;

    public void Dispose() => _pair.Dispose();

    [Theory, MemberData(nameof(Releases.FromLevel3), MemberType = typeof(Releases))]
    public async Task A_quorum_disk_keeps_its_vote(string release)
    {
        Cluster.Restore(release, $"{WitnessedPair.Disk}.tar.gz");
        await AssertOnlyTheWinnerGoesOnAsync();
    }

    [Theory, MemberData(nameof(Releases.FromLevel3), MemberType = typeof(Releases))]
    public async Task An_arbiter_keeps_its_key_votes_and_tickets_and_a_monitor_its_events(string release)
    {
        Cluster.Restore(release, $"{WitnessedPair.Arbiter}.tar.gz");
        await _pair.StartArbiterAsync();
        Assert.Contains("geo is granted", await _pair.ArbiterStatusAsync());
        await AssertOnlyTheWinnerGoesOnAsync();

        var delivered = _pair.AlertsDelivered;
        await _pair.StartMonitorAsync();
        Assert.Contains($"the next number is {delivered + 1}\n", Cluster["monitor"].Error);
        Assert.Equal(File.ReadLines(Cluster.At("events.json")).Select(Gist), (await _pair.EventsAsync()).Select(Gist));
        Releases.AssertKept(release, "witness-json-keys.txt", await _pair.JsonKeysAsync());
    }

    /// <summary>A later release may add keys, and reword the text.</summary>
    private static string Gist(string json) => JsonNode.Parse(json) is { } each
        ? $"{each["sequence"]} {each["time"]} {each["kind"]} {each["node"]} {each["subject"]} {each["state"]}"
        : "";

    private async Task AssertOnlyTheWinnerGoesOnAsync()
    {
        await Cluster.StartAsync("b");
        await Cluster.UntilLoggedAsync("b", "because a had it and may have newer state");
        Assert.False((bool)(await Cluster.StatusAsync("b"))["quorate"]!);
        Cluster.Kill("b");

        await Cluster.StartAsync("a");
        await Cluster.UntilQuorateAsync("a", 1);
        Assert.Equal("alone", await Cluster.RunAsync("a", "state get written"));
    }
}
