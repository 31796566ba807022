using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Serves reads and watches of the replicated state for clients on this node. It keeps the recent changes, so that a
/// watch can resume from an earlier revision without receiving the whole state.
/// </summary>
/// <remarks>
/// A watch is a read that stays open, and receives each later change to one key or to all keys with a prefix. It names
/// the revision that its client already knows (<c>After</c>). The watch "resumes", and gets only what it has missed, if
/// all that is among the recent changes. Otherwise it gets all its entries again.
/// <para>
/// A removed entry leaves no trace in the state. So <c>RemovalMarks</c> record under which prefixes entries were
/// removed, and at which revision. They can prove that a watch has missed no removal before the recent changes.
/// </para>
/// </remarks>
internal sealed class StateReaders(ComponentContext context, StateMachine machine)
{
    /// <summary>The number of commands whose changes are kept for watches that resume.</summary>
    private const int MaxRecentCommands = 1000;

    /// <summary>
    /// The most watches that receive the whole state in one step. Thousands would delay the heartbeats.
    /// </summary>
    private const int MaxResyncsPerStep = 4;

    private static readonly string AuditTrailPrefix = StateTopic.PrefixOf(AuditTrail.Topic);

    private readonly SortedDictionary<ClientCall, Watch> _watches = [];

    // Watches that have yet to receive the state after a snapshot replaced it. They get no changes until then.
    private readonly SortedDictionary<ClientCall, ReadState> _watchesToResync = [];
    private readonly Queue<Change> _recentChanges = new();

    // The queue of recent changes contains every change after this revision.
    private ulong _historyStartRevision;

    // The removals that precede the recent changes.
    private RemovalMarks _olderRemovals = new(0);

    // All removals so far.
    private RemovalMarks _allRemovals = new(0);

    // The last revision that this class has processed. It lags behind the state machine when a snapshot has just
    // replaced the state.
    private ulong _appliedRevision;

    /// <summary>The number of open watches.</summary>
    public int WatchCount => _watches.Count + _watchesToResync.Count;

    /// <summary>Resets the history to a snapshot, whose preceding changes are unknown.</summary>
    public void Restore(SnapshotHead head)
    {
        _recentChanges.Clear();
        _appliedRevision = head.At.Position;
        _historyStartRevision = _appliedRevision;
        _olderRemovals = new(_appliedRevision, head.Removals);
        _allRemovals = new(_appliedRevision, head.Removals);
    }

    /// <summary>
    /// Answers a query or a read, or starts a watch. A watch that can resume gets only the changes that it has missed.
    /// </summary>
    public void HandleRead(ReadState read, Effects effects)
    {
        Invariant.That(!_watches.ContainsKey(read.Call), read.Call);
        if (read.IsWatch) _watches.Add(read.Call, new Watch(read) { LastSentRevision = machine.LastApplied.Position });
        if (read.Query is { } query) effects.Answer(read.Call, query.CreateAnswer(new StateEditor(machine, context)));
        else if (read.IsWatch && CanResume(read)) SendMissedChanges(read, effects);
        else SendAllEntries(read, effects);
    }

    /// <summary>
    /// Prepares the watches for a snapshot, which is all the history that this node has after a restart. If a watch has
    /// seen no change for long, its client knows only an old revision, and might then be unable to resume. So such a
    /// watch gets an empty answer now, which advances its client to the current revision.
    /// </summary>
    /// <returns>
    /// The removal marks to store in the snapshot; empty unless <paramref name="storesRemovalMarks"/>.
    /// </returns>
    public Payload PrepareForSnapshot(bool storesRemovalMarks, Effects effects)
    {
        foreach (var watch in _watches.Values)
        {
            // Skip a watch of a single key. The client library of an earlier release would conclude from the empty
            // answer that the key was removed.
            if (!watch.Read.IsPrefix) continue;

            // Find the oldest revision from which the watch could resume after a restart. With removal marks, this is
            // the last removal under its prefix. Without them, it is the snapshot's own revision.
            var resumableFrom =
                storesRemovalMarks ? _allRemovals.GetLastRemovalRevision(watch.Read.Key) : _appliedRevision;
            if (watch.LastSentRevision >= resumableFrom) continue;
            watch.LastSentRevision = _appliedRevision;
            SendInBatches(watch.Read, _appliedRevision, replacesClientState: false, entries: [], removals: [], effects);
        }

        return storesRemovalMarks ? _allRemovals.ToStored() : default;
    }

    public void EndWatch(ClientCall call)
    {
        if (!_watches.Remove(call)) _watchesToResync.Remove(call);
        Invariant.That(!_watchesToResync.ContainsKey(call), call);
    }

