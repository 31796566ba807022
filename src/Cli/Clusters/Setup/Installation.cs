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
    private const string DefaultConfigPath = Client.NodeSocket.InstalledClusterFile;

    public string ConfigPath => OptionValue("--config") ?? DefaultConfigPath;

    /// <summary>The file beside the cluster file that records which cluster this machine belongs to.</summary>
    public RevisionFile Revision => new(ConfigPath);

    /// <summary>Whether the node is the one that <c>ocf.service</c> runs.</summary>
    public bool IsService =>
        ConfigPath == DefaultConfigPath && (OptionValue("--data") ?? OptionValue("--socket")) is null
        && Directory.Exists("/run/systemd/system");

    /// <summary>The <see cref="StartOptions"/> that were given, as text to append to a command line.</summary>
    public string StartFlags => (ShouldStart ? " --start" : "") + (ShouldEnable ? " --enable" : "");

    private bool ShouldStart => parsed.GetValue<bool>("--start");

    private bool ShouldEnable => parsed.GetValue<bool>("--enable");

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
        NumberOption.Create("--timeout", "SECONDS", description, defaultValue: 900, max: 3600);

    /// <summary>
    /// Adds the path options to a command, and an action that turns file and socket errors into command failures.
    /// </summary>
    public static Command ConfigureCommand(
        Command command, Terminal terminal, Func<ParseResult, Installation, Task> run)
    {
        command.SetAction(async parsed =>
        {
            try
            {
                await run(parsed, new Installation(parsed, terminal));
            }
            catch (Exception fault) when (ToCommandFailure(fault) is { } failure)
            {
                throw failure;
            }
        });
        return command.With(
            new Option<string?>("--config") { Description = $"The cluster file (default: {DefaultConfigPath})" },
            new Option<string?>("--data") { Description = "Data (default: /var/lib/ocf/CLUSTER/NODE)" },
            LocalNode.SocketOption());
    }

    public NodeId FindLocalNode(ClusterConfiguration cluster) =>
        Identity.Resolve(cluster, OptionValue("--node"), ConfigPath, OptionValue("--data"));

    public string DataDirectoryOf(string cluster, string node) =>
        OptionValue("--data") ?? DataDirectory.DefaultPathOf(cluster, node);

    public string SocketPathOf(string node) =>
        OptionValue("--socket") ?? Path.Combine(ClientFrames.SocketFolder, $"{node}.sock");

    /// <summary>Returns the full paths of the key files, which the cluster file names relative to itself.</summary>
    public string[] KeyPathsOf(ClusterFile file) =>
    [
        .. new[] { file.KeyFile, file.FormerKeyFile }.Except([""])
            .Select(key => Path.GetFullPath(key, Path.GetDirectoryName(Path.GetFullPath(ConfigPath)) ?? "/")),
    ];

    /// <summary>Returns the local node's first endpoint, and warns of peers whose host names do not resolve.</summary>
    public async Task<IPEndPoint> ResolveEndPointAsync(ClusterConfiguration cluster, NodeId self)
    {
        var hosts = new HostNames(DataDirectoryOf(cluster.Name, cluster.NameOf(self)));
        await hosts.PrepareAsync(cluster, self);
        foreach (var name in hosts.UnresolvedNames(cluster)
            .Intersect(HostNames.GetHostNames(cluster, cluster.AllNodes - self)))
            terminal.Error.WriteLine($"warning: {HostNames.DescribeUnresolved(name)}");
        return hosts.EndPointsOf(cluster, self).Of(self)[0];
    }

    /// <summary>Returns the status from the local node, or null if it does not answer.</summary>
    public async Task<Client.ClusterStatus?> TryGetStatusAsync(string node)
    {
        try
        {
            return await LocalNode.StatusAsync(SocketPathOf(node), CancellationToken.None);
        }
        catch (CommandFailure failure) when (failure.ExitCode == ExitCode.NotConnected)
        {
            return null;
        }
    }

    public byte[] ReadClusterFile() => File.Exists(ConfigPath)
        ? File.ReadAllBytes(ConfigPath)
        : throw new CommandFailure(ExitCode.NoSuchObject, $"this machine is in no cluster: there is no {ConfigPath}");

    public void CheckInNoCluster()
    {
        if (Path.Exists(ConfigPath))
            throw new CommandFailure(
                ExitCode.Exists,
                $"{ConfigPath} exists, so this machine is in a cluster; 'ocf cluster destroy' removes it");
    }

    /// <summary>
    /// Throws if anything would keep this machine from becoming the given node. Called before anything is written.
    /// </summary>
    public async Task CheckCanBecomeNodeAsync(string cluster, string node, string address)
    {
        CheckInNoCluster();
        var data = DataDirectoryOf(cluster, node);
        if (Directory.Exists(data) && Directory.GetFileSystemEntries(data) is not [])
            throw new CommandFailure(ExitCode.Exists, $"{data} is not empty; move it away, or give --data");
        var wantsSystemd = ShouldStart || ShouldEnable;
        if (wantsSystemd && !IsService)
            throw new CommandFailure(
                ExitCode.Usage, "--start and --enable need systemd and the default paths; omit them");
        var hosts = new HostNames(dataDirectory: null);
        if (hosts.AddressesOf(address) is [] && !await hosts.LookUpAsync([address]))
            throw new ConfigurationFault(HostNames.DescribeUnresolved(address));
        if (!hosts.AddressesOf(address).Any(NodeSocket.IsLocal))
            throw new ConfigurationFault($"this machine is not {node}: it does not have the address {address}");
        // Check for write permission now, so that the one-time token of an invitation is not spent in vain.
        CreateFile(ConfigPath, content: []);
        File.Delete(ConfigPath);
    }

    /// <summary>
    /// Writes the keys and the cluster file. The cluster file is written last, so that its presence means that the
    /// setup is complete.
    /// </summary>
    /// <param name="clusterId">The id of the cluster to join, or zero if it has none yet.</param>
    public void Write(byte[] file, IEnumerable<(string Path, byte[] Content)> keys, ulong clusterId = 0)
    {
        foreach (var (path, content) in keys)
        {
            if (!File.Exists(path)) CreateFile(path, content);
            else if (!File.ReadAllBytes(path).SequenceEqual(content))
                throw new CommandFailure(ExitCode.Exists, $"{path} holds another key; move it away, and begin again");
        }

        // Replace any record of an earlier cluster.
        DurableFile.Delete(ConfigPath + ".revision");
        if (clusterId != 0) Revision.Write(new(clusterId));
        CreateFile(ConfigPath, file);
        terminal.Output.WriteLine($"wrote {ConfigPath} and its key");
    }

    /// <summary>
    /// Enables and starts the service as the <see cref="StartOptions"/> request, or prints the command that starts the
    /// node.
    /// </summary>
    public async Task StartAsync(string node)
    {
        if (ShouldEnable) await ControlServiceAsync("enable");
        if (ShouldStart) await ControlServiceAsync("start");
        var paths = from name in new[] { "--data", "--socket" }
                    where OptionValue(name) is not null
                    select $" {name} {OptionValue(name)}";
        if (ShouldStart) terminal.Output.WriteLine($"{node}: started");
        else if (IsService) terminal.Output.WriteLine($"Start {node} with: systemctl enable --now ocf");
        else
            terminal.Output.WriteLine(
                $"Start {node} with: ocf node run --config {ConfigPath} --node {node}{string.Concat(paths)}");
    }

    public static async Task ControlServiceAsync(params string[] verb)
    {
        var systemctl = ChildProcess.StartAttached(Launch.ForCommand(["systemctl", .. verb, "ocf.service"]));
        if (await systemctl.WaitAsync(CancellationToken.None) != 0)
            throw new CommandFailure(
                ExitCode.Unavailable, $"'systemctl {verb[0]} ocf' has failed; see 'journalctl -u ocf'");
    }

    private static void CreateFile(string path, byte[] content)
    {
        DurableFile.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path)) ?? "/");
        DurableFile.Create(path, content);
    }

    private static CommandFailure? ToCommandFailure(Exception fault) => fault switch
    {
        ConfigurationFault => new(ExitCode.BadConfiguration, fault.Message),
        UnauthorizedAccessException => new(ExitCode.CannotCreate, $"{fault.Message} Run this command as root."),
        IOException or StoreFault => new(ExitCode.CannotCreate, fault.Message),
        SocketException => new(ExitCode.Unavailable, $"cannot listen at the TCP port of this node: {fault.Message}"),
        _ => null,
    };

    private string? OptionValue(string option) => parsed.GetValue<string?>(option);
}
