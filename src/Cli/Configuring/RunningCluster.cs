using System.Diagnostics;
using System.Text.Json;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// Gives one command access to the running cluster through the local node, and tracks the command's overall timeout.
/// </summary>
internal sealed class RunningCluster(string? socket, TimeSpan timeout, CancellationToken stop)
{
    private long _startTimestamp = Stopwatch.GetTimestamp();

    public Cluster Client => field ??= new Cluster(LocalNode.ResolveSocketPath(socket));

    public CancellationToken Stop => stop;

    public bool IsOverdue => Stopwatch.GetElapsedTime(_startTimestamp) >= timeout;

    /// <summary>
    /// The remaining time of the timeout, but at least one second, so that one more answer can arrive.
    /// </summary>
    public TimeSpan RemainingTime =>
        new(Math.Max(TimeSpan.TicksPerSecond, (timeout - Stopwatch.GetElapsedTime(_startTimestamp)).Ticks));

    /// <summary>Restarts the timeout, so that the time a user spent at a prompt does not count.</summary>
    public void RestartTimeout() => _startTimestamp = Stopwatch.GetTimestamp();

    /// <summary>Returns the cluster file that the local node runs, with its revision.</summary>
    public Task<ConfigurationRevision> ReadAsync() => CallAsync(ReadAsync);

    public Task<T> CallAsync<T>(Func<Cluster, CancellationToken, Task<T>> call) =>
        LocalNode.CallAsync(socket, call, stop);

    public Task<ClusterStatus> StatusAsync() => LocalNode.StatusAsync(socket, stop);

    public Task<ClusterStatus> StatusWithFactsAsync() => LocalNode.StatusWithFactsAsync(socket, explain: "", stop);

    /// <summary>
    /// Returns the configuration changes that the cluster retains, by number. An entry that is not a valid change is
    /// null.
    /// </summary>
    public async Task<SortedDictionary<ulong, ConfigurationChange?>> ReadHistoryAsync()
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(RemainingTime);
        var entries = await Client.State.ListAsync(ConfigurationChanges.Prefix, limit.Token);
        var history = ConfigurationChanges.HistoryOf(
            entries.Select(each => new ClusterEntry(each.Key, each.Value, Revision: 0)));
        return new(history.ToDictionary(each => each.Number, each => ConfigurationChange.Parse(each.Text)));
    }

    private async Task<ConfigurationRevision> ReadAsync(Cluster node, CancellationToken limit)
    {
        try
        {
            return await node.Configuration.GetAsync(limit);
        }
        catch (RequestRefusedException refused) when (!refused.IsForbidden)
        {
            if (await ReadFromEarlierReleaseAsync(limit) is not { } running) throw;
            return new ConfigurationRevision(running.Change, running.File);
        }
    }

    /// <summary>
    /// Reads the configuration with the older JSON line protocol. Nothing else works after Ocf is upgraded and before
    /// its node restarts.
    /// </summary>
    private async Task<RunningConfiguration?> ReadFromEarlierReleaseAsync(CancellationToken limit)
    {
        try
        {
            using var node = await ControlClient.ConnectAsync(LocalNode.ResolveSocketPath(socket), limit);
            return node is null ? null : (await node.AskAsync(new("configuration"), limit)).Configuration;
        }
        catch (Exception fault) when (fault is IOException or JsonException)
        {
            return null;
        }
    }
}
