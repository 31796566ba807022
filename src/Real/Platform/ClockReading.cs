using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>A <c>struct timespec</c>: what a clock of the kernel shows.</summary>
internal readonly partial record struct ClockReading(nint Seconds, nint Nanoseconds)
{
    /// <summary>The clock that no operator can set.</summary>
    public const int Monotonic = 1;

    private const int OfThread = 3;

    /// <summary>The processor time that the calling thread has used.</summary>
    public static TimeSpan ThreadTime()
    {
        Invariant.That(Read(OfThread, out var used) == 0);
        return TimeSpan.FromSeconds(used.Seconds, microseconds: used.Nanoseconds / 1000);
    }

    /// <summary>What the monotonic clock will show after so long.</summary>
    public static ClockReading After(int milliseconds)
    {
        Invariant.That(Read(Monotonic, out var now) == 0);
        var (seconds, nanoseconds) = Math.DivRem(now.Nanoseconds + milliseconds * 1_000_000L, 1_000_000_000);
        return new ClockReading(now.Seconds + (nint)seconds, (nint)nanoseconds);
    }

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int Read(int clock, out ClockReading now);
}
