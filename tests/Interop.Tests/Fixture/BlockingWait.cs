using System.Diagnostics;

namespace Ocf.Tests;

internal static class BlockingWait
{
    /// <summary>Only a failing test waits this long. <c>OCF_PATIENCE</c> gives other seconds, for debugging.</summary>
    public static TimeSpan Limit { get; } = TimeSpan.FromSeconds(
        int.TryParse(Environment.GetEnvironmentVariable("OCF_PATIENCE"), out var seconds) ? seconds : 300);

    public static void Until(Func<bool> condition, Func<string> describe)
    {
        for (var clock = Stopwatch.StartNew(); !condition(); Thread.Sleep(250))
        {
            if (clock.Elapsed > Limit) Assert.Fail($"timed out: {describe()}");
        }
    }
}
