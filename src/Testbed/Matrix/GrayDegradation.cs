namespace Ocf.TestbedCli;

/// <summary>A way in which a node can be degraded without being dead.</summary>
/// <param name="Fault">The step of a scenario that causes it, without its time; SICK stands for the node.</param>
internal sealed record GrayDegradation(string Name, string Fault)
{
    /// <summary>
    /// The baseline without a degraded node. Its fault only sets the link properties that every node has anyway.
    /// </summary>
    public static GrayDegradation Baseline { get; } = new("quiet", "link: {from: SICK, loss: 0%}, for: 90s");

    public static IReadOnlyList<GrayDegradation> All { get; } =
    [
        new("slow-processor", "slow: {node: SICK, takes: 10ms..200ms}, for: 90s"),
        new("slow-disk", "disk: {node: SICK, how: slow, takes: 100ms..3s}, for: 90s"),
        new("loss", "link: {from: SICK, both-ways: true, loss: 60%}, for: 90s"),
        new("latency", "link: {from: SICK, both-ways: true, latency: 0ms..3s}, for: 90s"),
        new("not-heard", "drop: {from: SICK, to: all}, for: 90s"),
        new("hears-nothing", "drop: {from: all, to: SICK}, for: 90s"),
        new("flapping", "flap: {from: SICK, up: 500ms..3s, down: 500ms..3s}, for: 90s"),
        new("duplicates", "link: {from: SICK, both-ways: true, duplicate: 90%}, for: 90s"),
        new("reordering", "link: {from: SICK, both-ways: true, reorder: 90%}, for: 90s"),
        new("small-packets", "link: {from: SICK, both-ways: true, drop-larger: 200B}, for: 90s"),
        new("clock-stops", "clock-freeze: {node: SICK, for: 300ms..3s}, every: 2s..6s, times: 22"),
        new("pauses", "pause: {node: SICK, for: 300ms..3s}, every: 2s..6s, times: 22"),
        new("latency-and-loss", "link: {from: SICK, both-ways: true, latency: 0ms..2s, loss: 30%}, for: 90s"),
    ];
}
