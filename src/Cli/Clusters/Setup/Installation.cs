using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Scenarios;

namespace Ocf.Cli;

/// <summary>
/// Manages the files and the systemd service of the node on this machine for the setup commands. The paths come from
/// the command's options, or are the defaults.
/// </summary>
internal sealed class Installation(ParseResult parsed, Terminal terminal)
{
    private const string DefaultConfig = Client.NodeSocket.InstalledClusterFile;

    public string Config => Given("--config") ?? DefaultConfig;

    public RevisionFile Revision => new(Config);

    /// <summary>Whether the node is the one that <c>ocf.service</c> runs.</summary>
    public bool IsService => Config == DefaultConfig && (Given("--data") ?? Given("--socket")) is null
        && Directory.Exists("/run/systemd/system");

    /// <summary>The <see cref="StartOptions"/> that were given, as text to append to a command line.</summary>
    public string StartFlags => (Starts ? " --start" : "") + (Enables ? " --enable" : "");

    private bool Starts => parsed.GetValue<bool>("--start");

    private bool Enables => parsed.GetValue<bool>("--enable");

    public static Option[] StartOptions() =>
    [
        new Option<bool>("--start") { Description = "Start the node with systemd" },
        new Option<bool>("--enable") { Description = "Have systemd start the node at each boot" },
    ];

    public static Option NodeOption() => new Option<string?>("--node")
    {
        Description = "Which node this is (default: by name or address)",
        HelpName = "NODE",
    };

    public static Option<int> TimeoutOption(string description) =>
        NumberOption.Create("--timeout", "SECONDS", description, defaultValue: 900, most: 3600);

    /// <summary>
    /// Adds the path options to a command, and an action that turns file and socket errors into command failures.
    /// </summary>
    public static Command Complete(Command command, Terminal terminal, Func<ParseResult, Installation, Task> run)
    {
        command.SetAction(async parsed =>
        {
            try
            {
                await run(parsed, new Installation(parsed, terminal));
            }
            catch (Exception fault) when (FailureOf(fault) is { } failure)
            {
                throw failure;
            }
        });
        return command.With(
            new Option<string?>("--config") { Description = $"The cluster file (default: {DefaultConfig})" },
            new Option<string?>("--data") { Description = "Data (default: /var/lib/ocf/CLUSTER/NODE)" },
            LocalNode.SocketOption());
    }

    public NodeId SelfIn(ClusterConfiguration cluster) =>
        Identity.Of(cluster, Given("--node"), Config, Given("--data"));

    public string DataOf(string cluster, string node) => Given("--data") ?? DataDirectory.DefaultOf(cluster, node);

    public string SocketOf(string node) => Given("--socket") ?? Path.Combine(ClientFrames.SocketFolder, $"{node}.sock");

    /// <summary>Returns the full paths of the key files, which the cluster file names relative to itself.</summary>
    public string[] KeysOf(ClusterFile file) =>
    [
        .. new[] { file.KeyFile, file.FormerKeyFile }.Except([""])
            .Select(key => Path.GetFullPath(key, Path.GetDirectoryName(Path.GetFullPath(Config)) ?? "/")),
    ];

    /// <summary>Returns the local node's first endpoint, and warns of peers whose host names do not resolve.</summary>
    public async Task<IPEndPoint> EndPointOfAsync(ClusterConfiguration cluster, NodeId self)
    {
        var hosts = new HostNames(DataOf(cluster.Name, cluster.NameOf(self)));
        await hosts.PrepareAsync(cluster, self);
        foreach (var name in hosts.UnknownOf(cluster).Intersect(HostNames.NamesOf(cluster, cluster.AllNodes - self)))
            terminal.Error.WriteLine($"warning: {HostNames.NotResolved(name)}");
        return hosts.EndPointsOf(cluster, self).Of(self)[0];
    }

    /// <summary>Returns the status from the local node, or null if it does not answer.</summary>
    public async Task<Client.ClusterStatus?> StatusOfAsync(string node)
    {
        try
        {
            return await LocalNode.StatusAsync(SocketOf(node), CancellationToken.None);
        }
        catch (CommandFailure failure) when (failure.ExitCode == ExitCode.NotConnected)
        {
            return null;
        }
    }

