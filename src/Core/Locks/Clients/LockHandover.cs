using System.Text;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// Hands this node's locks over to the masters of a new view. A master is the member that grants the locks of a name,
/// and it rebuilds its table by asking every member. The answer has the granted locks of this node's clients, and the
/// values (the data stored with each name) of the names that this node mastered before.
/// </summary>
/// <param name="inheritedValues">
/// The lock values that this node knows from an earlier view, in which it was their master.
/// </param>
internal sealed class LockHandover(View view, IReadOnlyList<BroughtValue> inheritedValues)
{
    // By the master's node index; null until that master has asked.
    private readonly HandoverSnapshot?[] _snapshots = new HandoverSnapshot?[view.Nodes.IndexLimit];

    /// <summary>
    /// The values that no master has fetched: all values for a master that never asked, and the unsent rest for a
    /// master that did. They are kept for the masters of the next view.
    /// </summary>
    public IReadOnlyList<BroughtValue> UnfetchedValues =>
    [
        .. inheritedValues.Where(value => _snapshots[LockMasterSelector.MasterOf(value.Name, view).Index] is null),
        .. _snapshots.OfType<HandoverSnapshot>().SelectMany(snapshot => snapshot.UnfetchedValues),
    ];

    /// <summary>Returns the next message for a master, starting at the item with the given index.</summary>
    /// <param name="locks">All locks of clients on this node.</param>
    public LocksBrought CreatePart(NodeId master, int startIndex, OwnLockTable locks)
    {
        Invariant.That(view.Contains(master));
        var snapshot = _snapshots[master.Index] ?? new HandoverSnapshot(
            [.. locks.All.Where(ownLock => ownLock.Mode is not null && ownLock.Master == master)],
            [.. inheritedValues.Where(value => LockMasterSelector.MasterOf(value.Name, view) == master)]);
        _snapshots[master.Index] = snapshot;
        return snapshot.CreatePart(view.Id, startIndex, locks.LastUncleanNumber);
    }

    /// <summary>
    /// A snapshot of everything for one master, taken at its first request and sent in parts. The master grants nothing
    /// until it has all parts, so the only possible change to a lock meanwhile is its release.
    /// </summary>
    private sealed class HandoverSnapshot(OwnLock[] locks, BroughtValue[] inheritedValues)
    {
        /// <summary>The size in bytes at which a message is full.</summary>
        private const int TargetMessageBytes = 12 << 10;

        /// <summary>The approximate size of a lock in bytes, without its texts.</summary>
        private const int LockOverheadBytes = 24;

        // The number of items that have been sent. Items are numbered with the locks first, and the values after them.
        private int _sentItemCount;

        public IEnumerable<BroughtValue> UnfetchedValues =>
            inheritedValues.Skip(Math.Max(0, _sentItemCount - locks.Length));

        public LocksBrought CreatePart(ViewId view, int startIndex, ulong lastUncleanLockNumber)
        {
            var partLocks = new List<BroughtLock>();
            var partValues = new List<BroughtValue>();
            var itemCount = locks.Length + inheritedValues.Length;
            var nextIndex = Math.Min(startIndex, itemCount);
            var bytes = 0;
            bool HasRoom() => bytes < TargetMessageBytes && partLocks.Count + partValues.Count < LockLimits.Parts;

            // An index below locks.Length is a lock, which is skipped if it has been released since the snapshot.
            for (; nextIndex < itemCount && HasRoom(); nextIndex++)
            {
                if (nextIndex >= locks.Length)
                {
                    var value = inheritedValues[nextIndex - locks.Length];
                    partValues.Add(value);
                    bytes += EstimateBytes(value.Name, value.Value);
                }
                else if (locks[nextIndex] is { IsRemoved: false, Mode: { } mode } ownLock)
                {
                    // A holder may serve as a witness: it keeps a copy of the newest value, in case its master is
                    // lost. Such a lock reports that copy instead of the value that it was granted with.
                    var value = ownLock.WitnessedValue ?? ownLock.Value;
                    partLocks.Add(new BroughtLock(
                        ownLock.Number, ownLock.Key, mode, ownLock.Token, value, ownLock.AcquireRequest.Range,
                        ownLock.WitnessedValue is not null,
                        (uint)ownLock.LifetimeFlags));
                    bytes += EstimateBytes(ownLock.Key, value);
                }
            }

            _sentItemCount = Math.Max(_sentItemCount, nextIndex);
            Invariant.That(nextIndex > startIndex || nextIndex == itemCount);
            Invariant.That(partLocks.Count + partValues.Count <= LockLimits.Parts);
            var isLast = nextIndex == itemCount;
            return new LocksBrought(view, startIndex, nextIndex, isLast, partLocks, partValues, lastUncleanLockNumber);
        }

        private static int EstimateBytes(string name, LockValue value) =>
            LockOverheadBytes + Encoding.UTF8.GetByteCount(name) + value.Content.Bytes.Length;
    }
}
