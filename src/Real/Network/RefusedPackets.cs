using System.Diagnostics;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Counts the packets that were dropped for one reason and that claim to come from one node.</summary>
/// <param name="Sender">The node that they claim to be from; null where they name none of this cluster.</param>
internal sealed record PacketRefusal(FrameFault Fault, NodeId? Sender, long Count);

/// <summary>
/// Tracks dropped packets, from which an administrator learns that a node has a different key, or that another cluster
/// uses these addresses. Each combination of fault and sender is reported at once and then at most once a minute, so
/// that a flood cannot fill the log.
/// </summary>
internal sealed class RefusedPackets
{
    private static readonly TimeSpan ReportInterval = TimeSpan.FromMinutes(1);

    private readonly object _gate = new();

    // A sender is a node index, or -1 if the packets name no node of this cluster.
    private readonly SortedDictionary<(FrameFault Fault, int Sender), Entry> _entries = [];

    /// <summary>Raised on the node's thread when a refusal should be reported.</summary>
    public event Action<PacketRefusal>? Reported;

    /// <summary>The refusals that occurred within the last minute.</summary>
    public IReadOnlyList<PacketRefusal> Recent
    {
        get
        {
            lock (_gate)
            {
                var recent = _entries.Where(each => !HasIntervalPassed(each.Value.LastSeen));
                return [.. recent.Select(each => ToRefusal(each.Key, each.Value))];
            }
        }
    }

    public void Add(FrameFault fault, NodeId? sender)
    {
        // Neither fault indicates a foreign sender: after a restart a peer may still address the previous incarnation,
        // and networks duplicate packets.
        if (fault is FrameFault.OldSession or FrameFault.Replayed) return;
        var key = (fault, sender?.Index ?? -1);
        PacketRefusal refusal;
        lock (_gate)
        {
            if (!_entries.TryGetValue(key, out var entry))
            {
                entry = new Entry();
                _entries.Add(key, entry);
            }

            entry.Count++;
            entry.LastSeen = Stopwatch.GetTimestamp();
            if (entry.LastReported != 0 && !HasIntervalPassed(entry.LastReported)) return;
            entry.LastReported = entry.LastSeen;
            refusal = ToRefusal(key, entry);
        }

        Reported?.Invoke(refusal);
    }

    /// <summary>
    /// Clears the refusals of unknown nodes when the known peers change. A node that is being added sends packets
    /// before the members know of it, and those refusals should not linger. A sender that is still unknown is recorded
    /// again with its next packet.
    /// </summary>
    public void ForgetUnknownNodes()
    {
        lock (_gate)
            foreach (var key in _entries.Keys.Where(each => each.Fault == FrameFault.UnknownNode).ToArray())
                _entries.Remove(key);
    }

    private static bool HasIntervalPassed(long since) => Stopwatch.GetElapsedTime(since) > ReportInterval;

    private static PacketRefusal ToRefusal((FrameFault Fault, int Sender) key, Entry entry) =>
        new(key.Fault, key.Sender < 0 ? null : new NodeId((byte)key.Sender), entry.Count);

    private sealed class Entry
    {
        public long Count;

        // Stopwatch timestamps; zero for never.
        public long LastSeen;
        public long LastReported;
    }
}
