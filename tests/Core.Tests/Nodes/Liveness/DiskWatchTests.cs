using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Tests.Nodes;

public sealed class DiskWatchTests
{
    private readonly SlowDiskDetector _disk = new(TimingOptions.Default);
    private Instant _now = new(0);

    [Fact]
    public void One_slow_write_is_no_proof()
    {
        Write(900);
        Assert.False(_disk.IsSlow);
        Write(10);
        Write(900);
        Assert.False(_disk.IsSlow);
    }

    [Fact]
    public void A_disk_that_is_slow_twice_must_be_quick_for_a_while()
    {
        Write(600);
        Write(600);
        Assert.True(_disk.IsSlow);
        foreach (var takes in new[] { 10, 10, 300, 10, 10 }) Write(takes);
        Assert.True(_disk.IsSlow);
        Write(10);
        Assert.False(_disk.IsSlow);
    }

    [Fact]
    public void A_disk_that_does_not_answer_is_slow()
    {
        Ask();
        _now += TimeSpan.FromSeconds(2);
        Assert.False(_disk.TryStartTestWrite(_now));
        Assert.False(_disk.IsSlow);
        _now += TimeSpan.FromMilliseconds(200);
        Assert.False(_disk.TryStartTestWrite(_now));
        Assert.True(_disk.IsSlow);
    }

    [Fact]
    public void The_time_in_which_the_node_was_stalled_does_not_count()
    {
        Ask();
        _now += TimeSpan.FromSeconds(9);
        _disk.DiscountStall(TimeSpan.FromSeconds(8.9));
        Assert.False(_disk.TryStartTestWrite(_now));
        Assert.False(_disk.IsSlow);
    }

    private void Ask()
    {
        while (!_disk.TryStartTestWrite(_now)) _now += TimingOptions.Default.Heartbeat;
    }

    private void Write(int milliseconds)
    {
        Ask();
        _now += TimeSpan.FromMilliseconds(milliseconds);
        _disk.OnWriteCompleted(_now);
    }
}
