using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Hosting;

/// <summary>
/// The declaration of a component (paper 4.1): its role in the cluster, how it is created, and which events it
/// exchanges with the other components of its node. Each component declares its kind in its own folder. Hosting,
/// routing, tracing and names are derived from the list of kinds alone.
/// </summary>
/// <param name="Family">
/// The number of the range of type tags that the component's messages and records use. The host uses 0, and plug-ins
/// use <see cref="FirstPluginFamily"/> to <see cref="LastPluginFamily"/>.
/// </param>
public sealed record ComponentKind(string Role, string Name, int Family) : ComponentName(Role, Name)
{
    public const int FirstPluginFamily = 64;
    public const int LastPluginFamily = 127;

    /// <summary>Creates a new instance of the component for each incarnation of a node.</summary>
    public required Func<ComponentContext, IComponent> Create { get; init; }

    /// <summary>
    /// The interface through which the node's status and clients query the component. Every component with the same
    /// role must implement it.
    /// </summary>
    public Type Interface { get; init; } = typeof(IComponent);

    /// <summary>The messages that the component receives. The family of a message determines its component.</summary>
    public IReadOnlyList<WireForm> Messages { get; init; } = [];

    /// <summary>The record types that the component persists, and gets back when its node restarts.</summary>
    public IReadOnlyList<WireForm> Records { get; init; } = [];

    /// <summary>
    /// The event types that the component receives, besides its own messages, timers and replies. A type includes those
    /// derived from it.
    /// </summary>
    public IReadOnlyList<Type> Hears { get; init; } = [];

    /// <summary>
    /// The events that the component raises for other components. Each must have at least one subscriber.
    /// </summary>
    public IReadOnlyList<Type> Raises { get; init; } = [];

    /// <summary>
    /// The events that the component raises only for observers, such as logs, the status and checkers.
    /// </summary>
    public IReadOnlyList<Type> Tells { get; init; } = [];

    /// <summary>
    /// The types that a local client may send to the component: events listed in <see cref="Hears"/>, and messages of
    /// the component that need no sending node.
    /// </summary>
    public IReadOnlyList<Type> Commands { get; init; } = [];

    /// <summary>
    /// Whether the component receives an event only after the writes that caused the event are on disk. Such a
    /// component writes nothing itself, so what it sends never waits for a disk.
    /// </summary>
    public bool HearsLate { get; init; }

    /// <summary>
    /// Whether the component also runs on remote nodes. They run no component that takes part in agreement between
    /// nodes.
    /// </summary>
    public bool RunsOnRemoteNodes { get; init; }

    /// <summary>Whether the component is omitted in a cluster without remote nodes.</summary>
    public bool IsOnlyForRemoteNodes { get; init; }

    /// <summary>
    /// Returns a sentence that says why the component cannot run a configuration; null if it can. Of the kinds that
    /// have the same role, the first one that accepts the configuration is the default.
    /// </summary>
    public Func<ClusterConfiguration, string?> Refuses { get; init; } = _ => null;

    /// <summary>
    /// Returns whether the setting with the given path stays fixed until the node restarts. The component applies every
    /// other setting that it uses when it receives <see cref="Reconfigured"/>.
    /// </summary>
    public Func<ClusterConfiguration, string, bool> KeepsForLife { get; init; } = (_, _) => false;

    /// <summary>The rule that a quorum component adds to the chain of tie-breakers; null for none.</summary>
    internal ITieBreaker? TieBreaker { get; init; }
}

/// <summary>The node identity and configuration from which a component is created.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ComponentContext(NodeId Self, ClusterConfiguration Configuration)
{
    // By node index: the names of the nodes that were removed during this incarnation.
    private string?[]? _removedNodeNames;

    /// <summary>The configuration that the node runs now.</summary>
    public ClusterConfiguration Configuration
    {
        get;
        internal set
        {
            // The backing field still holds the previous configuration, so the difference is the removed nodes.
            foreach (var node in field.AllNodes - value.AllNodes)
            {
                _removedNodeNames ??= new string?[NodeSet.Capacity];
                _removedNodeNames[node.Index] = field.NameOf(node);
            }
            field = value;
        }
    } = Configuration;

    public bool IsRemote => Configuration.RemoteNodes.Contains(Self);

    /// <summary>
    /// Whether the node is in the current configuration. False if it has been removed, or this node has yet to add it.
    /// </summary>
    public bool Knows(NodeId node) => Configuration.AllNodes.Contains(node);

    /// <summary>
    /// Returns a node's name, even if it was removed during this incarnation. Returns an empty text for a node that
    /// this incarnation has never known.
    /// </summary>
    internal string GetLastKnownName(NodeId node) =>
        Knows(node) ? Configuration.NameOf(node) : _removedNodeNames?[node.Index] ?? "";
}
