using System.Text.Json.Serialization;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>
/// The status in JSON lines, which the released command line and the lab read. This form is frozen: new facts belong in
/// <see cref="StatusTold"/>.
/// </summary>
/// <param name="Node">The name of the reporting node.</param>
/// <param name="Coordinator">Whether the reporting node is the coordinator.</param>
/// <param name="Nodes">All configured nodes.</param>
/// <param name="View">The reporting node's view; null if it has none.</param>
/// <param name="Stable">Whether the reporting node is the coordinator, and has nothing left to do.</param>
/// <param name="KnowsAll">Whether <paramref name="Resources"/> covers every member.</param>
/// <param name="Standby">The names of the nodes in standby.</param>
/// <param name="Missing">Messages about agents that the configuration names and this node cannot run.</param>
public sealed record NodeStatus(
    string Format,
    string Cluster,
    string Node,
    IReadOnlyList<ConfiguredNode> Nodes,
    ulong Incarnation,
    long UptimeMilliseconds,
    ViewStatus? View,
    bool Quorate,
    bool Coordinator,
    bool Stable,
    bool KnowsAll,
    IReadOnlyList<string> Standby,
    FencingStatus Fencing,
    IReadOnlyList<LocalResourceStatus> Resources,
    IReadOnlyList<GroupStatus> Groups,
    IReadOnlyList<string> Missing,
    NodeCounters Counters)
{
    public const string CurrentFormat = "ocf-node-1";

    /// <summary>
    /// Messages about nodes that are incompatible with this one, because of a different configuration or key.
    /// </summary>
    public IReadOnlyList<string> Strangers { get => field ?? []; init; }

    /// <summary>The nodes in maintenance mode, whose resources the cluster leaves alone.</summary>
    public IReadOnlyList<string> Maintenance { get => field ?? []; init; }

    /// <summary>The status of each component, lowest layer first. Empty if the node runs an earlier release.</summary>
    public IReadOnlyList<StatusSection> Sections { get => field ?? []; init; }

    /// <summary>The bans of groups from nodes. Empty if the node runs an earlier release.</summary>
    public IReadOnlyList<LocationStatus> Bans { get => field ?? []; init; }

    /// <summary>The nodes to which operators have moved groups.</summary>
    public IReadOnlyList<LocationStatus> Moves { get => field ?? []; init; }

    /// <summary>For the resource that the request named, why it does or does not run on each node.</summary>
    public IReadOnlyList<PlaceStatus> Places { get => field ?? []; init; }

    /// <summary>
    /// Returns why the cluster has not reached the state that an operator's command asked for, or null if it has. The
    /// reason concerns the group that the command names, or a group that still runs on the node that was to be emptied.
    /// </summary>
    public string? ShortfallOf(ControlRequest order)
    {
        foreach (var resource in Resources)
        {
            // A resource that stands alone counts as a group with the resource's id.
            var group = resource.Group == "" ? resource.Id : resource.Group;
            if (!IsAffectedBy(order, resource, group)) continue;
            var why = Groups.FirstOrDefault(each => each.Id == group)?.Obstacle;
            if (why is not (null or "")) return why;
        }

        // "lock" asks a node to leave the cluster. A command without a node concerns the reporting node.
        var isLockedNodeStillInView = order.Do == "lock" && View?.Has(order.Node ?? Node) == true;
        return isLockedNodeStillInView
            ? "the node stays a member while quorum needs its vote, or while it cannot be emptied"
            : null;
    }

    /// <summary>
    /// Whether the command names this resource or its group. A command that names no resource concerns a node. If that
    /// node is in standby, the command affects each resource that is not yet stopped there.
    /// </summary>
    private bool IsAffectedBy(ControlRequest command, LocalResourceStatus resource, string group)
    {
        if (command.Resource is { } subject) return resource.Id == subject || group == subject;
        return resource.Node == (command.Node ?? Node) && resource.State != "stopped"
            && Standby.Contains(resource.Node);
    }
}

/// <summary>A node of the configuration.</summary>
/// <param name="Number">The number by which other nodes identify it.</param>
public sealed record ConfiguredNode(string Name, int Number, bool Remote = false);

