using System.Text;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Locks;

/// <summary>
/// The state that this node sends to each master of a new view, on request, so that the master can rebuild its table:
/// the locks of local clients, and the values that this node knows as the previous master of a name.
/// </summary>
/// <param name="values">
/// The lock values that this node knows from an earlier view, in which it was their master.
/// </param>
internal sealed class LockHandover(View view, IReadOnlyList<BroughtValue> values)
{
    // By the master's node index; null until that master has asked.
    private readonly HandoverSnapshot?[] _snapshots = new HandoverSnapshot?[view.Nodes.IndexLimit];

    /// <summary>The values that no master has fetched. They are kept for the masters of the next view.</summary>
    public IReadOnlyList<BroughtValue> Left =>
    [
        .. values.Where(value => _snapshots[LockPlace.MasterOf(value.Name, view).Index] is null),
        .. _snapshots.OfType<HandoverSnapshot>().SelectMany(luggage => luggage.Left),
    ];

    /// <summary>Returns the next message for a master, starting at the item with the given index.</summary>
    /// <param name="locks">All locks of clients on this node.</param>
    public LocksBrought Part(NodeId master, int from, OwnLocks locks)
    {
        Invariant.That(view.Contains(master));
        var luggage = _snapshots[master.Index] ?? new HandoverSnapshot(
            [.. locks.All.Where(each => each.Mode is not null && each.Master == master)],
            [.. values.Where(value => LockPlace.MasterOf(value.Name, view) == master)]);
        _snapshots[master.Index] = luggage;
        return luggage.Part(view.Id, from, locks.LastSpoilt);
    }

    /// <summary>
    /// A snapshot of everything for one master, taken at its first request and sent in parts. The master grants nothing
    /// until it has all parts, so the only possible change to a lock meanwhile is its release.
    /// </summary>
    private sealed class HandoverSnapshot(OwnLock[] locks, BroughtValue[] values)
    {
        /// <summary>The size in bytes at which a message is full.</summary>
        private const int Length = 12 << 10;

        /// <summary>The approximate size of a lock in bytes, without its texts.</summary>
        private const int Overhead = 24;

        // The number of items that have been sent. Items are numbered with the locks first, and the values after them.
        private int _sent;

        public IEnumerable<BroughtValue> Left => values.Skip(Math.Max(0, _sent - locks.Length));

        public LocksBrought Part(ViewId view, int from, ulong lastSpoilt)
        {
            var brought = new List<BroughtLock>();
            var known = new List<BroughtValue>();
            var end = locks.Length + values.Length;
            var next = Math.Min(from, end);
            for (var bytes = 0; next < end && bytes < Length && brought.Count + known.Count < LockLimits.Parts; next++)
            {
                if (next >= locks.Length)
                {
                    var value = values[next - locks.Length];
                    known.Add(value);
                    bytes += BytesOf(value.Name, value.Value);
                }
                else if (locks[next] is { IsOver: false, Mode: { } mode } own)
                {
                    var value = own.Witnessed ?? own.Value;
                    brought.Add(new BroughtLock(
                        own.Number, own.Key, mode, own.Token, value, own.Taken.Range, own.Witnessed is not null,
                        (uint)own.Lasting));
                    bytes += BytesOf(own.Key, value);
                }
            }

            _sent = Math.Max(_sent, next);
            Invariant.That(next > from || next == end);
            Invariant.That(brought.Count + known.Count <= LockLimits.Parts);
            return new LocksBrought(view, from, next, next == end, brought, known, lastSpoilt);
        }

        private static int BytesOf(string name, LockValue value) =>
            Overhead + Encoding.UTF8.GetByteCount(name) + value.Content.Bytes.Length;
    }
}
