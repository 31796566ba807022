namespace Ocf.Real;

/// <summary>
/// Protects a session against replays by accepting each packet counter only once. Packets may arrive out of order, so a
/// sliding bitmap records the most recent counters, and anything older is refused.
/// </summary>
internal sealed class ReplayWindow
{
    /// <summary>
    /// The number of counters in the window. Under a flood, heartbeats on a slow network arrive thousands of packets
    /// behind those on a fast one.
    /// </summary>
    public const int Size = 1 << 15;

    private readonly ulong[] _seen = new ulong[Size / 64];
    private ulong _highest;

    public bool HasSeen(ulong counter)
    {
        var isInWindow = counter <= _highest && _highest - counter < Size;
        return isInWindow && (WordOf(counter) & BitOf(counter)) != 0;
    }

    /// <summary>
    /// Records the counter, and returns true if it is new and not too old. Call this only after the packet has been
    /// authenticated, or forged packets could move the window past genuine ones.
    /// </summary>
    public bool TryAccept(ulong counter)
    {
        // Counters start at 1.
        if (counter == 0) return false;
        var isTooOld = _highest >= Size && counter <= _highest - Size;
        if (isTooOld) return false;
        if (HasSeen(counter)) return false;
        if (counter > _highest) Advance(counter);
        WordOf(counter) |= BitOf(counter);
        return true;
    }

    private ref ulong WordOf(ulong counter) => ref _seen[counter / 64 % (Size / 64)];

    private static ulong BitOf(ulong counter) => 1UL << (int)(counter % 64);

    /// <summary>Slides the window up to that counter. The bitmap is a ring, so reused bits are cleared.</summary>
    private void Advance(ulong counter)
    {
        if (counter - _highest >= Size)
        {
            Array.Clear(_seen);
        }
        else
        {
            for (var each = _highest + 1; each <= counter; each++)
                WordOf(each) &= ~BitOf(each);
        }

        _highest = counter;
    }
}