/// <summary>The current view.</summary>
/// <param name="Members">The members, oldest first. The first is the coordinator.</param>
/// <param name="LastSeen">By node index: the newest epoch in which any member agreed to a view with that node.</param>
/// <param name="Founder">The node that formed the view. With the epoch, it makes up the view's id.</param>
/// <param name="Level">The protocol level in force. Nodes of level 1 do not report it.</param>
public sealed record ViewStatus(
    ulong Epoch, string Founder, IReadOnlyList<MemberStatus> Members, IReadOnlyList<ulong> LastSeen, int Level = 1)
{
    /// <summary>The remote nodes that run resources in this view.</summary>
    public IReadOnlyList<string> Remotes { get => field ?? []; init; }

    /// <summary>Whether that node is a member, or a remote node of this view.</summary>
    public bool Has(string node) => Members.Any(member => member.Node == node) || Remotes.Contains(node);

    /// <summary>Converts this status to a view, resolving the node names in the given configuration.</summary>
    public View In(ClusterConfiguration cluster)
    {
        NodeId Find(string name) => cluster.FindNode(name) ?? default;
        return new View(
            new ViewId(Epoch, Find(Founder)),
            [.. Members.Select(member => new Member(Find(member.Node), member.Incarnation, member.Born))],
            LastSeen,
            Level,
            Remotes: Remotes.Aggregate(NodeSet.Empty, (all, name) => all + Find(name)));
    }
}

/// <summary>A member of the view.</summary>
/// <param name="Born">The epoch in which the member joined.</param>
public sealed record MemberStatus(string Node, ulong Incarnation, ulong Born);

/// <summary>The state of fencing, as this node knows it.</summary>
/// <param name="KnownOff">Nodes outside the view that are certainly off.</param>
/// <param name="Pending">Nodes that this node, as coordinator, is having fenced.</param>
/// <param name="Reason">The text of the first pending operation; empty if none is pending.</param>
public sealed record FencingStatus(
    IReadOnlyList<string> KnownOff,
    IReadOnlyList<string> Pending,
    string Reason,
    IReadOnlyList<FencingEntryStatus> History)
{
    /// <summary>The fence devices. Empty if the node runs an earlier release.</summary>
    public IReadOnlyList<FenceDeviceStatus> Devices { get => field ?? []; init; }
}

/// <summary>The state of a fence device.</summary>
/// <param name="AnsweredSecondsAgo">
/// Seconds since the device last answered a member correctly, or null if it has not yet.
/// </param>
/// <param name="Problem">Which members cannot rely on it, and why; empty if there are none.</param>
public sealed record FenceDeviceStatus(string Id, string Agent, long? AnsweredSecondsAgo, string Problem)
{
    /// <summary>The nodes that the device can fence. Empty if the reporting node runs an earlier release.</summary>
    public IReadOnlyList<string> Targets { get => field ?? []; init; }
}

/// <summary>A past fencing attempt.</summary>
/// <param name="Outcome"><c>confirmed</c>, <c>failed</c> or <c>unknown</c>.</param>
public sealed record FencingEntryStatus(
    string Target, string Coordinator, string Executor, string Device, int Attempt, string Outcome, string Text);

/// <summary>One resource on one node.</summary>
/// <param name="Group">The resource's group; empty if the resource stands alone.</param>
/// <param name="State">In lower case: <c>unknown</c>, <c>stopped</c>, <c>starting</c>, <c>started</c>, ...</param>
public sealed record LocalResourceStatus(
    string Id, string Group, string Agent, string Node, string State, int FailCount, string Reason)
{
    /// <summary>Failures on one node after which the resource leaves it; zero for never.</summary>
    public int MigrationThreshold { get; init; }

    /// <summary>Whether the resource runs but is degraded. The reason has the details.</summary>
    public bool Degraded { get; init; }

    /// <summary>The action of the agent that failed last; null if none did.</summary>
    public FailedAction? Failed { get; init; }
}

/// <summary>The state of a resource group.</summary>
/// <param name="Obstacle">A clause that says what keeps the group from its desired state, or empty.</param>
public sealed record GroupStatus(string Id, bool Disabled, string Obstacle)
{
    /// <summary>Whether the cluster neither starts nor stops the group.</summary>
    public bool Unmanaged { get; init; }

    /// <summary>The clone that the group is, or is an instance of; null for any other group.</summary>
    public CloneStatus? InClone { get; init; }
}

/// <summary>The clone that a group belongs to.</summary>
/// <param name="Id">The clone's id in Pacemaker's style.</param>
/// <param name="Unique">Whether each instance is a group of its own.</param>
public sealed record CloneStatus(string Id, bool Unique, bool Promotable);

/// <summary>Explains whether a resource can run on one node.</summary>
/// <param name="Text">Such as "could run it" or "is in standby".</param>
/// <param name="Score">The resource's placement score on the node, or null where it is irrelevant.</param>
public sealed record PlaceStatus(string Node, string Text, int? Score);

