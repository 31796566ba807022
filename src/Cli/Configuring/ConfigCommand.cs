using System.CommandLine;
using System.Globalization;
using System.Text;
using Ocf.Client;

namespace Ocf.Cli;

/// <summary><c>ocf config</c>: changes the configuration of a running cluster (paper 4.7).</summary>
internal static class ConfigCommand
{
    public static Command Create(Terminal terminal)
    {
        var file = new Argument<string>("FILE") { Description = "The cluster file as it is to be" };
        var number = new Argument<ulong>("CHANGE") { Description = "Its number, as 'ocf config history' tells it" };
        var force = new Option<bool>("--force") { Description = "Change it although something could be lost" };
        var dryRun = ChangeCommand.DryRunOption();
        var format = FormatOption.Create("yaml", "json", "xml");
        var check = new Command("check", "Find mistakes in a cluster file, without a cluster") { file };
        check.SetAction(parsed => FileCheck.Run([parsed.GetRequiredValue(file)], terminal));
        return new Command("config", "See and change the configuration of the running cluster")
        {
            check,
            Make("show", "Print the cluster file that this node runs", [format], async (parsed, cluster) =>
                terminal.Output.Write(Show((await cluster.ReadAsync()).File, parsed.GetValue(format)))),
            Make("diff", "Say what a cluster file would change, and what forbids it", [file], (parsed, cluster) =>
                ApplyAsync(cluster, parsed.GetRequiredValue(file), isForced: false, isTrial: true)),
            Make("apply", "Have all nodes run by a cluster file, while the resources go on", [file, force, dryRun],
                (parsed, cluster) => ApplyAsync(
                    cluster, parsed.GetRequiredValue(file), parsed.GetValue(force), parsed.GetValue(dryRun))),
            Make("history", "List the last changes: when, by which user, and what", [], (_, cluster) =>
                TellHistoryAsync(cluster, terminal)),
            Make("rollback", "Go back to what the configuration was after a change", [number, force, dryRun],
                async (parsed, cluster) =>
                {
                    var wanted = parsed.GetRequiredValue(number);
                    if (!(await cluster.ReadHistoryAsync()).TryGetValue(wanted, out var change) || change is null)
                        throw new CommandFailure(ExitCode.NoSuchObject, $"there is no change {wanted} any more");
                    await new ConfigurationApplier(cluster, terminal).ApplyAsync(
                        running => KeyChanges.KeepKeys(running, change.File, terminal), $"change {wanted}",
                        parsed.GetValue(force), parsed.GetValue(dryRun));
                }),
        };

        Task ApplyAsync(RunningCluster cluster, string path, bool isForced, bool isTrial) =>
            new ConfigurationApplier(cluster, terminal).ApplyAsync(
                _ => InputFiles.ReadBytes(path), path, isForced, isTrial);
    }

    private static string Show(byte[] file, string? format) => format switch
    {
        "json" => Scenarios.ClusterList.AsJson(Encoding.UTF8.GetString(file)) + "\n",
        "xml" => Pacemaker.CibWriter.Write(ConfigurationApplier.Read(file, "the running configuration").Cluster) + "\n",
        _ => Encoding.UTF8.GetString(file),
    };

    private static Command Make(
        string name, string description, Symbol[] parts, Func<ParseResult, RunningCluster, Task> run)
    {
        var socket = LocalNode.SocketOption();
        var timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");
        var command = new Command(name, description) { socket, timeout };
        foreach (var part in parts)
        {
            if (part is Argument argument) command.Add(argument);
            else if (part is Option option) command.Add(option);
        }

        command.SetAction((parsed, stop) => ClientCommand.RunAsync(
            async () =>
            {
                var patience = TimeSpan.FromSeconds(parsed.GetValue(timeout));
                await run(parsed, new RunningCluster(parsed.GetValue(socket), patience, stop));
                return ExitCode.Success;
            },
            stop));
        return command;
    }

    private static async Task TellHistoryAsync(RunningCluster cluster, Terminal terminal)
    {
        var running = (await cluster.ReadAsync()).Change;
        var last = default(Scenarios.ClusterFile);
        foreach (var (number, change) in await cluster.ReadHistoryAsync())
        {
            if (change is null)
            {
                terminal.Output.WriteLine($"change {number} is no cluster file, so no node follows it");
                continue;
            }

            var time = change.At.ToString("yyyy-MM-dd HH:mm:ss'Z'", CultureInfo.InvariantCulture);
            var here = number == running ? ", which this node runs" : "";
            terminal.Output.WriteLine($"change {number}, {time}, by {change.By}{here}");
            var file = ConfigurationApplier.Read(change.File, $"change {number}");
            if (last is not null)
                foreach (var line in new ConfigurationDifference(last.Cluster, file.Cluster).Lines)
                    terminal.Output.WriteLine($"  {line}");
            last = file;
        }
    }
}
