namespace Ocf.Real;

/// <summary>
/// Runs resource agents without a cluster, for example to describe or test them. It uses the same code and the same
/// helper commands as a node, so an agent gets exactly the environment that a node would give it.
/// </summary>
public sealed class AgentBench : IDisposable
{
    /// <summary>The timeout of an action for which the agent advises none.</summary>
    public static TimeSpan UsualTimeout => AgentHost.DefaultTimeout;

    private readonly string _home = Directory.CreateTempSubdirectory("ocf-agent-").FullName;
    private readonly string _root;
    private readonly ChildRunner _children;
    private readonly AgentHost _host;

    /// <summary>Creates a bench with a temporary folder of its own.</summary>
    /// <param name="root">The installation's directory of agents (OCF_ROOT); null for the default.</param>
    public AgentBench(string? root = null)
        : this(root, TimeProvider.System)
    {
    }

    internal AgentBench(string? root, TimeProvider time)
    {
        _root = root is null ? AgentHost.StandardRoot : Path.GetFullPath(root);
        _children = new ChildRunner(Environment.ProcessId == 1, new ChildNotes(_home)) { Time = time };
        // The helper commands read the cluster's state from this file: one online node that has quorum.
        var cib = Path.Combine(_home, "cib.xml");
        File.WriteAllText(cib, $"""
            <cib have-quorum="1" dc-uuid="1">
              <configuration><nodes><node id="1" uname="{Node}"/></nodes></configuration>
              <status><node_state id="1" uname="{Node}" in_ccm="true" crmd="online"/></status>
            </cib>
            """);
        _host = new AgentHost(_root, Node, new AgentCommands(_home, Node), _children, cib: cib);
    }

    /// <summary>The node name that is passed to agents.</summary>
    public static string Node => Environment.MachineName;

    /// <inheritdoc cref="AgentHost.Variables"/>
    internal IReadOnlyList<KeyValuePair<string, string>> Variables { init => _host.Variables = value; }

    /// <summary>
    /// Lists all agents that can be run here, sorted by name. Hidden files are their libraries, and are skipped.
    /// </summary>
    public IReadOnlyList<AgentName> Installed()
    {
        var folder = new DirectoryInfo(Path.Combine(_root, "resource.d"));
        try
        {
            // Unlike Exists, this distinguishes a missing folder from one that the user may not access.
            if (!File.GetAttributes(folder.FullName).HasFlag(FileAttributes.Directory)) return [];
        }
        catch (IOException missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return [];
        }

        return
        [
            .. from provider in folder.EnumerateDirectories()
               from file in provider.EnumerateFiles()
               let name = AgentName.TryParse($"ocf:{provider.Name}:{file.Name}")
               where name is not null && WhyNotRunnable(name) is null
               orderby name.Provider, name.Type
               select name,
        ];
    }

    /// <summary>Why an agent cannot be run here, in a sentence; null if it can.</summary>
    public string? WhyNotRunnable(AgentName agent) => _host.WhyNotRunnable(agent);

    /// <summary>Runs one action of an agent, and returns its result.</summary>
    public Task<AgentRun> RunAsync(AgentInvocation call) => _host.RunAsync(call);

    /// <summary>Asks an agent for its meta-data.</summary>
    /// <param name="timeout">The time limit; null for <see cref="UsualTimeout"/>.</param>
    public Task<DescribedAgent> DescribeAsync(AgentName agent, TimeSpan? timeout = null) =>
        _host.DescribeAsync(agent, timeout ?? AgentHost.DefaultTimeout);

    /// <summary>Kills every agent that is still running, and deletes the temporary folder.</summary>
    public void Dispose()
    {
        _children.Dispose();
        Directory.Delete(_home, recursive: true);
    }
}
