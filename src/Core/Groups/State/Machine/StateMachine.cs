using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The replicated key-value state machine (paper 4.3 and 4.7). Only commands from the log change it, one at a time, so
/// all members that have applied the same log hold the same entries. It also stores client sessions, results for
/// deduplicating retries, and the audit trail.
/// </summary>
/// <remarks>
/// <see cref="Apply"/> handles one log entry: it answers a retry from the stored results, asks
/// <c>CommandEvaluator</c> whether a new command can be carried out, applies its actions, and stores the result.
/// <para>
/// A state entry is a key with its value. It is either permanent, or held by a client's request and removed when that
/// request ends. Other requests may queue for an exclusive entry. A request is identified by a <c>ProgramCall</c>,
/// whose <c>Life</c> is the incarnation of the client's node.
/// </para>
/// <para>
/// A command that may be retried carries either a client session or an idempotency key (<c>Once</c>). A
/// <c>StateProcedure</c> is like a stored procedure: a higher component's own rules for the keys that it owns.
/// </para>
/// </remarks>
internal sealed class StateMachine(IReadOnlyList<StateProcedure> procedures)
{
    /// <summary>How many results are kept for commands with an idempotency key, which have no session.</summary>
    private const int MaxResults = 10_000;

    /// <summary>The same limit at protocol level 2, which has no client sessions.</summary>
    private const int MaxResultsAtLevel2 = 1000;

    /// <summary>
    /// The most snapshot chunks for entries. The other 1024 are for results, sessions and audit records.
    /// </summary>
    private const int MaxEntryChunks = SnapshotHead.MaxPieces - 1024;

    private readonly StateProcedure[] _procedures = [.. procedures];
    private readonly ClientSessions _sessions = new();
    private readonly StateEntries _entries = new();

    // The results of commands by their idempotency key, and the same results in the order of their eviction.
    private readonly SortedDictionary<string, StateResult> _resultsByKey = new(StringComparer.Ordinal);
    private readonly Queue<KeptResult> _resultsInOrder = new();
    private readonly List<StateChange> _changes = [];
    private readonly List<AuditRecord> _addedAuditRecords = [];
    private readonly List<AuditRecord> _evictedAuditRecords = [];

    // The last applied request of each node, by node index. The array can grow, because the state may know nodes that
    // this node's configuration lacks.
    private ProgramCall[] _lastRequests = new ProgramCall[8];

    // How many entries have a holder. This saves GetHolders a scan on each view change, since most states have none.
    private int _heldEntryCount;

    // The entries' part of Digest.
    private ulong _digest;

    // Caches the last result of FindOwner, because each write asks for the owner of its key several times in a row.
    private (string? Key, StateProcedure? Owner) _lastOwnerLookup;

    /// <summary>The point of the last log entry that has been applied.</summary>
    public LogPoint LastApplied { get; private set; }

    /// <summary>The protocol level whose rules hold for the entry that is being applied.</summary>
    public int Level { get; private set; }

    /// <summary>The cluster's identity, from the first log entry that proposes one; null until then.</summary>
    public ClusterIdentity? Cluster { get; private set; }

    public int Count => _entries.Count;

    public int SessionCount => _sessions.Count;

    /// <summary>The accounting of the space that the entries take.</summary>
    public StateSpaceTracker Space => field ??= new StateSpaceTracker(FindOwner);

    /// <summary>The approximate size of all entries, in bytes.</summary>
    public int Bytes => Space.Bytes;

    /// <summary>
    /// A checksum for comparing the states of two members: the exclusive or of the hashes of all entries, client
    /// sessions and audit records.
    /// </summary>
    public ulong Digest => _digest ^ _sessions.Digest ^ AuditTrail.Digest;

    /// <summary>What the last command changed, in order.</summary>
    public IReadOnlyList<StateChange> Changes => _changes;

    public AuditTrail AuditTrail { get; private set; } = new();

