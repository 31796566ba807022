using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The replicated key-value state machine (paper 4.3 and 4.7). Only commands from the log change it, one at a time, so
/// all members that have applied the same log hold the same entries. It also stores client sessions, results for
/// deduplicating retries, and the audit trail.
/// </summary>
/// <remarks>
/// This folder holds the deterministic state machine to which the log is applied. <c>CommandRules</c> validates a
/// <c>StateCommand</c>, <c>CommandJudge</c> decides whether it can be carried out, and <c>StateMachine</c> applies it
/// to the <c>StateEntries</c>. <c>ClientSessions</c> deduplicates retries, and <c>StateSnapshot</c> copies the whole
/// state. Higher components add their own rules as a <c>StateProcedure</c>.
/// </remarks>
internal sealed class StateMachine(IReadOnlyList<StateProcedure> procedures)
{
    /// <summary>How many results are kept by <see cref="StateCommand.Once"/>, for clients without sessions.</summary>
    private const int MaxResults = 10_000;

    private const int MaxResultsAtLevel2 = 1000;

    /// <summary>The most snapshot pieces for entries. The rest are for results, sessions and audit records.</summary>
    private const int MaxEntryChunks = SnapshotHead.MaxPieces - 1024;

    private readonly StateProcedure[] _procedures = [.. procedures];
    private readonly ClientSessions _sessions = new();
    private readonly StateEntries _entries = new();

    // The results of commands by their idempotency key, and the same results in the order of their eviction.
    private readonly SortedDictionary<string, StateResult> _results = new(StringComparer.Ordinal);
    private readonly Queue<KeptResult> _resultsInOrder = new();
    private readonly List<StateChange> _changes = [];
    private readonly List<AuditRecord> _audited = [];
    private readonly List<AuditRecord> _forgotten = [];

    // The last applied request of each node, by node index. The array can grow, because the state may know nodes that
    // this node's configuration lacks.
    private ProgramCall[] _callers = new ProgramCall[8];

    // How many entries have a holder. Each change of the view asks for the holders, and most states have none.
    private int _held;
    private ulong _digest;

    // Each write asks for the owner of its key several times in a row.
    private (string? Key, StateProcedure? Owner) _lastOwned;

    /// <summary>The point of the last log entry that has been applied.</summary>
    public LogPoint At { get; private set; }

    /// <summary>The protocol level whose rules hold for the entry that is being applied.</summary>
    public int Level { get; private set; }

    /// <summary>The first identity in the log; null before it.</summary>
    public ClusterIdentity? Cluster { get; private set; }

    public int Count => _entries.Count;

    public int Sessions => _sessions.Count;

    /// <summary>The accounting of the space that the entries take.</summary>
    public StateRoom Room => field ??= new StateRoom(OwnerOf);

    /// <summary>The approximate size of all entries, in bytes.</summary>
    public int Bytes => Room.Bytes;

    /// <summary>
    /// A checksum for comparing the states of two members: the exclusive or of the hashes of all entries, client
    /// sessions and audit records.
    /// </summary>
    public ulong Digest => _digest ^ _sessions.Digest ^ Trail.Digest;

    /// <summary>What the last command changed, in order.</summary>
    public IReadOnlyList<StateChange> Changes => _changes;

    public AuditTrail Trail { get; private set; } = new();

    /// <summary>What the last command added to the <see cref="Trail"/>.</summary>
    public IReadOnlyList<AuditRecord> Audited => _audited;

    /// <summary>The records that the last command evicted from the audit trail.</summary>
    public IReadOnlyList<AuditRecord> Forgotten => _forgotten;

    public IReadOnlyList<StateProcedure> Procedures => _procedures;

    /// <summary>Returns the procedure that owns the key; null if none does.</summary>
    public StateProcedure? OwnerOf(string key)
    {
        if (key == _lastOwned.Key) return _lastOwned.Owner;
        _lastOwned = (key, null);
        foreach (var procedure in _procedures)
        {
            if (!procedure.Owns(key)) continue;
            _lastOwned.Owner = procedure;
            return procedure;
        }
        return null;
    }

