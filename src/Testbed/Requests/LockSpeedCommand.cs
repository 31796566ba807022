using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using Ocf.Cli;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Locks;
using Ocf.Real;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf real locks</c>: measures how fast clients acquire locks, compared with PostgreSQL's advisory locks.
/// </summary>
internal static class LockSpeedCommand
{
    private const int NodeCount = 3;
    private const int LocksPerRound = 1000;

    public static Command Create(Terminal terminal)
    {
        var folder = new Option<string>("--to")
        {
            Description = "Where locks.md goes",
            HelpName = "DIR",
            DefaultValueFactory = _ => "reports",
        };
        var rounds = NumberOption.Create(
            "--rounds", "N", $"How often {LocksPerRound} locks of each kind are taken", defaultValue: 10);
        var recoveryLockOption = NumberOption.Create(
            "--recover", "N", "How many locks the node masters that is killed in the end", defaultValue: 100_000,
            min: 0, max: LockLimits.OnNode);
        var command = new Command("locks", "Measure how fast clients get locks, beside PostgreSQL")
        {
            folder, rounds, recoveryLockOption,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var roundCount = parsed.GetValue(rounds);
            var lockCount = parsed.GetValue(recoveryLockOption);
            var (rows, recovery) = await MeasureAsync(roundCount, lockCount, stop);
            WriteResults(rows, recovery, terminal.Output);
            TextFile.Save(
                Path.Combine(parsed.GetValue(folder) ?? ".", "locks.md"), page => WritePage(rows, recovery, page));
        });
        return command;
    }

    private static async Task<(RequestMeasurement[] Rows, string Recovery)> MeasureAsync(
        int rounds, int recoveryLockCount, CancellationToken stop)
    {
        var folder = Directory.CreateTempSubdirectory("ocf-locks-");
        var nodes = new List<PinnedProcess>();
        try
        {
            string PathOf(string name) => Path.Combine(folder.FullName, name);
            ClusterKey.Create(PathOf("key"));
            var members = Enumerable.Range(1, NodeCount).Select(i => $"n{i}: {{address: 127.63.0.{i}}}");
            await File.WriteAllTextAsync(PathOf("n1.yaml"), $$"""
                name: locks
                key-file: key
                nodes: { {{string.Join(", ", members)}} }
                properties: {fencing-enabled: false}
                """, stop);
            // Benchmark an "aged" cluster, whose histories and caches are as full as after long use. Restore gives each
            // node a configuration and a data directory with such a state, and AgingWorkload below fills the rest.
            AgedState.Restore(
                PathOf("n1.yaml"),
                Enumerable.Range(1, NodeCount).Select(i => ($"n{i}", PathOf($"n{i}.yaml"), PathOf($"d{i}"))));
            // Node N has the data directory dN and the socket sN. A PinnedProcess is bound to one processor core.
            for (var i = 1; i <= NodeCount; i++)
                nodes.Add(new PinnedProcess(
                    PathOf($"s{i}"), "node", "run", "--config", PathOf($"n{i}.yaml"), "--node", $"n{i}", "--data",
                    PathOf($"d{i}"), "--socket", PathOf($"s{i}"), "--no-realtime"));
            Cluster[] clusters = [.. Enumerable.Range(1, NodeCount).Select(i => new Cluster(PathOf($"s{i}")))];
            await AgingWorkload.RunAsync(clusters, stop);
            var inProcess = new InProcessLocks();
            RequestMeasurement[] rows =
            [
                RequestMeasurement.Measure(
                    "taken and released, inside the lock manager", rounds,
                    () => [.. Enumerable.Range(0, LocksPerRound).Select(_ => inProcess.TimeAcquireAndRelease())]),
                .. MeasureClientLocks(clusters[0].Locks, clusters[1].Locks, rounds),
                RequestMeasurement.Measure(
                    "taken and released, by a program that blocks", rounds, () => TimeBlockingRound(PathOf("s1"))),
                .. PostgreSqlLocks.Measure(rounds, LocksPerRound),
            ];
            return (rows, await LockRecoveryTime.MeasureAsync(clusters, nodes, recoveryLockCount, stop));
        }
        finally
        {
            foreach (var node in nodes) node.Dispose();
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Measures local locks, locks that two nodes use, and the handover of a lock between nodes.</summary>
    private static IEnumerable<RequestMeasurement> MeasureClientLocks(
        ClusterLocks local, ClusterLocks remote, int rounds)
    {
        long[] TimeRound(Func<int, string> name) => TimeRoundAsync(local, name).GetAwaiter().GetResult();
        // Warm up. This result is discarded.
        RequestMeasurement.Measure("warm", rounds, () => TimeRound(_ => "own"));
        yield return RequestMeasurement.Measure(
            "taken and released, on the node that uses it", rounds, () => TimeRound(_ => "own"));
        // While two nodes use a lock, its master node decides each request. The masters are spread evenly over all
        // nodes. The remote node uses each lock by holding it in mode Null, which blocks nobody.
        const int sharedCount = 30;
        var shared = Enumerable.Range(0, sharedCount).Select(i => $"shared/{i}").ToArray();
        var remoteHolds =
            shared.Select(name => remote.AcquireAsync(name, LockMode.Null).GetAwaiter().GetResult()).ToArray();
        // Warm up.
        TimeRound(i => shared[i % sharedCount]);
        yield return RequestMeasurement.Measure(
            "taken and released, where two nodes use it", rounds, () => TimeRound(i => shared[i % sharedCount]));
        foreach (var hold in remoteHolds) hold.ReleaseAsync().GetAwaiter().GetResult();
        yield return RequestMeasurement.Measure(
            "handed over to a program on another node", rounds,
            () => TimeHandoversAsync(local, remote).GetAwaiter().GetResult());
    }

    /// <summary>Acquires and releases locks for one round, and returns the duration of each pair in ticks.</summary>
    private static async Task<long[]> TimeRoundAsync(ClusterLocks locks, Func<int, string> name)
    {
        var durations = new long[LocksPerRound];
        for (var i = 0; i < LocksPerRound; i++)
        {
            var began = Stopwatch.GetTimestamp();
            var hold = await locks.AcquireAsync(name(i)).ConfigureAwait(false);
            await hold.DisposeAsync().ConfigureAwait(false);
            durations[i] = Stopwatch.GetElapsedTime(began).Ticks;
        }

        return durations;
    }

    /// <summary>Acquires and releases a lock with blocking system calls only, as a C client would.</summary>
    private static long[] TimeBlockingRound(string path)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Connect(new UnixDomainSocketEndPoint(path));
        var durations = new long[LocksPerRound];
        var answer = new byte[ClientFrames.MaxTold];
        for (var i = 0; i < LocksPerRound; i++)
        {
            var call = (ulong)i + 1;
            var request = new TakeLock("own", LockMode.Exclusive, Timeout.InfiniteTimeSpan, Text: "", Owner: "");
            var began = Stopwatch.GetTimestamp();
            socket.Send(ClientFrames.Encode(new ClientAsk(call, request)));
            socket.Receive(answer);
            // An empty request ends the call, which releases the lock.
            socket.Send(ClientFrames.Encode(new ClientAsk(call, Request: null)));
            durations[i] = Stopwatch.GetElapsedTime(began).Ticks;
        }

        return durations;
    }

    /// <summary>
    /// Passes one lock back and forth between two nodes. Returns the ticks from each release to the next grant.
    /// </summary>
    private static async Task<long[]> TimeHandoversAsync(ClusterLocks local, ClusterLocks remote)
    {
        var durations = new long[LocksPerRound];
        var hold = await local.AcquireAsync("passed").ConfigureAwait(false);
        for (var i = 0; i < LocksPerRound; i++)
        {
            // Start the clock only when the holder has been notified that the other node is waiting.
            var contended = new TaskCompletionSource();
            await using var registration = hold.Wanted.Register(contended.SetResult).ConfigureAwait(false);
            var next = (i % 2 == 0 ? remote : local).AcquireAsync("passed");
            await contended.Task.ConfigureAwait(false);
            var began = Stopwatch.GetTimestamp();
            await hold.DisposeAsync().ConfigureAwait(false);
            hold = await next.ConfigureAwait(false);
            durations[i] = Stopwatch.GetElapsedTime(began).Ticks;
        }

        await hold.DisposeAsync().ConfigureAwait(false);
        return durations;
    }

    private static void WritePage(RequestMeasurement[] rows, string recovery, TextWriter page)
    {
        page.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""
            # How fast clients get locks

            Made by `ocf real locks`. Three aged nodes share one core, and the .NET client has another.
            PostgreSQL, where it is installed, runs on one machine alone, and its advisory locks end with it.

            """));
        WriteResults(rows, recovery, page);
    }

    private static void WriteResults(RequestMeasurement[] rows, string recovery, TextWriter writer)
    {
        RequestsReport.WriteTable(rows, writer);
        writer.WriteLine($"\n{recovery}");
    }
}
