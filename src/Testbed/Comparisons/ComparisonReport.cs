using System.Globalization;
using Ocf.Cli;
using Ocf.Lab;

namespace Ocf.TestbedCli;

/// <summary>
/// Prints how Pacemaker and Ocf (the two "stacks") reacted to the same scenarios, and at the end the totals.
/// </summary>
/// <remarks>
/// A scenario is compared in phases: the start of the cluster, and then what follows each step. A difference between
/// the stacks is "known" if the documentation lists it under a name, and otherwise "unlisted".
/// </remarks>
/// <param name="showsAll">Also prints each known difference, and the actions of both stacks.</param>
internal sealed class ComparisonReport(TextWriter output, bool showsAll)
{
    // For the name of each known difference, the number of phases in which it occurred.
    private readonly SortedDictionary<string, int> _phasesByKnownDifference = new(StringComparer.Ordinal);
    private int _scenarios;
    private int _comparedPhases;
    private int _skippedPhases;

    // The differences that match no KnownDifference. Any of them fails the comparison.
    private int _unlistedDifferences;
    private int _unfinishedScenarios;

    public void Add(string file, StackComparison comparison)
    {
        _scenarios++;
        output.WriteLine(file);
        foreach (var phase in comparison.SplitIntoPhases()) Add(phase);
        if (comparison.Pacemaker.Unfinished is { } pacemakerReason)
            output.WriteLine($"  UNFINISHED on Pacemaker: {pacemakerReason}");
        if (comparison.Ocf.Unfinished is { } ocfReason) output.WriteLine($"  UNFINISHED on Ocf: {ocfReason}");
        if ((comparison.Pacemaker.Unfinished ?? comparison.Ocf.Unfinished) is not null) _unfinishedScenarios++;
        output.WriteLine();
    }

    /// <summary>Prints the totals.</summary>
    /// <returns>The exit code.</returns>
    public int Finish()
    {
        if (_phasesByKnownDifference.Count > 0)
            output.WriteLine("Phases with known differences (see pacemaker-differences.md):");
        foreach (var (name, count) in _phasesByKnownDifference) output.WriteLine($"{count,6}  {name}");
        output.WriteLine(
            $"{HumanFormat.Count(_scenarios, "scenario")}, {_unfinishedScenarios} unfinished; "
            + $"{HumanFormat.Count(_comparedPhases, "phase")} "
            + $"compared, {_skippedPhases} not compared; "
            + $"{HumanFormat.Count(_unlistedDifferences, "unlisted difference")}");
        if (_unlistedDifferences > 0) return ExitCode.ClaimFailed;
        return _unfinishedScenarios > 0 ? ExitCode.Undecided : ExitCode.Success;
    }

    private void Add(ComparedPhase phase)
    {
        var title = phase.Line == 0 ? "the start" : $"line {phase.Line}, {phase.Verb}";
        if (!phase.IsComparable)
        {
            _skippedPhases++;
            output.WriteLine($"  {title}: not compared, because the placement differed before it");
            return;
        }

        _comparedPhases++;
        output.WriteLine(
            $"  {title}: {HumanFormat.Count(phase.Pacemaker.Actions.Count, "action")} on Pacemaker, "
            + $"{phase.Ocf.Actions.Count} on Ocf");
        // The key is the name of the known difference, or null for the differences that the documentation omits.
        var differencesByName = phase.Differences.ToLookup(each => KnownDifference.FindName(each, phase));
        foreach (var differences in differencesByName)
        {
            // By default, a known difference is shown only if it changes the outcome.
            var showsEveryKind = differences.Key is null || showsAll;

            // Every agent call repeats a difference in an environment variable, so show each variable only once.
            var shown = differences.Where(each => showsEveryKind || ChangesOutcome(each.Kind))
                .DistinctBy(each => each.Variable == "" ? Describe(each) : each.Variable)
                .ToList();
            foreach (var each in shown) output.WriteLine($"    {differences.Key ?? "UNLISTED"}: {Describe(each)}");
            if (differences.Key is null) _unlistedDifferences += shown.Count;
            else _phasesByKnownDifference[differences.Key] =
                _phasesByKnownDifference.GetValueOrDefault(differences.Key) + 1;
        }


        var hasUnlistedDifference = differencesByName.Contains(null);
        var showsActions = showsAll || hasUnlistedDifference;
        WriteReaction("Pacemaker", phase.Pacemaker, showsActions);
        WriteReaction("Ocf", phase.Ocf, showsActions);

        var interrupted = phase.Pacemaker.Outages.Concat(phase.Ocf.Outages).Select(each => each.Resource).Distinct();
        var downtimes = interrupted
            .Select(id => $"{id} {FormatDowntime(phase.Pacemaker, id)} / {FormatDowntime(phase.Ocf, id)}")
            .ToList();
        // The start of the cluster (line 0) gets no line of downtimes.
        if (phase.Line > 0 && downtimes.Count > 0)
            output.WriteLine($"    downtime in seconds, Pacemaker / Ocf: {string.Join(", ", downtimes)}");
    }

