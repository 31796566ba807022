using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Helps to explain a failed simulated run, by finding the other side of a conflict: another node that runs the same
/// resource, or another partition that has quorum. Each result is a <see cref="Clue"/>: a key event (an entry of the
/// run's timeline) that may have caused the failure, with a weight for its importance.
/// </summary>
internal static class ConflictFinder
{
    /// <summary>
    /// Returns a clue for each other node that runs the resource when <paramref name="startingNode"/> is told to start
    /// it. The clue points to the start on that other node.
    /// </summary>
    public static IEnumerable<Clue> FindOtherActiveNodes(
        RecordedRun run, long eventNumber, NodeId startingNode, int resource)
    {
        var now = run.EventAt(eventNumber).Time;
        foreach (var interval in run.Recording.Active[resource])
        {
            // An interval that has not ended has a negative end time.
            var hasEnded = interval.Until >= 0 && interval.Until <= now;
            if (interval.Node == startingNode || interval.From > now || hasEnded) continue;
            var started = run.FindLastKeyEvent(
                eventNumber, keyEvent => keyEvent.Node == interval.Node && keyEvent.Time == interval.From
                    && keyEvent.What is ResourceChanged { How: ResourceChange.Start });
            if (started is null) continue;
            yield return Clue.FromKeyEvent(started, ClueWeights.Action);
        }
    }

    /// <summary>
    /// Returns a clue for each other node that has quorum in a view which shares no member with the view of
    /// <paramref name="decided"/>. The clue points to that node's last change of view.
    /// </summary>
    public static IEnumerable<Clue> FindOtherQuorateNodes(
        RecordedRun run, long eventNumber, NodeId node, QuorumDecided decided)
    {
        foreach (var other in run.Scenario.Cluster.AllNodes)
        {
            // The steps come newest first, so this finds the other node's latest decision about its quorum.
            var latestDecision = run.StepsUpTo(eventNumber, other)
                .Select(step => step.Happened).OfType<QuorumDecided>().FirstOrDefault();
            if (other == node || latestDecision is not { Quorate: true }) continue;
            if (latestDecision.View.Nodes.Overlaps(decided.View.Nodes)) continue;
            var keyEvent = run.FindLastKeyEvent(eventNumber, each => each.Node == other && each.What is ViewChanged);
            if (keyEvent is null) continue;
            yield return Clue.FromKeyEvent(keyEvent, ClueWeights.WrongBelief);
        }
    }
}
