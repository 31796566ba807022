using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// What a component is (paper 4.1): its part in the cluster, how it is made, and which events pass between it and the
/// other components of its node. Each component declares its kind in its own folder; hosting, routing, tracing and
/// names follow from the list of kinds alone.
/// </summary>
/// <param name="Family">
/// The number that the component's messages and records begin with; 0 is the host's own, and those from
/// <see cref="FirstPluginFamily"/> to <see cref="LastPluginFamily"/> are for plug-ins.
/// </param>
public sealed record ComponentKind(string Role, string Name, int Family) : ComponentName(Role, Name)
{
    public const int FirstPluginFamily = 64;
    public const int LastPluginFamily = 127;

    /// <summary>Makes the component anew for each incarnation of a node.</summary>
    public required Func<ComponentContext, IComponent> Create { get; init; }

    /// <summary>
    /// What the status of a node and its clients ask of it. Every component with the same role must implement it.
    /// </summary>
    public Type Interface { get; init; } = typeof(IComponent);

    /// <summary>The messages that it hears: the family of a message says for which component it is.</summary>
    public IReadOnlyList<WireForm> Messages { get; init; } = [];

    /// <summary>The records that it writes, and is given back when it starts again.</summary>
    public IReadOnlyList<WireForm> Records { get; init; } = [];

    /// <summary>
    /// The types of events that it is told, besides its own messages, timers and replies. A type stands for those
    /// derived from it.
    /// </summary>
    public IReadOnlyList<Type> Hears { get; init; } = [];

    /// <summary>The events that it raises for other components; at least one of these hears each.</summary>
    public IReadOnlyList<Type> Raises { get; init; } = [];

    /// <summary>The events that it raises for observers: logs, status, checkers. No component hears them.</summary>
    public IReadOnlyList<Type> Tells { get; init; } = [];

    /// <summary>
    /// What a local client may tell it: events among <see cref="Hears"/>, and messages of its own that need no sender.
    /// </summary>
    public IReadOnlyList<Type> Commands { get; init; } = [];

    /// <summary>
    /// It hears an event only once what caused it is durable, and writes nothing: what it sends never waits for a disk.
    /// </summary>
    public bool HearsLate { get; init; }

    /// <summary>Whether remote nodes have it too. They lack all that agrees with other nodes.</summary>
    public bool RunsOnRemoteNodes { get; init; }

    /// <summary>Whether a cluster without remote nodes leaves it out.</summary>
    public bool IsOnlyForRemoteNodes { get; init; }

    /// <summary>
    /// What of a configuration it cannot do, in a sentence; null where it can run. The first kind of a role that can is
    /// the default one.
    /// </summary>
    public Func<ClusterConfiguration, string?> Refuses { get; init; } = _ => null;

    /// <summary>
    /// Whether the setting with that path cannot change within an incarnation of the component. The component applies
    /// every other setting that it uses when it hears <see cref="Reconfigured"/>.
    /// </summary>
    public Func<ClusterConfiguration, string, bool> KeepsForLife { get; init; } = (_, _) => false;

    /// <summary>The rule that a quorum component adds to the chain.</summary>
    internal ITieBreaker? TieBreaker { get; init; }
}

/// <summary>What a component is made from.</summary>
public sealed record ComponentContext(NodeId Self, ClusterConfiguration Configuration)
{
    private string?[]? _formerNames;

    /// <summary>The configuration that the node runs now.</summary>
    public ClusterConfiguration Configuration
    {
        get;
        internal set
        {
            foreach (var node in field.AllNodes - value.AllNodes)
                (_formerNames ??= new string?[NodeSet.Capacity])[node.Index] = field.NameOf(node);
            field = value;
        }
    } = Configuration;

    public bool IsRemote => Configuration.RemoteNodes.Contains(Self);

    /// <summary>False for a node that has been removed, or that this node has yet to add.</summary>
    public bool Knows(NodeId node) => Configuration.AllNodes.Contains(node);

    /// <summary>Also of a node that this incarnation has removed. Empty for one that it has never known.</summary>
    internal string LastNameOf(NodeId node) =>
        Knows(node) ? Configuration.NameOf(node) : _formerNames?[node.Index] ?? "";
}
