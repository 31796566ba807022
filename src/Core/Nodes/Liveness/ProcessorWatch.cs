using System.Numerics;
using Ocf.Configuration;

namespace Ocf.Nodes;

/// <summary>
/// Whether the processor of this node is too slow: a quarter of the timers of its last twenty heartbeats were late. One
/// pause is no proof, and none of twenty may be late before the processor counts as quick again.
/// </summary>
internal sealed class ProcessorWatch(TimingOptions timing)
{
    private const uint Kept = (1u << BeatHistory.KeptBeats) - 1;

    // One bit for each timer, the newest lowest.
    private uint _late;

    public bool IsSlow { get; private set; }

    /// <summary>Some of the last twenty timers was late.</summary>
    public bool WasLate => _late != 0;

    public TimeSpan Heartbeat { get; set; } = timing.Heartbeat;

    /// <summary>A timer that is later than this says that the node was not running.</summary>
    public TimeSpan Tolerance => new(Heartbeat.Ticks / 4);

    public void OnTimer(TimeSpan late)
    {
        _late = (_late << 1 | (late > Tolerance ? 1u : 0)) & Kept;
        IsSlow = IsSlow ? WasLate : 4 * BitOperations.PopCount(_late) >= BeatHistory.KeptBeats;
    }
}
