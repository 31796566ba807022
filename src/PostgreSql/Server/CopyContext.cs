using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>A node as the agent knows it.</summary>
internal sealed record CopyNode(NodeId Id, string Name, string[] Addresses);

/// <summary>
/// The environment variables of an agent action, parsed into parameters and nodes. Each action passes them to the
/// keeper, which is how it learns of changed nodes and parameters.
/// </summary>
/// <param name="variables">The variables, each as <c>NAME=value</c>.</param>
internal sealed class CopyContext(string[] variables)
{
    public string[] Variables => variables;

    public string Resource => GetVariable("OCF_RESOURCE_INSTANCE") ?? "";

    public string? NodeSocket => GetVariable("OCF_SOCKET");

    public ServerOptions Options => field ??= new(each => GetParameter(each.Name) ?? each.Default ?? "");

    public DatabaseSettings Settings => field ??= DatabaseSettings.Read(GetParameter, out _);

    /// <summary>
    /// The nodes that may hold a copy. <c>OCF_NODES</c> lists all nodes, separated by spaces, each in the form
    /// <c>ID,NAME,ADDRESS,...</c>.
    /// </summary>
    public CopyNode[] Nodes => field ??=
    [
        .. from node in (GetVariable("OCF_NODES") ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries)
           let parts = node.Split(',')
           where Settings.AllowsNode(parts[1])
           select new CopyNode(new NodeId((byte)(ServerOptions.ParseNumber(parts[0]) ?? 0)), parts[1], parts[2..]),
    ];

    /// <summary>The local node; null if it is not among <see cref="Nodes"/>.</summary>
    public CopyNode? Self => Array.Find(Nodes, each => each.Name == GetParameter("CRM_meta_on_node"));

    /// <summary>Whether the action is repeated at an interval, as a monitor is and a probe is not.</summary>
    public bool IsRecurring => GetParameter("CRM_meta_interval") is not (null or "0");

    public TimeSpan ActionTimeout =>
        TimeSpan.FromMilliseconds(ServerOptions.ParseNumber(GetParameter("CRM_meta_timeout") ?? "") ?? 60_000);

    /// <summary>The part of the action's time that a clean stop of the server may take.</summary>
    public TimeSpan CleanStopTimeout => ActionTimeout / 2;

    public static CopyContext FromEnvironment() => new(
    [
        .. from string name in Environment.GetEnvironmentVariables().Keys
           where name.StartsWith("OCF_", StringComparison.Ordinal)
           select $"{name}={Environment.GetEnvironmentVariable(name)}",
    ]);

    /// <summary>
    /// Returns this context with the parameters that locate the programs and files of another major version.
    /// </summary>
    /// <remarks>The new parameters come first, because the first variable of a name wins.</remarks>
    public CopyContext WithServerLocation(ServerPlace place) =>
        new([.. place.Parameters.Select(parameter => $"OCF_RESKEY_{parameter}"), .. variables]);

    /// <summary>Returns the value of a resource parameter; null if it is unset or empty.</summary>
    public string? GetParameter(string name) => GetVariable($"OCF_RESKEY_{name}");

    public NodeSet GetNodesMatching(Func<string, bool> matchesName) =>
        Nodes.Where(each => matchesName(each.Name)).Aggregate(NodeSet.Empty, (nodes, each) => nodes + each.Id);

    /// <summary>Returns the value of a variable; null if it is unset or empty.</summary>
    private string? GetVariable(string name)
    {
        var variable = Array.Find(variables, each => each.StartsWith(name + "=", StringComparison.Ordinal));
        var value = variable?[(name.Length + 1)..];
        return string.IsNullOrEmpty(value) ? null : value;
    }
}
