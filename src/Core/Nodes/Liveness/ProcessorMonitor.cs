using System.Numerics;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Detects that this node's processor is too slow: at least a quarter of the last twenty heartbeat timers fired late. A
/// single pause is not enough. The processor counts as healthy again once none of the last twenty was late.
/// </summary>
internal sealed class ProcessorMonitor(TimingOptions timing)
{
    private const uint WindowMask = (1u << HeartbeatHistory.WindowLength) - 1;

    // One bit per heartbeat timer, set if it fired late. The lowest bit is the newest.
    private uint _lateBits;

    public bool IsSlow { get; private set; }

    /// <summary>Whether any of the last twenty timers was late.</summary>
    public bool WasRecentlyLate => _lateBits != 0;

    public TimeSpan HeartbeatInterval { get; set; } = timing.Heartbeat;

    /// <summary>A timer that fires more than this late shows that the node was not running.</summary>
    public TimeSpan Tolerance => new(HeartbeatInterval.Ticks / 4);

    /// <summary>Whether the most recent timer was late.</summary>
    public bool WasLastTimerLate => (_lateBits & 1) != 0;

    public void OnTimer(TimeSpan delay)
    {
        var lateBit = delay > Tolerance ? 1u : 0u;
        _lateBits = (_lateBits << 1 | lateBit) & WindowMask;
        if (IsSlow) IsSlow = WasRecentlyLate;
        else IsSlow = 4 * BitOperations.PopCount(_lateBits) >= HeartbeatHistory.WindowLength;
    }
}

/// <summary>This node's heartbeat timer has fired so late that the node cannot have been running.</summary>
internal sealed record TimerWasLate(TimeSpan Delay) : Event;
