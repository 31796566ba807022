using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>The locks that clients on this node have or want, by number, by key and by call.</summary>
internal sealed class OwnLocks
{
    private static readonly Comparer<(string? Key, ulong Number)> ByKey = Comparer<(string? Key, ulong Number)>.Create(
        static (left, right) =>
        {
            var order = Compare(left.Key, right.Key);
            return order != 0 ? order : left.Number.CompareTo(right.Number);
        });

    private readonly SortedDictionary<ulong, OwnLock> _locks = [];
    private readonly SortedDictionary<(ulong Session, ulong Number), OwnLock> _byCall = [];
    private readonly SortedSet<(string? Key, ulong Number)> _byKey = new(ByKey);
    private readonly SortedDictionary<string, LockspaceTally> _spaces = new(StringComparer.Ordinal);
    private readonly LockspaceTally _defaultSpace = new(name: "");
    private ulong _last;

    public int Count => _locks.Count;

    public IEnumerable<LockspaceTally> Spaces => _spaces.Values.Prepend(_defaultSpace);

    /// <summary>All locks, in the order in which they were requested.</summary>
    public IEnumerable<OwnLock> All => _locks.Values;

    /// <summary>
    /// The highest number of a lock that was passed to <see cref="Spoil"/>. It is reported to new masters as
    /// <see cref="LocksBrought.LastSpoilt"/>.
    /// </summary>
    public ulong LastSpoilt { get; private set; }

    public OwnLock? Find(ulong number) => _locks.GetValueOrDefault(number);

    /// <summary>Returns the lock that a call has acquired or is converting; null if there is none.</summary>
    public OwnLock? Find(ClientCall call) => _byCall.GetValueOrDefault((call.Session, call.Number));

    /// <summary>Returns the lock that an earlier call of the requesting client has acquired, or null.</summary>
    public OwnLock? TakenBy(ClientRequest asked, ulong call) =>
        Find(asked.Call with { Number = call }) is { } own && own.Taken.Call.Number == call ? own : null;

    public OwnLock[] Of(string key) => [.. Between((key, 0), (key, ulong.MaxValue))];

    /// <summary>Returns the locks with a greater key, in key order.</summary>
    public IEnumerable<OwnLock> After(string key) => Between((key, ulong.MaxValue), (null, 0));

    /// <summary>Whether another lock stays within the limits for this node and for one name.</summary>
    public bool HasRoomFor(string key)
    {
        // With so few locks in all, there is no need to count those of the name.
        if (Count < LockLimits.OnName) return true;
        return Count < LockLimits.OnNode
            && _byKey.GetViewBetween((key, 0), (key, ulong.MaxValue)).Count < LockLimits.OnName;
    }

    public OwnLock Add(string key, TakeLock taken, OwnLock? parent, Instant now)
    {
        Invariant.That(Count < LockLimits.OnNode && (parent is null || LockKey.IsBelow(key, parent.Stem)));
        _last++;
        var own = new OwnLock(_last, key, taken, now) { Tally = parent?.Tally ?? TallyOf(key) };
        own.MoveBelow(parent);
        _locks.Add(own.Number, own);
        _byKey.Add((key, own.Number));
        Bind(taken.Call, own);
        return own;
    }

    public void Remove(OwnLock own)
    {
        var wasRemoved = _locks.Remove(own.Number) && _byKey.Remove((own.Key, own.Number));
        Invariant.That(wasRemoved && own is { IsOrphan: true, HasChildren: false });
        own.MoveBelow(parent: null);
        own.IsOver = true;

        // The counters of a named lockspace are removed with its last lock.
        if (own.Tally is { Entries: 1, Name: not "" } last) _spaces.Remove(last.Name);
        own.Tally = null;
    }

    /// <summary>
    /// Records that a lock is ending although its master may not know all that its client has changed.
    /// </summary>
    public void Spoil(OwnLock own)
    {
        Invariant.That(own.Mode is not null);
        LastSpoilt = Math.Max(LastSpoilt, own.Number);
    }

    /// <summary>Associates an acquiring or converting call with its lock, so that the call finds the lock.</summary>
    public void Bind(ClientCall call, OwnLock own)
    {
        Invariant.That(own is { IsOver: false, IsOrphan: false });
        _byCall.Add((call.Session, call.Number), own);
    }

    public void Unbind(ClientCall call)
    {
        var isBound = _byCall.Remove((call.Session, call.Number));
        Invariant.That(isBound);
    }

    private LockspaceTally TallyOf(string key)
    {
        // The empty prefix stands for the default lockspace.
        if (LockKey.IsBelow(key, stem: "")) return _defaultSpace;
        var name = LockKey.Split(key).Space;
        if (_spaces.TryGetValue(name, out var known)) return known;
        var tally = new LockspaceTally(name);
        _spaces[name] = tally;
        return tally;
    }

    private IEnumerable<OwnLock> Between((string?, ulong) first, (string?, ulong) last) =>
        _byKey.GetViewBetween(first, last).Select(each => _locks[each.Number]);

    /// <summary>Compares keys ordinally. Null sorts after all keys, and serves as the open end of a range.</summary>
    private static int Compare(string? left, string? right) =>
        left is null || right is null ? string.CompareOrdinal(right, left) : string.CompareOrdinal(left, right);
}