    public byte[] Read() => File.Exists(Config)
        ? File.ReadAllBytes(Config)
        : throw new CommandFailure(ExitCode.NoSuchObject, $"this machine is in no cluster: there is no {Config}");

    public void CheckInNoCluster()
    {
        if (Path.Exists(Config))
            throw new CommandFailure(
                ExitCode.Exists, $"{Config} exists, so this machine is in a cluster; 'ocf cluster destroy' removes it");
    }

    /// <summary>
    /// Throws if anything would keep this machine from becoming the given node. Called before anything is written.
    /// </summary>
    public async Task CheckVacantAsync(string cluster, string node, string address)
    {
        CheckInNoCluster();
        var data = DataOf(cluster, node);
        if (Directory.Exists(data) && Directory.GetFileSystemEntries(data) is not [])
            throw new CommandFailure(ExitCode.Exists, $"{data} is not empty; move it away, or give --data");
        if (StartFlags != "" && !IsService)
            throw new CommandFailure(
                ExitCode.Usage, "--start and --enable need systemd and the default paths; omit them");
        var hosts = new HostNames(dataDirectory: null);
        if (hosts.AddressesOf(address) is [] && !await hosts.LookUpAsync([address]))
            throw new ConfigurationFault(HostNames.NotResolved(address));
        if (!hosts.AddressesOf(address).Any(NodeSocket.IsLocal))
            throw new ConfigurationFault($"this machine is not {node}: it does not have the address {address}");
        // Check for write permission now, so that the join token is not spent in vain.
        Create(Config, content: []);
        File.Delete(Config);
    }

    /// <summary>
    /// Writes the keys and the cluster file. The cluster file is written last, so that its presence means that the
    /// setup is complete.
    /// </summary>
    /// <param name="cluster">The id of the cluster to join, or zero if it has none yet.</param>
    public void Write(byte[] file, IEnumerable<(string Path, byte[] Content)> keys, ulong cluster = 0)
    {
        foreach (var (path, content) in keys)
        {
            if (!File.Exists(path)) Create(path, content);
            else if (!File.ReadAllBytes(path).SequenceEqual(content))
                throw new CommandFailure(ExitCode.Exists, $"{path} holds another key; move it away, and begin again");
        }

        DurableFile.Delete(Config + ".revision");
        if (cluster != 0) Revision.Write(new(cluster));
        Create(Config, file);
        terminal.Output.WriteLine($"wrote {Config} and its key");
    }

    /// <summary>
    /// Enables and starts the service as the <see cref="StartOptions"/> request, or prints the command that starts the
    /// node.
    /// </summary>
    public async Task StartAsync(string node)
    {
        if (Enables) await ControlServiceAsync("enable");
        if (Starts) await ControlServiceAsync("start");
        var paths = from name in new[] { "--data", "--socket" }
                    where Given(name) is not null
                    select $" {name} {Given(name)}";
        if (Starts) terminal.Output.WriteLine($"{node}: started");
        else if (IsService) terminal.Output.WriteLine($"Start {node} with: systemctl enable --now ocf");
        else
            terminal.Output.WriteLine(
                $"Start {node} with: ocf node run --config {Config} --node {node}{string.Concat(paths)}");
    }

    public static async Task ControlServiceAsync(params string[] verb)
    {
        var systemctl = ChildProcess.Attached(Launch.Of(["systemctl", .. verb, "ocf.service"]));
        if (await systemctl.WaitAsync(CancellationToken.None) != 0)
            throw new CommandFailure(
                ExitCode.Unavailable, $"'systemctl {verb[0]} ocf' has failed; see 'journalctl -u ocf'");
    }

    private static void Create(string path, byte[] content)
    {
        DurableFile.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path)) ?? "/");
        DurableFile.Create(path, content);
    }

    private static CommandFailure? FailureOf(Exception fault) => fault switch
    {
        ConfigurationFault => new(ExitCode.BadConfiguration, fault.Message),
        UnauthorizedAccessException => new(ExitCode.CannotCreate, $"{fault.Message} Run this command as root."),
        IOException or StoreFault => new(ExitCode.CannotCreate, fault.Message),
        SocketException => new(ExitCode.Unavailable, $"cannot listen at the TCP port of this node: {fault.Message}"),
        _ => null,
    };

    private string? Given(string option) => parsed.GetValue<string?>(option);
}
