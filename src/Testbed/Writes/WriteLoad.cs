using System.Diagnostics;
using Ocf.Cli;
using Ocf.Client;
using Ocf.Scenarios;

namespace Ocf.TestbedCli;

/// <summary>
/// Measures the write rate, latency and processor time of a store. Each client writes its next value as soon as the
/// previous one is durable.
/// </summary>
internal sealed class WriteLoad(MeasuredStore store, int clients)
{
    public const int ValueBytes = 100;
    public const int KeysPerClient = 16;

    public const string Header = """
        | store | writes/s | slowest and fastest round | p50 | p99 | CPU of servers a write | of clients |
        |---|---|---|---|---|---|---|
        """;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);

    private readonly StoreWriter[] _writers = [.. Enumerable.Range(0, clients).Select(store.Connect)];
    private readonly List<long> _latencies = [];
    private readonly List<long> _rates = [];
    private TimeSpan _serverTime;
    private TimeSpan _clientTime;

    /// <summary>The writes per second in the median round.</summary>
    public long Rate => LimitJudge.Percentile([.. _rates.Order()], percentile: 50);

    /// <summary>Formats the results as a row of the table that starts with <see cref="Header"/>.</summary>
    public string FormatRow()
    {
        long[] sorted = [.. _latencies.Order()];
        string LatencyAt(int percentile) =>
            $"{new TimeSpan(LimitJudge.Percentile(sorted, percentile)).TotalMilliseconds:F1}";
        return $"| {store.Name} | {HumanFormat.Number(Rate)} | {HumanFormat.Number(_rates.Min())} to "
            + $"{HumanFormat.Number(_rates.Max())} "
            + $"| {LatencyAt(50)} ms | {LatencyAt(99)} ms | {_serverTime.TotalMicroseconds / sorted.Length:F0} us "
            + $"| {_clientTime.TotalMicroseconds / sorted.Length:F0} us |";
    }

    /// <summary>Waits until the store accepts writes, and runs a round that is not measured.</summary>
    public async Task WarmUpAsync(TimeSpan duration, CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                // A round of zero length makes one write for each client.
                await RunRoundAsync(TimeSpan.Zero, stop);
                break;
            }
            catch (CommandFailure) when (clock.Elapsed < StartTimeout && !stop.IsCancellationRequested)
            {
                // A member is not listening yet, or has no leader.
            }

            await Task.Delay(RetryDelay, CancellationToken.None);
        }

        await RunRoundAsync(duration, stop);
    }

    public async Task MeasureAsync(TimeSpan duration, CancellationToken stop)
    {
        var serverTimeBefore = store.ProcessorTime;
        var clientTimeBefore = Environment.CpuUsage.TotalTime;
        var clock = Stopwatch.StartNew();
        var latencies = await RunRoundAsync(duration, stop);
        _rates.Add((long)(latencies.Sum(each => each.Count) / clock.Elapsed.TotalSeconds));
        _serverTime += store.ProcessorTime - serverTimeBefore;
        _clientTime += Environment.CpuUsage.TotalTime - clientTimeBefore;
        _latencies.AddRange(latencies.SelectMany(each => each));
    }

    private async Task<List<long>[]> RunRoundAsync(TimeSpan duration, CancellationToken stop)
    {
        try
        {
            return await Task.WhenAll(
                Enumerable.Range(0, clients).Select(client => WriteAsync(client, duration, stop)));
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            throw new CommandFailure(ExitCode.Interrupted, "interrupted");
        }
        catch (Exception exception) when (exception
            is HttpRequestException or TaskCanceledException or NodeUnavailableException or OutcomeUnknownException)
        {
            throw new CommandFailure(ExitCode.Unavailable, $"{store.Name}: {exception.Message}\n{store.LogTail}");
        }
    }

    private async Task<List<long>> WriteAsync(int client, TimeSpan duration, CancellationToken stop)
    {
        var latencies = new List<long>();
        var clock = Stopwatch.StartNew();
        do
        {
            var began = clock.Elapsed;
            var count = latencies.Count;
            // The value is the count, padded with spaces to ValueBytes.
            await _writers[client]($"bench/{client}/{count % KeysPerClient}", $"{count,ValueBytes}", stop);
            latencies.Add((clock.Elapsed - began).Ticks);
        }
        while (clock.Elapsed < duration);
        return latencies;
    }
}
