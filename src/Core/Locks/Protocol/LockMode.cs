namespace Ocf.Locks;

/// <summary>
/// The lock modes of the VAXcluster (paper 4.5). Each says what the holder may do, and what others may do meanwhile.
/// </summary>
public enum LockMode
{
    /// <summary>No access. The lock keeps the value alive, and can be converted later.</summary>
    Null,

    /// <summary>Reads, while others may write.</summary>
    ConcurrentRead,

    /// <summary>Writes, while others may write too.</summary>
    ConcurrentWrite,

    /// <summary>Reads, and nobody writes.</summary>
    ProtectedRead,

    /// <summary>Writes alone, while others may read without protection.</summary>
    ProtectedWrite,

    /// <summary>Reads and writes, while nobody else has any access.</summary>
    Exclusive,
}

/// <summary>How the modes relate to each other.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LockModes
{
    /// <summary>The compatibility matrix. For each held mode, bit n is set if others may hold mode n too.</summary>
    private static readonly byte[] CompatibleModes = [0b111111, 0b011111, 0b000111, 0b001011, 0b000011, 0b000001];

    /// <summary>Whether another client may hold <paramref name="other"/> while this mode is held.</summary>
    public static bool Allows(this LockMode held, LockMode other) =>
        (CompatibleModes[(int)held] >> (int)other & 1) != 0;

    /// <summary>Whether the mode is no stronger than the other, so that a conversion to it never waits.</summary>
    internal static bool IsNoStrongerThan(this LockMode mode, LockMode other) => StrongestCommon(mode, other) == mode;

    /// <summary>Whether the mode makes its holder the only writer, which alone may set the lock's value.</summary>
    internal static bool IsSoleWriter(this LockMode mode) => mode >= LockMode.ProtectedWrite;

    /// <summary>
    /// Returns the strongest mode within both modes. A client may rely on that during a conversion, whichever of the
    /// two it holds.
    /// </summary>
    internal static LockMode StrongestCommon(LockMode left, LockMode right)
    {
        var (weaker, stronger) = left < right ? (left, right) : (right, left);

        // ConcurrentWrite and ProtectedRead are the only two modes of which neither includes the other.
        return (weaker, stronger) is (LockMode.ConcurrentWrite, LockMode.ProtectedRead)
            ? LockMode.ConcurrentRead
            : weaker;
    }
}
