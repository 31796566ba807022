using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// How a client joins a group. The first member sets the rules, and later members must give the same rules or none.
/// </summary>
public sealed record GroupOptions
{
    /// <summary>A description that the other members see, such as the address of this member.</summary>
    public string Text { get; init; } = "";

    /// <summary>Whether only members may send to this group.</summary>
    public bool IsClosed { get; init; }

    /// <summary>Whether a client joins only after a member admits it (<see cref="GroupApplication"/>).</summary>
    public bool AsksMembers { get; init; }

    /// <summary>
    /// Only for a <see cref="VotingGroup"/>: how its members vote, in several phases, on each client that asks to join.
    /// </summary>
    public Admission? Admission { get; init; }

    /// <summary>The rule that decides whether the members in one network partition may act for the group.</summary>
    public GroupQuorum Quorum { get; init; }

    /// <summary>The names of the nodes whose votes count for <see cref="Quorum"/>. Empty means all nodes.</summary>
    public IReadOnlyList<string> Voters { get; init; } = [];

    /// <summary>
    /// For the rule <see cref="GroupQuorum.Sets"/>: up to 64 sets of node names, any two of which must share a node.
    /// <see cref="QuorumRule.SetsOf"/> computes them from a predicate.
    /// </summary>
    public IReadOnlyList<IReadOnlyList<string>> QuorumSets { get; init; } = [];

    /// <summary>Whether the partition needs the quorum of the cluster in addition to <see cref="Quorum"/>.</summary>
    public bool NeedsClusterQuorum { get; init; }

    /// <summary>
    /// Whether all messages and replies are sent <see cref="GroupSend.WithQuorum"/>, so that only the partition with
    /// quorum continues. If no <see cref="Quorum"/> is set, the quorum of the cluster is used. For a member that joins
    /// without stating rules, this applies only from its first event on.
    /// </summary>
    public bool IsPrimaryOnly { get; init; }

    /// <summary>Whether this client skips its own messages. This is a local choice, not a rule of the group.</summary>
    public bool SkipsOwnMessages { get; init; }

    /// <summary>
    /// Whether this member discards all events, and so need not read. <see cref="Group.ReadAsync"/> then yields no
    /// events, and completes when this client stops being a member.
    /// </summary>
    public bool IsSendOnly { get; init; }

    /// <summary>
    /// Whether this client receives every <see cref="GroupView"/>, even one that does not change the group's members.
    /// </summary>
    public bool WantsViews { get; init; }

    /// <summary>
    /// Enables state transfer, for members that keep a state derived from the messages. The function returns this
    /// member's state when a new member needs it. The new member receives it as a <see cref="GroupState"/> before its
    /// first message. The loop that reads the events calls the function, after the previous event has been processed.
    /// </summary>
    public Func<ReadOnlyMemory<byte>>? State { get; init; }

    /// <summary>
    /// How long a new member waits for the <see cref="State"/>, or for its next part. The member then leaves, and
    /// <see cref="Group.ReadAsync"/> throws.
    /// </summary>
    public TimeSpan StateTimeout
    {
        get;
        init
        {
            var isInRange = value.TotalMilliseconds >= 1 && value.TotalDays <= 1;
            if (!isInRange && value != Timeout.InfiniteTimeSpan)
                throw new ArgumentOutOfRangeException(nameof(StateTimeout), "must be from 1 ms to a day, or infinite");
            field = value;
        }
    } = TimeSpan.FromMinutes(1);

    /// <summary>The clock of <see cref="StateTimeout"/>.</summary>
    internal TimeProvider Time { get; init; } = ClientEnvironment.Time;

    /// <summary>
    /// How many bytes of events a new member buffers while it waits for the state. Beyond that it leaves, as on a
    /// timeout.
    /// </summary>
    public long StateBacklog
    {
        get;
        init => field = value > 0
            ? value
            : throw new ArgumentOutOfRangeException(nameof(StateBacklog), "must be above zero");
    } = 256 * 1024 * 1024;

    /// <summary>
    /// A callback for each event, which runs on a thread dedicated to this group. That saves several thread switches
    /// per message.
    /// <para>
    /// The handler may send messages, but must not wait for the group: the messages go out only after the handler has
    /// processed the current batch of events.
    /// </para>
    /// With a handler, <see cref="Group.ReadAsync"/> yields no events. It completes when this client stops being a
    /// member, or throws what the handler has thrown.
    /// </summary>
    public Action<Group, GroupEvent>? Handler { get; init; }

    /// <summary>
    /// Validates the quorum sets and encodes them as text. The node checks them too, but cannot say what is wrong.
    /// </summary>
    internal string EncodeQuorumSets()
    {
        var hasSets = QuorumSets.Count > 0;
        var needsSets = Quorum == GroupQuorum.Sets;
        if (hasSets != needsSets || QuorumSets.Count > Groups.QuorumSets.MaxSets)
            throw new ArgumentException("the rule GroupQuorum.Sets needs 1 to 64 QuorumSets, and other rules none");
        foreach (var quorumSet in QuorumSets)
            if (QuorumSets.FirstOrDefault(set => !set.Intersect(quorumSet).Any()) is { } disjointSet)
                throw new ArgumentException(
                    $"the quorum sets [{string.Join(", ", quorumSet)}] and [{string.Join(", ", disjointSet)}] "
                    + $"could act in two "
                    + "partitions at once; give them a node in common");
        var text = string.Join(';', QuorumSets.Select(set => string.Join(',', set)));
        TextLimit.Check(text, JoinGroup.MaxNames, "the list of quorum sets");
        return text;
    }
}

/// <summary>The rule that decides whether the members in one network partition may act for their group.</summary>
public enum GroupQuorum
{
    /// <summary>Always. The members in each partition go on.</summary>
    None,

    /// <summary>When the nodes of the partition have quorum.</summary>
    Cluster,

    /// <summary>
    /// When the nodes that have members have more than half of all votes. Where only some nodes are voters, each of
    /// them has one vote.
    /// </summary>
    Majority,

    /// <summary>
    /// When a majority of the nodes that most recently had members is present (dynamic voting). A group can therefore
    /// shrink step by step, and continue with few members.
    /// </summary>
    LastView,

    /// <summary>When each node of one of the <see cref="GroupOptions.QuorumSets"/> has a member.</summary>
    Sets,
}