    /// <summary>Records the changes of the command just applied, and sends them to the watches.</summary>
    public void OnApplied(Effects effects)
    {
        _appliedRevision = machine.LastApplied.Position;
        if (machine.Changes.Count == 0) return;
        var change = new Change(
            machine.LastApplied.Position, [.. machine.Changes], [.. machine.AddedAuditRecords],
            [.. machine.EvictedAuditRecords]);
        _recentChanges.Enqueue(change);
        _allRemovals.RecordRemovals(change.EntryChanges, change.Revision);
        if (_recentChanges.Count > MaxRecentCommands)
        {
            var oldest = _recentChanges.Dequeue();
            _historyStartRevision = oldest.Revision;
            _olderRemovals.RecordRemovals(oldest.EntryChanges, _historyStartRevision);
        }

        Invariant.That(_historyStartRevision < _recentChanges.Peek().Revision, _historyStartRevision,
            _recentChanges.Peek().Revision);
        if (_watches.Count == 0) return;
        foreach (var (_, watch) in _watches)
        {
            var wasSent = SendInBatches(watch.Read, change, effects);
            if (wasSent) watch.LastSentRevision = change.Revision;
        }
    }

    /// <summary>Brings the watches up to date after a snapshot from another member has replaced the state.</summary>
    public void OnStateReplaced(SnapshotHead head, Effects effects)
    {
        // A prefix watch tries to resume from the last revision before the snapshot. A watch of a single key never
        // resumes: with After set to zero, it gets its entry again.
        foreach (var (call, watch) in _watches)
            _watchesToResync.Add(call, watch.Read with { After = watch.Read.IsPrefix ? _appliedRevision : 0 });
        _watches.Clear();
        Restore(head);
        Invariant.That(_historyStartRevision > 0, _historyStartRevision);
        ResyncWatches(effects);
    }

    /// <summary>Restarts a few of the watches that are behind, and sets a timer for the rest.</summary>
    public void ResyncWatches(Effects effects)
    {
        foreach (var (call, watch) in _watchesToResync.Take(MaxResyncsPerStep).ToArray())
        {
            Invariant.That(watch.IsWatch);
            _watchesToResync.Remove(call);
            HandleRead(watch, effects);
        }

        if (_watchesToResync.Count > 0) effects.After(TimeSpan.FromMilliseconds(1), new WatchesDue());
    }

    /// <summary>Whether every change that the watch has missed is among the recent changes.</summary>
    private bool CanResume(ReadState watch)
    {
        var knownRevision = watch.After;
        if (knownRevision == 0 || knownRevision > machine.LastApplied.Position) return false;
        if (knownRevision >= _historyStartRevision) return true;

        // There is a gap between the client's revision and the recent changes. The watch can still resume if none of
        // its entries was removed or written in the gap. For audit records that cannot be proved, because they leave
        // no marks of their removal.
        if (CoversAuditTrail(watch)) return false;
        if (_olderRemovals.GetLastRemovalRevision(watch.Key) > knownRevision) return false;

        // A version that was written in the gap is either still current, or was replaced by a recent change.
        var replacedVersions = _recentChanges.SelectMany(change => change.EntryChanges)
            .Select(entryChange => entryChange.Before).OfType<StateEntry>();
        var versions = machine.FindEntries(watch.Key, watch.IsPrefix).Concat(replacedVersions);
        return !versions.Any(entry => WasWrittenInGap(entry) && CoversKey(watch, entry.Key));

        bool WasWrittenInGap(StateEntry entry) =>
            entry.Changed > knownRevision && entry.Changed <= _historyStartRevision;
    }

    private void SendAllEntries(ReadState read, Effects effects)
    {
        Invariant.That(!read.IsPrefix || read.Key.Length <= StateLimits.Key, read.Key.Length);
        var entries = machine.FindEntries(read.Key, read.IsPrefix);
        if (CoversAuditTrail(read))
            entries = entries.Concat(machine.AuditTrail.GetRecordsAfter(0).Select(record => record.ToEntry()))
                .OrderBy(entry => entry.Key, StringComparer.Ordinal);
        SendInBatches(
            read,
            machine.LastApplied.Position,
            replacesClientState: true,
            entries.Where(entry => CoversKey(read, entry.Key)),
            removals: [],
            effects);
    }

    private void SendMissedChanges(ReadState watch, Effects effects)
    {
        Invariant.That(watch.IsWatch);
        foreach (var change in _recentChanges)
            if (change.Revision > watch.After)
                SendInBatches(watch, change, effects);
        // The client learns that it has everything, even if nothing was changed.
        SendInBatches(
            watch, machine.LastApplied.Position, replacesClientState: false, entries: [], removals: [], effects);
    }

