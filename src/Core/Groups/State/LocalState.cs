using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// The node-local entries of the state (paper 4.7). They follow the same rules as replicated entries, but need neither
/// a log nor quorum. All of them are stored in one record, so a change is persisted atomically.
/// </summary>
/// <remarks>
/// Changes are queued and handled in batches. A batch is applied in memory, the whole state is written as a snapshot,
/// and the clients are answered once that write is durable. The next batch waits until then.
/// </remarks>
internal sealed class LocalState(ComponentContext context)
{
    private const int MaxWaitingChanges = 256;

    /// <summary>
    /// The number of results that are persisted, for clients that retry their change after a restart.
    /// </summary>
    private const int MaxResults = 128;

    // Changes wait here while a record is being written, so that a flood of them cannot fill the disk's queue.
    private readonly List<ChangeState> _waitingChanges = [];
    private bool _isWriting;

    // The highest protocol level seen so far.
    private int _protocolLevel;
    private ulong _incarnation;

    // Null until there is an entry, or a client asks for one.
    private StateMachine? _machine;
    private StateReaders? _readers;

    public int WatchCount => _readers?.WatchCount ?? 0;

    /// <summary>Whether the protocol level has client sessions, which make every retry of a change safe.</summary>
    private bool SupportsSessions => _protocolLevel >= FeatureLevel.ClientSessions;

    private StateMachine Machine => _machine ??= new StateMachine(procedures: []);

    private StateReaders Readers => _readers ??= new StateReaders(context, Machine);

    public static bool IsLocalKey(string key) => key.StartsWith(StateLimits.LocalPrefix, StringComparison.Ordinal);

    /// <summary>Handles the requests for local keys, and observes the events that the local state depends on.</summary>
    /// <returns>True if the event is fully handled, and needs no further processing.</returns>
    public bool TryHandle(Event @event, Effects effects)
    {
        switch (@event)
        {
            case Started started:
                _incarnation = started.Incarnation;
                _protocolLevel = started.Level;
                for (var i = 0; i < started.Records.Count; i++)
                    if (started.Records[i] is LocalRecord(var head, var chunk))
                        Restore(new StateSnapshot(head, [chunk]));
                return false;
            case ViewInstalled installed:
                _protocolLevel = Math.Max(_protocolLevel, installed.View.Level);
                return false;
            case CallEnded ended:
                _readers?.EndWatch(ended.Call);
                return false;
            case OpenClientSession { IsLocal: true } open:
                // The answer carries the state's current position, or null if sessions are not supported.
                effects.Answer(
                    open.Call, new ClientSessionOpened(SupportsSessions ? Machine.LastApplied.Position : null));
                return true;
            case ReadState read when IsLocalKey(read.Key):
                Readers.HandleRead(read, effects);
                return true;
            case ChangeState change when GetKeys(change).Any(IsLocalKey):
                if (FindRefusal(change) is { } refusal)
                    effects.Answer(change.Call, new StateChanged(new(refusal, Revision: 0)));
                else _waitingChanges.Add(change);
                WriteNextBatch(effects);
                return true;
            case LocalStateKept:
                // This node sent the message to itself after its last write, which is now durable.
                _isWriting = false;
                WriteNextBatch(effects);
                return true;
            default:
                return false;
        }
    }

    private static IEnumerable<string> GetKeys(ChangeState change) =>
        change.Writes.Select(write => write.Key).Concat(change.Conditions.Select(condition => condition.Key));

    private void Restore(StateSnapshot snapshot)
    {
        Machine.Restore(snapshot);
        Readers.Restore(snapshot.Head);
    }

    /// <summary>Returns the outcome with which the change must be refused; null if it can be queued.</summary>
    private StateOutcome? FindRefusal(ChangeState change)
    {
        Invariant.That(_waitingChanges.Count <= MaxWaitingChanges, _waitingChanges.Count);
        // A change must not mix local and replicated keys, and must write something.
        if (!GetKeys(change).All(IsLocalKey) || change.ToCommand().Actions.Count == 0) return StateOutcome.Invalid;
        if (change.Session is not null && ClientSessions.FindRefusal(change.Once, SupportsSessions) is { } refusal)
            return refusal;
        if (_protocolLevel < FeatureLevel.ReplicatedState) return StateOutcome.Unavailable;
        return _waitingChanges.Count == MaxWaitingChanges ? StateOutcome.Busy : null;
    }

