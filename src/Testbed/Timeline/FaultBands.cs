using Ocf.Charts;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>
/// Builds the timeline rows for the scenario's steps. A step that lasts is a bar, and an instantaneous one is a mark.
/// </summary>
internal static class FaultBands
{
    public static IReadOnlyList<BandRow> Build(TimelineRun run)
    {
        var bands = new List<Band>();
        foreach (var action in run.Recording.Deeds)
        {
            // These verbs only control the flow of the run, such as by waiting, and do nothing to the cluster.
            if (action.Verb.Kind.Family == VerbFamily.Course) continue;
            var end = FaultSpan.EndOf(action, run.Result) ?? run.End;
            bands.Add(new Band(action.From, end, GetStyle(action.Verb), GetLabel(action, run), action.Number));
        }

        return PackIntoRows(bands);
    }

    /// <summary>
    /// Packs the bands into as few rows as possible. Bands overlap only in the last row, once all rows are in use. Two
    /// marks at the same moment get separate rows, because their labels need room.
    /// </summary>
    private static IReadOnlyList<BandRow> PackIntoRows(IReadOnlyList<Band> bands)
    {
        const int maxRows = 6;
        var rows = new List<List<Band>>();
        foreach (var band in bands)
        {
            // Use the first row whose last band has ended, and did not begin at this same moment.
            var row = rows.Find(candidate => candidate[^1].Until <= band.From && candidate[^1].From < band.From);
            if (row is not null) row.Add(band);
            else if (rows.Count < maxRows) rows.Add([band]);
            else rows[^1].Add(band);
        }

        return [.. rows.Select((row, index) => new BandRow("faults", "fault", index == 0 ? "steps" : "", row))];
    }

    /// <summary>
    /// Returns the label of a step. It is built from the run's timeline entries (<c>Story</c>) where possible, because
    /// only they record the step's random choices, such as which nodes or partitions.
    /// </summary>
    private static string GetLabel(RecordedDeed action, TimelineRun run)
    {
        var name = GetVerbName(action.Verb);
        var idPrefix = action.Step.Id == "" ? "" : $"{action.Step.Id}: ";
        // The step's entries are those from the same simulator event (Number), other than violated invariants.
        var changes =
            run.Result.Story.Where(change => change.Number == action.Number && change.What is not PromiseBroken)
                .ToArray();
        // Prefer an entry about the whole cluster, then the first one about a node, and last the name of the verb.
        if (Array.Find(changes, change => change.Node is null) is { } clusterWide) return idPrefix + clusterWide.Text;
        if (changes is not [{ Node: { } node } first, ..]) return idPrefix + name;
        return $"{idPrefix}{run.Scenario.Cluster.NameOf(node)} {first.Text}";
    }

    /// <summary>Returns the verb's type name in kebab case.</summary>
    private static string GetVerbName(Verb verb)
    {
        var text = "";
        foreach (var letter in verb.GetType().Name)
        {
            if (char.IsUpper(letter) && text != "") text += "-";
            text += char.ToLowerInvariant(letter);
        }

        return text;
    }

    private static string GetStyle(Verb verb) => verb.Kind switch
    {
        { Role: VerbRole.Cure } => "fault-heal",
        { Family: VerbFamily.Network } => "fault-network",
        { Family: VerbFamily.Operator } => "fault-operator",
        { Family: VerbFamily.Outside } => "fault-outside",
        _ => "fault-machine",
    };
}