    /// <inheritdoc cref="StateProcedure.Allows"/>
    public bool Allows(StateAction write)
    {
        foreach (var procedure in _procedures)
            if (!procedure.Allows(write))
                return false;
        return true;
    }

    public StateEntry? Find(string key) => _entries.Find(key);

    /// <summary>The entry of that key, or all whose keys begin with it, in the order of their keys.</summary>
    public IEnumerable<StateEntry> Select(string key, bool isPrefix)
    {
        if (!isPrefix) return Find(key) is { } entry ? [entry] : [];
        return _entries.Below(key);
    }

    /// <inheritdoc cref="StateEntries.Below"/>
    public IEnumerable<StateEntry> Below(string prefix, string from) => _entries.Below(prefix, from);

    /// <summary>The last request of a node that the state knows, or the default.</summary>
    public ProgramCall LastOf(NodeId node) => node.Index < _callers.Length ? _callers[node.Index] : default;

    /// <summary>Returns a summary for each node whose clients hold or wait for an entry, in node order.</summary>
    public IEnumerable<StateHolder> Holders()
    {
        if (_held == 0) return [];
        var holders = new StateHolder?[NodeSet.Capacity];
        foreach (var entry in _entries.All)
        {
            if (entry.Holder is { } holder) Note(holder, entry.IsExclusive);
            foreach (var (caller, _) in entry.Waiting) Note(caller, isExclusive: false);
        }

        return holders.OfType<StateHolder>();

        void Note(ProgramCall caller, bool isExclusive)
        {
            ref var known = ref holders[caller.Node.Index];
            known ??= new StateHolder(caller.Node, caller.Life, caller.Life, isExclusive);
            known = new StateHolder(
                caller.Node, Math.Min(known.Value.Oldest, caller.Life), Math.Max(known.Value.Newest, caller.Life),
                known.Value.IsOnlyExclusive && isExclusive);
        }
    }

    /// <summary>Returns the result of an applied command. Its outcome is unknown if the result is not stored.</summary>
    public StateResult ResultOf(StateCommand command) =>
        Recall(command) is { Outcome: not StateOutcome.SessionExpired } known
            ? known
            : new(StateOutcome.Unknown, Revision: 0);

    /// <summary>Returns the answer to a command that is, or may be, a retry; null if the command is new.</summary>
    public StateResult? Recall(StateCommand command)
    {
        if (command.Session is { } session) return _sessions.Recall(session, At.Position);
        return command.Once != "" && _results.TryGetValue(command.Once, out var known) ? known : null;
    }

    /// <summary>
    /// Applies the next log entry. A retry changes nothing, and gets the result of the first attempt.
    /// </summary>
    public StateResult Apply(LogEntry entry, StateEditor editor)
    {
        Invariant.That(entry.At.Position == At.Position + 1 && entry.At.Term >= At.Term, entry.At, At);
        var command = entry.Command;
        var recalled = Recall(entry.Command);
        At = entry.At;
        Level = entry.Level;
        Cluster ??= entry.Cluster;
        _changes.Clear();
        _audited.Clear();
        _forgotten.Clear();
        if (entry.Caller is { } caller) NoteCaller(caller);
        if (recalled is { } known) return known;
        var result = new StateResult(CommandJudge.Judge(this, command, editor), At.Position);
        if (result.Outcome == StateOutcome.Done && command.Actions is [{ IsCall: true } call])
        {
            result = editor.Call(call, entry.Caller ?? default);
        }
        else if (result.Outcome == StateOutcome.Done)
        {
            for (var i = 0; i < command.Actions.Count; i++) CarryOut(command.Actions[i], entry.Caller ?? default);
        }

        // If the last action is an addition, the client gets the new value.
        if (result.Outcome == StateOutcome.Done && command.Actions is [.., { Kind: StateActionKind.Add } added])
            result = result with { Sum = StateValue.IntegerOf(Find(added.Key)?.Value ?? "") };

        // An entry without a caller is the leader's own, and only releases what the clients of lost nodes have held.
        if (entry.Caller is null && _changes.Count > 0) editor.EndLostSessions();
        if (_changes.Count > 0) editor.ReportChanged(_procedures, entry);
        Remember(command, result);
        Invariant.That(Bytes >= 0 && Bytes <= StateLimits.Ceiling, Bytes);
        Invariant.That(_held <= Count, _held, Count);
        return result;
    }

