using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Serves reads and watches of the replicated state for clients on this node. It keeps the recent changes, so that a
/// watch can resume from an earlier revision without receiving the whole state.
/// </summary>
internal sealed class StateReaders(ComponentContext node, StateMachine machine)
{
    /// <summary>The number of commands whose changes are kept for watches that resume.</summary>
    private const int MaxRecent = 1000;

    /// <summary>
    /// The most watches that receive the whole state in one step. Thousands would delay the heartbeats.
    /// </summary>
    private const int MaxResyncsPerStep = 4;

    private static readonly string TrailPrefix = StateTopic.PrefixOf(AuditTrail.Topic);

    private readonly SortedDictionary<ClientCall, Watch> _watches = [];

    // Watches that have yet to receive the state after a snapshot replaced it. They get no changes until then.
    private readonly SortedDictionary<ClientCall, ReadState> _behind = [];
    private readonly Queue<Change> _recent = new();

    // The queue of recent changes contains every change after this revision.
    private ulong _recentAfter;

    // The removals that precede the recent changes.
    private RemovalMarks _removedEarlier = new(0);

    // All removals so far.
    private RemovalMarks _removed = new(0);

    private ulong _applied;

    /// <summary>The number of open watches.</summary>
    public int Watches => _watches.Count + _behind.Count;

    /// <summary>Resets the history to a snapshot, whose preceding changes are unknown.</summary>
    public void Restore(SnapshotHead head)
    {
        _recent.Clear();
        _applied = head.At.Position;
        _recentAfter = _applied;
        _removedEarlier = new(_applied, head.Removals);
        _removed = new(_applied, head.Removals);
    }

    /// <summary>
    /// Answers a query or a read, or starts a watch. A watch that can resume gets only the changes that it has missed.
    /// </summary>
    public void Answer(ReadState read, Effects effects)
    {
        Invariant.That(!_watches.ContainsKey(read.Call), read.Call);
        if (read.IsWatch) _watches.Add(read.Call, new Watch(read) { LastSent = machine.At.Position });
        if (read.Query is { } query) effects.Answer(read.Call, query.AnswerFrom(new StateEditor(machine, node)));
        else if (read.IsWatch && CanResume(read)) ReportSince(read, effects);
        else ReportAll(read, effects);
    }

    /// <summary>
    /// Sends the current revision to each prefix watch that could not resume from the coming snapshot, which is all the
    /// history that this node has after a restart. Watches of a single key are skipped, because a released client would
    /// conclude from the empty answer that the key was removed.
    /// </summary>
    /// <returns>The removals that the snapshot is to keep.</returns>
    public Payload BeforeSnapshot(bool keepsRemovals, Effects effects)
    {
        foreach (var watch in _watches.Values)
        {
            if (!watch.Read.IsPrefix) continue;
            var resumableFrom = keepsRemovals ? _removed.LastUnder(watch.Read.Key) : _applied;
            if (watch.LastSent >= resumableFrom) continue;
            watch.LastSent = _applied;
            Send(watch.Read, _applied, isWhole: false, entries: [], gone: [], effects);
        }

        return keepsRemovals ? _removed.ToStored() : default;
    }

    public void End(ClientCall call)
    {
        if (!_watches.Remove(call)) _behind.Remove(call);
        Invariant.That(!_behind.ContainsKey(call), call);
    }

    /// <summary>Records the changes of the command just applied, and sends them to the watches.</summary>
    public void OnApplied(Effects effects)
    {
        _applied = machine.At.Position;
        if (machine.Changes.Count == 0) return;
        var change = new Change(
            machine.At.Position, [.. machine.Changes], [.. machine.Audited], [.. machine.Forgotten]);
        _recent.Enqueue(change);
        _removed.Note(change.Parts, change.Revision);
        if (_recent.Count > MaxRecent)
        {
            var oldest = _recent.Dequeue();
            _recentAfter = oldest.Revision;
            _removedEarlier.Note(oldest.Parts, _recentAfter);
        }

        Invariant.That(_recentAfter < _recent.Peek().Revision, _recentAfter, _recent.Peek().Revision);
        if (_watches.Count == 0) return;
        foreach (var (_, watch) in _watches)
        {
            var wasSent = Send(watch.Read, change, effects);
            if (wasSent) watch.LastSent = change.Revision;
        }
    }

    /// <summary>Brings the watches up to date after a snapshot from another member has replaced the state.</summary>
    public void OnReplaced(SnapshotHead head, Effects effects)
    {
        // A prefix watch tries to resume from the last applied revision. Zero gives a single key's watch the whole
        // state.
        foreach (var (call, watch) in _watches)
            _behind.Add(call, watch.Read with { After = watch.Read.IsPrefix ? _applied : 0 });
        _watches.Clear();
        Restore(head);
        Invariant.That(_recentAfter > 0, _recentAfter);
        ResyncWatches(effects);
    }

    /// <summary>Restarts a few of the watches that are behind, and sets a timer for the rest.</summary>
    public void ResyncWatches(Effects effects)
    {
        foreach (var (call, watch) in _behind.Take(MaxResyncsPerStep).ToArray())
        {
            Invariant.That(watch.IsWatch);
            _behind.Remove(call);
            Answer(watch, effects);
        }

        if (_behind.Count > 0) effects.After(TimeSpan.FromMilliseconds(1), new WatchesDue());
    }

