using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Finds the other side of a conflict: another node that runs the same resource, or another partition that has quorum.
/// </summary>
internal static class Rivals
{
    /// <summary>Returns a clue for each other node that runs a resource when this node is told to start it.</summary>
    public static IEnumerable<Clue> OfStart(RecordedRun run, long number, NodeId starting, int resource)
    {
        var now = run.EventAt(number).Time;
        foreach (var active in run.Recording.Active[resource])
        {
            // An interval that has not ended has a negative end time.
            var hasEnded = active.Until >= 0 && active.Until <= now;
            if (active.Node == starting || active.From > now || hasEnded) continue;
            var started = run.LastKeyEvent(
                number, change => change.Node == active.Node && change.Time == active.From
                    && change.What is ResourceChanged { How: ResourceChange.Start });
            if (started is null) continue;
            yield return Clue.Of(started, Weights.Action);
        }
    }

    /// <summary>
    /// Returns a clue for each node that is quorate in a view which shares no member with the given quorate view.
    /// </summary>
    public static IEnumerable<Clue> OfQuorum(RecordedRun run, long number, NodeId node, QuorumDecided decided)
    {
        foreach (var other in run.Scenario.Cluster.AllNodes)
        {
            var last = run.StepsUpTo(number, other)
                .Select(step => step.Happened).OfType<QuorumDecided>().FirstOrDefault();
            if (other == node || last is not { Quorate: true }) continue;
            if (last.View.Nodes.Overlaps(decided.View.Nodes)) continue;
            var change = run.LastKeyEvent(number, each => each.Node == other && each.What is ViewChanged);
            if (change is null) continue;
            yield return Clue.Of(change, Weights.WrongBelief);
        }
    }
}