    /// <summary>Copies the state into chunks: first the entries, then results, sessions and audit records.</summary>
    public StateSnapshot Snapshot()
    {
        var chunks = new List<StatePiece>();
        var entries = new List<StateEntry>();
        var bytes = 0;
        var length = Math.Max(StatePiece.Length, Bytes / MaxEntryChunks);
        foreach (var entry in _entries.All)
        {
            entries.Add(entry);
            bytes += entry.CountBytes();
            if (bytes < length && entries.Count < StatePiece.MaxParts) continue;
            chunks.Add(new StatePiece([.. entries], Results: []));
            entries.Clear();
            bytes = 0;
        }

        if (entries.Count > 0) chunks.Add(new StatePiece([.. entries], Results: []));
        const int resultsPerChunk = StatePiece.Length / StateLimits.Overhead / 2;
        foreach (var results in _resultsInOrder.Chunk(resultsPerChunk))
            chunks.Add(new StatePiece(Entries: [], results));
        foreach (var sessions in _sessions.Snapshot()) chunks.Add(new StatePiece(Entries: [], Results: [], sessions));
        foreach (var records in Trail.Snapshot())
            chunks.Add(new StatePiece(Entries: [], Results: [], Sessions: null, records.Pack()));
        Invariant.That(chunks.Count <= SnapshotHead.MaxPieces, chunks.Count);
        Invariant.That(chunks.Sum(chunk => chunk.Entries.Count) == Count, chunks.Count, Count);
        ProgramCall[] callers = [.. _callers.Where(each => each.Life > 0)];
        // The size decides when the next snapshot is due. Count the results, so that a few small commands do not cause
        // all of them to be rewritten.
        var size = Bytes + Trail.Bytes
            + StateLimits.Overhead * (Sessions + Math.Max(0, _results.Count - MaxResultsAtLevel2));
        return new StateSnapshot(new SnapshotHead(At, Digest, chunks.Count, size, callers, Cluster), chunks);
    }

    /// <summary>Replaces the whole state with the contents of a snapshot.</summary>
    public void Restore(StateSnapshot snapshot)
    {
        Invariant.That(
            snapshot.At.Position >= At.Position && snapshot.Chunks.Count == snapshot.Head.Pieces,
            snapshot.At.Position, At.Position, snapshot.Chunks.Count, snapshot.Head.Pieces);
        _entries.Clear();
        _results.Clear();
        _resultsInOrder.Clear();
        _changes.Clear();
        _audited.Clear();
        _forgotten.Clear();
        Trail = new AuditTrail();
        Array.Clear(_callers);
        Room.Clear();
        _sessions.Restore(snapshot.Chunks.Select(chunk => chunk.Sessions).OfType<SessionPiece>());
        _digest = 0;
        At = snapshot.At;
        _held = 0;
        Cluster = snapshot.Head.Cluster;
        foreach (var caller in snapshot.Head.Callers) NoteCaller(caller);
        foreach (var chunk in snapshot.Chunks)
        {
            foreach (var entry in chunk.Entries) Replace(entry);
            foreach (var result in chunk.Results) Keep(result);
            foreach (var record in chunk.Audit.Unpack<AuditPiece>().Records) Trail.Add(record);
        }

        Invariant.That(Digest == snapshot.Head.Digest, Digest, snapshot.Head.Digest);
    }

