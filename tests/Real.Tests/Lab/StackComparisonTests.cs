using System.Text.RegularExpressions;
using Ocf.Cli;
using Ocf.Lab;
using Ocf.Scenarios;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>The comparison of two recordings. No known difference may hide a planted bug.</summary>
public sealed partial class StackComparisonTests
{
    /// <summary>Calls that are joined by a plus run at the same time.</summary>
    private const string Handover =
        "stop db n1, stop fs n1, demote disk n1, promote disk n2, start fs n2, start db n2";

    private static readonly string ClusterFile = LabClusterFile.Write(LabClusterFile.Deploy(
        Read(File.ReadAllText(LabRuns.Scenario("Events/standby.yaml"))).Cluster, new ClusterChange(),
        isRecording: true));

    [Theory]
    [InlineData("db n1, stop fs", "db n1 + stop fs", "order: only Pacemaker ends stop db@n1 before stop fs@n1")]
    [InlineData("n1, promote", "n1 + promote", "order: only Pacemaker ends demote disk@n1 before promote disk@n2")]
    [InlineData("n2, start fs", "n2 + start fs", "order: only Pacemaker ends promote disk@n2 before start fs@n2")]
    [InlineData("stop fs n1, ", "", "placement of fs@n1: stopped on Pacemaker, started on Ocf")]
    [InlineData(", start db n2", "", "placement of db@n2: started on Pacemaker, stopped on Ocf")]
    [InlineData("db n2", "db n2, stop db n2, start db n2", "actions of db@n2: start on Pacemaker, start stop start")]
    [InlineData("db n2", "db n2, fence - n1", "only Ocf fences n1")]
    [InlineData("db n2", "db n2 CRM_meta_timeout=5", "CRM_meta_timeout of start db@n2: empty on Pacemaker, 5 on Ocf")]
    [InlineData("disk n2", "disk n2 CRM_meta_notify_promoted_uname=n3", "CRM_meta_notify_promoted_uname of promote")]
    public void A_planted_bug_is_unlisted(string sound, string broken, string expected)
    {
        var (code, report) = Compare(Record(Handover), Record(Handover.Replace(sound, broken)));
        Assert.Contains($"UNLISTED: {expected}", report);
        Assert.Equal(1, code);
    }

    [Theory]
    [InlineData("fence - n1, start fs n2", "start fs n2, fence - n1", "ends the fencing of n1 before start fs@n2")]
    [InlineData("probe fs n3", "", "probes fs@n3")]
    [InlineData(
        "notify disk n2 CRM_meta_notify_type=pre CRM_meta_notify_operation=demote CRM_meta_notify_demote_uname=n1", "",
        "notifies disk@n2 of pre-demote on n1")]
    public void What_Ocf_omits_is_unlisted(string theirs, string ours, string expected) =>
        Assert.Matches($"UNLISTED: (order: )?only Pacemaker {expected}", Compare(Record(theirs), Record(ours)).Report);

    [Fact]
    public void A_known_difference_is_counted_and_unrelated_actions_have_no_order()
    {
        var (code, report) = Compare(
            Record($"start vm n3, {Handover}"), Record($"probe fs n3, {Handover}, start vm n3"));
        Assert.Contains("     1  more-probes\n1 scenario, 0 unfinished; 2 phases compared", report);
        Assert.Equal(0, code);
    }

    [Fact]
    public void A_run_that_does_not_come_to_rest_is_undecided()
    {
        var (code, report) = Compare(Record(Handover), Record(Handover) with { Rests = [], Unfinished = "it loops" });
        Assert.Contains("UNFINISHED on Ocf: it loops", report);
        Assert.Equal(2, code);
    }

    [Fact]
    public void The_manual_lists_exactly_the_known_differences()
    {
        var page = File.ReadAllText(LabRuns.Scenario("../../../docs/reference/pacemaker-differences.md"));
        Assert.Equal(
            KnownDifference.All.Select(each => each.Name).Order(),
            ListedName().Matches(page.Split("\n## ")[1]).Select(each => each.Groups[1].Value).Order());
    }

