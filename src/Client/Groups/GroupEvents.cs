using System.Text;
using Ocf.Kernel;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>An event in a group. All members receive the events in the same order.</summary>
public abstract record GroupEvent;

/// <summary>
/// The members have changed, or one has changed its text. The first event that a client receives lists the existing
/// members.
/// </summary>
/// <param name="Members">All members, oldest node first.</param>
/// <param name="Joined">The new members.</param>
/// <param name="Gone">The removed members, each with the reason.</param>
/// <param name="View">The cluster view in which the members changed (<see cref="Membership.View"/>).</param>
public sealed record GroupMembers(
    IReadOnlyList<GroupMember> Members, IReadOnlyList<GroupMember> Joined, IReadOnlyList<GoneMember> Gone, ulong View)
    : GroupEvent
{
    /// <summary>
    /// The members in <see cref="Joined"/> that are new only to this client: they were members before, on nodes that
    /// were out of contact. In a client's first events these are all the other members.
    /// </summary>
    public IReadOnlyList<GroupMember> Met { get; init; } = [];
}

/// <summary>
/// A transitional view: the cluster's view ends, and some of its nodes are lost. The last messages of that view follow
/// (<see cref="GroupMessage.IsTransitional"/>), and then the members on the lost nodes are removed.
/// </summary>
/// <param name="View">The view that ends.</param>
/// <param name="Together">
/// The members that continue with this client. They receive exactly the same messages of that view.
/// </param>
public sealed record GroupTransition(ulong View, IReadOnlyList<GroupMember> Together) : GroupEvent;

/// <summary>
/// The view of the cluster in which the next events happen (<see cref="GroupOptions.WantsViews"/>). It follows the
/// first list of members, and comes again with each new view.
/// </summary>
/// <param name="View">The number of the view (<see cref="Membership.View"/>).</param>
/// <param name="Nodes">The names of its nodes, oldest first.</param>
public sealed record GroupView(ulong View, IReadOnlyList<string> Nodes) : GroupEvent;

/// <summary>A client that is no longer a member, with the reason.</summary>
public sealed record GoneMember(GroupMember Member, GoneBecause Because);

/// <summary>Why a client is no longer a member.</summary>
public enum GoneBecause
{
    /// <summary>The client left the group.</summary>
    Left,

    /// <summary>The client ended without leaving.</summary>
    Died,

    /// <summary>Contact with the client's node was lost.</summary>
    NodeLost,

    /// <summary>Another member expelled the client.</summary>
    Expelled,
}

/// <summary>
/// The group's state, transferred from another member (<see cref="GroupOptions.State"/>). The next message applies to
/// this state. The first member of a group does not receive this event.
/// </summary>
public sealed record GroupState(ReadOnlyMemory<byte> Content) : GroupEvent;

/// <summary>
/// A client asks to join (<see cref="GroupOptions.AsksMembers"/>). The first member that answers decides, by calling
/// <see cref="Group.AdmitAsync(GroupMember)"/> or <see cref="Group.RefuseAsync(GroupMember)"/>.
/// </summary>
public sealed record GroupApplication(GroupMember Program) : GroupEvent;

/// <summary>
/// The members in this partition have gained or lost the group's quorum (<see cref="GroupOptions.Quorum"/>).
/// </summary>
public sealed record GroupQuorumChanged(bool HasQuorum) : GroupEvent;

/// <summary>
/// The minimum delivery guarantee for a message. A level may be served by a stronger one, never by a weaker one
/// (<see cref="GroupService.Levels"/>). If several are combined, the strongest applies.
/// </summary>
[Flags]
public enum GroupSend
{
    /// <summary>All members receive the messages in one total order.</summary>
    Agreed = 0,

    /// <summary>No member receives the message before all nodes have it.</summary>
    Safe = 1,

    /// <summary>The message is sent only while the group has quorum.</summary>
    WithQuorum = 2,

    /// <summary>The message is delivered after everything that its sender had received or sent.</summary>
    Causal = 4,

    /// <summary>The message is delivered after everything that its sender had sent.</summary>
    Fifo = 8,

    /// <summary>The message is delivered to all members that stay together, or to none of them.</summary>
    Reliable = 16,

    /// <summary>The message may be lost.</summary>
    Unreliable = 32,
}

/// <summary>A message from a member, or from a client outside the group.</summary>
/// <param name="From">The sending member, or null if the sender is not a member.</param>
/// <param name="Content">The bytes of the message.</param>
public sealed record GroupMessage(GroupMember? From, ReadOnlyMemory<byte> Content) : GroupEvent
{
    /// <summary>The content as UTF-8 text.</summary>
    public string Text => Encoding.UTF8.GetString(Content.Span);

    /// <summary>The name of the group.</summary>
    public string Group { get; init; } = "";

    /// <summary>
    /// The sender with its node and process, even if it is not a member. Null only if the sender was expelled while the
    /// message was in flight, and before this client joined.
    /// </summary>
    public GroupMember? Sender { get; init; }

    /// <summary>Grows with each message of its sender, though not always by one.</summary>
    public ulong Number { get; init; }

    /// <summary>The view of the cluster in which the message is received (<see cref="Membership.View"/>).</summary>
    public ulong View { get; init; }

    /// <summary>Whether the message was sent as <see cref="GroupSend.Safe"/>.</summary>
    public bool IsSafe { get; init; }

    /// <summary>The guarantee with which the message was delivered (<see cref="GroupService.Levels"/>).</summary>
    public GroupSend Level => IsSafe ? GroupSend.Safe : GroupSend.Agreed;

    /// <summary>
    /// Whether the message comes after the <see cref="GroupTransition"/> of its view. If so, lost members may not have
    /// received it, even if it was sent as safe.
    /// </summary>
    public bool IsTransitional { get; init; }

    /// <summary>The sender's id in the protocol, to which a reply is addressed.</summary>
    internal ProgramCall Call { get; init; }
}

/// <summary>A member has answered a message of this client. No other client receives the reply.</summary>
/// <param name="Number">The <see cref="GroupMessage.Number"/> of that message.</param>
/// <param name="Answer">The member's reply.</param>
public sealed record GroupReply(ulong Number, GroupMessage Answer) : GroupEvent;

/// <summary>A client in a group.</summary>
/// <param name="Id">A unique id of the client.</param>
/// <param name="Node">The node on which it runs.</param>
/// <param name="Text">The client's description of itself.</param>
public sealed record GroupMember(string Id, string Node, string Text)
{
    /// <summary>The client's process on that node, and its start time.</summary>
    public ProgramProcess? Process { get; init; }

    /// <summary>The member's id in the protocol.</summary>
    internal ProgramCall Call { get; init; }
}

/// <summary>Asks this member to send the group's state to a joining member.</summary>
internal sealed record StateRequested(ProgramCall By, ulong Request) : GroupEvent;