    private void CarryOut(in StateAction action, ProgramCall caller)
    {
        Invariant.That(
            caller.Life > 0 || action.Kind is StateActionKind.NodeLeft or StateActionKind.NodeOver,
            caller, action.Kind);
        var known = Find(action.Key);
        switch (action.Kind)
        {
            case StateActionKind.Set:
                Invariant.That(known?.Holder is null, known?.Holder, At);
                Put(new StateEntry(
                    action.Key,
                    action.Value,
                    known?.Created ?? At.Position,
                    At.Position,
                    Holder: null,
                    IsExclusive: false,
                    Waiting: [],
                    Level < FeatureLevel.TimesToLive ? default : action.Data,
                    action.Type));
                break;
            case StateActionKind.Age:
                if (known is { Data.Bytes.IsEmpty: false } && known.Changed == action.Number) Age(known, action.Data);
                break;
            case StateActionKind.Add:
                var sum = StateValue.SumOf(known, action);
                Invariant.That(sum is not null, At);
                CarryOut(action with { Kind = StateActionKind.Set, Value = StateValue.TextOf(sum.Value) }, caller);
                break;
            case StateActionKind.Remove:
                if (known is not null) PassOn(known, StateChangeReason.Removed);
                break;
            case StateActionKind.Renew when known?.Value != action.Value:
                foreach (var below in Select(action.Key + StateLimits.Below, isPrefix: true).ToArray())
                    PassOn(below, StateChangeReason.Removed);
                CarryOut(action with { Kind = StateActionKind.Set }, caller);
                break;
            case StateActionKind.Renew:
                break;
            case StateActionKind.Hold when known is null:
                Put(new StateEntry(
                    action.Key, action.Value, At.Position, At.Position, caller, action.IsExclusive, Waiting: []));
                break;
            case StateActionKind.Hold:
                Invariant.That(
                    action.IsExclusive && known is { IsExclusive: true, Holder: not null }, action.IsExclusive, At);
                Put(known with { Waiting = [.. known.Waiting, new StateWaiter(caller, action.Value)] });
                break;
            case StateActionKind.Release:
                var releasedCall = caller with { Number = action.Number };
                Release(known, releasedCall.Equals, StateChangeReason.Released);
                break;
            default:
                EndIncarnation(action);
                break;
        }
    }

    /// <summary>
    /// Records an entry's remaining time to live, or removes the entry if none remains. Recording does not count as a
    /// change: it wakes no watch and fails no condition.
    /// </summary>
    private void Age(StateEntry entry, Payload left)
    {
        if (left.Bytes.IsEmpty) PassOn(entry, StateChangeReason.Removed);
        else Replace(entry with { Data = left });
    }

    /// <summary>Applies <c>NodeLeft</c> or <c>NodeOver</c>, which end the holds of a node's clients.</summary>
    private void EndIncarnation(StateAction action)
    {
        var isOver = action.Kind == StateActionKind.NodeOver;
        var reason = isOver ? StateChangeReason.NodeOver : StateChangeReason.NodeLeft;
        Invariant.That(action.Life > 0, action.Life);
        if (_held == 0) return;
        foreach (var entry in _entries.All.Where(each => each.Holder is not null).ToArray())
        {
            // An exclusive entry stays until its holder can no longer run. A mere waiter can be dropped safely.
            var isKept = entry.IsExclusive && !isOver;
            Release(
                entry,
                each => each.Node == action.Node && each.Life <= action.Life && !(isKept && each == entry.Holder),
                reason);
        }
    }

