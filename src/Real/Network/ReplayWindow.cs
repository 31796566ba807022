namespace Ocf.Real;

/// <summary>
/// Accepts each counter of a session once. Packets may overtake each other, so the last ones are remembered one by one
/// and anything older is refused.
/// </summary>
internal sealed class ReplayWindow
{
    /// <summary>Under a flood the beats of a slow network are thousands of packets behind a quick one.</summary>
    public const int Size = 1 << 15;

    private readonly ulong[] _seen = new ulong[Size / 64];
    private ulong _highest;

    public bool HasSeen(ulong counter) => counter <= _highest && _highest - counter < Size
        && (WordOf(counter) & BitOf(counter)) != 0;

    /// <summary>
    /// True the first time. Call only after the packet is authenticated, or forgeries could close the window.
    /// </summary>
    public bool TryAccept(ulong counter)
    {
        if (counter == 0 || _highest >= Size && counter <= _highest - Size) return false;
        if (HasSeen(counter)) return false;
        if (counter > _highest) Advance(counter);
        WordOf(counter) |= BitOf(counter);
        return true;
    }

    private ref ulong WordOf(ulong counter) => ref _seen[counter / 64 % (Size / 64)];

    private static ulong BitOf(ulong counter) => 1UL << (int)(counter % 64);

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
