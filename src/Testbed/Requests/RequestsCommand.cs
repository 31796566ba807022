using System.CommandLine;
using Ocf.Client;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary><c>ocf real requests</c>: measures how fast a node answers its local clients.</summary>
internal static class RequestsCommand
{
    private const int Clients = 100;
    private const int Rate = 10_000;
    private const int Bytes = 64;

    /// <summary>The number of requests in one round, which lasts half a second.</summary>
    private const int Questions = Rate / 2;

    private const int WarmRounds = 10;
    private const string Value = "100";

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
                page => RequestsReport.WritePage(rows, Clients, Bytes, page));
        });
        return command;
    }

    private static async Task<IReadOnlyList<RequestsRow>> MeasureAsync(int rounds, CancellationToken stop)
    {
        var folder = Directory.CreateTempSubdirectory("ocf-requests-");
        try
        {
            string At(string name) => Path.Combine(folder.FullName, name);
            var (request, key) = Question();
            var rows = new List<RequestsRow>();
            using (new PinnedProcess(At("echo"), "real", "requests", "--echo", At("echo")))
                rows.AddRange(Measure("a raw echo", At("echo"), request, rounds));
            ClusterKey.Create(At("key"));
            await File.WriteAllTextAsync(At("cluster.yaml"), """
                name: requests
                key-file: key
                nodes: {only: {address: 127.62.0.1}}
                properties: {fencing-enabled: false}
                """, stop);
            string[] node =
            [
                "node", "run", "--config", At("cluster.yaml"), "--node", "only", "--data", At("data"),
                "--socket", At("node"), "--no-realtime",
            ];
            using (new PinnedProcess(At("node"), node))
            {
                await new Cluster(At("node")).State.SetAsync(key, Value, stop);
                rows.AddRange(Measure("a node", At("node"), request, rounds));
            }

            return rows;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static IEnumerable<RequestsRow> Measure(string name, string socket, byte[] request, int rounds)
    {
        using var load = new RequestLoad(socket, Clients, request);
        long[] AsFastAsItCan() => load.Measure(Questions, TimeSpan.Zero);
        // Warm up, because the runtime recompiles hot methods.
        RequestsRow.Of(name, WarmRounds, AsFastAsItCan);
        yield return RequestsRow.Of($"{name}, {Words.Number(Rate)} a second", rounds, () =>
            load.Measure(Questions, TimeSpan.FromSeconds(1.0 / Rate)));
        yield return RequestsRow.Of($"{name}, as fast as it can", rounds, AsFastAsItCan);
    }

    /// <summary>
    /// Builds a request that reads one entry from the node's local copy of the replicated state. The key is lengthened
    /// until the request has at least <see cref="Bytes"/> bytes.
    /// </summary>
    private static (byte[] Request, string Key) Question()
    {
        for (var key = "k"; ; key += "k")
        {
            var read = new ReadState(key, IsPrefix: false, IsNewest: false, IsWatch: false, After: 0);
            if (ClientFrames.Encode(new ClientAsk(Call: 1, read)) is { Length: >= Bytes } request)
                return (request, key);
        }
    }
}
