using Ocf.Real;

namespace Ocf.PostgreSql;

/// <summary>
/// A process of the server that shows a wait event, and may not have had a processor since it was woken.
/// </summary>
internal static class SleepingProcess
{
    private const string Sleeps = "voluntary_ctxt_switches:";

    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(200);

    /// <summary>
    /// Wakes it until it has left that wait. It shows the event before it sleeps, so the first sleep proves nothing.
    /// </summary>
    public static bool HasLooped(string process)
    {
        if (ServerOptions.NumberOf(process) is not (> 0 and { } id)) return false;
        var before = SleepsOf(id);
        return WakeUntil(before + 1) && WakeUntil(before + 2);

        bool WakeUntil(long sleeps) =>
            Libc.Signal(id, Postmaster.Reload) == 0 && Postmaster.WaitFor(() => SleepsOf(id) >= sleeps, Timeout);
    }

    private static long SleepsOf(int process) => File.ReadLines($"/proc/{process}/status")
        .Where(line => line.StartsWith(Sleeps, StringComparison.Ordinal))
        .Sum(line => long.TryParse(line.AsSpan(Sleeps.Length), out var count) ? count : 0);
}
