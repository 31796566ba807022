using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>The entries with the decisions of operators, as they are at the end of this node's log.</summary>
/// <param name="Entries">All of them, in the order of their keys.</param>
/// <param name="WholeIn">
/// The view of a <see cref="DecisionsWanted"/>, once this log has all that came before that view; else none.
/// </param>
/// <param name="IsAgreed">No later leader can take any of this back.</param>
public sealed record DecisionsLogged(IReadOnlyList<ClusterEntry> Entries, ViewId WholeIn, bool IsAgreed) : Event;

/// <summary>The coordinator of that view is told at once, when its log is whole, and when all is agreed on.</summary>
public sealed record DecisionsWanted(ViewId View) : Event;

/// <summary>
/// Tells the decisions of operators as soon as they are in this node's log, as Raft does with its configuration. A node
/// learns late what is agreed on, and never without quorum, but it must obey whatever may have been confirmed.
/// </summary>
/// <remarks>
/// The end of the log shows what these entries will be, because their commands have no conditions and are taken also by
/// a full state. No client can write them.
/// </remarks>
internal sealed class DecisionEntries(ReplicatedLog log, StateMachine machine)
{
    private DecisionsLogged _told = new([], ViewId.None, true);
    private LogPoint _seen;

    // The position of the last command about these entries, if that was not applied when it was seen.
    private ulong _newest;
    private ViewId _wantedIn;
    private bool _isAsked;

    public void OnWanted(DecisionsWanted wanted) => (_wantedIn, _isAsked) = (wanted.View, true);

    /// <summary>Unasked it tells only changes: a component that hears of the log waits for the disk.</summary>
    public void Report(ViewId view, Effects effects)
    {
        var entries = HasNews() ? Read() : _told.Entries;
        _seen = log.Last;
        var wholeIn = view == _wantedIn && _seen.Term == view.Packed ? view : ViewId.None;
        var isAgreed = _newest <= machine.At.Position;
        var isSame = ReferenceEquals(entries, _told.Entries) || entries.SequenceEqual(_told.Entries);
        var hasGoneOn = wholeIn != ViewId.None && (wholeIn, isAgreed) != (_told.WholeIn, _told.IsAgreed);
        if (isSame && !hasGoneOn && !_isAsked) return;
        _isAsked = false;
        effects.Raise(_told = new DecisionsLogged(entries, wholeIn, isAgreed));
    }

    private bool HasNews()
    {
        if (!log.Contains(_seen)) return true;
        for (var position = _seen.Position + 1; position <= log.Last.Position; position++)
            if (log[position].Command.IsDecision)
                return true;
        return false;
    }

    private ClusterEntry[] Read()
    {
        Invariant.That(machine.At.Position >= log.Snapshot.At.Position, machine.At.Position, log.Snapshot.At.Position);
        var values = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in machine.Select(ClusterEntry.Decisions, isPrefix: true)) values[entry.Key] = entry.Value;
        _newest = 0;
        for (var position = machine.At.Position + 1; position <= log.Last.Position; position++)
        {
            if (log[position].Command is not { IsDecision: true } command) continue;
            Invariant.That(command is { Conditions.Count: 0, Once: "" }, command.Conditions.Count, command.Once.Length);
            _newest = position;
            foreach (var action in command.Actions)
                if (action.Kind == StateActionKind.Set) values[action.Key] = action.Value;
                else values.Remove(action.Key);
        }

        return [.. values.Select(each => new ClusterEntry(each.Key, each.Value, 0))];
    }
}
