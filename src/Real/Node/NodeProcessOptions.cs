using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>How <c>ocf node run</c> was called.</summary>
/// <param name="ConfigPath">The cluster file.</param>
/// <param name="Node">Which node this is; null to find out by the machine's name and addresses.</param>
/// <param name="DataDirectory">Null for <c>/var/lib/ocf/CLUSTER/NODE</c>.</param>
/// <param name="ControlSocket">Null for <c>/run/ocf/NODE.sock</c>.</param>
public sealed record NodeProcessOptions(
    string ConfigPath,
    string? Node = null,
    string? DataDirectory = null,
    string? ControlSocket = null,
    LogFormat LogFormat = LogFormat.Text)
{
    /// <summary>Where resource agents are installed (OCF_ROOT).</summary>
    public string AgentRoot { get; init; } = AgentHost.UsualRoot;

    /// <summary>Where fence agents are installed.</summary>
    public string FenceAgentFolder { get; init; } = FenceRunner.DefaultFolder;

    /// <summary>Whether the node's threads run before ordinary ones, where the system lets them.</summary>
    public bool Realtime { get; init; } = true;

    /// <summary>The node offers no newer level, so the cluster can still go back to the release of this one.</summary>
    public int MaxProtocolLevel { get; init; } = ProtocolLevel.Newest;

    /// <summary>Writes the cluster as a CIB, for <c>ocf simulate</c>; null if the program cannot.</summary>
    public Func<Resources.Scheduling.SchedulerInput, string>? WriteCib { get; init; }

    /// <summary>The same for a configuration alone.</summary>
    internal Func<ClusterConfiguration, string>? WriteConfiguredCib { get; init; }

    /// <summary>Edits a cluster file; null if the program cannot.</summary>
    internal Func<EditFile, FileEdited>? Edit { get; init; }

    /// <summary>How long a clean stop may take before the process gives up and ends all the same.</summary>
    public TimeSpan StopTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// The same with every path complete: agents run in another folder than this process, so a path that is relative to
    /// this one would mean something else to them.
    /// </summary>
    public NodeProcessOptions WithFullPaths() => this with
    {
        DataDirectory = Full(DataDirectory),
        ControlSocket = Full(ControlSocket),
        AgentRoot = Path.GetFullPath(AgentRoot),
        FenceAgentFolder = Path.GetFullPath(FenceAgentFolder),
    };

    /// <summary>The key of the cluster, whose place is relative to that of the cluster file.</summary>
    internal ClusterKey LoadKey(NodeSettings settings, ClusterConfiguration configuration)
    {
        ClusterKey Load(string file) => ClusterKey.Load(PathOf(file), configuration.Name);
        var key = Load(settings.KeyFile);
        return settings.FormerKeyFile == "" ? key : key with { Former = Load(settings.FormerKeyFile) };
    }

    /// <summary>The same for a change, where a key that is made on this machine would be no remedy.</summary>
    internal ClusterKey LoadSharedKey(NodeSettings settings, ClusterConfiguration configuration)
    {
        foreach (var path in new[] { settings.KeyFile, settings.FormerKeyFile }.Except([""]).Select(PathOf))
            if (!Path.Exists(path))
                throw new ConfigurationFault($"{path}: there is no key file; copy the same key to every node");
        return LoadKey(settings, configuration);
    }

    private string PathOf(string key) => Path.Combine(Path.GetDirectoryName(Path.GetFullPath(ConfigPath)) ?? "/", key);

    private static string? Full(string? path) => path is null ? null : Path.GetFullPath(path);
}
