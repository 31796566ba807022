using System.Buffers.Binary;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the lock manager from the clients' point of view, using only the grants that they received and what they did
/// with them. No two clients may hold conflicting locks, the fencing tokens of writers must grow, and a lock value that
/// is not marked stale must be that of the last writer.
/// </summary>
/// <remarks>
/// <para>
/// A lock can carry a value, which its sole writer sets. The clients write growing numbers, so a higher value is a
/// newer one. In all methods, <c>name</c> is the name of the lock, and <c>program</c> identifies the client.
/// </para>
/// Two exemptions apply. Under <c>frozen-node</c>, a client on a frozen node may not know yet that it has lost its
/// lock, so its conflicts and outdated grants are excused. Under <c>unfenced-pair</c>, violations in a two-node cluster
/// without fencing are excused.
/// </remarks>
public sealed class LockLedger(ClusterConfiguration cluster)
{
    private readonly Dictionary<string, LockState> _locks = [];

    // The names of the locks that have conflicting holders, exempted for now because one holder is on a frozen node.
    private readonly SortedSet<string> _locksToRecheck = new(StringComparer.Ordinal);

    /// <summary>Whether a node counts as frozen, so that its clients may learn late that they lost a lock.</summary>
    public Predicate<NodeId> MayRevokeLate { get; init; } = _ => false;

    /// <summary>Requests the exemption <c>frozen-node</c>, which is granted unless the scenario refuses it.</summary>
    internal Func<bool> TryExemptFrozenNode { get; init; } = () => true;

    /// <summary>Requests the exemption <c>unfenced-pair</c>, which is granted if it applies.</summary>
    internal Func<bool> TryExemptUnfencedPair { get; init; } = () => false;

    /// <summary>A sentence about the first violation, or null.</summary>
    public string? Offence { get; private set; }

    internal bool IsUsed => _locks.Count > 0;