    private static bool ChangesOutcome(DifferenceKind kind) =>
        kind is DifferenceKind.Placement or DifferenceKind.Fencing or DifferenceKind.Actions;

    /// <summary>Prints the commands that a stack refused and, if asked, its actions and fencings by time.</summary>
    private void WriteReaction(string stack, Reaction reaction, bool withActions)
    {
        foreach (var refusal in reaction.Refusals.Distinct()) output.WriteLine($"    on {stack} {refusal}");
        var calls = reaction.Actions.Select(
            call => (At: call.Begin, Text: $"{Reaction.FormatCall(call)} {call.Resource}@{call.Node}"));
        var fencings = reaction.Fencings.Select(each => (At: each.At, Text: $"fence {each.Subject}"));
        var actions = calls.Concat(fencings).Order().ToList();
        if (withActions && actions.Count > 0)
            output.WriteLine($"    {stack}: {string.Join(", ", actions.Select(each => each.Text))}");
    }

    private static string FormatDowntime(Reaction reaction, string resource)
    {
        var isActiveAtEnd = reaction.PlacementAfter.Any(each => each.Resource == resource);
        if (!isActiveAtEnd) return "stopped";
        var seconds = reaction.Outages.Where(each => each.Resource == resource).Sum(each => each.End - each.Begin);
        return seconds.ToString("0.0", CultureInfo.InvariantCulture);
    }

    private static string Describe(Difference diff)
    {
        var instance = $"{diff.Resource}@{diff.Node}";
        // The fields Pacemaker and Ocf say what each stack did, and are empty if it did nothing. For a notification,
        // only one of them is set, so their concatenation below is its type: "pre" or "post".
        var onlyStack = diff.Ocf == "" ? "only Pacemaker" : "only Ocf";
        return diff.Kind switch
        {
            DifferenceKind.Placement => $"placement of {instance}: {DescribeBothStacks("stopped")}",
            DifferenceKind.Fencing => $"{onlyStack} fences {diff.Node}",
            DifferenceKind.Actions => $"actions of {instance}: {DescribeBothStacks("none")}",
            DifferenceKind.Order =>
                $"order: {onlyStack} ends {DescribeCall(diff.First)} before {diff.Action} {instance}",
            DifferenceKind.Probes => $"{onlyStack} probes {instance}",
            DifferenceKind.Monitors => $"{onlyStack} monitors {instance}",
            DifferenceKind.Notifications =>
                $"{onlyStack} notifies {instance} of {diff.Pacemaker}{diff.Ocf}-{diff.Action} on {diff.Peer}",
            DifferenceKind.Environment => $"{diff.Variable} of {diff.Action} {instance}: {DescribeBothStacks("empty")}",
            _ => throw new ArgumentOutOfRangeException(nameof(diff)),
        };

        string DescribeBothStacks(string textIfEmpty) =>
            $"{(diff.Pacemaker == "" ? textIfEmpty : diff.Pacemaker)} on Pacemaker, "
            + $"{(diff.Ocf == "" ? textIfEmpty : diff.Ocf)} on Ocf";

        static string DescribeCall(RecordedCall? call) =>
            call is { Resource: "" } ? $"the fencing of {call.Node}" : $"{call?.Action} {call?.Resource}@{call?.Node}";
    }
}
