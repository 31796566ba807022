using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>The quorum rules of a cluster file are read and written whole, or refused with the reason.</summary>
public sealed class QuorumReaderTests
{
    private static readonly string[] Valid =
    [
        "", "auto-tie-breaker: true", "auto-tie-breaker: true, auto-tie-breaker-node: highest",
        "auto-tie-breaker: true, auto-tie-breaker-node: [carol, alice]", "last-man-standing: true",
        "auto-tie-breaker: true, last-man-standing: true", "last-man-standing: true, last-man-standing-window: 3s",
        "device: {host: a}", "device: {host: b}", "device: {host: a, port: 7}", "device: {host: a, algorithm: lms}",
        "device: {host: a, tie-breaker: bob}", "device: {host: a, timeout: 2s}", "disk: {device: /dev/a}",
        "disk: {device: [/dev/a, /dev/b, /dev/c]}", "disk: {device: /dev/a, heuristics: {exec: {up: ping x}}}",
        "disk: {device: /dev/a, heuristics: {mode: off, timeout: 1s, interval: 2s, exec: {up: ping x}}}",
    ];

    [Fact]
    public void Each_option_is_written_as_it_was_read() => Assert.All(Valid.Select(Read), cluster =>
    {
        var text = YamlWriter.Write(QuorumWriter.Write(cluster.Quorum).AddFlag("two-node", false, true).Mapping);
        var again = Sample.Read(Sample.Text(cluster: $"quorum:\n    {text.TrimEnd().Replace("\n", "\n    ")}"));
        Assert.Equal(cluster.Quorum, again.Cluster.Quorum);
    });

    [Fact]
    public void Each_option_changes_the_hash() =>
        Assert.Distinct(Valid.Select(each => SettingList.Of(Read(each)).Hash));

    [Theory]
    [InlineData("device: {host: a}, disk: {device: /a}", "could each choose another half")]
    [InlineData("device: {host: a}, auto-tie-breaker: true", "set 'tie-breaker' under 'device'")]
    [InlineData("disk: {device: /a}, last-man-standing: true", "'algorithm: lms'")]
    [InlineData("auto-tie-breaker-node: highest", "needs 'auto-tie-breaker: true'")]
    [InlineData("auto-tie-breaker: true, auto-tie-breaker-node: [bob, lowest]", "one of alice, bob, carol")]
    [InlineData("auto-tie-breaker: true, auto-tie-breaker-node: []", "1 to 3 values")]
    [InlineData("disk: {device: [/a, /a, /b]}", "each once")]
    [InlineData("disk: {device: sdb}", "absolute path")]
    [InlineData("device: {host: a, timeout: 2h}", "from 100ms to 1h")]
    [InlineData("device: {host: a, heuristics: {mode: sync}}", "1 to 32 commands")]
    public void A_mistake_is_an_error(string options, string error) =>
        Assert.Contains(error, Sample.ErrorOf(Text(options)));

    [Theory]
    [InlineData("[alice, bob]", "two-node: true, device: {host: a}", "both nodes of a split pair")]
    [InlineData("{alice: {votes: 2}, bob: {}}", "last-man-standing: true", "alice has 2 votes")]
    [InlineData("{alice: {zone: a}, bob: {zone: b}}", "last-man-standing: true", "ignores zones")]
    [InlineData("{alice: {zone: a}, bob: {zone: b}}", "device: {host: a, algorithm: lms}", "ignores zones")]
    public void A_rule_that_does_not_fit_the_nodes_is_an_error(string nodes, string options, string error) =>
        Assert.Contains(
            error, Sample.ErrorOf(Text(options).Replace("[alice, bob, carol]", nodes).Replace(", carol", "")));

    [Fact]
    public void A_pair_with_an_arbiter_may_fence_by_watchdog_alone()
    {
        var text = Text("device: {host: a}").Replace(", carol]", "]").Replace("\"sim:power-switch\"", "fence_watchdog");
        Assert.Equal(FencingDevice.WatchdogAgent, Assert.Single(Sample.Read(text).Cluster.Fencing).Agent);
    }

    [Theory]
    [InlineData("10s", "27s", "raise its 'timeout' to 28s, or lower that of the quorum 'device', which is 10s")]
    [InlineData("20s", "30s", "raise its 'timeout' to 56s")]
    public void A_watchdog_that_would_not_outlast_the_witness_gets_a_warning(string witness, string dog, string remedy)
    {
        var text = Text($"device: {{host: a, timeout: {witness}}}")
            .Replace("\"sim:power-switch\"", $"fence_watchdog, timeout: {dog}");
        Assert.Contains(remedy, Assert.Single(ScenarioReader.Read(text, "dog.yaml").Diagnostics).Message);
    }

    private static ClusterConfiguration Read(string options) => Sample.Read(Text(options)).Cluster;

    private static string Text(string options) => Sample.Text(cluster: $"quorum: {{{options}}}");
}
