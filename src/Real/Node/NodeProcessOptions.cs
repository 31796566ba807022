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
    public string AgentRoot { get; init; } = AgentHost.StandardRoot;

    /// <summary>Where fence agents are installed.</summary>
    public string FenceAgentFolder { get; init; } = FenceRunner.DefaultFolder;

    /// <summary>Whether the node's threads use realtime priority, where the system allows it.</summary>
    public bool Realtime { get; init; } = true;

    /// <summary>
    /// The newest protocol level that the node offers. Limiting it lets the cluster be downgraded to the release of
    /// that level.
    /// </summary>
    public int MaxProtocolLevel { get; init; } = ProtocolLevel.Newest;

    /// <summary>Writes the cluster as a CIB, for <c>ocf simulate</c>; null if the program cannot.</summary>
    public Func<Resources.Scheduling.SchedulerInput, string>? WriteCib { get; init; }

    /// <summary>Writes only a configuration, without state, as a CIB; null if the program cannot.</summary>
    internal Func<ClusterConfiguration, string>? WriteConfiguredCib { get; init; }

    /// <summary>Edits a cluster file; null if the program cannot.</summary>
    internal Func<EditFile, FileEdited>? Edit { get; init; }

    /// <summary>How long a clean stop may take before the process gives up and exits anyway.</summary>
    public TimeSpan StopTimeout { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Returns these options with absolute paths. Agents run in a different working directory, where a relative path
    /// would mean something else.
    /// </summary>
    public NodeProcessOptions WithFullPaths() => this with
    {
        DataDirectory = FullPathOrNull(DataDirectory),
        ControlSocket = FullPathOrNull(ControlSocket),
        AgentRoot = Path.GetFullPath(AgentRoot),
        FenceAgentFolder = Path.GetFullPath(FenceAgentFolder),
    };

    /// <summary>
    /// Loads the cluster key, and the former key if there is one. Their paths are relative to the cluster file.
    /// </summary>
    internal ClusterKey LoadKey(NodeSettings settings, ClusterConfiguration configuration)
    {
        ClusterKey Load(string file) => ClusterKey.Load(KeyPathOf(file), configuration.Name);
        var key = Load(settings.KeyFile);
        return settings.FormerKeyFile == "" ? key : key with { Former = Load(settings.FormerKeyFile) };
    }

    /// <summary>
    /// Loads the keys for a configuration change. If a key file is missing, the error advises copying it, because
    /// generating a key on this machine would not help.
    /// </summary>
    internal ClusterKey LoadSharedKey(NodeSettings settings, ClusterConfiguration configuration)
    {
        foreach (var path in new[] { settings.KeyFile, settings.FormerKeyFile }.Except([""]).Select(KeyPathOf))
            if (!Path.Exists(path))
                throw new ConfigurationFault($"{path}: there is no key file; copy the same key to every node");
        return LoadKey(settings, configuration);
    }

    private string KeyPathOf(string key) =>
        Path.Combine(Path.GetDirectoryName(Path.GetFullPath(ConfigPath)) ?? "/", key);

    private static string? FullPathOrNull(string? path) => path is null ? null : Path.GetFullPath(path);
}
