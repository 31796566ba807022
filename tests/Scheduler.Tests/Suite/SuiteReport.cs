using System.Globalization;
using System.Text;

namespace Ocf.Tests;

/// <summary>The score for readers: the shares, feature by feature, and a reason for each case that differs.</summary>
internal static class SuiteReport
{
    /// <summary>What the numbered groups of the suite are about.</summary>
    private static readonly (string Feature, int[] Groups)[] Features =
    [
        ("Order, colocation, groups, locations", [0, 1, 2, 6, 8, 10, 11, 12]),
        ("Rules and attributes", [9, 13, 48]),
        ("Parameters, probes and monitors", [4, 7, 14, 34, 35, 36, 37, 47, 50]),
        ("Failures, fencing and quorum", [15, 16, 17, 24]),
        ("Live migration", [19]),
        ("Clones", [20, 21, 26]),
        ("Promotable clones", [23]),
        ("Notifications", [27]),
        ("Unmanaged and removed resources", [3, 25]),
        ("Clusters out of bug reports", [28]),
        ("Node health", [29]),
        ("Utilization", [30, 31, 32, 33]),
        ("Tickets", [38, 39, 40, 41, 42]),
        ("Templates", [43]),
        ("Containers and bundles", [44]),
        ("Guest nodes", [45]),
        ("Remote nodes", [46]),
        ("Unfencing", [22]),
    ];

    public static string FeatureOf(string group) =>
        Features.First(each => each.Groups.Contains(int.Parse(group, CultureInfo.InvariantCulture))).Feature;

    public static string Write(IReadOnlyCollection<(int Group, SuiteCase Case)> cases, string reasons, string time)
    {
        var text = new StringBuilder($"""
            # The scheduler against Pacemaker's own suite

            Each case is a cluster as Pacemaker has it; *places* counts those after whose transition every resource
            has the node and the role that Pacemaker gives it, *actions* those whose set of actions is the same.
            The cases are not part of this repository; what differs is explained in
            `tests/Scheduler.Tests/Suite/explained.csv`. Written by
            `tests/Scheduler.Tests/bin/Release/net11.0/Ocf.Scheduler.Tests score FOLDER`.

            Places: {Share(cases, each => each.HasEqualPlaces)}. Actions: {Share(cases, each => each.HasEqualActions)}.

            **These cases were known**: the scheduler was fitted to them, so the figures do not predict its results on
            other clusters. For that see the [held-out mutants](../../reports/scheduler.md).

            This measures `ocf simulate` on a CIB. A running cluster of Ocf uses [a part](#what-a-cluster-runs) of that.

            Cases in which a plan makes a unique resource active twice, at its end or by a start that does not wait
            for every stop: {Names(cases, each => each.Doubled.Any())}.
            Cases that begin with such a resource on several nodes, and leave it so:
            {Names(cases, each => each.EndsDoubled && !each.Doubled.Any())}.

            {time}

            | feature | cases | places | actions |
            |---|--:|--:|--:|

            """);
        foreach (var (feature, groups) in Features) {
            var own = cases.Where(each => groups.Contains(each.Group)).Select(each => each.Case).ToList();
            text.AppendLine(CultureInfo.InvariantCulture,
                $"| {feature} | {own.Count} | {own.Count(each => each.HasEqualPlaces)} | {
                    own.Count(each => each.HasEqualActions)} |");
        }

        text.Append(Reach(cases));
        text.Append("\n## What differs\n\n| case | places | actions | why |\n|---|---|---|---|\n");
        var explained = File.ReadLines(reasons).Skip(1).Select(line => line.Split(',', 2))
            .ToDictionary(cells => cells[0], cells => cells[1]);
        foreach (var (_, one) in cases.Where(each => !each.Case.IsEqual))
            text.AppendLine(CultureInfo.InvariantCulture,
                $"| {one.Name} | {Word(one.HasEqualPlaces)} | {Word(one.HasEqualActions)} | {
                    explained.GetValueOrDefault(one.Name, "*not looked into*")} |");
        return text.ToString();
    }

    private static string Reach(IReadOnlyCollection<(int Group, SuiteCase Case)> cases)
    {
        var rows = CibOnlyRules.All.Select(
            each => $"| {each.Rule} | {cases.Count(one => each.Decides(one.Case))} | {each.Instead} |");
        var rest = cases.Where(one => !CibOnlyRules.All.Any(each => each.Decides(one.Case))).ToList();
        return $"""

            ## What a cluster runs

            The manager asks the scheduler for places, roles and the order of actions. It decides the following itself,
            so the suite says nothing about how a cluster of Ocf does that. The table counts the cases whose plan
            changes without the rule, or that contain such an object. A case can be in several rows.

            | rule of the scheduler | cases | in a running cluster |
            |---|--:|---|
            {string.Join('\n', rows)}

            The other cases have equal places in {Share(rest, each => each.HasEqualPlaces)}, and equal actions in {
                Share(rest, each => each.HasEqualActions)}.
            Their number is an upper bound of what the suite shows of a running cluster: they too have recurring
            monitors, which the nodes of Ocf schedule themselves, and some have options that a cluster file lacks.

            """;
    }

    public static string Share(IReadOnlyCollection<(int Group, SuiteCase Case)> cases, Func<SuiteCase, bool> isEqual)
    {
        var part = cases.Count(each => isEqual(each.Case));
        return string.Create(CultureInfo.InvariantCulture,
            $"{part} of {cases.Count} ({100.0 * part / cases.Count:0.0} %)");
    }

    private static string Names(IEnumerable<(int Group, SuiteCase Case)> cases, Func<SuiteCase, bool> isMeant) =>
        string.Join(
            ", ", cases.Where(each => isMeant(each.Case)).Select(each => each.Case.Name).DefaultIfEmpty("none"));

    private static string Word(bool isEqual) => isEqual ? "equal" : "**differ**";
}
