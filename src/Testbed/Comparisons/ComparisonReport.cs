using System.Globalization;
using Ocf.Lab;

namespace Ocf.Cli;

/// <summary>Prints comparisons as they end, and then counts the known differences by name.</summary>
/// <param name="showsAll">Also prints each known difference, and the actions of both stacks.</param>
internal sealed class ComparisonReport(TextWriter output, bool showsAll)
{
    private readonly SortedDictionary<string, int> _known = new(StringComparer.Ordinal);
    private int _scenarios;
    private int _compared;
    private int _skipped;
    private int _unlisted;
    private int _unfinished;

    public void Add(string file, StackComparison comparison)
    {
        _scenarios++;
        output.WriteLine(file);
        foreach (var phase in comparison.Phases()) Add(phase);
        if (comparison.Pacemaker.Unfinished is { } theirs) output.WriteLine($"  UNFINISHED on Pacemaker: {theirs}");
        if (comparison.Ocf.Unfinished is { } ours) output.WriteLine($"  UNFINISHED on Ocf: {ours}");
        if ((comparison.Pacemaker.Unfinished ?? comparison.Ocf.Unfinished) is not null) _unfinished++;
        output.WriteLine();
    }

    /// <summary>Prints the totals.</summary>
    /// <returns>The exit code.</returns>
    public int Finish()
    {
        if (_known.Count > 0) output.WriteLine("Phases with known differences (see pacemaker-differences.md):");
        foreach (var (name, count) in _known) output.WriteLine($"{count,6}  {name}");
        output.WriteLine(
            $"{Words.Count(_scenarios, "scenario")}, {_unfinished} unfinished; {Words.Count(_compared, "phase")} "
            + $"compared, {_skipped} not compared; {Words.Count(_unlisted, "unlisted difference")}");
        if (_unlisted > 0) return ExitCode.ClaimFailed;
        return _unfinished > 0 ? ExitCode.Undecided : ExitCode.Success;
    }

    private void Add(ComparedPhase phase)
    {
        var title = phase.Line == 0 ? "the start" : $"line {phase.Line}, {phase.Verb}";
        if (!phase.IsComparable)
        {
            _skipped++;
            output.WriteLine($"  {title}: not compared, because the placement differed before it");
            return;
        }

        _compared++;
        output.WriteLine(
            $"  {title}: {Words.Count(phase.Pacemaker.Actions.Count, "action")} on Pacemaker, "
            + $"{phase.Ocf.Actions.Count} on Ocf");
        // The key is the name of the known difference, or null for the differences that the documentation omits.
        var byName = phase.Differences.ToLookup(each => KnownDifference.NameOf(each, phase));
        foreach (var same in byName)
        {
            // Shorten the output: all calls repeat the same environment differences, and a known difference in order
            // changes no outcome.
            var shown = same.Where(each => same.Key is null || showsAll || each.Kind <= DifferenceKind.Actions)
                .DistinctBy(each => each.Variable == "" ? Describe(each) : each.Variable)
                .ToList();
            foreach (var each in shown) output.WriteLine($"    {same.Key ?? "UNLISTED"}: {Describe(each)}");
            if (same.Key is null) _unlisted += shown.Count;
            else _known[same.Key] = _known.GetValueOrDefault(same.Key) + 1;
        }

        var showsActions = showsAll || byName.Contains(null);
        Write("Pacemaker", phase.Pacemaker, showsActions);
        Write("Ocf", phase.Ocf, showsActions);
        var interrupted = phase.Pacemaker.Outages.Concat(phase.Ocf.Outages).Select(each => each.Resource).Distinct();
        var down = interrupted
            .Select(id => $"{id} {Downtime(phase.Pacemaker, id)} / {Downtime(phase.Ocf, id)}")
            .ToList();
        if (phase.Line > 0 && down.Count > 0)
            output.WriteLine($"    downtime in seconds, Pacemaker / Ocf: {string.Join(", ", down)}");
    }

    /// <summary>Prints the commands that a stack refused and, if asked, its actions and fencings by time.</summary>
    private void Write(string stack, Reaction side, bool withActions)
    {
        foreach (var refusal in side.Refusals.Distinct()) output.WriteLine($"    on {stack} {refusal}");
        var calls = side.Actions.Select(
            call => (At: call.Begin, Text: $"{Reaction.TextOf(call)} {call.Resource}@{call.Node}"));
        var fencings = side.Fencings.Select(each => (At: each.At, Text: $"fence {each.Subject}"));
        var actions = calls.Concat(fencings).Order().ToList();
        if (withActions && actions.Count > 0)
            output.WriteLine($"    {stack}: {string.Join(", ", actions.Select(each => each.Text))}");
    }

    private static string Downtime(Reaction side, string resource)
    {
        var isActiveAtEnd = side.After.Any(each => each.Resource == resource);
        if (!isActiveAtEnd) return "stopped";
        var seconds = side.Outages.Where(each => each.Resource == resource).Sum(each => each.End - each.Begin);
        return seconds.ToString("0.0", CultureInfo.InvariantCulture);
    }

    private static string Describe(Difference it)
    {
        var place = $"{it.Resource}@{it.Node}";
        var only = it.Ocf == "" ? "only Pacemaker" : "only Ocf";
        return it.Kind switch
        {
            DifferenceKind.Placement => $"placement of {place}: {Both("stopped")}",
            DifferenceKind.Fencing => $"{only} fences {it.Node}",
            DifferenceKind.Actions => $"actions of {place}: {Both("none")}",
            DifferenceKind.Order => $"order: {only} ends {TextOf(it.First)} before {it.Action} {place}",
            DifferenceKind.Probes => $"{only} probes {place}",
            DifferenceKind.Monitors => $"{only} monitors {place}",
            DifferenceKind.Notifications =>
                $"{only} notifies {place} of {it.Pacemaker}{it.Ocf}-{it.Action} on {it.Peer}",
            DifferenceKind.Environment => $"{it.Variable} of {it.Action} {place}: {Both("empty")}",
            _ => throw new ArgumentOutOfRangeException(nameof(it)),
        };

        string Both(string none) =>
            $"{(it.Pacemaker == "" ? none : it.Pacemaker)} on Pacemaker, {(it.Ocf == "" ? none : it.Ocf)} on Ocf";

        static string TextOf(RecordedCall? call) =>
            call is { Resource: "" } ? $"the fencing of {call.Node}" : $"{call?.Action} {call?.Resource}@{call?.Node}";
    }
}
