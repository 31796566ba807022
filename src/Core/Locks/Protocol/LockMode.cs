namespace Ocf.Locks;

/// <summary>What the holder of a lock may do, and what it leaves to others (paper 4.5): as in the VAXcluster.</summary>
public enum LockMode
{
    /// <summary>Nothing. It keeps the value of the lock alive, and is a place from which to convert.</summary>
    Null,

    /// <summary>Reads, while others may write.</summary>
    ConcurrentRead,

    /// <summary>Writes, while others may write too.</summary>
    ConcurrentWrite,

    /// <summary>Reads, and nobody writes.</summary>
    ProtectedRead,

    /// <summary>Writes alone, while others may read without protection.</summary>
    ProtectedWrite,

    /// <summary>Everything, and nobody else does anything.</summary>
    Exclusive,
}

/// <summary>How the modes relate to each other.</summary>
public static class LockModes
{
    /// <summary>By mode: a bit for each mode that others may have beside it.</summary>
    private static readonly byte[] Beside = [0b111111, 0b011111, 0b000111, 0b001011, 0b000011, 0b000001];

    /// <summary>Whether another client may have that mode beside this one.</summary>
    public static bool Allows(this LockMode held, LockMode other) => (Beside[(int)held] >> (int)other & 1) != 0;

    /// <summary>Whether it allows others all that the other mode allows: a conversion to it never waits.</summary>
    internal static bool IsWithin(this LockMode mode, LockMode other) => Common(mode, other) == mode;

    /// <summary>Only its holder changes what the lock protects, so only that holder gives the lock a value.</summary>
    internal static bool IsWriting(this LockMode mode) => mode >= LockMode.ProtectedWrite;

    /// <summary>
    /// What a client may rely on while its conversion is under way, whichever of the two modes it has: the greatest
    /// mode within both.
    /// </summary>
    internal static LockMode Common(LockMode left, LockMode right)
    {
        var (less, more) = left < right ? (left, right) : (right, left);
        return (less, more) is (LockMode.ConcurrentWrite, LockMode.ProtectedRead) ? LockMode.ConcurrentRead : less;
    }
}
