using Ocf.Real;

namespace Ocf.TestbedCli;

/// <summary>Finds the phases of failovers in what the nodes of a lab have logged. They share one clock.</summary>
internal sealed class FailoverLog
{
    private readonly Line[] _lines;

    /// <param name="lines">The JSON log lines of all nodes.</param>
    public FailoverLog(IEnumerable<string> lines) => _lines =
    [
        .. from text in lines
           let parsed = LogFact.Read(text)
           where parsed is not null
           orderby parsed.Value.At
           select new Line(parsed.Value.At, parsed.Value.Fact),
    ];

    /// <summary>Finds the failover after the death of a node. Returns null if the logs lack a phase of it.</summary>
    /// <param name="until">When the next node died.</param>
    public Failover? Find(string deadNode, DateTimeOffset diedAt, DateTimeOffset until)
    {
        Line[] lines = [.. _lines.Where(line => line.At >= diedAt && line.At < until)];
        var contactLost = FindFirst(LogEvent.ContactLost, includesDeadNode: true);
        // The view of interest is the first one without the dead node.
        var viewInstalled = FindFirst(LogEvent.ViewInstalled, includesDeadNode: false);
        var fenceBegun = FindFirst(LogEvent.FenceBegun, includesDeadNode: true);
        var fenceConfirmed = FindFirst(LogEvent.FenceConfirmed, includesDeadNode: true);
        var resourceStarted = Array.Find(lines, line => line.Fact.Event == LogEvent.ResourceStarted);
        if (contactLost is null || viewInstalled is null) return null;
        if (fenceBegun is null || fenceConfirmed is null || resourceStarted is null) return null;
        var agentCalledAt = resourceStarted.At - resourceStarted.Fact.Took;
        // The agent's duration is measured by another clock, so the call can seem to precede the confirmation.
        if (agentCalledAt < fenceConfirmed.At) agentCalledAt = fenceConfirmed.At;
        return new Failover(
            [contactLost.At - diedAt, viewInstalled.At - diedAt, fenceBegun.At - diedAt, fenceConfirmed.At - diedAt,
                agentCalledAt - diedAt, resourceStarted.At - diedAt]);

        // Finds the first such event that has the dead node among its subjects, or the first that does not.
        Line? FindFirst(LogEvent logEvent, bool includesDeadNode) =>
            Array.Find(lines, line =>
                line.Fact.Event == logEvent && line.Fact.Subjects.Contains(deadNode) == includesDeadNode);
    }

    private sealed record Line(DateTimeOffset At, LogFact Fact);
}