/// <summary>Numbers for monitoring the health of the node.</summary>
/// <param name="Refused">The received messages that were dropped because the node could not keep up.</param>
/// <param name="WorstAlarmLatenessMilliseconds">The longest delay with which a timer has fired.</param>
/// <param name="Realtime">Whether the node runs with real-time priority.</param>
public sealed record NodeCounters(
    long Steps,
    long PacketsSent,
    long PacketsReceived,
    long PacketsUnsent,
    long Sessions,
    long Refused,
    double WorstAlarmLatenessMilliseconds,
    bool Realtime,
    IReadOnlyDictionary<string, long> PacketFaults);

/// <summary>What a client asks of a node: one line of JSON.</summary>
/// <param name="Do">The verb: <c>status</c>, <c>watch</c>, <c>standby</c>, ...</param>
/// <param name="Node">The node that the command concerns; null if it names none.</param>
/// <param name="Seconds">The timeout of an operator's command, or null for the default.</param>
/// <param name="NoWait">Whether to answer as soon as the command is committed, before it is carried out.</param>
/// <param name="Message">For <c>tell</c>: the encoded message for a component.</param>
/// <param name="Command">
/// For <c>foresee</c>: the verb to preview without executing it. For <c>for-a-time</c>: the verb that has a lifetime.
/// </param>
/// <param name="Lifetime">For <c>for-a-time</c>: in seconds.</param>
/// <param name="Change">
/// For <c>foresee-change</c> and <c>reloadable</c>: the text of a <c>ConfigurationChange</c>.
/// </param>
/// <param name="Stopped">For <c>foresee-change</c>: the groups that must stop before the change takes effect.</param>
/// <param name="Force">Forces the command: for example, clients on a node cannot veto a command to leave.</param>
public sealed record ControlRequest(
    string Do,
    string? Node = null,
    string? Resource = null,
    int? Seconds = null,
    bool NoWait = false,
    byte[]? Message = null,
    string? Command = null,
    string? Change = null,
    IReadOnlyList<string>? Stopped = null,
    int? Lifetime = null,
    bool Force = false)
{
    /// <summary>The longest that a client may have a command wait for the cluster.</summary>
    public const int MaxSeconds = 60 * 60;

    /// <summary>
    /// Returns this command with a lifetime, or unchanged if the lifetime is zero. The result has its own verb, because
    /// a node of an earlier release would ignore the lifetime and apply the command permanently.
    /// </summary>
    public ControlRequest For(TimeSpan lifetime) => lifetime == TimeSpan.Zero
        ? this
        : this with { Do = "for-a-time", Command = Do, Lifetime = (int)Math.Ceiling(lifetime.TotalSeconds) };

    /// <summary>
    /// Creates a request that sends a component of the node one of its <see cref="ComponentKind.Commands"/>.
    /// </summary>
    public static ControlRequest Tell(Message command)
    {
        var writer = new WireWriter();
        Codec.Encode(command, writer);
        return new ControlRequest("tell", Message: writer.Written.ToArray());
    }
}

/// <summary>A node's answer to a request, sent as one line of JSON.</summary>
/// <param name="Error">Why the request failed, or null if it succeeded.</param>
/// <param name="Outcome">The result of an operator's command, or null if there was none.</param>
/// <param name="Shortfall">What the command did not achieve, although the cluster has done all that it can.</param>
/// <param name="Steps">
/// What the cluster would do after a command, as in "stop vip on alice". For <c>reloadable</c>: the resources whose
/// agents can apply their changed parameters while they run.
/// </param>
/// <param name="Nodes">
/// For <c>without-key</c> and <c>without-former-key</c>: the nodes that have not proved that they hold the key.
/// </param>
/// <param name="Cib">The configuration as Pacemaker's XML document, if the request asked for that.</param>
/// <param name="WasSoAlready">Whether the command changed nothing. See <see cref="OrderAnswered"/>.</param>
public sealed record ControlAnswer(
    string? Error = null, NodeStatus? Status = null, OperatorOutcome? Outcome = null, string? Shortfall = null,
    RunningConfiguration? Configuration = null, IReadOnlyList<string>? Steps = null,
    IReadOnlyList<string>? Nodes = null, string? Cib = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool WasSoAlready = false);

/// <summary>The configuration that a node runs. It contains passwords, so only administrators receive it.</summary>
/// <param name="Change">The last change that the members have agreed on; zero if there has been none.</param>
/// <param name="File">The content of the cluster file.</param>
public sealed record RunningConfiguration(ulong Change, byte[] File);

/// <summary>Source-generated JSON serialization for the control socket, which needs no reflection.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(ControlRequest))]
[JsonSerializable(typeof(ControlAnswer))]
internal sealed partial class ControlJson : JsonSerializerContext;
