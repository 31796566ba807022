using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Net.Sockets;
using Ocf.Client;
using Ocf.Hosting;
using Ocf.Locks;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf real locks</c>: measures how fast clients acquire locks, compared with PostgreSQL's advisory locks.
/// </summary>
internal static class LockSpeedCommand
{
    private const int Nodes = 3;
    private const int Turns = 1000;

    public static Command Create(Terminal terminal)
    {
        var folder = new Option<string>("--to")
        {
            Description = "Where locks.md goes",
            HelpName = "DIR",
            DefaultValueFactory = _ => "reports",
        };
        var rounds = NumberOption.Create(
            "--rounds", "N", $"How often {Turns} locks of each kind are taken", defaultValue: 10);
        var locks = NumberOption.Create(
            "--recover", "N", "How many locks the node masters that is killed in the end", defaultValue: 100_000,
            least: 0, most: LockLimits.OnNode);
        var command = new Command("locks", "Measure how fast clients get locks, beside PostgreSQL")
        {
            folder, rounds, locks,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var times = parsed.GetValue(rounds);
            var many = parsed.GetValue(locks);
            var (rows, recovery) = await MeasureAsync(times, many, stop);
            WriteResults(rows, recovery, terminal.Output);
            TextFile.Save(
                Path.Combine(parsed.GetValue(folder) ?? ".", "locks.md"), page => WritePage(rows, recovery, page));
        });
        return command;
    }

    private static async Task<(RequestsRow[] Rows, string Recovery)> MeasureAsync(
        int rounds, int locks, CancellationToken stop)
    {
        var folder = Directory.CreateTempSubdirectory("ocf-locks-");
        var nodes = new List<PinnedProcess>();
        try
        {
            string At(string name) => Path.Combine(folder.FullName, name);
            ClusterKey.Create(At("key"));
            var members = Enumerable.Range(1, Nodes).Select(i => $"n{i}: {{address: 127.63.0.{i}}}");
            await File.WriteAllTextAsync(At("n1.yaml"), $$"""
                name: locks
                key-file: key
                nodes: { {{string.Join(", ", members)}} }
                properties: {fencing-enabled: false}
                """, stop);
            AgedState.Restore(
                At("n1.yaml"), Enumerable.Range(1, Nodes).Select(i => ($"n{i}", At($"n{i}.yaml"), At($"d{i}"))));
            for (var i = 1; i <= Nodes; i++)
                nodes.Add(new PinnedProcess(
                    At($"s{i}"), "node", "run", "--config", At($"n{i}.yaml"), "--node", $"n{i}", "--data",
                    At($"d{i}"), "--socket", At($"s{i}"), "--no-realtime"));
            Cluster[] clusters = [.. Enumerable.Range(1, Nodes).Select(i => new Cluster(At($"s{i}")))];
            await AgingWork.RunAsync(clusters, stop);
            var inside = new InProcessLocks();
            RequestsRow[] rows =
            [
                RequestsRow.Of(
                    "taken and released, inside the lock manager", rounds,
                    () => [.. Enumerable.Range(0, Turns).Select(_ => inside.Turn())]),
                .. Measure(clusters[0].Locks, clusters[1].Locks, rounds),
                RequestsRow.Of("taken and released, by a program that blocks", rounds, () => TurnBlocking(At("s1"))),
                .. PostgreSqlLocks.Measure(rounds, Turns),
            ];
            return (rows, await LockRecoveryTime.MeasureAsync(clusters, nodes, locks, stop));
        }
        finally
        {
            foreach (var node in nodes) node.Dispose();
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Measures local locks, locks that two nodes use, and the handover of a lock between nodes.</summary>
    private static IEnumerable<RequestsRow> Measure(ClusterLocks here, ClusterLocks there, int rounds)
    {
        long[] Turn(Func<int, string> name) => TurnAsync(here, name).GetAwaiter().GetResult();
        // Warm up. This result is discarded.
        RequestsRow.Of("warm", rounds, () => Turn(_ => "own"));
        yield return RequestsRow.Of("taken and released, on the node that uses it", rounds, () => Turn(_ => "own"));
        // While two nodes use a lock, its master decides on it. The masters are spread evenly over all nodes.
        const int sharedCount = 30;
        var shared = Enumerable.Range(0, sharedCount).Select(i => $"shared/{i}").ToArray();
        var kept = shared.Select(name => there.AcquireAsync(name, LockMode.Null).GetAwaiter().GetResult()).ToArray();
        Turn(i => shared[i % sharedCount]);
        yield return RequestsRow.Of(
            "taken and released, where two nodes use it", rounds, () => Turn(i => shared[i % sharedCount]));
        foreach (var hold in kept) hold.ReleaseAsync().GetAwaiter().GetResult();
        yield return RequestsRow.Of(
            "handed over to a program on another node", rounds,
            () => HandOverAsync(here, there).GetAwaiter().GetResult());
    }

    /// <summary>Acquires and releases locks for one round, and returns the duration of each pair in ticks.</summary>
    private static async Task<long[]> TurnAsync(ClusterLocks locks, Func<int, string> name)
    {
        var took = new long[Turns];
        for (var i = 0; i < Turns; i++)
        {
            var began = Stopwatch.GetTimestamp();
            var hold = await locks.AcquireAsync(name(i)).ConfigureAwait(false);
            await hold.DisposeAsync().ConfigureAwait(false);
            took[i] = Stopwatch.GetElapsedTime(began).Ticks;
        }

        return took;
    }

    /// <summary>Acquires and releases a lock with blocking system calls only, as a C client would.</summary>
    private static long[] TurnBlocking(string path)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Connect(new UnixDomainSocketEndPoint(path));
        var took = new long[Turns];
        var answer = new byte[ClientFrames.MaxTold];
        for (var i = 0; i < Turns; i++)
        {
            var call = (ulong)i + 1;
            var take = new TakeLock("own", LockMode.Exclusive, Timeout.InfiniteTimeSpan, Text: "", Owner: "");
            var began = Stopwatch.GetTimestamp();
            socket.Send(ClientFrames.Encode(new ClientAsk(call, take)));
            socket.Receive(answer);
            // An empty request ends the call, which releases the lock.
            socket.Send(ClientFrames.Encode(new ClientAsk(call, Request: null)));
            took[i] = Stopwatch.GetElapsedTime(began).Ticks;
        }

        return took;
    }

    /// <summary>
    /// Passes one lock back and forth between two nodes. Returns the ticks from each release to the next grant.
    /// </summary>
    private static async Task<long[]> HandOverAsync(ClusterLocks here, ClusterLocks there)
    {
        var took = new long[Turns];
        var hold = await here.AcquireAsync("passed").ConfigureAwait(false);
        for (var i = 0; i < Turns; i++)
        {
            // Start the clock only when the holder has been notified that the other node is waiting.
            var wanted = new TaskCompletionSource();
            await using var wanting = hold.Wanted.Register(wanted.SetResult).ConfigureAwait(false);
            var next = (i % 2 == 0 ? there : here).AcquireAsync("passed");
            await wanted.Task.ConfigureAwait(false);
            var began = Stopwatch.GetTimestamp();
            await hold.DisposeAsync().ConfigureAwait(false);
            hold = await next.ConfigureAwait(false);
            took[i] = Stopwatch.GetElapsedTime(began).Ticks;
        }

        await hold.DisposeAsync().ConfigureAwait(false);
        return took;
    }

    private static void WritePage(RequestsRow[] rows, string recovery, TextWriter page)
    {
        page.WriteLine(string.Create(CultureInfo.InvariantCulture, $"""
            # How fast clients get locks

            Made by `ocf real locks`. Three aged nodes share one core, and the .NET client has another.
            PostgreSQL, where it is installed, runs on one machine alone, and its advisory locks end with it.

            """));
        WriteResults(rows, recovery, page);
    }

    private static void WriteResults(RequestsRow[] rows, string recovery, TextWriter writer)
    {
        RequestsReport.WriteTable(rows, writer);
        writer.WriteLine($"\n{recovery}");
    }
}
