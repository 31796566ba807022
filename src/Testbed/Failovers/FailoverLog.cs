using Ocf.Real;

namespace Ocf.Cli;

/// <summary>Finds the phases of failovers in what the nodes of a lab have logged. They share one clock.</summary>
internal sealed class FailoverLog
{
    private readonly Line[] _lines;

    /// <param name="lines">The JSON log lines of all nodes.</param>
    public FailoverLog(IEnumerable<string> lines) => _lines =
    [
        .. from text in lines
           let read = LogFact.Read(text)
           where read is not null
           orderby read.Value.At
           select new Line(read.Value.At, read.Value.Fact),
    ];

    /// <summary>Finds the failover after the death of a node. Returns null if the logs lack a phase of it.</summary>
    /// <param name="until">When the next node died.</param>
    public Failover? Find(string node, DateTimeOffset died, DateTimeOffset until)
    {
        Line[] lines = [.. _lines.Where(line => line.At >= died && line.At < until)];
        var missed = First(LogEvent.ContactLost, namesNode: true);
        var view = First(LogEvent.ViewInstalled, namesNode: false);
        var order = First(LogEvent.FenceBegun, namesNode: true);
        var off = First(LogEvent.FenceConfirmed, namesNode: true);
        var start = Array.Find(lines, line => line.Fact.Event == LogEvent.ResourceStarted);
        if (missed is null || view is null) return null;
        if (order is null || off is null || start is null) return null;
        var orderedAt = start.At - start.Fact.Took;
        // The agent's duration is measured by another clock, so the call can seem to precede the confirmation.
        if (orderedAt < off.At) orderedAt = off.At;
        return new Failover(
            [missed.At - died, view.At - died, order.At - died, off.At - died, orderedAt - died, start.At - died]);

        // Finds the first such event that has the dead node among its subjects, or the first that does not.
        Line? First(LogEvent what, bool namesNode) =>
            Array.Find(lines, line => line.Fact.Event == what && line.Fact.Subjects.Contains(node) == namesNode);
    }

    private sealed record Line(DateTimeOffset At, LogFact Fact);
}
