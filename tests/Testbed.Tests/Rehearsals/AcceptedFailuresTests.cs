using Ocf.Cli;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>A rehearsal in CI fails on a change, and not on a resource that belongs to one node.</summary>
public sealed class AcceptedFailuresTests : IDisposable
{
    private const string Pinned = "avoid: {n2: INFINITY, n3: INFINITY}";

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact, Slow]
    public async Task The_printed_failures_are_accepted_until_another_one_appears()
    {
        var first = await Rehearse("", format: "failures");
        Assert.Equal(ExitCode.ClaimFailed, first.ExitCode);
        Assert.StartsWith("tape power down\n", first.Output);
        var same = await Rehearse(first.Output);
        Assert.Equal(ExitCode.Success, same.ExitCode);
        Assert.Matches(@"its node loses power +until repaired \(accepted\)", same.Output);
        Assert.DoesNotContain("What to fix", same.Output);
        var changed = await Rehearse(first.Output, "monitor: 0s");
        Assert.Equal(ExitCode.ClaimFailed, changed.ExitCode);
        Assert.Contains("Not accepted: 'web death down'", changed.Output);
    }

    [Fact, Slow]
    public async Task The_page_gives_the_reason_and_names_a_needless_line()
    {
        var run = await Rehearse("tape\t* down # <b>one</b> drive\r\n\r\nweb power down", format: "html");
        Assert.Equal(ExitCode.Success, run.ExitCode);
        Assert.Contains("tape * down: &lt;b&gt;one", run.Output);
        Assert.Matches("did not occur.*web power down", run.Output);
    }

    [Theory]
    [InlineData("tape", "a line is SERVICE FAULT OUTCOME")]
    [InlineData("tap power down", "no service 'tap'. Did you mean 'tape'?")]
    [InlineData("tape flood down", "no fault 'flood'. The faults are power, ")]
    [InlineData("tape power *", "The outcomes are down, ")]
    [InlineData("bug random-faults unsafe", "no service 'bug'")]
    public async Task A_wrong_line_is_refused_with_its_place(string line, string expected)
    {
        var run = await Rehearse($"# known\n{line}");
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Contains($"{_file}:2: ", run.Error);
        Assert.Contains(expected, run.Error);
    }

    [Theory]
    [InlineData("down", "sometimes-down", true), InlineData("sometimes-down", "down", false)]
    [InlineData("down", "unsafe", false), InlineData("unsafe", "down", false), InlineData("down", "never-ran", false)]
    public void Another_outcome_is_a_change_unless_it_is_rarer(string accepted, string found, bool isCovered) =>
        Assert.Equal(isCovered, new FailureLine("web", "*", accepted).Covers(new("web", "power", found)));

    private Task<ProgramRun> Rehearse(string accepted, string web = "monitor: 10s", string format = "text")
    {
        File.WriteAllText(_file, accepted);
        var cluster = new StringReader($$"""
            name: a
            key-file: k
            nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}, n3: {address: 10.0.0.3} }
            fencing: [{id: watchdog, agent: fence_watchdog, timeout: 12s}]
            resources:
              - {id: tape, {{Pinned}}, agent: "ocf:heartbeat:Dummy"}
              - {id: web, {{web}}, agent: "ocf:heartbeat:Dummy"}
            """);
        return ProgramRun.Of(cluster, "rehearse", "-", "--seeds", "1", "--accept", _file, "-o", format);
    }
}