    /// <summary>Sends a command's changes to the entries that the client watches.</summary>
    /// <returns>False if the command changed none of them.</returns>
    private bool SendInBatches(ReadState watch, Change change, Effects effects)
    {
        Invariant.That(change.EntryChanges.Length > 0, change.EntryChanges.Length);
        var entryChanges = (CoversAuditTrail(watch) ? change.WithAuditTrail : change.EntryChanges)
            .Where(entryChange => CoversKey(watch, entryChange.Key)).ToArray();
        if (entryChanges.Length == 0) return false;
        // If the command changed an entry twice, send only the final version.
        if (entryChanges.Length > 1)
            entryChanges = [.. Enumerable.Reverse(entryChanges).DistinctBy(entryChange => entryChange.Key).Reverse()];
        var writtenEntries = entryChanges.Select(entryChange => entryChange.After).OfType<StateEntry>();
        var removals = entryChanges.Where(entryChange => entryChange.After is null)
            .Select(entryChange => new EntryGone(entryChange.Key, entryChange.Reason));
        SendInBatches(watch, change.Revision, replacesClientState: false, writtenEntries, removals, effects);
        return true;
    }

    /// <summary>
    /// Sends entries and removals, split into as many answers as needed. With <paramref name="replacesClientState"/>,
    /// the first answer makes the client discard what it knew before, and the later ones add to it.
    /// </summary>
    private void SendInBatches(
        ReadState read, ulong revision, bool replacesClientState, IEnumerable<StateEntry> entries,
        IEnumerable<EntryGone> removals,
        Effects effects)
    {
        var batchEntries = new List<EntryTold>();
        var batchRemovals = new List<EntryGone>();
        var batchBytes = 0;
        foreach (var entry in entries)
        {
            ReserveBatchSpace(entry.CountBytes());
            var holderName = entry.Holder is { } holder ? context.Configuration.NameOf(holder.Node) : "";
            batchEntries.Add(StateValue.ToClientEntry(entry, holderName));
        }

        foreach (var removal in removals)
        {
            ReserveBatchSpace(StateLimits.Overhead + removal.Key.Length);
            batchRemovals.Add(removal);
        }

        Invariant.That(
            batchEntries.Count + batchRemovals.Count <= StatePiece.MaxParts, batchEntries.Count, batchRemovals.Count);
        var finalBatch = new StateTold(revision, replacesClientState, IsMore: false, batchEntries, batchRemovals);
        effects.Answer(read.Call, finalBatch, isLast: !read.IsWatch);

        // Sends the batch if it is full, and counts the next item's bytes.
        void ReserveBatchSpace(int neededBytes)
        {
            if (batchBytes >= StatePiece.Length || batchEntries.Count + batchRemovals.Count == StatePiece.MaxParts)
            {
                effects.Answer(
                    read.Call,
                    new StateTold(revision, replacesClientState, IsMore: true, [.. batchEntries], [.. batchRemovals]),
                    isLast: false);
                replacesClientState = false;
                batchBytes = 0;
                batchEntries.Clear();
                batchRemovals.Clear();
            }

            batchBytes += neededBytes;
        }
    }

    /// <summary>
    /// Whether the read includes the audit topic. Clients can read the events of any topic as entries, so audit records
    /// are presented as entries too.
    /// </summary>
    private static bool CoversAuditTrail(ReadState read) =>
        read.Key.StartsWith(AuditTrailPrefix, StringComparison.Ordinal) || CoversKey(read, AuditTrailPrefix);

    /// <summary>
    /// Whether the read covers the key. A prefix covers internal entries only if it is internal itself.
    /// </summary>
    private static bool CoversKey(ReadState read, string key)
    {
        if (!read.IsPrefix) return key == read.Key;
        if (!key.StartsWith(read.Key, StringComparison.Ordinal)) return false;
        // Internal entries are those that the cluster keeps for itself. IsMeant tests for their reserved prefix.
        var isPrefixInternal = ClusterEntry.IsMeant(read.Key);
        var isKeyInternal = ClusterEntry.IsMeant(key);
        return isPrefixInternal || !isKeyInternal;
    }

    private sealed class Watch(ReadState read)
    {
        public ReadState Read => read;

        /// <summary>The last revision that the client was sent.</summary>
        public ulong LastSentRevision { get; set; }
    }

    /// <summary>The changes that one command has made to the state.</summary>
    /// <param name="EntryChanges">What the command changed, in order.</param>
    /// <param name="AddedAuditRecords">The records that the command added to the audit trail.</param>
    /// <param name="EvictedAuditRecords">The records that it evicted from the audit trail.</param>
    private readonly record struct Change(
        ulong Revision, StateChange[] EntryChanges, AuditRecord[] AddedAuditRecords, AuditRecord[] EvictedAuditRecords)
    {
        /// <summary>The changed entries, followed by the changes of the audit trail in the form of entries.</summary>
        public StateChange[] WithAuditTrail =>
        [
            .. EntryChanges,
            .. AddedAuditRecords.Select(record => record.ToEntry())
                .Select(entry => new StateChange(entry.Key, Before: null, entry, StateChangeReason.Set)),
            .. EvictedAuditRecords.Select(record => record.ToEntry())
                .Select(entry => new StateChange(entry.Key, entry, After: null, StateChangeReason.Removed)),
        ];
    }
}
