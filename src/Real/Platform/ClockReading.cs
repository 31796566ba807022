using System.Runtime.InteropServices;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>A reading of a kernel clock, laid out as <c>struct timespec</c>.</summary>
internal readonly partial record struct ClockReading(nint Seconds, nint Nanoseconds)
{
    /// <summary>CLOCK_MONOTONIC, which nobody can set.</summary>
    public const int Monotonic = 1;

    private const int ThreadCpuClock = 3; // CLOCK_THREAD_CPUTIME_ID

    /// <summary>The processor time that the calling thread has used.</summary>
    public static TimeSpan ThreadTime()
    {
        Invariant.That(Read(ThreadCpuClock, out var used) == 0);
        return TimeSpan.FromSeconds(used.Seconds, microseconds: used.Nanoseconds / 1000);
    }

    /// <summary>Returns the time of the monotonic clock after the given delay.</summary>
    public static ClockReading After(int milliseconds)
    {
        Invariant.That(Read(Monotonic, out var now) == 0);
        var (seconds, nanoseconds) = Math.DivRem(now.Nanoseconds + milliseconds * 1_000_000L, 1_000_000_000);
        return new ClockReading(now.Seconds + (nint)seconds, (nint)nanoseconds);
    }

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int Read(int clock, out ClockReading now);
}