    /// <summary>What the last command added to the <see cref="AuditTrail"/>.</summary>
    public IReadOnlyList<AuditRecord> AddedAuditRecords => _addedAuditRecords;

    /// <summary>The records that the last command evicted from the audit trail.</summary>
    public IReadOnlyList<AuditRecord> EvictedAuditRecords => _evictedAuditRecords;

    public IReadOnlyList<StateProcedure> Procedures => _procedures;

    /// <summary>Returns the procedure that owns the key; null if none does.</summary>
    public StateProcedure? FindOwner(string key)
    {
        if (key == _lastOwnerLookup.Key) return _lastOwnerLookup.Owner;
        _lastOwnerLookup = (key, null);
        foreach (var procedure in _procedures)
        {
            if (!procedure.Owns(key)) continue;
            _lastOwnerLookup.Owner = procedure;
            return procedure;
        }
        return null;
    }

    /// <inheritdoc cref="StateProcedure.IsWriteAllowed"/>
    public bool IsWriteAllowed(StateAction write)
    {
        foreach (var procedure in _procedures)
            if (!procedure.IsWriteAllowed(write))
                return false;
        return true;
    }

    public StateEntry? Find(string key) => _entries.Find(key);

    /// <summary>The entry of that key, or all whose keys begin with it, in the order of their keys.</summary>
    public IEnumerable<StateEntry> FindEntries(string key, bool isPrefix)
    {
        if (!isPrefix) return Find(key) is { } entry ? [entry] : [];
        return _entries.FindByPrefix(key);
    }

    /// <inheritdoc cref="StateEntries.FindByPrefix"/>
    public IEnumerable<StateEntry> FindByPrefix(string prefix, string startKey) =>
        _entries.FindByPrefix(prefix, startKey);

    /// <summary>The last request of a node that the state knows, or the default.</summary>
    public ProgramCall GetLastRequest(NodeId node) =>
        node.Index < _lastRequests.Length ? _lastRequests[node.Index] : default;

    /// <summary>Returns a summary for each node whose clients hold or wait for an entry, in node order.</summary>
    public IEnumerable<StateHolder> GetHolders()
    {
        if (_heldEntryCount == 0) return [];
        var holders = new StateHolder?[NodeSet.Capacity];
        foreach (var entry in _entries.All)
        {
            if (entry.Holder is { } holder) AddToSummary(holder, entry.IsExclusive);
            foreach (var (caller, _) in entry.Waiting) AddToSummary(caller, isExclusive: false);
        }

        return holders.OfType<StateHolder>();

        // Widens the node's range of incarnations to include the caller's.
        void AddToSummary(ProgramCall caller, bool isExclusive)
        {
            ref var summary = ref holders[caller.Node.Index];
            summary ??= new StateHolder(caller.Node, caller.Life, caller.Life, isExclusive);
            summary = new StateHolder(
                caller.Node, Math.Min(summary.Value.OldestIncarnation, caller.Life),
                Math.Max(summary.Value.NewestIncarnation, caller.Life),
                summary.Value.IsOnlyExclusive && isExclusive);
        }
    }

    /// <summary>Returns the result of an applied command. Its outcome is unknown if the result is not stored.</summary>
    public StateResult GetResult(StateCommand command) =>
        FindRetryResult(command) is { Outcome: not StateOutcome.SessionExpired } result
            ? result
            : new(StateOutcome.Unknown, Revision: 0);

    /// <summary>Returns the answer to a command that is, or may be, a retry; null if the command is new.</summary>
    public StateResult? FindRetryResult(StateCommand command)
    {
        if (command.Session is { } session) return _sessions.FindRetryResult(session, LastApplied.Position);
        return command.Once != "" && _resultsByKey.TryGetValue(command.Once, out var result) ? result : null;
    }