    /// <summary>Whether every change that the watch has missed is among the recent changes.</summary>
    private bool CanResume(ReadState watch)
    {
        if (watch.After == 0 || watch.After > machine.At.Position) return false;
        if (watch.After >= _recentAfter) return true;
        // Audit records leave no marks of their removal.
        if (CoversTrail(watch)) return false;
        // Each entry's version from before the recent changes is either still current, or was replaced by one of them.
        var replaced = _recent.SelectMany(change => change.Parts).Select(part => part.Before).OfType<StateEntry>();
        if (_removedEarlier.LastUnder(watch.Key) > watch.After) return false;
        var hasMissedOlderWrite = machine.Select(watch.Key, watch.IsPrefix).Concat(replaced).Any(entry =>
            entry.Changed > watch.After && entry.Changed <= _recentAfter && IsMeant(watch, entry.Key));
        return !hasMissedOlderWrite;
    }

    private void ReportAll(ReadState read, Effects effects)
    {
        Invariant.That(!read.IsPrefix || read.Key.Length <= StateLimits.Key, read.Key.Length);
        var entries = machine.Select(read.Key, read.IsPrefix);
        if (CoversTrail(read))
            entries = entries.Concat(machine.Trail.After(0).Select(record => record.ToEntry()))
                .OrderBy(entry => entry.Key, StringComparer.Ordinal);
        Send(
            read,
            machine.At.Position,
            isWhole: true,
            entries.Where(entry => IsMeant(read, entry.Key)),
            gone: [],
            effects);
    }

    private void ReportSince(ReadState watch, Effects effects)
    {
        Invariant.That(watch.IsWatch);
        foreach (var change in _recent)
            if (change.Revision > watch.After)
                Send(watch, change, effects);
        // The client learns that it has everything, even if nothing was changed.
        Send(watch, machine.At.Position, isWhole: false, entries: [], gone: [], effects);
    }

    /// <summary>Sends a command's changes to the entries that the client watches.</summary>
    /// <returns>False if the command changed none of them.</returns>
    private bool Send(ReadState watch, Change change, Effects effects)
    {
        Invariant.That(change.Parts.Length > 0, change.Parts.Length);
        var parts = (CoversTrail(watch) ? change.WithTrail : change.Parts)
            .Where(part => IsMeant(watch, part.Key)).ToArray();
        if (parts.Length == 0) return false;
        // If the command changed an entry twice, send only the final version.
        if (parts.Length > 1) parts = [.. Enumerable.Reverse(parts).DistinctBy(part => part.Key).Reverse()];
        Send(
            watch, change.Revision, isWhole: false, parts.Select(part => part.After).OfType<StateEntry>(),
            parts.Where(part => part.After is null).Select(part => new EntryGone(part.Key, part.Reason)), effects);
        return true;
    }

    /// <summary>Sends the entries, split into as many answers as needed.</summary>
    private void Send(
        ReadState read, ulong revision, bool isWhole, IEnumerable<StateEntry> entries, IEnumerable<EntryGone> gone,
        Effects effects)
    {
        var there = new List<EntryTold>();
        var away = new List<EntryGone>();
        var bytes = 0;
        foreach (var entry in entries)
        {
            MakeRoom(entry.CountBytes());
            there.Add(
                StateValue.ToClientEntry(entry, entry.Holder is { } by ? node.Configuration.NameOf(by.Node) : ""));
        }

        foreach (var each in gone)
        {
            MakeRoom(StateLimits.Overhead + each.Key.Length);
            away.Add(each);
        }

        Invariant.That(there.Count + away.Count <= StatePiece.MaxParts, there.Count, away.Count);
        effects.Answer(read.Call, new StateTold(revision, isWhole, IsMore: false, there, away), !read.IsWatch);

        void MakeRoom(int needed)
        {
            if (bytes >= StatePiece.Length || there.Count + away.Count == StatePiece.MaxParts)
            {
                effects.Answer(
                    read.Call, new StateTold(revision, isWhole, IsMore: true, [.. there], [.. away]), isLast: false);
                isWhole = false;
                bytes = 0;
                there.Clear();
                away.Clear();
            }

            bytes += needed;
        }
    }

    /// <summary>
    /// Whether the read includes the audit topic. Clients can read the events of any topic as entries, so audit records
    /// are presented as entries too.
    /// </summary>
    private static bool CoversTrail(ReadState read) =>
        read.Key.StartsWith(TrailPrefix, StringComparison.Ordinal) || IsMeant(read, TrailPrefix);

    /// <summary>
    /// Whether the read covers the key. A prefix covers internal entries only if it is internal itself.
    /// </summary>
    private static bool IsMeant(ReadState read, string key) => read.IsPrefix
        ? key.StartsWith(read.Key, StringComparison.Ordinal)
            && (ClusterEntry.IsMeant(read.Key) || !ClusterEntry.IsMeant(key))
        : key == read.Key;

    private sealed class Watch(ReadState read)
    {
        public ReadState Read => read;

        /// <summary>The last revision that the client was sent.</summary>
        public ulong LastSent { get; set; }
    }

    /// <summary>The changes that one command has made to the state.</summary>
    /// <param name="Parts">What the command changed, in order.</param>
    /// <param name="Audited">The records that the command added to the audit trail.</param>
    /// <param name="Forgotten">The records that it evicted from the audit trail.</param>
    private readonly record struct Change(
        ulong Revision, StateChange[] Parts, AuditRecord[] Audited, AuditRecord[] Forgotten)
    {
        /// <summary>The changed entries, followed by the changes of the audit trail in the form of entries.</summary>
        public StateChange[] WithTrail =>
        [
            .. Parts,
            .. Audited.Select(record => record.ToEntry())
                .Select(entry => new StateChange(entry.Key, Before: null, entry, StateChangeReason.Set)),
            .. Forgotten.Select(record => record.ToEntry())
                .Select(entry => new StateChange(entry.Key, entry, After: null, StateChangeReason.Removed)),
        ];
    }
}
