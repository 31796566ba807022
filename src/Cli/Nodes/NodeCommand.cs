using System.CommandLine;
using System.Text;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary><c>ocf node</c>: runs the node daemon, and groups the commands that manage nodes.</summary>
internal static class NodeCommand
{
    public static Command Create(Terminal terminal)
    {
        var command = new Command("node", "Run and manage cluster nodes")
        {
            CreateRunCommand(), CreateKeyGenCommand(terminal), AttributeCommand.Create(terminal),
            LivenessCommand.Create(terminal),
            VotesCommand.Create(terminal), InviteCommand.Create("add", terminal), RemoveNodeCommand.Create(terminal),
        };
        foreach (var kind in OperatorActionKind.All)
            if (kind.Subject == OperatorSubject.Node)
                command.Add(ChangeCommand.Create(kind, terminal));
        return command;
    }

    private static Command CreateRunCommand()
    {
        var config = new Option<string>("--config") { Description = "The cluster file", Required = true };
        var node = new Option<string?>("--node") { Description = "Which node this is (default: by name or address)" };
        var data = new Option<string?>("--data") { Description = "Data (default: /var/lib/ocf/CLUSTER/NODE)" };
        var socket = LocalNode.SocketOption();
        var format = new Option<LogFormat>("--log-format") { Description = "text or json" };
        var agentRoot = new Option<string?>("--agents") { Description = "Where resource agents are (OCF_ROOT)" };
        var fenceAgentFolder = new Option<string?>("--fence-agents") { Description = "Where fence agents are" };
        var timeout = SecondsOption.Create("--stop-timeout", "Seconds that a clean stop may take");
        var noRealtime =
            new Option<bool>("--no-realtime") { Description = "Use ordinary priority, and lock no memory" };
        var level = NumberOption.CreateOptional(
            "--max-protocol-level", "N", "Offer no newer level, so that an upgrade can be taken back",
            ProtocolLevel.Oldest, ProtocolLevel.Newest);
        var command = new Command("run", "Run this machine's cluster daemon")
        {
            config, node, data, socket, format, agentRoot, fenceAgentFolder, timeout, noRealtime, level,
        };
        command.SetAction(parsed =>
        {
            var defaults = new NodeProcessOptions(parsed.GetRequiredValue(config));
            return NodeProcess.RunAsync(
                defaults with
                {
                    Node = parsed.GetValue(node),
                    WriteCib = Pacemaker.CibWriter.Write,
                    WriteConfiguredCib = Pacemaker.CibWriter.Write,
                    Edit = NodeEdits.HandleRequest,
                    DataDirectory = parsed.GetValue(data),
                    ControlSocket = parsed.GetValue(socket),
                    LogFormat = parsed.GetValue(format),
                    AgentRoot = parsed.GetValue(agentRoot) ?? defaults.AgentRoot,
                    FenceAgentFolder = parsed.GetValue(fenceAgentFolder) ?? defaults.FenceAgentFolder,
                    StopTimeout = TimeSpan.FromSeconds(parsed.GetValue(timeout)),
                    Realtime = !parsed.GetValue(noRealtime),
                    MaxProtocolLevel = parsed.GetValue(level) ?? defaults.MaxProtocolLevel,
                },
                ReadSettings,
                Console.OpenStandardError());
        });
        return command;
    }

    /// <summary>
    /// Parses a cluster file for the daemon. If the file is invalid, the result has no cluster, and its remarks say
    /// why.
    /// </summary>
    private static NodeSettings ReadSettings(byte[] bytes, string path)
    {
        var readResult = ClusterFileReader.Read(bytes, path);
        var remarks = readResult.Diagnostics.Select(
            diagnostic => new SettingsRemark(diagnostic.Severity == Severity.Error, diagnostic.ToString()));
        return new NodeSettings(
            readResult.Value?.Cluster, readResult.Value?.KeyFile ?? "", readResult.Value?.FormerKeyFile ?? "",
            readResult.Value?.Access ?? new AccessOptions(), [.. remarks])
        {
            HasCommandedModes = CommandedModes.FindMarkedModes(Encoding.UTF8.GetString(bytes)).Any(),
        };
    }

    private static Command CreateKeyGenCommand(Terminal terminal)
    {
        var path = new Argument<string>("FILE") { Description = "The new key file" };
        var command = new Command("keygen", "Make a key that the nodes of a cluster share") { path };
        command.SetAction(parsed =>
        {
            var file = parsed.GetRequiredValue(path);
            try
            {
                ClusterKey.Create(file);
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                throw new CommandFailure(ExitCode.CannotCreate, fault.Message);
            }

            terminal.Output.WriteLine($"{file}: a new key; copy it to every node, readable by root only");
        });
        return command;
    }
}
