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
/// <param name="Nodes">All that are configured.</param>
/// <param name="KnowsAll">Whether <paramref name="Resources"/> are those of every member.</param>
/// <param name="Missing">Agents that the configuration names and this node cannot run, in sentences.</param>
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
    /// Nodes that cannot work with this one as they are, in sentences: another configuration, another key.
    /// </summary>
    public IReadOnlyList<string> Strangers { get => field ?? []; init; }

    /// <summary>Nodes on which everything is left alone.</summary>
    public IReadOnlyList<string> Maintenance { get => field ?? []; init; }

    /// <summary>What its components tell, lowest layer first; nothing from a node of an earlier release.</summary>
    public IReadOnlyList<StatusSection> Sections { get => field ?? []; init; }

    /// <summary>The nodes that groups are kept off; nothing from a node of an earlier release.</summary>
    public IReadOnlyList<LocationStatus> Bans { get => field ?? []; init; }

    /// <summary>The nodes to which operators have moved groups.</summary>
    public IReadOnlyList<LocationStatus> Moves { get => field ?? []; init; }

    /// <summary>Of the resource that was asked for: why it runs on each node, or does not.</summary>
    public IReadOnlyList<PlaceStatus> Places { get => field ?? []; init; }

    /// <summary>
    /// What is not as an operator has just ordered: of the group in question, or of one that is still on the node that
    /// was to be free. Null if all is.
    /// </summary>
    public string? ShortfallOf(ControlRequest order)
    {
        foreach (var one in Resources)
        {
            var group = one.Group == "" ? one.Id : one.Group;
            var isMeant = order.Resource is { } subject
                ? one.Id == subject || group == subject
                : one.Node == (order.Node ?? Node) && one.State != "stopped" && Standby.Contains(one.Node);
            if (isMeant && Groups.FirstOrDefault(each => each.Id == group)?.Obstacle is not (null or "") and var why)
                return why;
        }

        return order.Do == "lock" && View?.Has(order.Node ?? Node) == true
            ? "the node stays a member while quorum needs its vote, or while it cannot be emptied"
            : null;
    }
}

/// <param name="Number">What other nodes know it by.</param>
public sealed record ConfiguredNode(string Name, int Number, bool Remote = false);

