using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// A human-readable account of why a recorded run failed: the failure and its chain of causes in at most ten lines, and
/// the faults that were active.
/// </summary>
/// <param name="Id">The id of the claim or invariant that failed.</param>
/// <param name="Kind">The kind of claim or invariant; null if the failure is an internal error of Ocf.</param>
/// <param name="Event">The number of the event in which it failed.</param>
/// <param name="Nodes">The nodes that the failure and its causes are about.</param>
/// <param name="Chain">The failure and its causes, latest first; each line is explained by the next.</param>
/// <param name="Faults">
/// The faults that the scenario had injected and not yet undone, in the order of injection.
/// </param>
public sealed record Explanation(
    string Id,
    FailureKind? Kind,
    TimeSpan At,
    long Event,
    NodeSet Nodes,
    IReadOnlyList<Because> Chain,
    IReadOnlyList<FaultInForce> Faults)
{
    /// <summary>The length limit, because nobody reads a longer explanation.</summary>
    private const int MaxLines = 10;

    /// <summary>Explains the failure of one claim or invariant in a run that was recorded.</summary>
    public static Explanation Of(
        Scenario scenario, RunResult run, string id, FailureKind? kind, TimeSpan at, string text)
    {
        var recorded = new RecordedRun(scenario, run);
        var eventNumber = recorded.FindLastEventNumber(at);
        var failure = new Because(eventNumber, at, Node: null, $"{id} fails: {text}");
        var isRecordingTruncated = recorded.Recording.IsCutShort && eventNumber == recorded.Recording.Events.Count;
        if (isRecordingTruncated)
            return new Explanation(id, kind, at, eventNumber, NodeSet.Empty,
                [failure, DescribeTruncatedRecording(eventNumber, at)], Faults: []);

        // Walk back from the failure, and collect clues: earlier events that may have caused it. If a liveness check
        // failed while nothing notable happened to any node, there is no event to explain, only a lack of progress.
        var walk = new CausalWalk(recorded);
        var isStandstill = kind == FailureKind.Liveness
            && !recorded.KeyEventsIn(eventNumber).Any(keyEvent => keyEvent.Node is not null);
        if (isStandstill)
            walk.ExplainStandstill(eventNumber);
        else
            walk.ExplainEvent(eventNumber);

        var causes = SelectMainCauses([.. walk.Clues.Where(clue => clue.Number <= eventNumber)]);
        Because[] chain = [failure, .. causes];
        var nodes = NodeSet.Empty;
        foreach (var line in chain)
            if (line.Node is { } node)
                nodes += node;
        return new Explanation(
            id, kind, at, eventNumber, nodes, chain, FaultInForce.FindActive(recorded, eventNumber, walk.HasVisited));
    }

    private static Because DescribeTruncatedRecording(long eventNumber, TimeSpan at) => new(
        eventNumber,
        at,
        Node: null,
        $"a cause that is not recorded: the run is longer than the {eventNumber} events that are kept");

    /// <summary>Returns the most important clues as lines of the explanation, the newest first.</summary>
    private static IEnumerable<Because> SelectMainCauses(IReadOnlyList<Clue> clues)
    {
        // A clue's weight stands for its kind and its importance, and its number is that of its event.
        var injectedFaults = clues.Where(clue => clue.Weight == ClueWeights.Fault);
        var firstFaultEvent = injectedFaults.MinBy(clue => clue.Number)?.Number ?? 0;

        // Drop minor clues from before the first fault; they only describe how the cluster was set up.
        var newestFirst = clues
            .Where(clue => clue.Number >= firstFaultEvent || clue.Weight >= ClueWeights.Action)
            .OrderByDescending(clue => clue.Number)
            .DistinctBy(clue => (clue.Node, clue.DeduplicationKey));

        // Older clues count less: the index, which is the number of newer clues, is subtracted from the weight.
        // One line is reserved for the failure itself.
        var mostImportant = newestFirst
            .Index()
            .OrderByDescending(each => each.Item.Weight - each.Index)
            .Take(MaxLines - 1);
        return mostImportant
            .OrderBy(each => each.Index)
            .Select(each => each.Item)
            .Select(clue => new Because(clue.Number, new TimeSpan(clue.Time), clue.Node, clue.Text));
    }
}

/// <summary>One line of an explanation, as a sentence whose subject is the node.</summary>
/// <param name="Event">The number of the event in which it happened.</param>
/// <param name="Node">Null for the network, a power switch or the scenario.</param>
public sealed record Because(long Event, TimeSpan At, NodeId? Node, string Text);
