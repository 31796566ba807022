using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// A client joins a group, until it ends the call or dies. It receives the group's membership changes and messages in
/// the same order as every other member.
/// </summary>
/// <param name="Text">A description of the client that the other members receive.</param>
/// <param name="IsMember">If false, the client only listens, and the members do not see it.</param>
/// <param name="Rules">The rules that the group must have, or gets from its first member.</param>
/// <param name="KeepsState">
/// The client receives the group's state when it joins, and provides it to others later.
/// </param>
/// <param name="Voters">Names of nodes that are added to the voters of the rules, with commas between them.</param>
/// <param name="Sets">Quorum sets that are added to those of the rules, by names of nodes: <c>a,b;a,c</c>.</param>
/// <param name="WantsViews">
/// The client receives the cluster's view after the member list, and then each new view.
/// </param>
[Wire(11, 16), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record JoinGroup(
    [Max(GroupName.MaxText)] string Group,
    [Max(GroupItem.MaxName)] string Text,
    bool IsMember,
    GroupRules Rules = default,
    bool KeepsState = false,
    [Max(JoinGroup.MaxNames)] string Voters = "",
    [Max(JoinGroup.MaxNames)] string Sets = "",
    bool WantsViews = false) : ClientRequest
{
    /// <summary>The maximum length of <see cref="Voters"/> and of <see cref="Sets"/>.</summary>
    public const int MaxNames = NodeSet.Capacity * 256;

    /// <summary>
    /// The client's process. It is not sent over the wire, so no client can forge it: the local socket fills it in.
    /// </summary>
    public ProgramProcess? Process { get; init; }

    public override ClientAccess Needs => IsMember ? ClientAccess.Use : ClientAccess.Read;

    internal override bool HasOwnQuota => true;
}

/// <summary>
/// Reports the members that have joined and left. The first such answer lists all members, of which only the client
/// itself is new. A member that is listed again has changed its text.
/// </summary>
/// <param name="View">The id of the node's view, packed into one number that grows with each view.</param>
[Wire(11, 17), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupChanged(
    ulong View,
    [Max(GroupChanged.MaxMembers)] IReadOnlyList<MemberJoined> Joined,
    [Max(GroupChanged.MaxMembers)] IReadOnlyList<MemberGone> Gone) : ClientAnswer
{
    public const int MaxMembers = 1000;
}

/// <summary>A member of a group, as reported to clients.</summary>
/// <param name="Id">The member's id, unique for the lifetime of the cluster.</param>
/// <param name="Text">The text that describes the member.</param>
/// <param name="WasThere">
/// The member has not just joined: it was already in the group when this client joined, was in another partition, or
/// has only changed its text.
/// </param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct MemberJoined(
    ProgramCall Id, [Max(255)] string Node, [Max(GroupItem.MaxName)] string Text, bool WasThere,
    ProgramProcess? Process = null);

/// <summary>A member that is no longer in its group, and the reason.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct MemberGone(ProgramCall Id, GoneReason Reason);

/// <summary>Why a member is gone.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum GoneReason
{
    Left,
    Died,

    /// <summary>Its node is not in the view any more.</summary>
    NodeGone,

    /// <summary>Another member has expelled it.</summary>
    Expelled,
}

/// <summary>
/// Reports that a view ends with the loss of nodes (the transitional signal of extended virtual synchrony). Messages of
/// that view may still follow, but the lost nodes may not have received them, even if they were sent as safe. This
/// report precedes all such messages, and the report that the members on the lost nodes are gone.
/// </summary>
/// <param name="Together">
/// The nodes that continue with this one. All of them deliver the same items of that view.
/// </param>
[Wire(11, 27), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupViewEnds(ulong View, NodeSet Together) : ClientAnswer;

/// <summary>
/// Reports a new view of the cluster, to which all later answers belong. It is sent even if the group's members do not
/// change.
/// </summary>
/// <param name="Nodes">The names of its nodes, oldest first.</param>
[Wire(11, 31), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupViewBegins(ulong View, [Max(NodeSet.Capacity, 255)] IReadOnlyList<string> Nodes)
    : ClientAnswer;

/// <summary>Asks a member whether the described client may join the group.</summary>
[Wire(11, 24), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupAsked(MemberJoined Program) : ClientAnswer;

/// <summary>
/// Reports whether the group has quorum on this node. Sent when a client joins, and whenever that changes.
/// </summary>
[Wire(11, 26), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupQuorumTold(bool IsQuorate) : ClientAnswer;

/// <summary>A step in the transfer of the group's state to a new member.</summary>
/// <param name="Member">The member that requests or provides the state.</param>
/// <param name="Content">The state, or a part of it.</param>
/// <param name="Request">
/// In a request for the state: the value that the member returns as <c>About</c> with each part.
/// </param>
[Wire(11, 25), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupStateTold(
    GroupStateStep Step, ProgramCall Member, [Max(GroupItem.MaxContent)] Payload Content, ulong Request = 0)
    : ClientAnswer;

/// <summary>The steps of a state transfer that a <see cref="GroupStateTold"/> reports.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum GroupStateStep
{
    /// <summary>This member must send its current state to another one.</summary>
    Wanted,

    /// <summary>The client will get the state, and must wait for it.</summary>
    Coming,

    /// <summary>The state will include all messages up to this point.</summary>
    Begins,

    /// <summary>A part of the state. More parts follow.</summary>
    Part,

    /// <summary>The last part.</summary>
    Ends,

    /// <summary>No member is left that had the state.</summary>
    Lost,
}

/// <summary>Delivers messages that were sent in the group, in order.</summary>
[Wire(11, 18), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupSaid([Max(ItemsOrdered.MaxItems)] IReadOnlyList<MessageTold> Messages) : ClientAnswer;

/// <summary>One message, or a part of a long one, as it is delivered to a client.</summary>
/// <param name="From">The sender, which need not be a member.</param>
/// <param name="IsPart">More of the same message follows from the same client.</param>
/// <param name="IsRest">
/// This part continues an earlier one. A client that joined in the meantime has missed the beginning, and skips it.
/// </param>
/// <param name="Number">
/// Distinguishes the message from the others of its sender. A long message has the number of its last part.
/// </param>
/// <param name="View">The view in which it is received, as one number.</param>
/// <param name="About">For a reply: the number of the message that it answers.</param>
/// <param name="Outsider">Present if the sender was not a member when it sent the message.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record MessageTold(
    ProgramCall From, [Max(GroupItem.MaxContent)] Payload Content, bool IsPart, bool IsRest, ulong Number, ulong View,
    bool IsSafe, ulong About, Outsider? Outsider = null);

/// <summary>The node and process of a client that sends to a group without being a member.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Outsider([Max(255)] string Node, ProgramProcess Process);

/// <summary>The long message that this client has begun will never be completed. Its parts can be discarded.</summary>
[Wire(11, 30), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record MessageAbandoned(ProgramCall From) : ClientAnswer;

/// <summary>
/// A client sends messages to a group. The request is answered once this node knows their position in the total order,
/// the order in which all members receive the group's messages.
/// </summary>
/// <param name="Member">
/// The call number of the client's open <see cref="JoinGroup"/> request; zero if it has neither joined nor listens.
/// </param>
/// <param name="IsSafe">No client receives it before all nodes of the view have it.</param>
/// <param name="IsPart">
/// The last of the messages is incomplete, and continues in the next request. This requires a nonzero <c>Member</c>. A
/// message that is sent in parts (a "long message") succeeds only if each of its parts does.
/// </param>
/// <param name="NeedsQuorum">It is sent only while the group has quorum.</param>
/// <param name="Once">
/// An idempotency key chosen by the client: a second request with the same key in this group sends nothing, and gets
/// the same answer as the first. Empty for none, and for the parts of a long message.
/// </param>
/// <param name="Node">If there is a key: the name of the node to which the request was first sent.</param>
/// <param name="Life">
/// If there is a key: the incarnation of that node. Any other incarnation or node sends nothing, and answers
/// <c>Unknown</c>.
/// </param>
[Wire(11, 19), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SayInGroup(
    [Max(GroupName.MaxText)] string Group,
    ulong Member,
    [Max(SayInGroup.MaxMessages, GroupItem.MaxContent)] IReadOnlyList<Payload> Messages,
    bool IsSafe,
    bool IsPart,
    bool NeedsQuorum = false,
    [Max(StateCommand.MaxOnce)] string Once = "",
    [Max(255)] string Node = "",
    ulong Life = 0) : ClientRequest
{
    public const int MaxMessages = 512;

    /// <summary>The maximum size of a message in bytes (16 MiB), summed over its parts.</summary>
    public const int MaxLength = 16 << 20;

    /// <summary>
    /// The sender's process, used if it has no <c>Member</c> call. See <see cref="JoinGroup.Process"/>.
    /// </summary>
    public ProgramProcess? Process { get; init; }

    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>A member's action other than sending a message. It is answered in the same way as a message.</summary>
/// <param name="Kind">
/// The action: change the member's text, expel another member, admit or refuse a client, provide the state, or reply.
/// </param>
/// <param name="To">The client that the action concerns.</param>
/// <param name="About">For a reply or a state: the number of the message or request that it answers.</param>
[Wire(11, 23), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ActInGroup(
    [Max(GroupName.MaxText)] string Group,
    ulong Member,
    GroupItemKind Kind,
    ProgramCall To,
    [Max(GroupItem.MaxContent)] Payload Content,
    bool IsPart,
    ulong About = 0) : ClientRequest
{
    public override ClientAccess Needs => ClientAccess.Use;
}

/// <summary>
/// The outcome of a <see cref="SayInGroup"/> or <see cref="ActInGroup"/>. It is also the last answer to a
/// <see cref="JoinGroup"/> whose client was refused or expelled.
/// </summary>
[Wire(11, 20), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record SaidInGroup(GroupOutcome Outcome) : ClientAnswer;

/// <summary>The outcomes that a <see cref="SaidInGroup"/> reports.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum GroupOutcome
{
    /// <summary>
    /// The item is ordered, and all members that stay with this node receive it at the same position. A safe message
    /// that needs quorum has reached all nodes of its view.
    /// </summary>
    Done,

    /// <summary>
    /// Nothing was sent: too much is under way, or the view has changed before a message that needs quorum was sent.
    /// The client can try again. A long message is refused up to its last part, and must be repeated whole.
    /// </summary>
    Busy,

    /// <summary>
    /// Nothing was done: a name is empty or unknown, a text or message is too long, or there is nothing to send.
    /// </summary>
    Invalid,

    /// <summary>Only members may do that.</summary>
    NoMember,

    /// <summary>Nothing was sent: the group has no quorum here.</summary>
    NoQuorum,

    /// <summary>
    /// Only some messages of the request were sent, or a view ended before a safe message that needs quorum had reached
    /// all nodes. It can also mean that the request's key belongs to another incarnation of a node, or that a retry
    /// receives the answer instead.
    /// </summary>
    Unknown,

    /// <summary>The client cannot join: the group has other rules.</summary>
    OtherRules,

    /// <summary>The client cannot join: a member has refused it.</summary>
    Refused,

    /// <summary>The client is no longer a member: another member has expelled it.</summary>
    Expelled,

    /// <summary>The client cannot join: the cluster has as many groups with dynamic voting as it can have.</summary>
    Full,

    /// <summary>No client receives the long message: its sender has paused for five seconds or more.</summary>
    TimedOut,
}

/// <summary>Lists the groups.</summary>
/// <param name="After">
/// Only groups whose names sort after this one are listed, because an answer holds at most a thousand.
/// </param>
[Wire(11, 21), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ListGroups([Max(GroupName.MaxText)] string After) : ClientRequest;

/// <summary>
/// The answer to <see cref="ListGroups"/>: one page of groups, sorted by name. If the page is full, there may be more.
/// </summary>
[Wire(11, 22), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupsTold([Max(GroupsTold.MaxGroups)] IReadOnlyList<GroupSize> Groups) : ClientAnswer
{
    public const int MaxGroups = 1000;
}

/// <summary>The name of a group and its number of members.</summary>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct GroupSize(
    [Max(GroupName.MaxText)] string Group, [Max(int.MaxValue)] int Members);
