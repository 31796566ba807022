using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>The locks that clients on this node have or want, by number, by key and by call.</summary>
internal sealed class OwnLockTable
{
    private static readonly Comparer<(string? Key, ulong Number)> KeyOrder =
        Comparer<(string? Key, ulong Number)>.Create(
            static (left, right) =>
            {
                var order = CompareKeys(left.Key, right.Key);
                return order != 0 ? order : left.Number.CompareTo(right.Number);
            });

    private readonly SortedDictionary<ulong, OwnLock> _byNumber = [];
    private readonly SortedDictionary<(ulong Session, ulong Number), OwnLock> _byCall = [];
    private readonly SortedSet<(string? Key, ulong Number)> _byKey = new(KeyOrder);
    private readonly SortedDictionary<string, LockspaceCounters> _countersByLockspace = new(StringComparer.Ordinal);
    private readonly LockspaceCounters _defaultLockspaceCounters = new(name: "");
    private ulong _lastNumber;

    public int Count => _byNumber.Count;

    public IEnumerable<LockspaceCounters> Lockspaces => _countersByLockspace.Values.Prepend(_defaultLockspaceCounters);

    /// <summary>All locks, in the order in which they were requested.</summary>
    public IEnumerable<OwnLock> All => _byNumber.Values;

    /// <summary>
    /// The highest number of a lock that was passed to <see cref="RecordUncleanRelease"/>. It is reported to new
    /// masters as <see cref="LocksBrought.LastSpoilt"/>.
    /// </summary>
    public ulong LastUncleanNumber { get; private set; }

    public OwnLock? Find(ulong number) => _byNumber.GetValueOrDefault(number);

    /// <summary>Returns the lock that a call has acquired or is converting; null if there is none.</summary>
    public OwnLock? Find(ClientCall call) => _byCall.GetValueOrDefault((call.Session, call.Number));

    /// <summary>Returns the lock that an earlier call of the requesting client has acquired, or null.</summary>
    public OwnLock? FindAcquiredBy(ClientRequest request, ulong callNumber) =>
        Find(request.Call with { Number = callNumber }) is { } ownLock
            && ownLock.AcquireRequest.Call.Number == callNumber ? ownLock : null;

    public OwnLock[] FindAll(string key) => [.. EnumerateRange((key, 0), (key, ulong.MaxValue))];

    /// <summary>Returns the locks with a greater key, in key order.</summary>
    public IEnumerable<OwnLock> EnumerateAfter(string key) => EnumerateRange((key, ulong.MaxValue), (null, 0));

    /// <summary>Whether another lock stays within the limits for this node and for one name.</summary>
    public bool HasRoomFor(string key)
    {
        // With so few locks in all, there is no need to count those of the name.
        if (Count < LockLimits.OnName) return true;
        return Count < LockLimits.OnNode
            && _byKey.GetViewBetween((key, 0), (key, ulong.MaxValue)).Count < LockLimits.OnName;
    }

    public OwnLock Add(string key, TakeLock acquireRequest, OwnLock? parent, Instant now)
    {
        Invariant.That(
            Count < LockLimits.OnNode && (parent is null || LockKey.IsDescendant(key, parent.ChildKeyPrefix)));
        _lastNumber++;
        var ownLock =
            new OwnLock(_lastNumber, key, acquireRequest, now) { Counters = parent?.Counters ?? GetOrAddCounters(key) };
        ownLock.SetParent(parent);
        _byNumber.Add(ownLock.Number, ownLock);
        _byKey.Add((key, ownLock.Number));
        BindCall(acquireRequest.Call, ownLock);
        return ownLock;
    }

    public void Remove(OwnLock ownLock)
    {
        var wasRemoved = _byNumber.Remove(ownLock.Number) && _byKey.Remove((ownLock.Key, ownLock.Number));
        Invariant.That(wasRemoved && ownLock is { IsOrphan: true, HasChildren: false });
        ownLock.SetParent(parent: null);
        ownLock.IsRemoved = true;

        // The counters of a named lockspace are removed with its last lock.
        if (ownLock.Counters is { Entries: 1, Name: not "" } counters) _countersByLockspace.Remove(counters.Name);
        ownLock.Counters = null;
    }

    /// <summary>
    /// Records that a lock is ending although its master may not know all that its client has changed.
    /// </summary>
    public void RecordUncleanRelease(OwnLock ownLock)
    {
        Invariant.That(ownLock.Mode is not null);
        LastUncleanNumber = Math.Max(LastUncleanNumber, ownLock.Number);
    }

    /// <summary>Associates an acquiring or converting call with its lock, so that the call finds the lock.</summary>
    public void BindCall(ClientCall call, OwnLock ownLock)
    {
        Invariant.That(ownLock is { IsRemoved: false, IsOrphan: false });
        _byCall.Add((call.Session, call.Number), ownLock);
    }

    public void UnbindCall(ClientCall call)
    {
        var wasBound = _byCall.Remove((call.Session, call.Number));
        Invariant.That(wasBound);
    }

    private LockspaceCounters GetOrAddCounters(string key)
    {
        // The empty prefix stands for the default lockspace.
        if (LockKey.IsDescendant(key, parentPrefix: "")) return _defaultLockspaceCounters;
        var name = LockKey.Split(key).Space;
        if (_countersByLockspace.TryGetValue(name, out var existing)) return existing;
        var counters = new LockspaceCounters(name);
        _countersByLockspace[name] = counters;
        return counters;
    }

    private IEnumerable<OwnLock> EnumerateRange((string?, ulong) first, (string?, ulong) last) =>
        _byKey.GetViewBetween(first, last).Select(each => _byNumber[each.Number]);

    /// <summary>Compares keys ordinally. Null sorts after all keys, and serves as the open end of a range.</summary>
    private static int CompareKeys(string? left, string? right) =>
        left is null || right is null ? string.CompareOrdinal(right, left) : string.CompareOrdinal(left, right);
}