    /// <summary>Drops the entry's waiters whose requests have ended, and releases it if the holder's has.</summary>
    private void Release(StateEntry? entry, Predicate<ProgramCall> isOver, StateChangeReason reason)
    {
        if (entry?.Holder is not { } holder) return;
        var waiting = entry.Waiting.Where(each => !isOver(each.Caller)).ToArray();
        if (waiting.Length < entry.Waiting.Count)
        {
            entry = entry with { Waiting = waiting };
            Put(entry);
        }
        if (isOver(holder)) PassOn(entry, reason);
    }

    /// <summary>Removes an entry or, if requests wait for it, makes the first of them its holder.</summary>
    public void PassOn(StateEntry entry, StateChangeReason reason)
    {
        // An outdated copy of the entry would corrupt the digest.
        Invariant.That(ReferenceEquals(Find(entry.Key), entry), entry.Changed, At);
        Invariant.That(entry.Waiting.Count == 0 || entry.IsExclusive, entry.Waiting.Count);
        if (entry.Waiting is not [var next, ..])
        {
            _entries.Remove(entry.Key);
            Account(entry, sign: -1);
            _changes.Add(new StateChange(entry.Key, entry, After: null, reason));
            return;
        }

        // The next holder gets a new fencing token, which must differ from the previous holder's.
        Put(new StateEntry(
            entry.Key,
            next.Value,
            At.Position,
            At.Position,
            next.Caller,
            IsExclusive: true,
            [.. entry.Waiting.Skip(1)]), reason);
    }

    /// <summary>Stores an entry, and records that in <c>Changes</c>.</summary>
    public void Put(StateEntry entry, StateChangeReason reason = StateChangeReason.Set)
    {
        var before = Replace(entry);
        _changes.Add(new StateChange(entry.Key, before, entry, reason));
    }

    public void Audit(AuditRecord record)
    {
        Trail.Add(record, _forgotten);
        _audited.Add(record);
    }

    /// <summary>
    /// Stores an entry without reporting a change. Returns the previous entry with that key, or null.
    /// </summary>
    private StateEntry? Replace(StateEntry entry)
    {
        Invariant.That(
            entry.Created <= entry.Changed && (entry.Holder is not null || entry.Waiting.Count == 0),
            entry.Created, entry.Changed, entry.Waiting.Count);
        Invariant.That(entry.Changed <= At.Position, entry.Changed, At.Position);
        var known = _entries.Put(entry);
        if (known is not null) Account(known, sign: -1);
        Account(entry, sign: 1);
        return known;
    }

    private void NoteCaller(ProgramCall caller)
    {
        Invariant.That(caller.Life > 0, caller.Life); // Else a snapshot would leave it out.
        if (caller.Node.Index >= _callers.Length) Array.Resize(ref _callers, NodeSet.Capacity);
        _callers[caller.Node.Index] = caller;
    }

    /// <summary>Updates the count of held entries, the used space and the digest.</summary>
    /// <param name="sign">1 for an added entry, -1 for a removed one.</param>
    private void Account(StateEntry entry, int sign)
    {
        if (entry.Holder is not null) _held += sign;
        Invariant.That(_held >= 0, _held);
        Room.Count(entry, sign);
        _digest ^= StateDigest.Of(entry);
    }

    private void Remember(StateCommand command, StateResult result)
    {
        if (command.Session is { } session)
            _sessions.Keep(new SessionResult(session, At.Position, result), command.MaxSessions);
        else if (command.Once != "") Keep(new KeptResult(command.Once, result));
        var maxResults = Level < FeatureLevel.ClientSessions ? MaxResultsAtLevel2 : MaxResults;
        if (_resultsInOrder.Count <= maxResults) return;
        var oldest = _resultsInOrder.Dequeue();
        _results.Remove(oldest.Once);
    }

    private void Keep(KeptResult kept)
    {
        _results.Add(kept.Once, kept.Result);
        _resultsInOrder.Enqueue(kept);
        Invariant.That(_results.Count == _resultsInOrder.Count, _results.Count, _resultsInOrder.Count);
    }
}
