using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Answers requests to list the locks of the whole cluster. Each member is asked for the locks of its own clients, so
/// the answer needs neither a master nor quorum.
/// </summary>
/// <remarks>
/// The list is paged in the order of the locks' keys. Each member returns at most one page, so a full page may be
/// truncated. The merged result therefore ends at the lowest key at which any member's page was cut off.
/// </remarks>
internal sealed class LockListQueries
{
    /// <summary>
    /// The size of the window: only this many of the oldest queries are sent to the members at a time. More could
    /// overflow the send queue of a link, which would end the view.
    /// </summary>
    private const int MaxQueriesInFlight = 16;

    // The unanswered queries by their numbers, so the oldest come first.
    private readonly SortedDictionary<ulong, Query> _openQueries = [];

    // The view whose members are asked; null before the first.
    private View? _view;
    private ulong _lastQueryNumber;

    /// <summary>Opens a query for a client's request, and sends it to the members if the window has room.</summary>
    public void Begin(ListLocks request, Effects effects)
    {
        _lastQueryNumber++;
        var query = new Query(_lastQueryNumber, request);
        _openQueries.Add(_lastQueryNumber, query);
        if (_view is not null && _openQueries.Count <= MaxQueriesInFlight) query.SendToMembers(_view, effects);
    }

    /// <summary>Restarts the open queries in a new view, whose members and locks may differ.</summary>
    public void Begin(View view, Effects effects)
    {
        Invariant.That(view.Id != _view?.Id);
        _view = view;
        if (_openQueries.Count == 0) return;
        foreach (var query in _openQueries.Values.Take(MaxQueriesInFlight)) query.SendToMembers(view, effects);
    }

    /// <summary>
    /// Answers the open queries with this node's locks alone. This is for a cluster whose protocol level has no locks
    /// yet, where the other members may have no lock manager to ask.
    /// </summary>
    public void AnswerWithLocalLocks(LocalLockLister lister, Instant now, Effects effects)
    {
        Invariant.That(_view is null);
        foreach (var query in _openQueries.Values)
        {
            var locks = lister.List(query.CreateMessage(ViewId.None), now);
            var isMore = locks.Count == ListLocks.MaxLocks;
            effects.Answer(query.Request.Call, new LocksListed(locks, isMore, AwaitedNodes: [], IsTooEarly: true));
        }

        _openQueries.Clear();
    }

    /// <summary>Drops the query of a call that has ended, or marks it as withdrawn if it was already sent.</summary>
    public void OnCallEnded(ClientCall call)
    {
        foreach (var (number, query) in _openQueries)
        {
            if (query.Request.Call != call) continue;
            if (query.IsInFlight) query.IsWithdrawn = true;
            else _openQueries.Remove(number);
            return;
        }
    }

    /// <summary>Records one member's locks, and answers the client once all members have reported.</summary>
    /// <param name="awaitedNodes">The nodes that must be known to be off before a lock is granted.</param>
    public void OnAnswer(NodeId from, LockListTold response, IReadOnlyList<string> awaitedNodes, Effects effects)
    {
        Invariant.That(response.Number <= _lastQueryNumber);
        if (!_openQueries.TryGetValue(response.Number, out var query)) return;
        var isComplete = query.AddAnswer(from, response.Locks);
        if (!isComplete) return;
        Invariant.That(response.View == _view?.Id);
        _openQueries.Remove(response.Number);

        // Removing this query has moved the first queued one, if any, into the last place of the window.
        if (_view is not null)
            _openQueries.Values.ElementAtOrDefault(MaxQueriesInFlight - 1)?.SendToMembers(_view, effects);
        if (query.IsWithdrawn) return;
        var (locks, isMore) = query.BuildResult();
        effects.Answer(query.Request.Call, new LocksListed(locks, isMore, awaitedNodes));
    }

    /// <summary>Whether a member's answer is plausible: the query has ended, or still waits for that member.</summary>
    public bool IsExpectedAnswer(NodeId from, LockListTold response) =>
        response.Number <= _lastQueryNumber
            && (!_openQueries.TryGetValue(response.Number, out var query) || query.IsWaitingFor(from));

    private static bool SortsAfter(string key, string otherKey) => string.CompareOrdinal(key, otherKey) > 0;

    /// <summary>One client's request to list locks, with the members' answers so far.</summary>
    private sealed class Query(ulong number, ListLocks request)
    {
        private readonly List<LockSeen> _reportedLocks = [];
        private NodeSet _pendingMembers;

        // The last key up to which every member's answer is complete; null if no answer was truncated.
        private string? _completeUpToKey;

        public ListLocks Request => request;

        public bool IsInFlight => !_pendingMembers.IsEmpty;

        /// <summary>
        /// Whether the client has stopped waiting. The query keeps its place in the window until the members answer.
        /// </summary>
        public bool IsWithdrawn { get; set; }

        public void SendToMembers(View view, Effects effects)
        {
            _reportedLocks.Clear();
            _pendingMembers = view.Nodes;
            _completeUpToKey = null;
            effects.Send(view.Nodes, CreateMessage(view.Id));
        }

        public LockListWanted CreateMessage(ViewId view) => new(view, number, request.After, request.Filter ?? new());

        public bool IsWaitingFor(NodeId node) => _pendingMembers.Contains(node);

        /// <summary>Records one member's answer.</summary>
        /// <returns>True if all members have answered.</returns>
        public bool AddAnswer(NodeId from, IReadOnlyList<LockSeen> locks)
        {
            Invariant.That(_pendingMembers.Contains(from));
            _pendingMembers -= from;
            _reportedLocks.AddRange(locks);

            // A full page may be truncated, so this member's answer is complete only up to its last key.
            if (locks.Count == ListLocks.MaxLocks)
            {
                var lastKey = locks[^1].Key;
                if (_completeUpToKey is null || SortsAfter(_completeUpToKey, lastKey)) _completeUpToKey = lastKey;
            }

            return _pendingMembers.IsEmpty;
        }

        /// <summary>Returns the locks of as many keys as fit in one answer, and whether more keys follow.</summary>
        public (IReadOnlyList<LockSeen> Locks, bool IsMore) BuildResult()
        {
            Invariant.That(!IsInFlight && !IsWithdrawn);
            var locks = new List<LockSeen>();
            // Each group holds the locks of one key.
            foreach (var group in _reportedLocks.GroupBy(each => each.Key)
                .OrderBy(each => each.Key, StringComparer.Ordinal))
            {
                var mayBeIncomplete = _completeUpToKey is not null && SortsAfter(group.Key, _completeUpToKey);
                var exceedsPage = locks.Count + group.Count() > LocksListed.MaxLocks;

                // The first key is always included, even if its locks must be cut off, so that paging makes progress.
                if (locks.Count > 0 && (mayBeIncomplete || exceedsPage))
                    return (locks, true);
                locks.AddRange(group.Take(LocksListed.MaxLocks));
            }

            return (locks, _completeUpToKey is not null);
        }
    }
}
