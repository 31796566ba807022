namespace Ocf.Configuration;

/// <summary>Cluster options, named as in Pacemaker.</summary>
/// <param name="FencingEnabled">
/// Whether lost nodes are fenced. Without fencing a lost node counts as off, and a resource may run twice.
/// </param>
/// <param name="NoQuorumPolicy">What a node does with its resources when it loses quorum.</param>
/// <param name="FencingTimeout">How long one attempt of a fence device may take.</param>
/// <param name="StartupFencing">Whether nodes that were never seen are fenced before resources start.</param>
/// <param name="DcDeadtime">How long a fresh cluster waits for nodes that it has never seen.</param>
/// <param name="Stickiness">The score that a resource gets for staying on the node where it runs.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClusterProperties(
    bool FencingEnabled,
    NoQuorumPolicy NoQuorumPolicy,
    TimeSpan FencingTimeout,
    bool StartupFencing,
    TimeSpan DcDeadtime,
    int Stickiness)
{
    public const int MaxRouters = 16;

    public const int MaxClientSessions = 65_536;

    /// <summary>The IP addresses that each node pings.</summary>
    public IReadOnlyList<string> Routers { get; init; } = [];

    /// <summary>How the capacity of the nodes affects where resources run.</summary>
    public PlacementStrategy PlacementStrategy { get; init; }

    /// <summary>What the health of a node (<c>#health-...</c>) does to its resources.</summary>
    public NodeHealthStrategy NodeHealthStrategy { get; init; }

    /// <summary>The scores of the health colours, for strategies that add them up.</summary>
    public HealthScores HealthScores { get; init; } = HealthScores.Default;

    /// <summary>Whether a resource leaves a node on which its start has failed once.</summary>
    public bool StartFailureIsFatal { get; init; } = true;

    /// <summary>
    /// Every resource is left alone: none is started, stopped or watched, and no node is fenced. That also holds while
    /// fencing is disarmed, because nothing could be recovered safely then.
    /// </summary>
    public bool MaintenanceMode
    {
        get => IsMaintenanceSet || IsFencingDisarmed;
        init => IsMaintenanceSet = value;
    }

    /// <summary>The <c>maintenance-mode</c> property itself, which stays set after <c>ocf fence arm</c>.</summary>
    internal bool IsMaintenanceSet { get; private init; }

    /// <summary><c>ocf fence disarm</c>: maintenance in which no node fences itself or has a watchdog.</summary>
    internal bool IsFencingDisarmed { get; init; }

    /// <summary>The command that ends <see cref="MaintenanceMode"/>, or the first one if two are needed.</summary>
    internal string EndMaintenanceCommand =>
        IsFencingDisarmed ? "ocf fence arm" : "ocf property set maintenance-mode=false";

    /// <summary>Further environment variables of resource agents and fence agents, such as a proxy.</summary>
    internal IReadOnlyList<KeyValuePair<string, string>> AgentEnvironment { get; init; } = [];

    /// <summary>Every managed resource is kept stopped.</summary>
    public bool StopAllResources { get; init; }

    /// <summary>False: a resource runs only on nodes that a score or a location names for it.</summary>
    public bool SymmetricCluster { get; init; } = true;

    /// <summary>Whether the resources of a node that leaves stay stopped until that node is back.</summary>
    public bool ShutdownLock { get; init; }

    /// <summary>How long a shutdown lock lasts; zero for no limit.</summary>
    public TimeSpan ShutdownLockLimit { get; init; }

    /// <summary>
    /// <c>initial-cluster-state: existing</c>: nodes with empty stores wait to join, and never create a new cluster.
    /// </summary>
    public bool IsFounded { get; init; }

    /// <summary>How long the half of a split with the less important resources waits before it fences.</summary>
    public TimeSpan PriorityFencingDelay { get; init; }

    /// <summary>
    /// A node that is fenced again within this time of its return stays powered off; zero to always reboot.
    /// </summary>
    internal TimeSpan FenceLoopWindow { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// How long a node must be degraded, by a slow disk or bad links, before resources avoid it; zero for never.
    /// </summary>
    public TimeSpan SickNodeHandover { get; init; }

    /// <summary>Whether a node that notices a fault of its own lets a healthy peer fence first.</summary>
    internal bool ImpairedNodeWaits { get; init; } = true;

    /// <summary>The most actions under way in the cluster; zero for no limit.</summary>
    public int BatchLimit { get; init; }

    /// <summary>The most actions under way on one node, so that a thousand agents do not start together.</summary>
    public int NodeActionLimit { get; init; } = 32;

    /// <summary>The most live migrations from and to one node at a time; zero for no limit.</summary>
    public int MigrationLimit { get; init; }

    /// <summary>The most client sessions that the replicated state keeps, to recognise retried changes.</summary>
    public int ClientSessions { get; init; } = 16_384;

    public static ClusterProperties Default { get; } =
        new(
            FencingEnabled: true,
            NoQuorumPolicy.Stop,
            TimeSpan.FromSeconds(60),
            StartupFencing: true,
            TimeSpan.FromSeconds(20),
            Stickiness: 0);
}

/// <summary>How the needs of resources and the capacity of nodes decide where resources run.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum PlacementStrategy
{
    /// <summary>Capacity is ignored: the node with the fewest resources is chosen.</summary>
    Default,

    /// <summary>Only nodes with room are chosen, the one with the fewest resources first.</summary>
    Utilization,

    /// <summary>Only nodes with room are chosen, the one with the most room first.</summary>
    Balanced,

    /// <summary>Only nodes with room are chosen, and as few as possible.</summary>
    Minimal,
}

/// <summary>What becomes of resources in a partition without quorum.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum NoQuorumPolicy
{
    /// <summary>Stop them all.</summary>
    Stop,

    /// <summary>Leave what runs, start and recover nothing.</summary>
    Freeze,

    /// <summary>Go on as if there were quorum.</summary>
    Ignore,

    /// <summary>Demote what is promoted, and stop what has no roles.</summary>
    Demote,

    /// <summary>Stop them all, and have each node that has lost its quorum switch itself off.</summary>
    Fence,
}