    /// <summary>
    /// Applies the next log entry. A retry changes nothing, and gets the result of the first attempt.
    /// </summary>
    public StateResult Apply(LogEntry entry, StateEditor editor)
    {
        Invariant.That(
            entry.At.Position == LastApplied.Position + 1 && entry.At.Term >= LastApplied.Term, entry.At, LastApplied);
        var command = entry.Command;
        var retryResult = FindRetryResult(entry.Command);
        LastApplied = entry.At;
        Level = entry.Level;
        Cluster ??= entry.Cluster;
        _changes.Clear();
        _addedAuditRecords.Clear();
        _evictedAuditRecords.Clear();
        if (entry.Caller is { } caller) RecordLastRequest(caller);
        if (retryResult is { } earlierResult) return earlierResult;
        var result = new StateResult(CommandEvaluator.Evaluate(this, command, editor), LastApplied.Position);
        if (result.Outcome == StateOutcome.Done)
        {
            // The leader's own entries have no caller.
            var callerOrDefault = entry.Caller ?? default;
            // A command either calls one StateProcedure, or consists of plain actions on entries.
            if (command.Actions is [{ IsCall: true } call])
            {
                result = editor.Call(call, callerOrDefault);
            }
            else
            {
                for (var i = 0; i < command.Actions.Count; i++) ApplyAction(command.Actions[i], callerOrDefault);
            }
        }

        // If the last action is an addition, the client gets the new value.
        if (result.Outcome == StateOutcome.Done && command.Actions is [.., { Kind: StateActionKind.Add } addition])
            result = result with { Sum = StateValue.ParseInteger(Find(addition.Key)?.Value ?? "") };

        // A log entry without a caller is the leader's own, which releases what the clients of lost nodes have held.
        var hasReleasedLostHolds = entry.Caller is null && _changes.Count > 0;
        if (hasReleasedLostHolds) editor.EndLostSessions();
        if (_changes.Count > 0) editor.NotifyProcedures(_procedures, entry);
        StoreResultForRetries(command, result);
        Invariant.That(Bytes >= 0 && Bytes <= StateLimits.HardLimit, Bytes);
        Invariant.That(_heldEntryCount <= Count, _heldEntryCount, Count);
        return result;
    }

    /// <summary>Copies the state into chunks: first the entries, then results, sessions and audit records.</summary>
    public StateSnapshot CreateSnapshot()
    {
        var chunks = new List<StatePiece>();
        var entries = new List<StateEntry>();
        var bytes = 0;
        var targetChunkBytes = Math.Max(StatePiece.Length, Bytes / MaxEntryChunks);
        foreach (var entry in _entries.All)
        {
            entries.Add(entry);
            bytes += entry.CountBytes();
            var isChunkFull = bytes >= targetChunkBytes || entries.Count >= StatePiece.MaxParts;
            if (!isChunkFull) continue;
            chunks.Add(new StatePiece([.. entries], Results: []));
            entries.Clear();
            bytes = 0;
        }

        if (entries.Count > 0) chunks.Add(new StatePiece([.. entries], Results: []));

        // Estimate a result's size as twice the fixed overhead of an entry. StatePiece.Length is a chunk's size in
        // bytes.
        const int resultsPerChunk = StatePiece.Length / StateLimits.Overhead / 2;
        foreach (var results in _resultsInOrder.Chunk(resultsPerChunk))
            chunks.Add(new StatePiece(Entries: [], results));
        foreach (var sessions in _sessions.CreateSnapshotChunks())
            chunks.Add(new StatePiece(Entries: [], Results: [], sessions));
        foreach (var records in AuditTrail.CreateSnapshotChunks())
            chunks.Add(new StatePiece(Entries: [], Results: [], Sessions: null, records.Pack()));
        Invariant.That(chunks.Count <= SnapshotHead.MaxPieces, chunks.Count);
        Invariant.That(chunks.Sum(chunk => chunk.Entries.Count) == Count, chunks.Count, Count);

        // Leave out the unused slots of the array, whose incarnation is zero.
        ProgramCall[] callers = [.. _lastRequests.Where(each => each.Life > 0)];

        // The size decides when the next snapshot is taken: once the log has grown in proportion to it. So it includes
        // sessions and results. Otherwise, in a state with few entries and many results, a few small commands would
        // trigger a snapshot that rewrites all the results. The first MaxResultsAtLevel2 results are not counted.
        var countedResults = Math.Max(0, _resultsByKey.Count - MaxResultsAtLevel2);
        var size = Bytes + AuditTrail.Bytes + StateLimits.Overhead * (SessionCount + countedResults);
        return new StateSnapshot(new SnapshotHead(LastApplied, Digest, chunks.Count, size, callers, Cluster), chunks);
    }

