using Ocf.TestbedCli;

namespace Ocf.Tests;

public sealed class FailoverTests
{
    private static readonly string[] Log =
    [
        Line("04.000", "ViewInstalled", "n1 n2 n3"),
        Line("06.050", "ViewInstalled", "n2 n3"),
        """{"time": "2026-01-02T03:04:06.150Z", "kind": "fence", "text": "to be fenced: n1"}""",
        Line("06.160", "FenceBegun", "n1"),
        Line("06.400", "FenceConfirmed", "n1", 240),
        Line("06.510", "ResourceStarted", "app", 100),
        Line("06.005", "ContactLost", "n10"),
        Line("06.010", "ContactLost", "n1"),
        "a line of another program",
    ];

    private static readonly DateTimeOffset Died = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    [Fact]
    public async Task Every_phase_is_found_in_the_logs()
    {
        var failover = new FailoverLog(Log).Find("n1", Died, DateTimeOffset.MaxValue);
        Assert.NotNull(failover);
        Assert.Equal([1010, 1050, 1160, 1400, 1410, 1510], failover.PhaseEnds.Select(end => end.TotalMilliseconds));
        var text = new StringWriter();
        FailoverReport.WritePage([failover], text);
        FailoverReport.WriteCsv([failover], text);
        await Verify(text.ToString());
    }

    [Fact]
    public void A_failover_that_the_next_death_interrupts_is_none() =>
        Assert.Null(new FailoverLog(Log).Find("n1", Died, Died + TimeSpan.FromSeconds(1.45)));

    private static string Line(string second, string what, string subjects, int milliseconds = 0) =>
        $$"""{"time": "2026-01-02T03:04:{{second}}Z", "event": "{{what}}", "microseconds": {{1000 * milliseconds}}, """
        + $"\"subjects\": [\"{subjects.Replace(" ", "\", \"")}\"]}}";
}
