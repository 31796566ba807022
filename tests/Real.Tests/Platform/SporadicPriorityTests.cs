using System.Diagnostics;
using Microsoft.Extensions.Time.Testing;
using Ocf.Real;
using static Ocf.Tests.ThreadPriorities;

namespace Ocf.Tests;

/// <summary>A busy node shares the processors with its programs, and they cannot hold up its heartbeats.</summary>
[Collection(typeof(AloneCollection))]
[Needs(Need.Realtime)]
public sealed class SporadicPriorityTests
{
    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(25);

    private readonly FakeTimeProvider _time = new();
    private TimeSpan _used;

    [Fact]
    public Task A_thread_with_little_work_keeps_realtime_priority() => OnRaisedThreadAsync(priority =>
    {
        for (var turn = 0; turn < 20; turn++)
        {
            Work(priority, share: 0.2);
            Assert.True(HasRealtimePolicy());
        }
    });

    [Fact]
    public Task A_busy_thread_becomes_ordinary_and_is_raised_again_without_its_own_help() =>
        OnRaisedThreadAsync(priority =>
        {
            for (var round = 0; round < 3; round++)
            {
                Work(priority, share: 0.3);
                Assert.False(HasRealtimePolicy());

                // No turn ends, as when the thread finds no processor.
                Assert.True(SpinWait.SpinUntil(IsRealtimeNow, Polling.Limit));
            }

            Work(priority, share: 0);
            Assert.True(HasRealtimePolicy());
        });

    /// <summary>
    /// A benchmark. At the least weight beside eight others, an ordinary thread waits seconds for its next slice.
    /// </summary>
    [Fact, ReleaseOnly]
    public Task Threads_that_never_rest_do_not_starve_a_busy_thread() => OnRaisedThreadAsync(priority =>
    {
        var processor = Thread.GetCurrentProcessorId().ToString();
        string[] spin = ["-c", processor, "timeout", "20", "sh", "-c", "while :; do :; done"];
        var self = Path.GetFileName(new FileInfo("/proc/thread-self").LinkTarget)!;
        Scheduling.RestoreStartPriority();
        Process[] hogs = [.. Enumerable.Range(0, 8).Select(_ => Process.Start("taskset", spin))];
        var longest = TimeSpan.Zero;
        try
        {
            Run("taskset", "-pc", processor, self);
            Run("renice", "19", "-p", self);
            Scheduling.TryRaiseToRealtime();
            var all = Stopwatch.StartNew();
            for (var turn = Stopwatch.StartNew(); all.Elapsed.TotalSeconds < 2; turn.Restart())
            {
                priority.EndTurn();
                if (turn.Elapsed > longest) longest = turn.Elapsed;
            }
        }
        finally
        {
            Scheduling.TryRaiseToRealtime();
            foreach (var hog in hogs)
                using (hog)
                    hog.Kill(entireProcessTree: true);
        }

        Assert.InRange(longest, TimeSpan.Zero, TimeSpan.FromSeconds(1));
    }, isTimed: true);

    private void Work(SporadicPriority priority, double share)
    {
        _time.Advance(Turn);
        _used += share * Turn;
        priority.EndTurn();
    }

    private static void Run(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true })!;
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
    }

    private Task OnRaisedThreadAsync(Action<SporadicPriority> test, bool isTimed = false) => Task.Factory.StartNew(
        () =>
        {
            using var priority = isTimed
                ? new SporadicPriority(TimeProvider.System, ClockReading.ThreadTime)
                : new SporadicPriority(_time, () => _used);
            Assert.True(priority.IsRealtime);
            test(priority);
        },
        TestContext.Current.CancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