    /// <summary>Replaces the whole state with the contents of a snapshot.</summary>
    public void Restore(StateSnapshot snapshot)
    {
        Invariant.That(
            snapshot.At.Position >= LastApplied.Position && snapshot.Chunks.Count == snapshot.Head.Pieces,
            snapshot.At.Position, LastApplied.Position, snapshot.Chunks.Count, snapshot.Head.Pieces);
        _entries.Clear();
        _resultsByKey.Clear();
        _resultsInOrder.Clear();
        _changes.Clear();
        _addedAuditRecords.Clear();
        _evictedAuditRecords.Clear();
        AuditTrail = new AuditTrail();
        Array.Clear(_lastRequests);
        Space.Clear();
        _sessions.Restore(snapshot.Chunks.Select(chunk => chunk.Sessions).OfType<SessionPiece>());
        _digest = 0;
        LastApplied = snapshot.At;
        _heldEntryCount = 0;
        Cluster = snapshot.Head.Cluster;
        foreach (var caller in snapshot.Head.Callers) RecordLastRequest(caller);
        foreach (var chunk in snapshot.Chunks)
        {
            foreach (var entry in chunk.Entries) StoreEntry(entry);
            foreach (var result in chunk.Results) StoreKeyedResult(result);
            foreach (var record in chunk.Audit.Unpack<AuditPiece>().Records) AuditTrail.Add(record);
        }

        Invariant.That(Digest == snapshot.Head.Digest, Digest, snapshot.Head.Digest);
    }

    /// <summary>Carries out one action of a command that <see cref="CommandEvaluator"/> has accepted.</summary>
    private void ApplyAction(in StateAction action, ProgramCall caller)
    {
        Invariant.That(
            caller.Life > 0 || action.Kind is StateActionKind.NodeLeft or StateActionKind.NodeOver,
            caller, action.Kind);
        var existing = Find(action.Key);
        switch (action.Kind)
        {
            case StateActionKind.Set:
                Invariant.That(existing?.Holder is null, existing?.Holder, LastApplied);
                var timeToLive = Level < FeatureLevel.TimesToLive ? default : action.Data;
                Put(new StateEntry(
                    action.Key,
                    action.Value,
                    existing?.Created ?? LastApplied.Position,
                    LastApplied.Position,
                    Holder: null,
                    IsExclusive: false,
                    Waiting: [],
                    timeToLive,
                    action.Type));
                break;
            case StateActionKind.Age:
                // Age records the remaining time to live, which is in Data. It applies only if the entry has a time to
                // live, and was not written since the revision in action.Number.
                if (existing is { Data.Bytes.IsEmpty: false } && existing.Changed == action.Number)
                    UpdateTimeToLive(existing, action.Data);
                break;
            case StateActionKind.Add:
                var sum = StateValue.ComputeSum(existing, action);
                Invariant.That(sum is not null, LastApplied);
                ApplyAction(
                    action with { Kind = StateActionKind.Set, Value = StateValue.FormatInteger(sum.Value) }, caller);
                break;
            case StateActionKind.Remove:
                if (existing is not null) RemoveOrHandOver(existing, StateChangeReason.Removed);
                break;
            case StateActionKind.Renew when existing?.Value != action.Value:
                // Renew is a Set that first removes all entries below the key. With the same value, it does nothing.
                foreach (var child in FindEntries(action.Key + StateLimits.Below, isPrefix: true).ToArray())
                    RemoveOrHandOver(child, StateChangeReason.Removed);
                ApplyAction(action with { Kind = StateActionKind.Set }, caller);
                break;
            case StateActionKind.Renew:
                break;
            case StateActionKind.Hold when existing is null:
                Put(new StateEntry(
                    action.Key, action.Value, LastApplied.Position, LastApplied.Position, caller, action.IsExclusive,
                    Waiting: []));
                break;
            case StateActionKind.Hold:
                // The entry has a holder already, so the caller joins its queue.
                Invariant.That(
                    action.IsExclusive && existing is { IsExclusive: true, Holder: not null }, action.IsExclusive,
                    LastApplied);
                Put(existing with { Waiting = [.. existing.Waiting, new StateWaiter(caller, action.Value)] });
                break;
            case StateActionKind.Release:
                // action.Number identifies the earlier request, of the same node, that has asked for the hold.
                var releasedCall = caller with { Number = action.Number };
                Release(existing, releasedCall.Equals, StateChangeReason.Released);
                break;
            default:
                ReleaseHoldsOfNode(action);
                break;
        }
    }

