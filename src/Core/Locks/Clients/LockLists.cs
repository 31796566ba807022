using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Answers requests to list the locks of the whole cluster. Each member is asked for the locks of its own clients, so
/// the answer needs neither a master nor quorum.
/// </summary>
internal sealed class LockLists
{
    /// <summary>
    /// The size of the window: only this many of the oldest queries are sent to the members at a time, because a link
    /// that overflows ends the view.
    /// </summary>
    private const int Window = 16;

    private readonly SortedDictionary<ulong, Question> _open = [];
    private View? _view;
    private ulong _last;

    /// <summary>Opens a query for a client's request, and sends it to the members if the window has room.</summary>
    public void Begin(ListLocks asked, Effects effects)
    {
        _last++;
        var question = new Question(_last, asked);
        _open.Add(_last, question);
        if (_view is not null && _open.Count <= Window) question.Ask(_view, effects);
    }

    /// <summary>Restarts the open queries in a new view, whose members and locks may differ.</summary>
    public void Begin(View view, Effects effects)
    {
        Invariant.That(view.Id != _view?.Id);
        _view = view;
        if (_open.Count == 0) return;
        foreach (var question in _open.Values.Take(Window)) question.Ask(view, effects);
    }

    /// <summary>
    /// Answers the open queries with this node's locks alone, because the other members may have no lock manager.
    /// </summary>
    public void AnswerTooEarly(LockReport report, Instant now, Effects effects)
    {
        Invariant.That(_view is null);
        foreach (var question in _open.Values)
        {
            var locks = report.Select(question.In(ViewId.None), now);
            var isMore = locks.Count == ListLocks.MaxLocks;
            effects.Answer(question.Asked.Call, new LocksListed(locks, isMore, AwaitedNodes: [], IsTooEarly: true));
        }

        _open.Clear();
    }

    /// <summary>Drops the query of a call that has ended, or marks it as withdrawn if it was already sent.</summary>
    public void End(ClientCall call)
    {
        foreach (var (number, question) in _open)
        {
            if (question.Asked.Call != call) continue;
            if (question.IsUnderWay) question.IsWithdrawn = true;
            else _open.Remove(number);
            return;
        }
    }

    /// <summary>Records one member's locks, and answers the client once all members have reported.</summary>
    /// <param name="awaited">The nodes that must be known to be off before a lock is granted.</param>
    public void OnAnswer(NodeId from, LockListTold response, IReadOnlyList<string> awaited, Effects effects)
    {
        Invariant.That(response.Number <= _last);
        if (!_open.TryGetValue(response.Number, out var question)) return;
        var isComplete = question.Add(from, response.Locks);
        if (!isComplete) return;
        Invariant.That(response.View == _view?.Id);
        _open.Remove(response.Number);

        // Another query has moved into the window.
        if (_view is not null) _open.Values.ElementAtOrDefault(Window - 1)?.Ask(_view, effects);
        if (question.IsWithdrawn) return;
        var (locks, isMore) = question.Result();
        effects.Answer(question.Asked.Call, new LocksListed(locks, isMore, awaited));
    }

    /// <summary>Whether a member's answer is plausible: its query is closed, or still waits for that member.</summary>
    public bool Expects(NodeId from, LockListTold response) =>
        response.Number <= _last && (!_open.TryGetValue(response.Number, out var question) || question.Awaits(from));

    private static bool IsAfter(string name, string other) => string.CompareOrdinal(name, other) > 0;

    /// <summary>One client's request to list locks, with the members' answers so far.</summary>
    private sealed class Question(ulong number, ListLocks asked)
    {
        private readonly List<LockSeen> _found = [];
        private NodeSet _missing;

        // The last name up to which every member's answer is complete; null if no answer was truncated.
        private string? _upTo;

        public ListLocks Asked => asked;

        public bool IsUnderWay => !_missing.IsEmpty;

        /// <summary>
        /// Whether the client has stopped waiting. The query keeps its place in the window until the members answer.
        /// </summary>
        public bool IsWithdrawn { get; set; }

        public void Ask(View view, Effects effects)
        {
            _found.Clear();
            _missing = view.Nodes;
            _upTo = null;
            effects.Send(view.Nodes, In(view.Id));
        }

        public LockListWanted In(ViewId view) => new(view, number, asked.After, asked.Filter ?? new());

        public bool Awaits(NodeId node) => _missing.Contains(node);

        /// <summary>Records one member's answer.</summary>
        /// <returns>True if all members have answered.</returns>
        public bool Add(NodeId from, IReadOnlyList<LockSeen> locks)
        {
            Invariant.That(_missing.Contains(from));
            _missing -= from;
            _found.AddRange(locks);
            if (locks.Count == ListLocks.MaxLocks && (_upTo is null || IsAfter(_upTo, locks[^1].Key)))
                _upTo = locks[^1].Key;
            return _missing.IsEmpty;
        }

        /// <summary>Returns as many names as fit in one answer, each with all its reported locks.</summary>
        public (IReadOnlyList<LockSeen> Locks, bool IsMore) Result()
        {
            Invariant.That(!IsUnderWay && !IsWithdrawn);
            var locks = new List<LockSeen>();
            // Each group holds the locks of one name.
            foreach (var name in _found.GroupBy(each => each.Key).OrderBy(each => each.Key, StringComparer.Ordinal))
            {
                var isBeyond = _upTo is not null && IsAfter(name.Key, _upTo);
                if (locks.Count > 0 && (isBeyond || locks.Count + name.Count() > LocksListed.MaxLocks))
                    return (locks, true);
                locks.AddRange(name.Take(LocksListed.MaxLocks));
            }

            return (locks, _upTo is not null);
        }
    }
}
