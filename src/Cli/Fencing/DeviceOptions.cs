using System.CommandLine;
using Ocf.Configuration;

namespace Ocf.Cli;

/// <summary>The options of the commands that run fence agents themselves.</summary>
internal sealed class DeviceOptions
{
    private readonly Option<string?> _node = new("--node") { Description = "The node to switch", HelpName = "NODE" };

    private readonly Option<string?> _file = new("--config")
    {
        Description = "A cluster file, for a cluster that does not run yet (default: the running configuration)",
        HelpName = "FILE",
    };

    private readonly Option<string?> _agentFolder = new("--fence-agents")
    {
        Description = "Where fence agents are",
        HelpName = "DIR",
    };

    private readonly Option<string?> _socket = LocalNode.SocketOption();
    private readonly Option<int> _timeout = SecondsOption.Create("--timeout", "Seconds to wait for the cluster");

    public Option[] All => [_node, _file, _agentFolder, _socket, _timeout];

    public string? GetNode(ParseResult parsed) => parsed.GetValue(_node);

    public bool HasFile(ParseResult parsed) => parsed.GetValue(_file) is not null;

    public string? GetSocket(ParseResult parsed) => parsed.GetValue(_socket);

    public TimeSpan GetTimeout(ParseResult parsed) => TimeSpan.FromSeconds(parsed.GetValue(_timeout));

    /// <summary>Loads the cluster from the file of <c>--config</c>, or else from the local node.</summary>
    public async Task<DeviceTestContext> OpenAsync(ParseResult parsed, Terminal terminal)
    {
        if (parsed.GetValue(_file) is { } path)
            return CreateTestContext(
                ClusterSource.ReadYaml(path, ClusterText.Read(path, terminal), terminal), runningCluster: null);
        var running = new RunningCluster(GetSocket(parsed), GetTimeout(parsed), CancellationToken.None);
        var file = (await running.ReadAsync()).File;
        return CreateTestContext(
            ConfigurationApplier.ParseClusterFile(file, "the running configuration").Cluster, running);

        DeviceTestContext CreateTestContext(ClusterConfiguration cluster, RunningCluster? runningCluster) =>
            new(cluster, new(cluster, parsed.GetValue(_agentFolder)), runningCluster, GetSocket(parsed),
                GetTimeout(parsed));
    }
}
