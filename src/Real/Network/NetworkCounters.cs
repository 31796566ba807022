namespace Ocf.Real;

/// <summary>The packet statistics of a node, for its status. Written under the network's lock.</summary>
public sealed class NetworkCounters
{
    private readonly long[] _faults = new long[Enum.GetValues<FrameFault>().Length];

    public long Sent { get; internal set; }

    public long Received { get; internal set; }

    /// <summary>
    /// Messages not sent because no session with the peer is established yet, or the kernel refused the packet.
    /// </summary>
    public long Unsent { get; internal set; }

    /// <summary>How many sessions with peers have been established by a handshake.</summary>
    public long Sessions { get; internal set; }

    /// <summary>How many frames have had the given fault.</summary>
    public long this[FrameFault fault] => _faults[(int)fault];

    /// <summary>Counts packets as unsent that were counted as sent, after the kernel has refused them.</summary>
    internal void CountAsUnsent(int packets)
    {
        Sent -= packets;
        Unsent += packets;
    }

    internal void Count(FrameFault fault) => _faults[(int)fault]++;
}