    /// <summary>Applies a batch of the waiting changes, writes the whole state, and then answers the clients.</summary>
    private void WriteNextBatch(Effects effects)
    {
        if (_isWriting || _waitingChanges.Count == 0) return;
        // FindRefusal admits no change below this protocol level, because a node of an earlier release may then still
        // need to read the store, and cannot read a LocalRecord.
        Invariant.That(_protocolLevel >= FeatureLevel.ReplicatedState, _protocolLevel);

        // Limit the batch, so that all its results fit into the record, which keeps only the last MaxResults.
        var changes = _waitingChanges.GetRange(0, Math.Min(_waitingChanges.Count, MaxResults / 2));
        _waitingChanges.RemoveRange(0, changes.Count);

        // The answers must wait until the write is durable, and the host delays only the effects that follow a write.
        // But the write needs the results of the changes. So collect the answers first, and emit them after the write.
        var deferredAnswers = new Effects();
        foreach (var change in changes)
        {
            var result = Apply(change.ToCommand(), deferredAnswers);
            deferredAnswers.Answer(change.Call, new StateChanged(result));
        }
        Invariant.That(deferredAnswers.Count >= changes.Count, deferredAnswers.Count, changes.Count);
        // This sends some watches an empty answer, so that their clients can resume after a restart of the node.
        Readers.PrepareForSnapshot(storesRemovalMarks: false, deferredAnswers);

        WriteSnapshot(effects);
        EmitAnswers(deferredAnswers, effects);

        // The host delivers this message only once the record is durable.
        effects.Send(context.Self, new LocalStateKept());
        _isWriting = true;
    }

    /// <summary>Writes the whole state. The snapshot's chunks are merged, so that the state fits one record.</summary>
    private void WriteSnapshot(Effects effects)
    {
        var (head, chunks) = Machine.CreateSnapshot();
        Invariant.That(Machine.Bytes <= StateLimits.LocalTotal, Machine.Bytes);
        var mergedChunk = new StatePiece(
            [.. chunks.SelectMany(chunk => chunk.Entries)],
            [.. chunks.SelectMany(chunk => chunk.Results).TakeLast(MaxResults)],
            chunks.Select(chunk => chunk.Sessions).OfType<SessionPiece>().SingleOrDefault());
        effects.Write(new LocalRecord(head with { Pieces = 1 }, mergedChunk));
    }

    private static void EmitAnswers(Effects deferredAnswers, Effects effects)
    {
        for (var i = 0; i < deferredAnswers.Count; i++)
        {
            Invariant.That(deferredAnswers[i].Kind == EffectKind.Answer, deferredAnswers[i].Kind);
            var answered = (Answered)deferredAnswers[i].Event;
            effects.Answer(answered.Call, answered.Answer, answered.IsLast);
        }
    }

    /// <summary>Applies one change in memory. A retry of an earlier change only gets that change's result.</summary>
    private StateResult Apply(StateCommand command, Effects effects)
    {
        Invariant.That(
            _incarnation > 0 && _protocolLevel >= FeatureLevel.ReplicatedState, _incarnation, _protocolLevel);
        if (Machine.FindRetryResult(command) is { } earlierResult) return earlierResult;
        if (PredictSizeAfter(command) > StateLimits.LocalTotal) return new StateResult(StateOutcome.Full, Revision: 0);
        // Keep no more client sessions than fit into the record's single chunk.
        command = command with { MaxSessions = ClientSessions.MaxPerChunk };
        // The state machine applies only log entries, so wrap the command in one, although there is no log.
        var position = Machine.LastApplied.Position + 1;
        var entry =
            new LogEntry(
                new LogPoint(Term: 0, position), new ProgramCall(context.Self, _incarnation, position), command);
        var result = Machine.Apply(entry, new StateEditor(Machine, context));
        Readers.OnApplied(effects);
        return result;
    }

    private int PredictSizeAfter(StateCommand command) =>
        Machine.Bytes + CommandEvaluator.PredictChanges(Machine, command)
            .Sum(change => (change.After?.CountBytes() ?? 0) - (change.Before?.CountBytes() ?? 0));
}
