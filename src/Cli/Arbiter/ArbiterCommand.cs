using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Ocf.Configuration;
using Ocf.Real;

namespace Ocf.Cli;

/// <summary>
/// <c>ocf arbiter</c>: runs and administers the arbiter, the process at a third site that breaks ties (paper 4.2.4).
/// </summary>
internal static class ArbiterCommand
{
    public static Command Create(Terminal terminal) => new("arbiter", "Break the ties of clusters from a third site")
    {
        CreateRun(), CreateStatus(terminal), CreateRequest(terminal), CreateAdmit(terminal), CreateRemove(terminal),
    };

    private static Option<string> DataOption() => new("--data")
    {
        Description = "The arbiter's directory",
        HelpName = "DIR",
        DefaultValueFactory = _ => ArbiterProcess.DefaultDirectory,
    };

    private static Argument<string> ClusterArgument() => new("CLUSTER") { Description = "The name of the cluster" };

    private static Command CreateRun()
    {
        var data = DataOption();
        var address = new Option<string?>("--address") { Description = "Listen only at this IP address" };
        var port = NumberOption.Create(
            "--port", "N", "The TCP port", ArbiterAddress.DefaultPort, max: IPEndPoint.MaxPort);
        var format = new Option<LogFormat>("--log-format") { Description = "text or json" };
        var command = new Command("run", "Run the arbiter on this machine") { data, address, port, format };
        command.SetAction(async parsed =>
        {
            var addressText = parsed.GetValue(address) ?? (Socket.OSSupportsIPv6 ? "::" : "0.0.0.0");
            if (!IPAddress.TryParse(addressText, out var listenAddress))
                throw new CommandFailure(ExitCode.Usage, $"--address needs an IP address, not '{addressText}'");
            Accounts.EnsureHomeVariable();
            DescriptorLimit.Raise();
            using var log = new NodeLog(Console.OpenStandardError(), parsed.GetValue(format), "arbiter");
            using var signals = new StopSignals();
            return await new ArbiterProcess(
                parsed.GetRequiredValue(data), new(listenAddress, parsed.GetValue(port)), log)
                .RunAsync(signals.StopRequested);
        });
        return command;
    }

    private static Command CreateStatus(Terminal terminal)
    {
        var format = FormatOption.Create("text", "json");
        var command = new Command("status", "Show this arbiter's fingerprint, clusters and votes")
        {
            DataOption(), format,
        };
        command.SetAction(async parsed =>
        {
            var status = await SendAsync(parsed, new AdminRequest("status"));
            if (parsed.GetValue(format) == "text") WriteStatus(status, terminal.Output);
            else terminal.WriteBytes(stream =>
            {
                using var json = new Utf8JsonWriter(stream, JsonText.Options);
                JsonSerializer.Serialize(json, status, AdminJson.Default.ArbiterStatus);
            });
        });
        return command;
    }

    private static Command CreateRequest(Terminal terminal) => LocalClusterFile.AddAction(
        new Command("request", "On a node: print the command by which an arbiter admits this cluster"),
        (_, path, file) =>
        {
            var key = ClusterKey.Load(Path.Combine(Path.GetDirectoryName(path) ?? "", file.KeyFile), file.Cluster.Name);
            terminal.Error.WriteLine("Run this on the arbiter. It contains no secret.");
            terminal.Output.WriteLine($"ocf arbiter admit {key.Name} {TlsIdentity.FromClusterKey(key).Fingerprint}");
        });

    private static Command CreateAdmit(Terminal terminal)
    {
        var cluster = ClusterArgument();
        var key = new Argument<string>("FINGERPRINT") { Description = "As 'ocf arbiter request' prints it on a node" };
        var force = new Option<bool>("--force") { Description = "Replace the cluster's key, and keep its votes" };
        var command = new Command("admit", "Let a cluster use this arbiter") { cluster, key, force, DataOption() };
        command.SetAction(async parsed =>
        {
            var name = parsed.GetRequiredValue(cluster);
            var status = await SendAsync(
                parsed, new("admit", name, parsed.GetRequiredValue(key).ToLowerInvariant(), parsed.GetValue(force)));
            var host = status.Address is "::" or "0.0.0.0" ? Dns.GetHostName() : status.Address;
            var port = status.Port == ArbiterAddress.DefaultPort ? "" : $" --port {status.Port}";
            terminal.Error.WriteLine($"Admitted {name}. To let this arbiter break its ties, run on one of its nodes:");
            terminal.Output.WriteLine($"ocf quorum device add {host}{port} --fingerprint {status.Fingerprint}");
        });
        return command;
    }

    private static Command CreateRemove(Terminal terminal)
    {
        var cluster = ClusterArgument();
        var force = new Option<bool>("--force") { Description = "Also while nodes of the cluster are connected" };
        var command = new Command("remove", "Refuse a cluster from now on, and forget its votes")
        {
            cluster, force, DataOption(),
        };
        command.SetAction(async parsed =>
        {
            await SendAsync(parsed, new("remove", parsed.GetRequiredValue(cluster), Force: parsed.GetValue(force)));
            terminal.Output.WriteLine($"removed {parsed.GetRequiredValue(cluster)}");
        });
        return command;
    }

    /// <summary>Sends a request to the arbiter that runs in the <c>--data</c> folder, and returns its status.</summary>
    private static async Task<ArbiterStatus> SendAsync(ParseResult parsed, AdminRequest request)
    {
        var data = parsed.GetRequiredValue<string>("--data");
        try
        {
            var answer = await ArbiterControl.SendRequestAsync(data, request)
                ?? throw new CommandFailure(ExitCode.Indeterminate, "the arbiter has not answered; see its log");
            if (answer.Refusal is { } reason) throw new CommandFailure(ExitCode.Unsatisfied, reason);
            return answer.Status;
        }
        catch (SocketException exception)
        {
            throw exception.SocketErrorCode == SocketError.AccessDenied
                ? new CommandFailure(ExitCode.Unavailable, $"{data}: permission denied; run this command as root")
                : new CommandFailure(
                    ExitCode.NotConnected, $"no arbiter runs in {data}; start it with: systemctl start ocf-arbiter");
        }
        catch (ConfigurationFault exception)
        {
            throw new CommandFailure(ExitCode.Usage, exception.Message);
        }
    }

    private static void WriteStatus(ArbiterStatus status, TextWriter output)
    {
        output.WriteLine($"Arbiter at {new IPEndPoint(IPAddress.Parse(status.Address), status.Port)}");
        output.WriteLine($"  fingerprint: {status.Fingerprint}");
        if (status.Clusters is []) output.WriteLine("No cluster is admitted. Run 'ocf arbiter request' on a node.");
        foreach (var cluster in status.Clusters)
        {
            var nodes = cluster.Connected.Select(node => $"node {node.Number} ({node.Address})").DefaultIfEmpty("none");
            output.WriteLine($"Cluster {cluster.Name}");
            output.WriteLine($"  fingerprint: {string.Join("\n  former:      ", cluster.Fingerprints)}");
            output.WriteLine($"  connected:   {string.Join(", ", nodes)}");
            output.WriteLine($"  last vote:   {cluster.Vote?.ToString() ?? "none"}");
            foreach (var ticket in cluster.Tickets) output.WriteLine($"  ticket:      {ticket}");
            foreach (var warning in cluster.Warnings ?? []) output.WriteLine($"  warning:     {warning}");
        }
    }
}
