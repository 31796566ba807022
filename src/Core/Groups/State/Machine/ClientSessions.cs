using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The last change of each client session, with its result (Raft thesis 6.3). A full table expires the session that has
/// been idle longest, so no client is locked out and no clock decides.
/// </summary>
/// <remarks>
/// The thesis registers a session by a command of its own, to tell a new session from an expired one. Here a session
/// names a revision from before its first change. Every expired session was thus opened before the horizon, and an
/// absent session that was opened later is new. This saves each short-lived client an agreement.
/// </remarks>
internal sealed class ClientSessions
{
    public const int InPiece = 128;

    private static readonly StateResult Expired = new(StateOutcome.SessionExpired, 0);

    private readonly SortedDictionary<(ulong Opened, ulong Id), LinkedListNode<SessionResult>> _byId = [];

    // Revisions only grow, so a change moves its session to the end, and rebalances no tree.
    private readonly LinkedList<SessionResult> _byRevision = new();
    private ulong _horizon;
    private ulong _digest;

    public int Count => _byId.Count;

    /// <summary>Zero until the first session, so a state of level 2 has the digest that it always had.</summary>
    public ulong Digest => _digest ^ _horizon;

    /// <summary>Why a node does not take a change with a session; null if it does.</summary>
    /// <param name="areKept">
    /// Below <see cref="FeatureLevel.ClientSessions"/> the session would be lost in a message or on the disk.
    /// </param>
    public static StateOutcome? Objection(string once, bool areKept) =>
        once != "" ? StateOutcome.Invalid : areKept ? null : StateOutcome.Unavailable;

    /// <summary>The answer to a change that must not be applied; null if the change is new.</summary>
    /// <param name="revision">That of the state. No session of this log was opened at a later one.</param>
    public StateResult? Recall(SessionSequence change, ulong revision)
    {
        if (!_byId.TryGetValue(IdOf(change), out var known))
            return change.Opened < _horizon || change.Opened > revision ? Expired : null;
        var last = known.Value;
        if (change.Sequence > last.Change.Sequence) return null;
        return change.Sequence == last.Change.Sequence ? last.Result : Expired;
    }

    public void Keep(SessionResult result, int limit)
    {
        Invariant.That(
            limit > 0 && result.Change.Opened < result.Revision, limit, result.Change.Opened, result.Revision);
        Put(result);
        while (Count > limit && _byRevision.First is { Value: var idle } first)
        {
            _byId.Remove(IdOf(idle.Change));
            Unlink(first);
            _horizon = idle.Revision;
        }
    }

    public IEnumerable<SessionPiece> Snapshot() =>
        _byRevision.Chunk(InPiece).Select(results => new SessionPiece(_horizon, results));

    public void Restore(IEnumerable<SessionPiece> pieces)
    {
        _byId.Clear();
        _byRevision.Clear();
        (_horizon, _digest) = (0, 0);
        foreach (var (horizon, results) in pieces)
        {
            _horizon = horizon;
            foreach (var result in results) Put(result);
        }
    }

    private static (ulong, ulong) IdOf(SessionSequence change) => (change.Opened, change.Id);

    private void Put(SessionResult result)
    {
        if (_byId.TryGetValue(IdOf(result.Change), out var session)) Unlink(session);
        else _byId.Add(IdOf(result.Change), session = new(result));
        session.Value = result;
        _byRevision.AddLast(session);
        _digest ^= StateDigest.Of(result);
    }

    private void Unlink(LinkedListNode<SessionResult> session)
    {
        _byRevision.Remove(session);
        _digest ^= StateDigest.Of(session.Value);
    }
}
