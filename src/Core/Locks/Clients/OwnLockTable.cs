using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>
/// The locks that clients on this node hold or wait for. A lock can be found by its number, which is unique within this
/// incarnation, by its key (its full name, see <see cref="LockKey"/>), or by the client call that acquires or converts
/// it. The table also keeps the statistics of each lockspace, that is, of each separate namespace of locks.
/// </summary>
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

    // Several locks can have the same key, so each entry also has the lock's number. The locks of one key thus form the
    // range from (key, 0) to (key, ulong.MaxValue). No entry has a null key; null is only used as the end of a range.
    private readonly SortedSet<(string? Key, ulong Number)> _byKey = new(KeyOrder);
    private readonly SortedDictionary<string, LockspaceCounters> _countersByLockspace = new(StringComparer.Ordinal);
    private readonly LockspaceCounters _defaultLockspaceCounters = new(name: "");
    private ulong _lastNumber;

    public int Count => _byNumber.Count;

    public IEnumerable<LockspaceCounters> Lockspaces => _countersByLockspace.Values.Prepend(_defaultLockspaceCounters);

    /// <summary>All locks, in the order in which they were requested.</summary>
    public IEnumerable<OwnLock> All => _byNumber.Values;

    /// <summary>
    /// The highest number of a lock that was passed to <see cref="RecordUncleanRelease"/>; zero if there was none. This
    /// node reports it to new masters as <see cref="LocksBrought.LastSpoilt"/>. A new master concludes that any ended
    /// lock with a higher number was released cleanly.
    /// </summary>
    public ulong LastUncleanNumber { get; private set; }

    public OwnLock? Find(ulong number) => _byNumber.GetValueOrDefault(number);

    /// <summary>Returns the lock that a call has acquired or is converting; null if there is none.</summary>
    public OwnLock? Find(ClientCall call) => _byCall.GetValueOrDefault((call.Session, call.Number));

    /// <summary>
    /// Returns the lock that an earlier call of the requesting client has acquired, or null. A call that only converts
    /// a lock does not count, although it is bound to that lock too.
    /// </summary>
    public OwnLock? FindAcquiredBy(ClientRequest request, ulong callNumber)
    {
        var ownLock = Find(request.Call with { Number = callNumber });
        if (ownLock is null) return null;
        return ownLock.AcquireRequest.Call.Number == callNumber ? ownLock : null;
    }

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

        // A child lock is in the same lockspace as its parent.
        var counters = parent?.Counters ?? GetOrAddCounters(key);
        var ownLock = new OwnLock(_lastNumber, key, acquireRequest, now) { Counters = counters };
        ownLock.SetParent(parent);
        _byNumber.Add(ownLock.Number, ownLock);
        _byKey.Add((key, ownLock.Number));
        BindCall(acquireRequest.Call, ownLock);
        return ownLock;
    }

    /// <summary>Removes a lock that has no children, and that no client holds any more (an orphan).</summary>
    public void Remove(OwnLock ownLock)
    {
        var wasRemoved = _byNumber.Remove(ownLock.Number) && _byKey.Remove((ownLock.Key, ownLock.Number));
        Invariant.That(wasRemoved && ownLock is { IsOrphan: true, HasChildren: false });
        ownLock.SetParent(parent: null);
        ownLock.IsRemoved = true;

        // The counters of a named lockspace are removed with its last lock. Entries is the lockspace's number of locks.
        // It still includes this lock, because only the setter of Counters, below, subtracts the lock.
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
        // A key of the default lockspace has no lockspace prefix.
        var isInDefaultLockspace = LockKey.IsDescendant(key, parentPrefix: "");
        if (isInDefaultLockspace) return _defaultLockspaceCounters;
        var name = LockKey.Split(key).Space;
        if (_countersByLockspace.TryGetValue(name, out var existing)) return existing;
        var counters = new LockspaceCounters(name);
        _countersByLockspace[name] = counters;
        return counters;
    }

    private IEnumerable<OwnLock> EnumerateRange((string?, ulong) first, (string?, ulong) last) =>
        _byKey.GetViewBetween(first, last).Select(each => _byNumber[each.Number]);

    /// <summary>Compares keys ordinally. Null sorts after all keys, and serves as the open end of a range.</summary>
    private static int CompareKeys(string? left, string? right)
    {
        // CompareOrdinal sorts null first, so swap the arguments to sort it last.
        if (left is null || right is null) return string.CompareOrdinal(right, left);
        return string.CompareOrdinal(left, right);
    }
}
