using System.Diagnostics;
using Ocf.Client;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Measures the write rate, latency and processor time of a store. Each client writes its next value as soon as the
/// previous one is durable.
/// </summary>
internal sealed class WriteLoad(MeasuredStore store, int clients)
{
    public const int ValueBytes = 100;
    public const int KeysOfClient = 16;

    public const string Header = """
        | store | writes/s | slowest and fastest round | p50 | p99 | CPU of servers a write | of clients |
        |---|---|---|---|---|---|---|
        """;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);

    private readonly StoreWriter[] _writers = [.. Enumerable.Range(0, clients).Select(store.Connect)];
    private readonly List<long> _latencies = [];
    private readonly List<long> _rates = [];
    private TimeSpan _serverTime;
    private TimeSpan _clientTime;

    /// <summary>The writes per second in the median round.</summary>
    public long Rate => LimitJudge.Percentile([.. _rates.Order()], percentile: 50);

    /// <summary>Formats the results as a row of the table that starts with <see cref="Header"/>.</summary>
    public string Row()
    {
        long[] sorted = [.. _latencies.Order()];
        string At(int percentile) => $"{new TimeSpan(LimitJudge.Percentile(sorted, percentile)).TotalMilliseconds:F1}";
        return $"| {store.Name} | {Words.Number(Rate)} | {Words.Number(_rates.Min())} to {Words.Number(_rates.Max())} "
            + $"| {At(50)} ms | {At(99)} ms | {_serverTime.TotalMicroseconds / sorted.Length:F0} us "
            + $"| {_clientTime.TotalMicroseconds / sorted.Length:F0} us |";
    }

    /// <summary>Waits until the store accepts writes, and runs a round that is not measured.</summary>
    public async Task WarmUpAsync(TimeSpan span, CancellationToken stop)
    {
        var clock = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                await RunAsync(TimeSpan.Zero, stop);
                break;
            }
            catch (CommandFailure) when (clock.Elapsed < StartTimeout && !stop.IsCancellationRequested)
            {
                // A member is not listening yet, or has no leader.
            }

            await Task.Delay(Pause, CancellationToken.None);
        }

        await RunAsync(span, stop);
    }

    public async Task MeasureAsync(TimeSpan span, CancellationToken stop)
    {
        var servers = store.ProcessorTime;
        var own = Environment.CpuUsage.TotalTime;
        var clock = Stopwatch.StartNew();
        var latencies = await RunAsync(span, stop);
        _rates.Add((long)(latencies.Sum(each => each.Count) / clock.Elapsed.TotalSeconds));
        _serverTime += store.ProcessorTime - servers;
        _clientTime += Environment.CpuUsage.TotalTime - own;
        _latencies.AddRange(latencies.SelectMany(each => each));
    }

    private async Task<List<long>[]> RunAsync(TimeSpan span, CancellationToken stop)
    {
        try
        {
            return await Task.WhenAll(Enumerable.Range(0, clients).Select(client => WriteAsync(client, span, stop)));
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            throw new CommandFailure(ExitCode.Interrupted, "interrupted");
        }
        catch (Exception fault) when (fault
            is HttpRequestException or TaskCanceledException or NodeUnavailableException or OutcomeUnknownException)
        {
            throw new CommandFailure(ExitCode.Unavailable, $"{store.Name}: {fault.Message}\n{store.LogTail}");
        }
    }

    private async Task<List<long>> WriteAsync(int client, TimeSpan span, CancellationToken stop)
    {
        var latencies = new List<long>();
        var clock = Stopwatch.StartNew();
        do
        {
            var began = clock.Elapsed;
            var count = latencies.Count;
            // The value is the count, padded with spaces to ValueBytes.
            await _writers[client]($"bench/{client}/{count % KeysOfClient}", $"{count,ValueBytes}", stop);
            latencies.Add((clock.Elapsed - began).Ticks);
        }
        while (clock.Elapsed < span);
        return latencies;
    }
}
