using System.CommandLine;
using Ocf.Cli;

namespace Ocf.TestbedCli;

/// <summary>
/// <c>ocf real writes</c>: measures the rate of durable writes to the replicated state, compared with etcd.
/// </summary>
internal static class WritesCommand
{
    public static Command Create(Terminal terminal)
    {
        var folder = new Option<string>("--to")
        {
            Description = "Where writes.md goes",
            HelpName = "DIR",
            DefaultValueFactory = _ => "reports",
        };
        var etcd = new Option<FileInfo>("--etcd")
        {
            Description = "The program etcd to compare with, such as /usr/bin/etcd of Debian's etcd-server",
            HelpName = "FILE",
        }.AcceptExistingOnly();
        var clients = NumberOption.Create(
            "--clients", "N", "How many clients write at once", defaultValue: 64, max: 1000);
        var rounds = NumberOption.Create(
            "--rounds", "N", "How often each store is measured", defaultValue: 5, max: 100);
        var seconds = NumberOption.Create("--seconds", "SECONDS", "How long a round lasts", defaultValue: 5, max: 60);
        var command = new Command("writes", "Measure durable writes to the replicated state, beside etcd")
        {
            folder, etcd, clients, rounds, seconds,
        };
        command.SetAction(async parsed =>
        {
            var clientCount = parsed.GetValue(clients);
            var roundTime = TimeSpan.FromSeconds(parsed.GetValue(seconds));
            using var signals = new HeldSignals(terminal, "stopping the servers");
            var stop = signals.FirstInterrupt;
            using var ocfStore = new OcfStore();
            // Give the cluster the history of long use, so that it is not measured in its best, fresh state.
            await ocfStore.AgeAsync(stop);
            using var etcdStore = parsed.GetValue(etcd) is { } program ? new EtcdStore(program.FullName) : null;
            WriteLoad[] loads = etcdStore is null
                ? [new(ocfStore, clientCount)]
                : [new(ocfStore, clientCount), new(etcdStore, clientCount)];
            foreach (var load in loads) await load.WarmUpAsync(2 * roundTime, stop);
            // Alternate between the stores, so that other work on the machine slows both equally.
            for (var round = 0; round < parsed.GetValue(rounds); round++)
                foreach (var load in loads)
                    await load.MeasureAsync(roundTime, stop);
            WriteResults(loads, terminal.Output);
            TextFile.Save(Path.Combine(parsed.GetValue(folder) ?? ".", "writes.md"), page =>
            {
                page.WriteLine(Introduction(clientCount, parsed.GetValue(rounds), roundTime.TotalSeconds));
                WriteResults(loads, page);
            });
        });
        return command;
    }

    private static string Introduction(int clients, int rounds, double roundSeconds) => $"""
        # Durable writes to the replicated state

        Made by `ocf real writes`, in {rounds} rounds of {roundSeconds} s; the rate is that of the median round.
        Three members and {clients} clients share {Environment.ProcessorCount} processors and one disk. The clients are
        spread over the members. Each writes {WriteLoad.ValueBytes} bytes to one of its {WriteLoad.KeysPerClient} keys,
        and waits until a majority has synced them. Ocf is aged as by `ocf real aging`, encrypts between nodes and
        audits each write. etcd is new, and has its default settings: no TLS, and a history of all revisions. Its
        clients use gRPC over .NET's `HttpClient`.

        """;

    private static void WriteResults(WriteLoad[] loads, TextWriter writer)
    {
        writer.WriteLine(WriteLoad.Header);
        foreach (var load in loads) writer.WriteLine(load.FormatRow());
        if (loads is [var ocfLoad, var etcdLoad])
            writer.WriteLine($"\nOcf has {(double)ocfLoad.Rate / etcdLoad.Rate:F2} times the rate of etcd.");
    }
}