    [Fact]
    public void Every_event_and_generated_scenario_can_be_played()
    {
        string[] generated =
            [.. Enumerable.Range(1, 100).Select(seed => GeneratedEvents.GenerateScenario((ulong)seed))];
        Assert.Equal(generated[6], GeneratedEvents.GenerateScenario(7));
        Assert.All(
            (string[])["how: hang", "partition:", "power-on:"],
            kind => Assert.Contains(generated, text => text.Contains(kind)));
        Assert.All(
            generated.Concat(Directory.GetFiles(LabRuns.Scenario("Events")).Select(File.ReadAllText)).Select(Read),
            scenario => Assert.Empty(
                LabLimits.Of(scenario, isComparison: true).Concat(PacemakerLimits.FindUnsupported(scenario))));
    }

    [Theory]
    [InlineData("lock-node: n1", "a.yaml:36: lock-node cannot be played on Pacemaker")]
    [InlineData("reconfigure: {token: 5s}", "a.yaml:36: reconfigure cannot be played on Pacemaker")]
    [InlineData("wait: {until: failcount(db) > 0}", "a.yaml:36: 'failcount' cannot be played on Pacemaker")]
    public void What_cannot_be_played_is_refused_with_its_line(string verb, string expected) =>
        Assert.StartsWith(expected, Assert.Single(PacemakerLimits.FindUnsupported(Read(WithVerb(verb)))));

    [Theory]
    [InlineData("{id: app, members: [db, ip]}", "'app' has the members db, web")]
    [InlineData("{id: app, clone-max: 1}", "'app' is no clone")]
    [InlineData("{id: fs, members: []}, {id: fs}", "'fs' stands twice")]
    public void A_wrong_change_of_groups_is_an_error(string groups, string expected) => Assert.Contains(
        expected,
        Assert.Single(ScenarioReader.Read(WithVerb($"reconfigure: {{groups: [{groups}]}}"), "").Diagnostics).Message);

    private static string WithVerb(string verb) =>
        File.ReadAllText(LabRuns.Scenario("Events/leave.yaml")).Replace("leave: n1", verb);

    private static Scenario Read(string text) => Assert.IsType<Scenario>(ScenarioReader.Read(text, "a.yaml").Value);

    private static (int Code, string Report) Compare(Recording pacemaker, Recording ocf)
    {
        using var output = new StringWriter();
        var report = new ComparisonReport(output, showsAll: false);
        report.Add("a.yaml", new StackComparison(pacemaker, ocf));
        return (report.Finish(), output.ToString());
    }

    /// <param name="script">Calls as <c>ACTION RESOURCE NODE [VARIABLE=VALUE]...</c>.</param>
    private static Recording Record(string script)
    {
        List<RecordedInstance> placement =
            [new("disk", "n1", true), new("disk", "n2", false), new("fs", "n1", false), new("db", "n1", false)];
        var (first, calls, fencings) = (Rest(1, 36), new List<RecordedCall>(), new List<RecordedEvent>());
        foreach (var (i, together) in script.Split(", ", StringSplitOptions.RemoveEmptyEntries).Index())
        foreach (var words in together.Split(" + ").Select(each => each.Split(' ')))
        {
            var (action, resource, node) = (words[0], words[1], words[2]);
            var variables = words[3..].Append("state=a").Select(each => each.Split('='))
                .ToDictionary(each => $"OCF_RESKEY_{each[0]}", each => each[1]);
            if (action == "fence") fencings.Add(new(i + 2, node));
            else calls.Add(new(node, resource, action, i + 2, variables) { End = i + 2.5, ExitCode = 0 });
            if (action is "fence" or "probe" or "notify") continue;
            placement.RemoveAll(each => (each.Resource, each.Node) == (resource, node));
            if (action != "stop") placement.Add(new(resource, node, action == "promote"));
        }

        return new Recording("", 1, calls, fencings, [], [], [first, Rest(100, 0)], null);

        RecordedRest Rest(double at, int line) =>
            new(at, line, 1, "standby", ClusterFile, [.. placement], [new(["n1", "n2", "n3"], true, false)]);
    }

    [GeneratedRegex(@"^\| `([a-z-]+)` \|", RegexOptions.Multiline)]
    private static partial Regex ListedName();
}
