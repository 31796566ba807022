using System.Diagnostics;
using Ocf.Real;
using static Ocf.Tests.ThreadPriorities;

namespace Ocf.Tests;

/// <summary>LV7: a busy node shares the processors with its programs, and they cannot hold up its heartbeats.</summary>
[Collection(typeof(AloneCollection))]
public sealed class SporadicPriorityTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    [Fact]
    public Task A_thread_with_little_work_keeps_realtime_priority() => OnRaisedThreadAsync(priority =>
    {
        // The first turns count as busy where their code is compiled.
        var end = DateTime.UtcNow + Patience;
        for (var raised = 0; raised < 20; raised = IsRealtimeNow() ? raised + 1 : 0)
        {
            Assert.True(DateTime.UtcNow < end, "the thread loses its priority again and again");
            Thread.Sleep(5);
            priority.EndTurn();
        }
    });

    [Fact]
    public Task A_busy_thread_becomes_ordinary_and_is_raised_again_without_its_own_help() =>
        OnRaisedThreadAsync(priority =>
        {
            for (var round = 0; round < 3; round++)
            {
                for (var end = DateTime.UtcNow + Patience; IsRealtimeNow(); priority.EndTurn())
                    Assert.True(DateTime.UtcNow < end, "the busy thread keeps its priority");

                // No turn ends, as when the thread finds no processor.
                Assert.True(SpinWait.SpinUntil(IsRealtimeNow, Patience));
            }
        });

    /// <summary>At the least weight beside eight others, an ordinary thread waits seconds for its next slice.</summary>
    [Fact]
    public Task Threads_that_never_rest_do_not_starve_a_busy_thread() => OnRaisedThreadAsync(priority =>
    {
        var processor = Thread.GetCurrentProcessorId().ToString();
        string[] spin = ["-c", processor, "timeout", "20", "sh", "-c", "while :; do :; done"];
        var self = Path.GetFileName(new FileInfo("/proc/thread-self").LinkTarget)!;
        Scheduling.Reset();
        Process[] hogs = [.. Enumerable.Range(0, 8).Select(_ => Process.Start("taskset", spin))];
        var longest = TimeSpan.Zero;
        try
        {
            Run("taskset", "-pc", processor, self);
            Run("renice", "19", "-p", self);
            Scheduling.TryRaise();
            var all = Stopwatch.StartNew();
            for (var turn = Stopwatch.StartNew(); all.Elapsed.TotalSeconds < 2; turn.Restart())
            {
                priority.EndTurn();
                if (turn.Elapsed > longest) longest = turn.Elapsed;
            }
        }
        finally
        {
            Scheduling.TryRaise();
            foreach (var hog in hogs)
                using (hog)
                    hog.Kill(entireProcessTree: true);
        }

        Assert.InRange(longest, TimeSpan.Zero, TimeSpan.FromSeconds(1));
    });

    private static void Run(string program, params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true })!;
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
    }

    private static Task OnRaisedThreadAsync(Action<SporadicPriority> test) => Task.Factory.StartNew(
        () =>
        {
            using var priority = new SporadicPriority();
            Assert.SkipUnless(priority.IsRealtime, "this machine allows no realtime threads");
            test(priority);
        },
        TestContext.Current.CancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
