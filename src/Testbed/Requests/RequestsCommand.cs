using System.CommandLine;
using Ocf.Cli;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Real;

namespace Ocf.TestbedCli;

/// <summary><c>ocf real requests</c>: measures how fast a node answers its local clients.</summary>
internal static class RequestsCommand
{
    private const int ClientCount = 100;
    private const int RequestsPerSecond = 10_000;
    private const int RequestBytes = 64;

    /// <summary>The number of requests in one round, which lasts half a second.</summary>
    private const int RequestsPerRound = RequestsPerSecond / 2;

    private const int WarmUpRounds = 10;
    private const string StoredValue = "100";

    public static Command Create(Terminal terminal)
    {
        var folder = new Option<string>("--to")
        {
            Description = "Where requests.md goes",
            HelpName = "DIR",
            DefaultValueFactory = _ => "reports",
        };
        var echo = new Option<string?>("--echo") { Description = "The socket of the raw echo", Hidden = true };
        var seconds = SecondsOption.Create("--seconds", "How long each of them is asked");
        var command = new Command("requests", "Measure how fast a node answers clients, beside a raw echo")
        {
            folder, seconds, echo,
        };
        command.SetAction(async (parsed, stop) =>
        {
            // The command starts itself with the hidden option to run the echo server in a separate process.
            if (parsed.GetValue(echo) is { } path)
            {
                EchoServer.Run(path);
                return;
            }

            // A round lasts half a second.
            var rows = await MeasureAsync(2 * parsed.GetValue(seconds), stop);
            RequestsReport.WriteTable(rows, terminal.Output);
            TextFile.Save(
                Path.Combine(parsed.GetValue(folder) ?? ".", "requests.md"),
                page => RequestsReport.WritePage(rows, ClientCount, RequestBytes, page));
        });
        return command;
    }

    private static async Task<IReadOnlyList<RequestMeasurement>> MeasureAsync(int rounds, CancellationToken stop)
    {
        var folder = Directory.CreateTempSubdirectory("ocf-requests-");
        try
        {
            string PathOf(string name) => Path.Combine(folder.FullName, name);
            var (request, key) = BuildRequest();
            var rows = new List<RequestMeasurement>();
            using (new PinnedProcess(PathOf("echo"), "real", "requests", "--echo", PathOf("echo")))
                rows.AddRange(Measure("a raw echo", PathOf("echo"), request, rounds));
            ClusterKey.Create(PathOf("key"));
            await File.WriteAllTextAsync(PathOf("cluster.yaml"), """
                name: requests
                key-file: key
                nodes: {only: {address: 127.62.0.1}}
                properties: {fencing-enabled: false}
                """, stop);
            string[] nodeArguments =
            [
                "node", "run", "--config", PathOf("cluster.yaml"), "--node", "only", "--data", PathOf("data"),
                "--socket", PathOf("node"), "--no-realtime",
            ];
            using (new PinnedProcess(PathOf("node"), nodeArguments))
            {
                await new Cluster(PathOf("node")).State.SetAsync(key, StoredValue, stop);
                rows.AddRange(Measure("a node", PathOf("node"), request, rounds));
            }

            return rows;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static IEnumerable<RequestMeasurement> Measure(string name, string socket, byte[] request, int rounds)
    {
        using var load = new RequestLoad(socket, ClientCount, request);
        long[] MeasureUnthrottled() => load.Measure(RequestsPerRound, TimeSpan.Zero);
        // Warm up, because the runtime recompiles hot methods.
        RequestMeasurement.Measure(name, WarmUpRounds, MeasureUnthrottled);
        yield return RequestMeasurement.Measure(
            $"{name}, {HumanFormat.Number(RequestsPerSecond)} a second", rounds, () =>
            load.Measure(RequestsPerRound, TimeSpan.FromSeconds(1.0 / RequestsPerSecond)));
        yield return RequestMeasurement.Measure($"{name}, as fast as it can", rounds, MeasureUnthrottled);
    }

    /// <summary>
    /// Builds a request that reads one entry from the node's local copy of the replicated state. The key is lengthened
    /// until the request has at least <see cref="RequestBytes"/> bytes.
    /// </summary>
    private static (byte[] Request, string Key) BuildRequest()
    {
        for (var key = "k"; ; key += "k")
        {
            var read = new ReadState(key, IsPrefix: false, IsNewest: false, IsWatch: false, After: 0);
            if (ClientFrames.Encode(new ClientAsk(Call: 1, read)) is { Length: >= RequestBytes } request)
                return (request, key);
        }
    }
}
