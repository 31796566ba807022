using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Locks;

/// <summary>One lock of one client, as the master of its name sees it.</summary>
internal sealed class LockClaim(ProgramCall id, LockRange? range = null)
{
    // A bit for each mode that its holder was notified of since it was granted, and for the modes within those.
    private int _told;

    public ProgramCall Id => id;

    public LockRange? Range => range;

    /// <summary>Null until it is granted for the first time.</summary>
    public LockMode? Mode { get; private set; }

    /// <summary>What it waits for; null while it waits for nothing.</summary>
    public LockMode? Wanted { get; set; }

    /// <summary>Grows with each grant of the name.</summary>
    public ulong Token { get; private set; }

    /// <summary>Those of its last request.</summary>
    public LockFlags Flags { get; set; }

    /// <summary>See <see cref="TakeLock.Signal"/>.</summary>
    public ulong Signal { get; set; }

    /// <summary>Grows with each request for the name.</summary>
    public ulong Asked { get; set; }

    public bool HearsEach => Flags.HasAny(LockFlags.NotifyOfEach);

    /// <summary>Since its grant, its holder was notified of each waiter that had <see cref="Asked"/> by then.</summary>
    public ulong HeardUpTo { get; set; }

    /// <summary>It has the whole name in a mode that allows a writer beside it.</summary>
    public bool IsBystander => range is null && Mode <= LockMode.ConcurrentRead;

    /// <summary>Its node may take its copy of the value for the newest: see <see cref="Witnesses"/>.</summary>
    public bool IsWitness { get; set; }

    /// <summary>It does not wait for its turn. A range never does, for it may have nothing to do with others.</summary>
    public bool IsUnordered => range is not null || Flags.HasAny(LockFlags.NoOrder | LockFlags.Expedite);

    /// <summary>A claim about which another node has decided until now.</summary>
    public static LockClaim Of(ProgramCall id, ReturnedLock known) => new(id, known.Range)
    {
        Mode = known.Mode, Token = known.Token, Wanted = known.Wanted, Flags = (LockFlags)known.Flags,
        _told = known.Notified, IsWitness = known.IsWitness, Signal = known.Signal, Asked = known.Asked,
        HeardUpTo = known.HeardUpTo,
    };

    public ReturnedLock Return() =>
        new(id.Number, Mode, Token, range, Wanted, (uint)Flags, _told, IsWitness, Signal, Asked, HeardUpTo);

    /// <summary>Whether what it has keeps another claim from a mode.</summary>
    public bool Blocks(LockClaim other, LockMode? mode) =>
        other != this && Mode is { } held && mode is { } wanted && !held.Allows(wanted)
        && LockRange.Compete(range, other.Range);

    /// <summary>A lock has one request at a time, and a conversion to a weaker mode does not wait.</summary>
    public bool MayAsk(LockOrder order) => Wanted is null && !(Mode is { } held && order.Mode.IsWithin(held)
        && ((LockFlags)order.Flags).HasAny(LockFlags.QueueConversion));

    public void Grant(LockMode mode, ulong token)
    {
        Invariant.That(token > Token);
        (Mode, Wanted, Token, _told, HeardUpTo) = (mode, null, token, 0, 0);
    }

    public void Demote()
    {
        Invariant.That(Mode > LockMode.Null && Wanted is not null);
        Mode = LockMode.Null;
    }

    /// <returns>False if its holder has been notified of that mode before, or of a stronger one.</returns>
    public bool TryNotify(LockMode wanted)
    {
        Invariant.That(Mode?.Allows(wanted) == false);
        var before = _told;
        for (var mode = LockMode.Null; mode <= wanted; mode++)
            if (mode.IsWithin(wanted))
                _told |= 1 << (int)mode;
        return _told != before;
    }
}
