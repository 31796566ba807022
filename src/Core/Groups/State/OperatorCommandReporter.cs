using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>Reports the entries that hold operator commands ("decisions"), as of the end of this node's log.</summary>
/// <param name="Entries">All such entries, in the order of their keys.</param>
/// <param name="WholeIn">
/// The view that the last <see cref="DecisionsWanted"/> named, if this node's log is complete, which means that it has
/// all entries from before that view. <c>ViewId.None</c> while the log is incomplete.
/// </param>
/// <param name="IsAgreed">The entries are committed, so no later leader can undo them.</param>
public sealed record DecisionsLogged(IReadOnlyList<ClusterEntry> Entries, ViewId WholeIn, bool IsAgreed) : Event;

/// <summary>
/// The coordinator of <c>View</c> requests the operator commands. They are reported at once, again when its log is
/// complete, and again when they are committed.
/// </summary>
public sealed record DecisionsWanted(ViewId View) : Event;

/// <summary>
/// Reports operator commands as soon as they are in this node's log, before they are committed, as Raft does with its
/// configuration. A node learns of a commit late, and never without quorum, but it must obey any command that may have
/// been confirmed to the operator.
/// </summary>
/// <remarks>
/// Each operator command sets or removes entries of the replicated state. The log alone shows what these entries will
/// be, because such a command has no conditions and is accepted even when the state is full. No client can write them.
/// </remarks>
internal sealed class OperatorCommandReporter(ReplicatedLog log, StateMachine machine)
{
    private DecisionsLogged _lastReport = new(Entries: [], ViewId.None, IsAgreed: true);

    // The end of the log at the last call of Report.
    private LogPoint _scannedUpTo;

    // The position of the last operator command that was not applied yet when the log was read; zero if there was none.
    private ulong _lastUnappliedPosition;

    // The view that the last DecisionsWanted named.
    private ViewId _requestedInView;
    private bool _isReportRequested;

    public void OnReportRequested(DecisionsWanted request)
    {
        _requestedInView = request.View;
        _isReportRequested = true;
    }

    /// <summary>
    /// Raises <see cref="DecisionsLogged"/> if a report was requested, or if there is something new to report.
    /// Needless reports are avoided, because a component that receives an event from the log must wait for the disk.
    /// </summary>
    public void Report(ViewId view, Effects effects)
    {
        var entries = HasUpdates() ? ReadEntries() : _lastReport.Entries;
        _scannedUpTo = log.Last;

        // The log is complete once it has an entry of the view in which the report was requested. The term of a log
        // entry is the packed id of its view.
        var isLogComplete = view == _requestedInView && _scannedUpTo.Term == view.Packed;
        var completeInView = isLogComplete ? view : ViewId.None;
        var isCommitted = _lastUnappliedPosition <= machine.LastApplied.Position;
        var areEntriesUnchanged =
            ReferenceEquals(entries, _lastReport.Entries) || entries.SequenceEqual(_lastReport.Entries);
        // Completeness and commitment are worth a report of their own only while the log is complete.
        var hasProgressed = completeInView != ViewId.None
            && (completeInView != _lastReport.WholeIn || isCommitted != _lastReport.IsAgreed);
        if (areEntriesUnchanged && !hasProgressed && !_isReportRequested) return;
        _isReportRequested = false;
        _lastReport = new DecisionsLogged(entries, completeInView, isCommitted);
        effects.Raise(_lastReport);
    }

    /// <summary>
    /// Whether an operator command was appended since the last scan, or the log no longer contains the point at which
    /// that scan ended.
    /// </summary>
    private bool HasUpdates()
    {
        if (!log.Contains(_scannedUpTo)) return true;
        for (var position = _scannedUpTo.Position + 1; position <= log.Last.Position; position++)
            if (log[position].Command.IsOperatorCommand)
                return true;
        return false;
    }

    /// <summary>
    /// Returns the applied entries, updated by the operator commands in the log that are not applied yet.
    /// </summary>
    private ClusterEntry[] ReadEntries()
    {
        Invariant.That(machine.LastApplied.Position >= log.Snapshot.At.Position, machine.LastApplied.Position,
            log.Snapshot.At.Position);
        var values = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in machine.FindEntries(ClusterEntry.Decisions, isPrefix: true))
            values[entry.Key] = entry.Value;
        _lastUnappliedPosition = 0;
        for (var position = machine.LastApplied.Position + 1; position <= log.Last.Position; position++)
        {
            if (log[position].Command is not { IsOperatorCommand: true } command) continue;
            // An operator command has no conditions and no idempotency key (Once), so nothing can refuse it.
            Invariant.That(command is { Conditions.Count: 0, Once: "" }, command.Conditions.Count, command.Once.Length);
            _lastUnappliedPosition = position;
            foreach (var action in command.Actions)
                if (action.Kind == StateActionKind.Set) values[action.Key] = action.Value;
                else values.Remove(action.Key);
        }

        return [.. values.Select(each => new ClusterEntry(each.Key, each.Value, Revision: 0))];
    }
}
