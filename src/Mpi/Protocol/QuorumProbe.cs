using Ocf.Client;

namespace Ocf.Mpi;

/// <summary>
/// Detects two failures that an MPI job's process group cannot report: the local node is frozen, or the whole job is in
/// a partition without quorum.
/// </summary>
internal static class QuorumProbe
{
    /// <summary>
    /// The failed probes in a row that end the job. Counting them, instead of measuring time, lets a job survive being
    /// suspended with Ctrl-Z.
    /// </summary>
    private const int MaxMisses = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Probes the local node every second, and throws once it has been unresponsive or without quorum for too long.
    /// Never returns normally.
    /// </summary>
    public static async Task WatchAsync(Cluster cluster, CancellationToken stop)
    {
        var probe = cluster.GetMembershipAsync(stop);
        var misses = 0;
        while (misses < MaxMisses)
        {
            await Task.Delay(Interval, stop);

            // Each second counts as a miss, unless the pending probe has completed and shows quorum.
            misses++;
            if (!probe.IsCompleted) continue;
            if (probe is { IsCompletedSuccessfully: true, Result.IsQuorate: true }) misses = 0;
            probe = cluster.GetMembershipAsync(stop);
        }

        throw new CommandFailure(
            ExitCode.NotConnected, $"the local node has not answered, or had no quorum, for {MaxMisses} s");
    }
}