/// <param name="Members">Oldest first; the first coordinates.</param>
/// <param name="LastSeen">By node index: the newest epoch in which any member agreed to a view with that node.</param>
/// <param name="Level">The protocol level in force; nodes of level 1 do not tell it.</param>
public sealed record ViewStatus(
    ulong Epoch, string Founder, IReadOnlyList<MemberStatus> Members, IReadOnlyList<ulong> LastSeen, int Level = 1)
{
    /// <summary>The remote nodes that run resources in this view.</summary>
    public IReadOnlyList<string> Remotes { get => field ?? []; init; }

    /// <summary>Whether that node is a member, or a remote node of this view.</summary>
    public bool Has(string node) => Members.Any(member => member.Node == node) || Remotes.Contains(node);

    /// <summary>The view itself, of the cluster that has these names.</summary>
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

public sealed record MemberStatus(string Node, ulong Incarnation, ulong Born);

/// <param name="KnownOff">Nodes outside the view that are certainly off.</param>
/// <param name="Pending">Nodes that this node, as coordinator, is having fenced.</param>
public sealed record FencingStatus(
    IReadOnlyList<string> KnownOff,
    IReadOnlyList<string> Pending,
    string Reason,
    IReadOnlyList<FencingEntryStatus> History)
{
    /// <summary>Nothing from a node of an earlier release.</summary>
    public IReadOnlyList<FenceDeviceStatus> Devices { get => field ?? []; init; }
}

/// <param name="AnsweredSecondsAgo">Since it last answered a member as it should; null if it has not yet.</param>
/// <param name="Problem">Which members cannot rely on it, and why; empty if there are none.</param>
public sealed record FenceDeviceStatus(string Id, string Agent, long? AnsweredSecondsAgo, string Problem)
{
    /// <summary>The nodes that it can fence; nothing from a node of an earlier release.</summary>
    public IReadOnlyList<string> Targets { get => field ?? []; init; }
}

/// <param name="Outcome"><c>confirmed</c>, <c>failed</c> or <c>unknown</c>.</param>
public sealed record FencingEntryStatus(
    string Target, string Coordinator, string Executor, string Device, int Attempt, string Outcome, string Text);

/// <summary>One resource on one node.</summary>
/// <param name="State">In lower case: <c>unknown</c>, <c>stopped</c>, <c>starting</c>, <c>started</c>, ...</param>
public sealed record LocalResourceStatus(
    string Id, string Group, string Agent, string Node, string State, int FailCount, string Reason)
{
    /// <summary>Failures on one node after which the resource leaves it; zero for never.</summary>
    public int MigrationThreshold { get; init; }

    /// <summary>It runs, but not as it should; the reason says how.</summary>
    public bool Degraded { get; init; }

    /// <summary>The action of the agent that failed last; null if none did.</summary>
    public FailedAction? Failed { get; init; }
}

/// <param name="Obstacle">What keeps it from being as operators want it, in a clause; else empty.</param>
public sealed record GroupStatus(string Id, bool Disabled, string Obstacle)
{
    /// <summary>The cluster neither starts nor stops it.</summary>
    public bool Unmanaged { get; init; }

    /// <summary>Null if the group is no clone, and no instance of one.</summary>
    public CloneStatus? InClone { get; init; }
}

/// <param name="Id">As Pacemaker would call the clone.</param>
/// <param name="Unique">Each instance is a group of its own.</param>
public sealed record CloneStatus(string Id, bool Unique, bool Promotable);

/// <param name="Text">Such as "could run it" or "is in standby".</param>
/// <param name="Score">How much the resource wants to be there; null where that does not matter.</param>
public sealed record PlaceStatus(string Node, string Text, int? Score);

/// <summary>Numbers for monitoring the health of the node.</summary>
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
/// <param name="Seconds">The time within which an operator's command is to be answered; null for the usual.</param>
/// <param name="NoWait">Whether it is answered as soon as no crash can undo it, before it is carried out.</param>
/// <param name="Message">For <c>tell</c>: what a component is told, as it would travel.</param>
/// <param name="Command">
/// For <c>foresee</c>: the verb whose consequences are to be told, and not brought about. For <c>for-a-time</c>: the
/// verb that has a lifetime.
/// </param>
/// <param name="Lifetime">For <c>for-a-time</c>: in seconds.</param>
/// <param name="Change">
/// For <c>foresee-change</c> and <c>reloadable</c>: the text of a <see cref="ConfigurationChange"/>.
/// </param>
/// <param name="Stopped">For <c>foresee-change</c>: the groups that have to stop before it comes into force.</param>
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
    /// The same order with a lifetime, unless that is zero. It has its own verb: a node of an earlier release would
    /// overlook the lifetime, and carry the order out for good.
    /// </summary>
    public ControlRequest For(TimeSpan lifetime) => lifetime == TimeSpan.Zero
        ? this
        : this with { Do = "for-a-time", Command = Do, Lifetime = (int)Math.Ceiling(lifetime.TotalSeconds) };

    /// <summary>Tells a component of the node one of its <see cref="ComponentKind.Commands"/>.</summary>
    public static ControlRequest Tell(Message command)
    {
        var writer = new WireWriter();
        Codec.Encode(command, writer);
        return new ControlRequest("tell", Message: writer.Written.ToArray());
    }
}

/// <param name="Error">Why not; null if it was done.</param>
/// <param name="Outcome">What became of an operator's command; null if there was none.</param>
/// <param name="Shortfall">What is not as it was ordered, although the cluster has done all that it can.</param>
/// <param name="Steps">
/// What the cluster would do after a command, as in "stop vip on alice". For <c>reloadable</c>: the resources whose
/// agents can apply their changed parameters while they run.
/// </param>
/// <param name="Nodes">For <c>without-key</c> and <c>without-former-key</c>: those that have not shown the key.</param>
/// <param name="WasSoAlready">See <see cref="OrderAnswered"/>.</param>
public sealed record ControlAnswer(
    string? Error = null, NodeStatus? Status = null, OperatorOutcome? Outcome = null, string? Shortfall = null,
    RunningConfiguration? Configuration = null, IReadOnlyList<string>? Steps = null,
    IReadOnlyList<string>? Nodes = null, string? Cib = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool WasSoAlready = false);

/// <summary>What a node runs by. It has passwords in it, so only administrators are told.</summary>
/// <param name="Change">The last change that the members have agreed on; zero if there has been none.</param>
/// <param name="File">The content of the cluster file.</param>
public sealed record RunningConfiguration(ulong Change, byte[] File);

/// <summary>The forms of the control socket, without reflection.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    UseStringEnumConverter = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(ControlRequest))]
[JsonSerializable(typeof(ControlAnswer))]
internal sealed partial class ControlJson : JsonSerializerContext;
