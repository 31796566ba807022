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
internal sealed class StateRoom(Func<string, StateProcedure?> ownerOf)
{
    /// <summary>
    /// The longest text of an election candidate that counts against the reserve. A longer one is treated as data, and
    /// uses shared room.
    /// </summary>
    private const int MaxCandidateText = 1024;

    private static readonly StateReserve Elections = new("elections/", 2 << 20);
    private static readonly StateReserve Leases = new("leases/", 1 << 20);

    /// <summary>
    /// The reserves for the cluster's internal entries. Each name is a key prefix, and the first match applies.
    /// </summary>
    private static readonly StateReserve[] OfCluster =
    [
        new(ClusterEntry.Prefix + "attributes/", 4 << 20),
        new(ClusterEntry.Prefix + "relayed/", 64 << 10),
        new(ClusterEntry.Prefix + "configuration/", 2 << 20),
        new(ClusterEntry.Prefix + "transactions/", 1 << 20),
        new(ClusterEntry.Decisions, 1 << 20),
        new(ClusterEntry.Prefix, 1 << 20),
    ];

    // By the name of a reserve: the bytes of the entries that belong to it, including those that exceed it.
    private readonly SortedDictionary<string, int> _used = new(StringComparer.Ordinal);
    private int _reserved;

    /// <summary>About how many bytes all entries take.</summary>
    public int Bytes { get; private set; }

    /// <summary>The bytes that count against <see cref="StateLimits.Total"/> at a protocol level.</summary>
    public int SharedAt(int level) => level < FeatureLevel.StateReserves ? Bytes : Bytes - _reserved;

    public int LeftIn(StateReserve reserve) => Math.Max(0, reserve.Bytes - _used.GetValueOrDefault(reserve.Name));

    /// <summary>Adds the size of an entry to the totals, or subtracts it.</summary>
    /// <param name="sign">1 for an added entry, -1 for a removed one.</param>
    public void Count(StateEntry entry, int sign)
    {
        var bytes = entry.CountBytes();
        Bytes += sign * bytes;
        if (ReserveOf(entry) is not { } reserve) return;
        if (ReferenceEquals(reserve, Elections))
        {
            bytes = CountCandidate(entry.Key, entry.Value)
                + entry.Waiting.Sum(each => CountCandidate(key: "", each.Value));
        }

        var before = _used.GetValueOrDefault(reserve.Name);
        var after = before + sign * bytes;
        _used[reserve.Name] = after;

        // Bytes beyond the size of the reserve count as shared.
        _reserved += Math.Min(after, reserve.Bytes) - Math.Min(before, reserve.Bytes);
        Invariant.That(after >= 0 && _reserved <= Bytes, after, _reserved, Bytes);
    }

    /// <summary>
    /// Whether the changes fit. Changes that need no more shared room fit even if the state is over its limit.
    /// </summary>
    public bool Fits(IReadOnlyList<(StateEntry? Before, StateEntry? After)> changes)
    {
        var limit = Math.Max(StateLimits.Total, SharedAt(FeatureLevel.StateReserves));

        // Account for the changes on trial, and then undo that.
        foreach (var (before, after) in changes) Replace(before, after);
        var fits = SharedAt(FeatureLevel.StateReserves) <= limit;
        foreach (var (before, after) in changes) Replace(after, before);
        return fits;
    }

    public void Clear()
    {
        _used.Clear();
        Bytes = 0;
        _reserved = 0;
    }

    private static int CountCandidate(string key, string text)
    {
        var textBytes = Encoding.UTF8.GetByteCount(text);
        return textBytes <= MaxCandidateText ? StateLimits.Overhead + Encoding.UTF8.GetByteCount(key) + textBytes : 0;
    }

    private void Replace(StateEntry? before, StateEntry? after)
    {
        if (before is not null) Count(before, sign: -1);
        if (after is not null) Count(after, sign: 1);
    }

    private StateReserve? ReserveOf(StateEntry entry)
    {
        if (ownerOf(entry.Key) is { } owner) return owner.ReserveOf(entry.Key);
        // Every client may write under these two prefixes, so only entries of the right form count.
        if (entry.IsExclusive && IsUnder(Elections)) return Elections;
        if (entry is { Value: "", Holder: null } && IsUnder(Leases)) return Leases;
        if (!ClusterEntry.IsMeant(entry.Key)) return null;
        foreach (var reserve in OfCluster)
            if (IsUnder(reserve))
                return reserve;
        return null;

        bool IsUnder(StateReserve reserve) => entry.Key.StartsWith(reserve.Name, StringComparison.Ordinal);
    }
}
