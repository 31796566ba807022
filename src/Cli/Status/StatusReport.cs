using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>What a node says of its cluster; every form of <c>ocf status</c> is made from this.</summary>
/// <param name="Coordinator">The name of the node that decides; empty if this node knows none.</param>
/// <param name="Missing">Agents that the node asked cannot run.</param>
/// <param name="Warnings">What an administrator should mend, each with its cure.</param>
internal sealed record StatusReport(
    string Cluster,
    string Local,
    string Coordinator,
    bool IsQuorate,
    string View,
    DateTimeOffset UpdatedAt,
    IReadOnlyList<NodeLine> Nodes,
    IReadOnlyList<ResourceLine> Resources,
    IReadOnlyList<FailureLine> Failures,
    IReadOnlyList<FencingLine> Fencing,
    IReadOnlyList<string> Missing,
    IReadOnlyList<string> Warnings)
{
    /// <summary>Whether the node asked has heard from every member what it runs.</summary>
    public bool KnowsAllResources { get; init; } = true;

    /// <summary>What components tell of themselves on the node asked.</summary>
    public IReadOnlyList<StatusSection> Components { get; init; } = [];

    public IReadOnlyList<FenceDeviceStatus> Devices { get; init; } = [];

    public IReadOnlyList<LocationStatus> Bans { get; init; } = [];

    public IReadOnlyList<LocationStatus> Moves { get; init; } = [];

    public int DisabledCount => Resources.Count(resource => resource.IsDisabled);

    public int OnlineCount => Nodes.Count(node =>
        node.State is NodeState.Online or NodeState.Standby or NodeState.Maintenance);
}

/// <summary>How a node stands, in Pacemaker's words.</summary>
internal enum NodeState
{
    Online,

    /// <summary>A member that is to run nothing.</summary>
    Standby,

    /// <summary>A member on which everything is left alone.</summary>
    Maintenance,

    /// <summary>Up, but no member yet.</summary>
    Pending,

    /// <summary>Known to be off, or never seen.</summary>
    Offline,

    /// <summary>Lost, and not yet confirmed off: what it runs is not known.</summary>
    Unclean,
}

internal sealed record NodeLine(string Name, int Id, NodeState State, bool IsRemote = false);

/// <param name="Group">The group that it belongs to; empty if it stands alone.</param>
/// <param name="State">In Pacemaker's words: <c>Started</c>, <c>Stopped</c>, <c>Starting</c>, <c>Stopping</c>.</param>
/// <param name="Node">Where it is active; empty if nowhere that this node knows of.</param>
/// <param name="IsBlocked">It would not stop, so that nothing else can be done about it here.</param>
/// <param name="Obstacle">Why it does not run, as the coordinator sees it; empty if it does.</param>
internal sealed record ResourceLine(
    string Id,
    string Group,
    string Agent,
    string State,
    string Node,
    bool IsDisabled,
    bool IsFailed,
    bool IsBlocked,
    string Obstacle)
{
    /// <summary>Whether the cluster starts and stops it there.</summary>
    public bool IsManaged { get; init; } = true;

    public CloneStatus? InClone { get; init; }
}

/// <param name="Threshold">Failures after which the resource leaves the node; zero for never.</param>
internal sealed record FailureLine(
    string Resource, string Node, string Reason, int Count, int Threshold = 0, FailedAction? Failed = null);

/// <param name="Outcome"><c>confirmed</c>, <c>failed</c>, <c>unknown</c> or <c>pending</c>.</param>
internal sealed record FencingLine(string Target, string Origin, string Device, string Outcome, string Text);
