using System.Net;
using System.Text.Json.Nodes;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>Rehearsals of small Pacemaker clusters, each with one trait that a report must get right.</summary>
[Slow]
public sealed class ImportedClusterTests
{
    private const string Cases = "tests/Testbed.Tests/Rehearsals/Cases/";

    [Theory]
    [InlineData("ext-ipmi.xml trio.conf", "its node loses power +until repaired", "fails too")]
    [InlineData("kdump.xml trio.conf", @"loses power +until repaired\n.*kdump reports that +[12]\d\.",
        "fails too|In the end ")]
    [InlineData("trio.xml trio.conf", @"its node loses power +[34]\.\d s +[34]\.\d s  lab-measured", "odd number")]
    [InlineData("trio.xml trio.conf", @"watchdog.*\n.*fails too: until repaired before, \d+\.\d s after", "No tried")]
    [InlineData("cloud.xml trio.conf", @"its node loses power +\d{2,3}\.\d s .* guessed", "fails too|until repaired")]
    [InlineData("agent-delay.xml pair.conf", @"hangs for a minute +(19|20)\.\d s", "fence race")]
    [InlineData("base-delay.xml pair.conf", @"hangs for a minute +(19|20)\.\d s", "fence race")]
    [InlineData("sbd-disk.xml trio.conf", @"(?s)loses power( +\d min \d+ s){2}  guessed.*poison pill", "repaired")]
    [InlineData("sbd-diskless.xml trio.conf", @"its node loses power +\d\d\.\d s", "until repaired")]
    [InlineData("pair.xml qdevice.conf", @"(?s)its node loses power +\d\.\d s.*that vote is missing", "no quorum")]
    [InlineData("pair.xml", @"(?s)its node loses power +\d\.\d s.*- quorum: [^\n]*two.node", "have no quorum")]
    [InlineData("ping.xml trio.conf", @"route to its clients +1?\d\.\d s", "never ran")]
    [InlineData("bundle.xml trio.conf", @"front is down when.*\n  its node loses power +0\.0 s", "front-0|repaired")]
    [InlineData("slow-monitor.xml trio.conf", @"'monitor: 10s'\.\n.*it dies: \d min \d+ s before", "failure-timeout")]
    [InlineData("no-fencing.xml pair.conf", @"Turn fencing on.*\n.*unsafe before, \d+\.\d s after", "S1|Look for")]
    [InlineData("long-name.xml trio.conf", @"its node loses power +\d\.\d s", "characters")]
    [InlineData("show.crm trio.conf", "is down when", "YAML")]
    public async Task The_report_is_true(string files, string present, string absent)
    {
        var run = await Rehearse(files);
        Assert.Matches(present, run.Output);
        Assert.DoesNotMatch(absent, run.Output);
    }

    [Theory, InlineData("text"), InlineData("json"), InlineData("html")]
    [ReleaseOnly]
    public async Task Every_format_says_what_it_knows(string format)
    {
        var output = WebUtility.HtmlDecode((await Rehearse("cloud.xml", "-o", format)).Output);
        Assert.Contains("not those of Pacemaker", output);
        Assert.Matches("(?s)guessed.*off 45 to 90 s", output);
        Assert.Contains("the API always answers", output);
        Assert.Contains("address of ash", output);
    }

    [Fact]
    public async Task The_advised_file_has_the_announced_downtime()
    {
        var advised = Death(await Rehearse("slow-monitor.xml trio.conf", "-o", "json"))?["after"]?["worstSeconds"];
        Assert.NotNull(advised);
        Assert.Equal($"{advised}", $"{Death(await Rehearse("trio.xml trio.conf", "-o", "json"))?["worstSeconds"]}");

        static JsonNode? Death(ProgramRun run) =>
            JsonNode.Parse(run.Output)?["faults"]?.AsArray().Single(row => $"{row?["fault"]}" == "death");
    }

    [Fact]
    public async Task A_corosync_file_alone_gets_the_command_for_a_CIB() =>
        Assert.Contains("cibadmin", (await Rehearse("trio.conf")).Error);

    [Fact]
    public async Task An_attribute_of_an_unknown_agent_is_assumed_and_named()
    {
        var cib = File.ReadAllText(Path.Combine(ProgramRun.Root, Cases, "ping.xml")).Replace("\"ping\"", "\"other\"");
        var run = await ProgramRun.Of(new StringReader(cib), "rehearse", "-", "--seeds", "1");
        Assert.Contains("Nothing known sets pingd, which a rule needs. It is taken as 1", run.Output);
        Assert.DoesNotContain("never ran", run.Output);
    }

    [Fact]
    public async Task Many_services_share_their_runs_and_show_progress()
    {
        var services = Enumerable.Range(0, 30).Select(i => $"{{id: r{i}, agent: 'ocf:heartbeat:Dummy'}}");
        var file = new StringReader($$"""
            name: a
            key-file: k
            nodes: {n1: {address: 10.0.0.1}, n2: {address: 10.0.0.2}, n3: {address: 10.0.0.3} }
            fencing: [{id: watchdog, agent: fence_watchdog, timeout: 12s}]
            resources: [{{string.Join(", ", services)}}]
            """);
        var run = await ProgramRun.Of(file, "rehearse", "-", "--seeds", "1");
        Assert.Equal(ExitCode.Success, run.ExitCode);
        Assert.Contains(" 24 runs ", run.Output);
        Assert.Equal(30, run.Output.Split('\n').Count(line => line.StartsWith("  its node loses power")));
        Assert.StartsWith("fault 1 of 9: its node loses power\n", run.Error);
    }

    private static Task<ProgramRun> Rehearse(string files, params string[] more) =>
        ProgramRun.Of(["rehearse", .. files.Split(' ').Select(name => Cases + name), "--seeds", "1..2", .. more]);
}
