namespace Ocf.Sim;

/// <summary>
/// One node's clocks, as functions of virtual time. The monotonic clock has an offset, because nodes do not boot
/// together, and a drift in parts per million. It is the only clock that a protocol sees. The wall clock can be set,
/// which moves no timer: the real stack uses it only for log timestamps, the date that rules see, and the guess at the
/// next incarnation.
/// <para><b>Freeze.</b> A frozen clock (a broken clock source, or CLOCK_MONOTONIC while the machine is suspended) keeps
/// its reading and later resumes from it. None of its timers fire meanwhile.</para>
/// </summary>
internal sealed class NodeClock
{
    /// <summary>Each run begins on 1 January 2024, a Monday.</summary>
    private const long StartUnixSeconds = 1_704_067_200;

    private const long Million = 1_000_000;

    // At the virtual time _virtualBase, the monotonic clock showed _localBase.
    private long _virtualBase;
    private long _localBase;
    private int _freezeCount;

    public NodeClock(long offsetTicks, long driftPpm)
    {
        _localBase = offsetTicks;
        DriftPpm = driftPpm;
    }

    public long DriftPpm { get; private set; }

    public bool IsFrozen => _freezeCount > 0;

    /// <summary>How far the wall clock has been moved against the monotonic one.</summary>
    public long JumpedTicks { get; private set; }

    /// <summary>Seconds since 1970 by the wall clock.</summary>
    public long GetUnixSeconds(long now) => StartUnixSeconds + (now + JumpedTicks) / TimeSpan.TicksPerSecond;

    /// <summary>Milliseconds since 1970 by the wall clock.</summary>
    public long GetUnixMilliseconds(long now) =>
        StartUnixSeconds * 1000 + (now + JumpedTicks) / TimeSpan.TicksPerMillisecond;

    /// <summary>Returns the reading of the monotonic clock at that virtual time, in ticks.</summary>
    public long Read(long now)
    {
        if (IsFrozen) return _localBase;
        var elapsed = now - _virtualBase;
        return _localBase + elapsed + ComputeDriftTicks(elapsed);
    }

    /// <summary>The first moment of virtual time at which this clock shows at least <paramref name="local"/>.</summary>
    public long ToVirtualTime(long local)
    {
        var localElapsed = local - _localBase;
        if (DriftPpm == 0) return _virtualBase + localElapsed;
        var rate = Million + DriftPpm;
        // This is _virtualBase + localElapsed * Million / rate, with the division split so that it cannot overflow.
        var guess = _virtualBase + localElapsed / rate * Million + localElapsed % rate * Million / rate;
        // Correct the rounding error of the integer division.
        while (Read(guess) < local) guess++;
        while (Read(guess - 1) >= local) guess--;
        return guess;
    }

    public void SetDrift(long now, long driftPpm)
    {
        _localBase = Read(now);
        _virtualBase = now;
        DriftPpm = driftPpm;
    }

    /// <summary>Stops the clock until it has been thawed as often as it was frozen.</summary>
    public void Freeze(long now)
    {
        _localBase = Read(now);
        _freezeCount++;
    }

    public void Thaw(long now)
    {
        _freezeCount--;
        _virtualBase = now;
    }

    public void Jump(long ticks) => JumpedTicks += ticks;

    // Computes elapsed * DriftPpm / Million. Dividing first keeps a year at a large drift from overflowing.
    private long ComputeDriftTicks(long elapsed) =>
        DriftPpm == 0 ? 0 : elapsed / Million * DriftPpm + elapsed % Million * DriftPpm / Million;
}