    /// <summary>
    /// Records an entry's remaining time to live, or removes the entry if none remains. Recording does not count as a
    /// change: it wakes no watch and fails no condition.
    /// </summary>
    private void UpdateTimeToLive(StateEntry entry, Payload timeLeft)
    {
        if (timeLeft.Bytes.IsEmpty) RemoveOrHandOver(entry, StateChangeReason.Removed);
        else StoreEntry(entry with { Data = timeLeft });
    }

    /// <summary>
    /// Ends the holds of a node's clients. <c>NodeLeft</c> means that the node has left the view, and <c>NodeOver</c>
    /// that its incarnation has certainly ended.
    /// </summary>
    private void ReleaseHoldsOfNode(StateAction action)
    {
        var isIncarnationOver = action.Kind == StateActionKind.NodeOver;
        var reason = isIncarnationOver ? StateChangeReason.NodeOver : StateChangeReason.NodeLeft;
        Invariant.That(action.Life > 0, action.Life);
        if (_heldEntryCount == 0) return;
        foreach (var entry in _entries.All.Where(each => each.Holder is not null).ToArray())
        {
            // An exclusive entry stays until its holder can no longer run, which NodeLeft does not prove. A mere waiter
            // can be dropped safely.
            var keepsHolder = entry.IsExclusive && !isIncarnationOver;
            bool IsProtectedHolder(ProgramCall call) => keepsHolder && call == entry.Holder;
            Release(entry, call => IsOfEndedIncarnation(call) && !IsProtectedHolder(call), reason);
        }

        bool IsOfEndedIncarnation(ProgramCall call) => call.Node == action.Node && call.Life <= action.Life;
    }

    /// <summary>Drops the entry's waiters whose requests have ended, and releases it if the holder's has.</summary>
    private void Release(StateEntry? entry, Predicate<ProgramCall> hasEnded, StateChangeReason reason)
    {
        if (entry?.Holder is not { } holder) return;
        var waiting = entry.Waiting.Where(each => !hasEnded(each.Caller)).ToArray();
        if (waiting.Length < entry.Waiting.Count)
        {
            entry = entry with { Waiting = waiting };
            Put(entry);
        }
        if (hasEnded(holder)) RemoveOrHandOver(entry, reason);
    }

