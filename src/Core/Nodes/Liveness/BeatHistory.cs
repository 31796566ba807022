using System.Numerics;

namespace Ocf.Nodes;

/// <summary>Which of the last heartbeats of one peer came in time.</summary>
internal struct BeatHistory
{
    /// <summary>How many heartbeats share a number.</summary>
    public const int BeatsInRound = 5;

    /// <summary>How many heartbeats the history covers.</summary>
    public const int KeptBeats = 20;

    private const ulong AllCame = 0x5555555555555555;
    private const ulong Kept = AllCame << 2 & (1UL << 2 * (KeptBeats + 1)) - 1;

    // Two bits for each beat of this node, the newest lowest: how many came of the peer since the beat before. Where
    // both beat at nearly the same time, that is none and two by turns.
    private ulong _came;
    private ulong _round;

    /// <summary>That of a peer that has lost none.</summary>
    public static BeatHistory Good => new() { _came = AllCame << 2 };

    /// <summary>That of a peer that has lost all.</summary>
    public static BeatHistory Bad => default;

    /// <summary>How many of the peer's last twenty heartbeats were lost or late.</summary>
    public readonly int Missed =>
        KeptBeats - BitOperations.PopCount(_came & Kept) - 2 * BitOperations.PopCount(_came & Kept << 1);

    /// <summary>
    /// Counts a heartbeat; false if one of a later round has overtaken it, so that it says nothing new. The peer counts
    /// its rounds itself: no pause at either end and no wrong clock makes a heartbeat late.
    /// </summary>
    /// <param name="round">Zero from a release that does not count.</param>
    public bool Add(ulong round)
    {
        if (round > 0 && round < _round) return false;
        _round = round;
        if ((_came & 3) < 2) _came++;
        return true;
    }

    /// <summary>This node beats: what comes from now on counts for its next beat.</summary>
    public void Pass() => _came <<= 2;

    public void ForgetLosses() => _came = Good._came;

    /// <summary>The peer is silent: that is not the loss of single heartbeats. What came before still counts.</summary>
    public void ForgetSilence()
    {
        var silent = Math.Min(BitOperations.TrailingZeroCount(_came) & ~1, 2 * (KeptBeats + 1));
        _came = _came >> silent | AllCame << 2 * (KeptBeats + 1) - silent;
    }
}
