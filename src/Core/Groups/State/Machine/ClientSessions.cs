using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Deduplicates retried changes by storing the last change of each client session and its result (Raft thesis 6.3).
/// When the table is full, the session that has been idle longest expires, so no client is locked out and no clock is
/// needed.
/// </summary>
/// <remarks>
/// A change from an unknown session must be applied if the session is new, and refused if it has expired. The thesis
/// tells the two apart by registering each session with a separate command, which costs a commit. Here a session
/// instead carries the revision at which it was opened. The table keeps a horizon: the revision of the last change of
/// the most recently expired session. Every expired session was opened before the horizon, so an unknown session that
/// was opened later must be new.
/// </remarks>
internal sealed class ClientSessions
{
    /// <summary>The most sessions in one piece of a snapshot.</summary>
    public const int MaxPerChunk = 128;

    private static readonly StateResult Expired = new(StateOutcome.SessionExpired, Revision: 0);

    private readonly SortedDictionary<(ulong Opened, ulong Id), LinkedListNode<SessionResult>> _byId = [];

    // The sessions, longest idle first. Revisions only grow, so a change just moves its session to the end.
    private readonly LinkedList<SessionResult> _longestIdleFirst = new();
    private ulong _horizon;
    private ulong _digest;

    public int Count => _byId.Count;

    /// <summary>
    /// The hash of all sessions. It is zero without any, so it does not change the state's digest at protocol level 2,
    /// which has no sessions.
    /// </summary>
    public ulong Digest => _digest ^ _horizon;

    /// <summary>Returns the reason to reject a change that has a session, or null to accept it.</summary>
    /// <param name="idempotencyKey">
    /// The change's idempotency key, which must be empty if the change has a session.
    /// </param>
    /// <param name="areSessionsSupported">
    /// False below <see cref="FeatureLevel.ClientSessions"/>, where messages and records would drop the session.
    /// </param>
    public static StateOutcome? FindRefusal(string idempotencyKey, bool areSessionsSupported)
    {
        if (idempotencyKey != "") return StateOutcome.Invalid;
        return areSessionsSupported ? null : StateOutcome.Unavailable;
    }

    /// <summary>
    /// Returns the answer to a change that must not be applied, because it is a retry or its session has expired; null
    /// if the change is new.
    /// </summary>
    /// <param name="revision">
    /// The current revision of the state. No session of this log was opened at a later one.
    /// </param>
    public StateResult? FindRetryResult(SessionSequence change, ulong revision)
    {
        if (!_byId.TryGetValue(GetSessionKey(change), out var session))
        {
            var mayHaveExpired = change.Opened < _horizon;
            var isFromAnotherLog = change.Opened > revision;
            return mayHaveExpired || isFromAnotherLog ? Expired : null;
        }

        // A higher sequence number is a new change, and the same one a retry. The result for a lower one is gone.
        var last = session.Value;
        if (change.Sequence > last.Change.Sequence) return null;
        return change.Sequence == last.Change.Sequence ? last.Result : Expired;
    }

    /// <summary>Stores a session's last result, and expires the longest idle sessions beyond the limit.</summary>
    public void StoreResult(SessionResult result, int limit)
    {
        Invariant.That(
            limit > 0 && result.Change.Opened < result.Revision, limit, result.Change.Opened, result.Revision);
        Put(result);
        while (Count > limit && _longestIdleFirst.First is { Value: var longestIdle } first)
        {
            _byId.Remove(GetSessionKey(longestIdle.Change));
            Unlink(first);
            _horizon = longestIdle.Revision;
        }
    }

    public IEnumerable<SessionPiece> CreateSnapshotChunks() =>
        _longestIdleFirst.Chunk(MaxPerChunk).Select(results => new SessionPiece(_horizon, results));

    public void Restore(IEnumerable<SessionPiece> chunks)
    {
        _byId.Clear();
        _longestIdleFirst.Clear();
        _horizon = 0;
        _digest = 0;
        foreach (var (horizon, results) in chunks)
        {
            _horizon = horizon;
            foreach (var result in results) Put(result);
        }
    }

    private static (ulong, ulong) GetSessionKey(SessionSequence change) => (change.Opened, change.Id);

    private void Put(SessionResult result)
    {
        if (_byId.TryGetValue(GetSessionKey(result.Change), out var session))
        {
            Unlink(session);
        }
        else
        {
            session = new(result);
            _byId.Add(GetSessionKey(result.Change), session);
        }
        session.Value = result;
        _longestIdleFirst.AddLast(session);
        _digest ^= StateDigest.Compute(result);
    }

    private void Unlink(LinkedListNode<SessionResult> session)
    {
        _longestIdleFirst.Remove(session);
        _digest ^= StateDigest.Compute(session.Value);
    }
}