    /// <summary>Removes an entry or, if requests wait for it, makes the first of them its holder.</summary>
    public void RemoveOrHandOver(StateEntry entry, StateChangeReason reason)
    {
        // An outdated copy of the entry would corrupt the digest.
        Invariant.That(ReferenceEquals(Find(entry.Key), entry), entry.Changed, LastApplied);
        Invariant.That(entry.Waiting.Count == 0 || entry.IsExclusive, entry.Waiting.Count);
        if (entry.Waiting is not [var next, ..])
        {
            _entries.Remove(entry.Key);
            UpdateTotals(entry, sign: -1);
            _changes.Add(new StateChange(entry.Key, entry, After: null, reason));
            return;
        }

        // The entry's creation revision is its holder's fencing token, so the next holder gets a newly created entry.
        Put(new StateEntry(
            entry.Key,
            next.Value,
            LastApplied.Position,
            LastApplied.Position,
            next.Caller,
            IsExclusive: true,
            [.. entry.Waiting.Skip(1)]), reason);
    }

    /// <summary>Stores an entry, and records that in <c>Changes</c>.</summary>
    public void Put(StateEntry entry, StateChangeReason reason = StateChangeReason.Set)
    {
        var before = StoreEntry(entry);
        _changes.Add(new StateChange(entry.Key, before, entry, reason));
    }

    public void AddAuditRecord(AuditRecord record)
    {
        AuditTrail.Add(record, _evictedAuditRecords);
        _addedAuditRecords.Add(record);
    }

    /// <summary>
    /// Stores an entry without reporting a change. Returns the previous entry with that key, or null.
    /// </summary>
    private StateEntry? StoreEntry(StateEntry entry)
    {
        Invariant.That(
            entry.Created <= entry.Changed && (entry.Holder is not null || entry.Waiting.Count == 0),
            entry.Created, entry.Changed, entry.Waiting.Count);
        Invariant.That(entry.Changed <= LastApplied.Position, entry.Changed, LastApplied.Position);
        var previous = _entries.Put(entry);
        if (previous is not null) UpdateTotals(previous, sign: -1);
        UpdateTotals(entry, sign: 1);
        return previous;
    }

    private void RecordLastRequest(ProgramCall caller)
    {
        Invariant.That(caller.Life > 0, caller.Life); // Else a snapshot would leave it out.
        if (caller.Node.Index >= _lastRequests.Length) Array.Resize(ref _lastRequests, NodeSet.Capacity);
        _lastRequests[caller.Node.Index] = caller;
    }

    /// <summary>Updates the count of held entries, the used space and the digest.</summary>
    /// <param name="sign">1 for an added entry, -1 for a removed one.</param>
    private void UpdateTotals(StateEntry entry, int sign)
    {
        if (entry.Holder is not null) _heldEntryCount += sign;
        Invariant.That(_heldEntryCount >= 0, _heldEntryCount);
        Space.AccountFor(entry, sign);
        _digest ^= StateDigest.Compute(entry);
    }

    /// <summary>
    /// Stores the result under the command's session or idempotency key, if it has one. Then evicts the oldest keyed
    /// result if there are too many.
    /// </summary>
    private void StoreResultForRetries(StateCommand command, StateResult result)
    {
        if (command.Session is { } session)
            _sessions.StoreResult(new SessionResult(session, LastApplied.Position, result), command.MaxSessions);
        else if (command.Once != "") StoreKeyedResult(new KeptResult(command.Once, result));
        var maxResults = Level < FeatureLevel.ClientSessions ? MaxResultsAtLevel2 : MaxResults;
        if (_resultsInOrder.Count <= maxResults) return;
        var oldest = _resultsInOrder.Dequeue();
        _resultsByKey.Remove(oldest.Once);
    }

    private void StoreKeyedResult(KeptResult keyedResult)
    {
        _resultsByKey.Add(keyedResult.Once, keyedResult.Result);
        _resultsInOrder.Enqueue(keyedResult);
        Invariant.That(_resultsByKey.Count == _resultsInOrder.Count, _resultsByKey.Count, _resultsInOrder.Count);
    }
}
