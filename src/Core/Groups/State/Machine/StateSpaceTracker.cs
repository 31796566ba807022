using System.Text;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Space in the replicated state that only one kind of entry may use.</summary>
internal sealed record StateReserve(string Name, int Bytes);

/// <summary>
/// Accounts for the bytes of the replicated state. Each kind of entry that the cluster needs has a reserve. All other
/// entries, and what exceeds a reserve, share <see cref="StateLimits.Total"/>. So no kind can take the room of another.
/// </summary>
/// <remarks>The sizes are rules of the state machine: to change one needs a new protocol level.</remarks>
internal sealed class StateSpaceTracker(Func<string, StateProcedure?> findOwner)
{
    /// <summary>
    /// The longest text of an election candidate that counts against the reserve. A longer one is treated as data, and
    /// uses shared room.
    /// </summary>
    private const int MaxCandidateText = 1024;

    private static readonly StateReserve ElectionReserve = new("elections/", 2 << 20);
    private static readonly StateReserve LeaseReserve = new("leases/", 1 << 20);

    /// <summary>
    /// The reserves for the cluster's internal entries. Each name is a key prefix, and the first match applies.
    /// </summary>
    private static readonly StateReserve[] ClusterReserves =
    [
        new(ClusterEntry.Prefix + "attributes/", 4 << 20),
        new(ClusterEntry.Prefix + "relayed/", 64 << 10),
        new(ClusterEntry.Prefix + "configuration/", 2 << 20),
        new(ClusterEntry.Prefix + "transactions/", 1 << 20),
        new(ClusterEntry.Decisions, 1 << 20),
        new(ClusterEntry.Prefix, 1 << 20),
    ];

    // By the name of a reserve: the bytes of the entries that belong to it, including those that exceed it.
    private readonly SortedDictionary<string, int> _bytesByReserve = new(StringComparer.Ordinal);
    private int _bytesInReserves;

    /// <summary>About how many bytes all entries take.</summary>
    public int Bytes { get; private set; }

    /// <summary>The bytes that count against <see cref="StateLimits.Total"/> at a protocol level.</summary>
    public int GetSharedBytes(int level) => level < FeatureLevel.StateReserves ? Bytes : Bytes - _bytesInReserves;

    public int GetFreeBytes(StateReserve reserve) =>
        Math.Max(0, reserve.Bytes - _bytesByReserve.GetValueOrDefault(reserve.Name));

    /// <summary>Adds the size of an entry to the totals, or subtracts it.</summary>
    /// <param name="sign">1 for an added entry, -1 for a removed one.</param>
    public void AccountFor(StateEntry entry, int sign)
    {
        var bytes = entry.CountBytes();
        Bytes += sign * bytes;
        if (FindReserve(entry) is not { } reserve) return;

        // An election's entry has one candidate as its holder and the others as waiters. Only candidates with a short
        // text count against the reserve.
        if (ReferenceEquals(reserve, ElectionReserve))
        {
            bytes = CountCandidateBytes(entry.Key, entry.Value)
                + entry.Waiting.Sum(waiter => CountCandidateBytes(key: "", waiter.Value));
        }

        var before = _bytesByReserve.GetValueOrDefault(reserve.Name);
        var after = before + sign * bytes;
        _bytesByReserve[reserve.Name] = after;

        // Bytes beyond the size of the reserve count as shared.
        _bytesInReserves += Math.Min(after, reserve.Bytes) - Math.Min(before, reserve.Bytes);
        Invariant.That(after >= 0 && _bytesInReserves <= Bytes, after, _bytesInReserves, Bytes);
    }

    /// <summary>
    /// Whether the changes fit. Changes that need no more shared room fit even if the state is over its limit.
    /// </summary>
    public bool HasRoomFor(IReadOnlyList<(StateEntry? Before, StateEntry? After)> changes)
    {
        var limit = Math.Max(StateLimits.Total, GetSharedBytes(FeatureLevel.StateReserves));

        // Account for the changes on trial, and then undo that.
        foreach (var (before, after) in changes) Replace(before, after);
        var fits = GetSharedBytes(FeatureLevel.StateReserves) <= limit;
        foreach (var (before, after) in changes) Replace(after, before);
        return fits;
    }

    public void Clear()
    {
        _bytesByReserve.Clear();
        Bytes = 0;
        _bytesInReserves = 0;
    }

    /// <summary>Returns the bytes that a candidate uses of the reserve; zero if its text is too long.</summary>
    private static int CountCandidateBytes(string key, string text)
    {
        var textBytes = Encoding.UTF8.GetByteCount(text);
        return textBytes <= MaxCandidateText ? StateLimits.Overhead + Encoding.UTF8.GetByteCount(key) + textBytes : 0;
    }

    private void Replace(StateEntry? before, StateEntry? after)
    {
        if (before is not null) AccountFor(before, sign: -1);
        if (after is not null) AccountFor(after, sign: 1);
    }

    /// <summary>Returns the reserve that the entry counts against; null if the entry uses shared room.</summary>
    private StateReserve? FindReserve(StateEntry entry)
    {
        if (findOwner(entry.Key) is { } owner) return owner.GetReserve(entry.Key);

        // Any client may write under "elections/" and "leases/", so only entries of the expected form get a reserve.
        // An election's entry is held exclusively. A lease's entry has an empty value and no holder.
        if (entry.IsExclusive && HasKeyPrefixOf(ElectionReserve)) return ElectionReserve;
        if (entry is { Value: "", Holder: null } && HasKeyPrefixOf(LeaseReserve)) return LeaseReserve;
        var isInternalEntry = ClusterEntry.IsMeant(entry.Key);
        if (!isInternalEntry) return null;
        foreach (var reserve in ClusterReserves)
            if (HasKeyPrefixOf(reserve))
                return reserve;
        return null;

        bool HasKeyPrefixOf(StateReserve reserve) => entry.Key.StartsWith(reserve.Name, StringComparison.Ordinal);
    }
}
