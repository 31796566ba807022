using System.Runtime.InteropServices;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class LeaseClockTests
{
    private const long Second = 1_000_000_000;

    // By the kernel's numbers: 1 is the monotonic clock, 4 the raw one, and 7 counts suspension too.
    private readonly long[] _clocks = new long[8];
    private readonly LeaseClock _time;

    public LeaseClockTests() => _time = new LeaseClock(clock => _clocks[clock]);

    [Fact]
    public void A_slew_does_not_count_and_a_suspension_does()
    {
        var began = _time.GetTimestamp();
        (_clocks[4], _clocks[1], _clocks[7]) = (100 * Second, 92 * Second, 92 * Second);
        Assert.Equal(TimeSpan.FromSeconds(100), _time.GetElapsedTime(began));
        _clocks[7] += 60 * Second;
        Assert.Equal(TimeSpan.FromSeconds(160), _time.GetElapsedTime(began));
        _clocks[1] += Second; // The thread was preempted between two readings.
        Assert.Equal(TimeSpan.FromSeconds(160), _time.GetElapsedTime(began));
    }

    [Fact]
    public async Task A_lease_ends_soon_after_a_suspension_that_has_outlasted_it()
    {
        using var lease = new CancellationTokenSource(TimeSpan.FromHours(1), _time);
        _clocks[7] += 3600 * Second;
        await Polling.UntilAsync(() => lease.IsCancellationRequested, "the lease ends");
    }

    [Fact]
    public void Only_known_processors_are_accepted() => Assert.Equal(
        [Architecture.X64, Architecture.Arm64],
        Enum.GetValues<Architecture>().Where(each => Processors.GetUnsupportedReason(each) is null));
}