    /// <summary>Encodes a number as a lock value. The bits are inverted so that the value is not valid text.</summary>
    public static Payload ValueOf(long number)
    {
        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, ~number);
        return new Payload(bytes);
    }

    /// <summary>Records and checks the grant of a new lock, or of a conversion to another mode.</summary>
    /// <param name="program">An object that identifies the client.</param>
    /// <remarks><paramref name="told"/> is the grant that the client received: its mode, token and value.</remarks>
    public void Granted(string name, object program, NodeId node, LockTold told, LockRange? range = null)
    {
        var state = GetOrAddLock(name);
        var holder = RecordHolder(name, program, node, told.Mode, range);
        // If all other holders are on frozen nodes, they may have lost the lock already, and the value with it.
        var areAllOthersFrozen = state.Holders.TrueForAll(each => each == holder || MayRevokeLate(each.Node));
        state.MayHaveLostValue |= areAllOthersFrozen && state.Holders.Count > 1;
        // Writers of other ranges hold other tokens at the same time, and range locks have no value.
        if (range is not null) return;

        // The value can be checked only if the holder's mode excludes writers. Otherwise it may have changed by the
        // time the client receives it.
        var excludesWriters = holder.Rights.ConflictsWith(LockRights.ForMode(LockMode.ProtectedWrite));
        var isValueReliable = !told.Value.IsStale && excludesWriters;
        var hasOldToken = holder.Rights.IsSoleWriter && told.Token <= state.LastToken;
        if (MayRevokeLate(node))
        {
            // A frozen node may deliver an old grant, so its token and value are not recorded.
            var isOld = hasOldToken || (isValueReliable && !state.AllowsRead(DecodeValue(told.Value.Content)));
            if (isOld && !TryExemptFrozenNode())
                Blame($"a client on {GetNodeName(holder)} gets '{name}' with an old token or value");
            return;
        }

        // The node is not frozen, so check and record first the token, and then the value.
        if (hasOldToken && !TryExemptUnfencedPair())
            Blame($"a client on {GetNodeName(holder)} gets '{name}' with token {told.Token} after {state.LastToken}");
        if (holder.Rights.IsSoleWriter) state.LastToken = told.Token;
        if (!isValueReliable) return;
        var value = DecodeValue(told.Value.Content);
        if (!state.TryAcceptValue(value) && !TryExemptUnfencedPair())
            Blame($"a client on {GetNodeName(holder)} reads {value} in '{name}', where {state.Value} was left"
                + (state.IsValueInvalidated ? " before a writer ended without a word" : ""));
    }

    /// <summary>Records that a conversion failed, so that the client keeps its lock in the previous mode.</summary>
    public void Kept(string name, object program, NodeId node, LockMode mode, LockRange? range) =>
        RecordHolder(name, program, node, mode, range);

    /// <summary>
    /// Records that a client requests another mode, optionally writing a value. Meanwhile it has only the rights that
    /// both modes share.
    /// </summary>
    public void Converts(string name, object program, LockMode mode, long? value)
    {
        var state = GetOrAddLock(name);
        var index = state.Holders.FindIndex(each => each.Client == program);
        state.Holders[index] = state.Holders[index] with
        {
            Rights = state.Holders[index].Rights & LockRights.ForMode(mode), PendingValue = value,
        };
        if (value is { } unconfirmed) state.UnconfirmedValues.Add(unconfirmed);
    }

    /// <summary>Records that a client received confirmation that its value is now visible to others.</summary>
    /// <remarks>A writer on a frozen node may have lost the lock already, so its value stays unconfirmed.</remarks>
    public void Wrote(string name, long value)
    {
        var state = GetOrAddLock(name);
        var isWriterFrozen = state.Holders.Exists(each => each.PendingValue == value && MayRevokeLate(each.Node));
        if (!isWriterFrozen) state.Write(value);
    }

    /// <summary>Records that a client no longer holds the lock.</summary>
    /// <param name="isClean">True if the client did not die, and the lock value reflects all its changes.</param>
    public void Ended(string name, object program, bool isClean)
    {
        var state = GetOrAddLock(name);
        if (state.Holders.Find(each => each.Client == program) is not { } holder) return;
        state.Holders.Remove(holder);

        // A holder that ends uncleanly in the middle of a write leaves a value that must not be served as valid.
        var endedUncleanlyOnWholeLock = !isClean && holder.Range is null && !MayRevokeLate(holder.Node);

        // A pending value counts as unfinished only if it is newer than the stored one. Otherwise it has taken effect:
        // another client has read it before its writer received the confirmation.
        var mayHaveUnfinishedWrite = holder.Rights.IsSoleWriter || holder.PendingValue > state.Value;
        state.IsValueInvalidated |= endedUncleanlyOnWholeLock && mayHaveUnfinishedWrite;

        // The value lives only while somebody holds the lock, and holders on frozen nodes may have lost it.
        state.MayHaveLostValue |= state.Holders.TrueForAll(each => MayRevokeLate(each.Node));
    }

    /// <summary>Records a violation of the locking rules. Only the first is kept.</summary>
    public void Blame(string offence) => Offence ??= offence;

    /// <summary>
    /// Returns the first violation, or null. Rechecks contested locks first, to catch a node that has resumed without
    /// revoking a lock.
    /// </summary>
    internal string? FindViolation()
    {
        if (_locksToRecheck.Count == 0) return Offence;
        var names = _locksToRecheck.ToArray();
        _locksToRecheck.Clear();
        foreach (var name in names)
        foreach (var holder in _locks[name].Holders)
            CheckConflicts(name, holder);
        return Offence;
    }

    private void CheckConflicts(string name, LockHolder holder)
    {
        foreach (var otherHolder in _locks[name].Holders)
        {
            var isConflict = otherHolder != holder
                && otherHolder.Rights.ConflictsWith(holder.Rights)
                && Overlap(otherHolder.Range, holder.Range);
            if (!isConflict) continue;
            var isAnyFrozen =
                otherHolder.Node != holder.Node && (MayRevokeLate(otherHolder.Node) || MayRevokeLate(holder.Node));
            if (isAnyFrozen && TryExemptFrozenNode())
                _locksToRecheck.Add(name);
            else if (!TryExemptUnfencedPair())
                Blame($"clients on {GetNodeName(otherHolder)} and {GetNodeName(holder)} have '{name}' at once, "
                    + "and exclude each other");
        }
    }

    private LockHolder RecordHolder(string name, object client, NodeId node, LockMode mode, LockRange? range)
    {
        var state = GetOrAddLock(name);
        var holder = new LockHolder(client, node, LockRights.ForMode(mode), range);
        state.Holders.RemoveAll(each => each.Client == client);
        CheckConflicts(name, holder);
        state.Holders.Add(holder);
        return holder;
    }

    /// <summary>Reverses <see cref="ValueOf"/>. A lock without a value gives zero.</summary>
    private static long DecodeValue(Payload value) =>
        value == default ? 0 : ~BinaryPrimitives.ReadInt64BigEndian(value.Bytes.Span);

    // A null range is the whole lock.
    private static bool Overlap(LockRange? left, LockRange? right) =>
        left is null || right is null || Math.Max(left.First, right.First) <= Math.Min(left.Last, right.Last);

    private string GetNodeName(LockHolder holder) => cluster.NameOf(holder.Node);

    private LockState GetOrAddLock(string name)
    {
        if (_locks.TryGetValue(name, out var state)) return state;
        state = new LockState();
        _locks.Add(name, state);
        return state;
    }

    /// <summary>A client that holds a lock.</summary>
    /// <param name="PendingValue">A value that the client has sent and that is not confirmed yet.</param>
    private sealed record LockHolder(
        object Client, NodeId Node, LockRights Rights, LockRange? Range, long? PendingValue = null);

    /// <summary>The holders, last token and value of the lock with one name.</summary>
    private sealed class LockState
    {
        public List<LockHolder> Holders { get; } = [];

        public ulong LastToken { get; set; }

        /// <summary>The last value that is known to be stored, or zero for none.</summary>
        public long Value { get; private set; }

        /// <summary>Unconfirmed values, which may have been stored or lost.</summary>
        public HashSet<long> UnconfirmedValues { get; } = [];

        /// <summary>Whether a writer has ended uncleanly since the last write.</summary>
        public bool IsValueInvalidated { get; set; }

        /// <summary>Whether no client held the lock at some moment, so that its value may be gone.</summary>
        public bool MayHaveLostValue { get; set; } = true;

        public void Write(long value)
        {
            if (value < Value) return; // The confirmation arrived after the next writer had written.
            Value = value;
            IsValueInvalidated = false;
            MayHaveLostValue = false;
            UnconfirmedValues.RemoveWhere(unconfirmed => unconfirmed <= value);
        }

        /// <summary>Returns whether a client may read that value as the latest one.</summary>
        public bool AllowsRead(long value) =>
            (value == Value && !IsValueInvalidated) || UnconfirmedValues.Contains(value)
                || (value == 0 && MayHaveLostValue);

        /// <summary>Like <c>AllowsRead</c>, but also records an allowed value as the latest one.</summary>
        public bool TryAcceptValue(long value)
        {
            if (value == Value && !IsValueInvalidated) return true;
            if (!AllowsRead(value)) return false;
            // Reset the value first, because Write ignores one that is lower than the current one.
            Value = 0;
            Write(value);
            return true;
        }
    }
}
