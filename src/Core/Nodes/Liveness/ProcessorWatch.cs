using System.Numerics;
using Ocf.Configuration;

namespace Ocf.Nodes;

/// <summary>
/// Detects that this node's processor is too slow: at least a quarter of the last twenty heartbeat timers fired late. A
/// single pause is not enough. The processor counts as healthy again once none of the last twenty was late.
/// </summary>
internal sealed class ProcessorWatch(TimingOptions timing)
{
    private const uint Kept = (1u << BeatHistory.KeptBeats) - 1;

    // One bit per heartbeat timer, set if it fired late. The lowest bit is the newest.
    private uint _late;

    public bool IsSlow { get; private set; }

    /// <summary>Whether any of the last twenty timers was late.</summary>
    public bool WasLate => _late != 0;

    public TimeSpan Heartbeat { get; set; } = timing.Heartbeat;

    /// <summary>A timer that fires more than this late shows that the node was not running.</summary>
    public TimeSpan Tolerance => new(Heartbeat.Ticks / 4);

    public void OnTimer(TimeSpan late)
    {
        var lateBit = late > Tolerance ? 1u : 0u;
        _late = (_late << 1 | lateBit) & Kept;
        if (IsSlow) IsSlow = WasLate;
        else IsSlow = 4 * BitOperations.PopCount(_late) >= BeatHistory.KeptBeats;
    }
}
