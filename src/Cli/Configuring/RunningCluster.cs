using System.Diagnostics;
using System.Text.Json;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>The running cluster, for one command with one timeout.</summary>
internal sealed class RunningCluster(string? socket, TimeSpan timeout, CancellationToken stop)
{
    private long _began = Stopwatch.GetTimestamp();

    public Cluster Client => field ??= new Cluster(LocalNode.PathOf(socket));

    public CancellationToken Stop => stop;

    public bool IsOverdue => Stopwatch.GetElapsedTime(_began) >= timeout;

    /// <summary>What is left of the timeout, but enough for one more answer.</summary>
    public TimeSpan Rest => new(Math.Max(TimeSpan.TicksPerSecond, (timeout - Stopwatch.GetElapsedTime(_began)).Ticks));

    /// <summary>The time that a person has taken for an answer does not count.</summary>
    public void RestartTimeout() => _began = Stopwatch.GetTimestamp();

    public Task<ConfigurationRevision> ReadAsync() => CallAsync(ReadAsync);

    public Task<T> CallAsync<T>(Func<Cluster, CancellationToken, Task<T>> call) =>
        LocalNode.CallAsync(socket, call, stop);

    public Task<ClusterStatus> StatusAsync() => LocalNode.StatusAsync(socket, stop);

    public Task<ClusterStatus> StatusWithFactsAsync() => LocalNode.StatusWithFactsAsync(socket, "", stop);

    /// <summary>The changes that the cluster keeps, by number; null where something else was written.</summary>
    public async Task<SortedDictionary<ulong, ConfigurationChange?>> ReadHistoryAsync()
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(Rest);
        var entries = await Client.State.ListAsync(ConfigurationChanges.Prefix, limit.Token);
        var history = ConfigurationChanges.HistoryOf(entries.Select(each => new ClusterEntry(each.Key, each.Value, 0)));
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

    /// <summary>Between an upgrade of the program and the restart of its node, only a JSON line reads it.</summary>
    private async Task<RunningConfiguration?> ReadFromEarlierReleaseAsync(CancellationToken limit)
    {
        try
        {
            using var node = await ControlClient.ConnectAsync(LocalNode.PathOf(socket), limit);
            return node is null ? null : (await node.AskAsync(new("configuration"), limit)).Configuration;
        }
        catch (Exception fault) when (fault is IOException or JsonException)
        {
            return null;
        }
    }
}
