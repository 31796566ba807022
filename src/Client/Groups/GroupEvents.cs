using System.Text;
using Ocf.Kernel;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>What happens in a group: to all members in the same order.</summary>
public abstract record GroupEvent;

/// <summary>
/// The members have changed, or one says something new about itself. The first event of a group names those that were
/// there.
/// </summary>
/// <param name="Members">All members, oldest node first.</param>
/// <param name="Joined">Those that are new.</param>
/// <param name="Gone">Those that were members before.</param>
/// <param name="View">The view of the cluster in which they have changed (<see cref="Membership.View"/>).</param>
public sealed record GroupMembers(
    IReadOnlyList<GroupMember> Members, IReadOnlyList<GroupMember> Joined, IReadOnlyList<GoneMember> Gone, ulong View)
    : GroupEvent
{
    /// <summary>
    /// Those of <see cref="Joined"/> that were members before, on nodes with which there was no contact. In the first
    /// events these are all the others.
    /// </summary>
    public IReadOnlyList<GroupMember> Met { get; init; } = [];
}

/// <summary>
/// A view of the cluster ends, and nodes of it are lost (a transitional view). The last messages of that view follow
/// (<see cref="GroupMessage.IsTransitional"/>), and then the members on those nodes go.
/// </summary>
/// <param name="View">The view that ends.</param>
/// <param name="Together">The members that go on with this client. They receive exactly the same of that view.</param>
public sealed record GroupTransition(ulong View, IReadOnlyList<GroupMember> Together) : GroupEvent;

/// <summary>
/// The view of the cluster in which the next events happen (<see cref="GroupOptions.WantsViews"/>). It follows the
/// first list of members, and comes again with each new view.
/// </summary>
/// <param name="View">As <see cref="Membership.View"/>.</param>
/// <param name="Nodes">The names of its nodes, oldest first.</param>
public sealed record GroupView(ulong View, IReadOnlyList<string> Nodes) : GroupEvent;

/// <summary>A client that is no member any more.</summary>
public sealed record GoneMember(GroupMember Member, GoneBecause Because);

/// <summary>Why a client is no member any more.</summary>
public enum GoneBecause
{
    /// <summary>It has left the group.</summary>
    Left,

    /// <summary>It has ended without leaving.</summary>
    Died,

    /// <summary>There is no contact with its node any more.</summary>
    NodeLost,

    /// <summary>Another member has sent it away.</summary>
    Expelled,
}

/// <summary>
/// The state of the group, as another member had it before the next message (<see cref="GroupOptions.State"/>). The
/// first member of a group begins without it.
/// </summary>
public sealed record GroupState(ReadOnlyMemory<byte> Content) : GroupEvent;

/// <summary>
/// A client wants to join (<see cref="GroupOptions.AsksMembers"/>). The first answer of a member counts:
/// <see cref="Group.AdmitAsync(GroupMember)"/> or <see cref="Group.RefuseAsync(GroupMember)"/>.
/// </summary>
public sealed record GroupApplication(GroupMember Program) : GroupEvent;

/// <summary>The members here may act for the group, or may not any more (<see cref="GroupOptions.Quorum"/>).</summary>
public sealed record GroupQuorumChanged(bool HasQuorum) : GroupEvent;

/// <summary>
/// How a message is sent: the least that it needs. A level may be served by a stronger one, never by a weaker one
/// (<see cref="GroupService.Levels"/>). Of several levels the strongest counts.
/// </summary>
[Flags]
public enum GroupSend
{
    /// <summary>In one order for all.</summary>
    Agreed = 0,

    /// <summary>Nobody receives it before all nodes have it.</summary>
    Safe = 1,

    /// <summary>Only while the group has quorum.</summary>
    WithQuorum = 2,

    /// <summary>After everything that its sender had received or said.</summary>
    Causal = 4,

    /// <summary>After everything that its sender had said.</summary>
    Fifo = 8,

    /// <summary>To all members that stay together, or to none of them.</summary>
    Reliable = 16,

    /// <summary>It may be lost.</summary>
    Unreliable = 32,
}

/// <summary>A member, or a client from outside, has said something.</summary>
/// <param name="From">Null if it is no member.</param>
/// <param name="Content">What it has said.</param>
public sealed record GroupMessage(GroupMember? From, ReadOnlyMemory<byte> Content) : GroupEvent
{
    /// <summary>What it has said, as text.</summary>
    public string Text => Encoding.UTF8.GetString(Content.Span);

    /// <summary>The name of the group.</summary>
    public string Group { get; init; } = "";

    /// <summary>
    /// The client with its node and process, also if it is no member. Null only if it was sent away while the message
    /// was under way, and before this client joined.
    /// </summary>
    public GroupMember? Sender { get; init; }

    /// <summary>Grows with each message of its sender, though not always by one.</summary>
    public ulong Number { get; init; }

    /// <summary>The view of the cluster in which the message is received (<see cref="Membership.View"/>).</summary>
    public ulong View { get; init; }

    /// <summary>Whether the message was sent as <see cref="GroupSend.Safe"/>.</summary>
    public bool IsSafe { get; init; }

    /// <summary>The level by which the message was served (<see cref="GroupService.Levels"/>).</summary>
    public GroupSend Level => IsSafe ? GroupSend.Safe : GroupSend.Agreed;

    /// <summary>
    /// It comes after the <see cref="GroupTransition"/> of its view: lost members may lack it, also if it is safe.
    /// </summary>
    public bool IsTransitional { get; init; }

    internal ProgramCall Call { get; init; }
}

/// <summary>A member has answered a message of this client. No other client receives the reply.</summary>
/// <param name="Number">The <see cref="GroupMessage.Number"/> of that message.</param>
/// <param name="Answer">What the member has said.</param>
public sealed record GroupReply(ulong Number, GroupMessage Answer) : GroupEvent;

/// <summary>A client in a group.</summary>
/// <param name="Id">Tells it from all others.</param>
/// <param name="Node">The node on which it runs.</param>
/// <param name="Text">What it says about itself.</param>
public sealed record GroupMember(string Id, string Node, string Text)
{
    /// <summary>Its process on that node, and when that has started.</summary>
    public ProgramProcess? Process { get; init; }

    internal ProgramCall Call { get; init; }
}

/// <summary>A member shall give its state to another one.</summary>
internal sealed record StateAsked(ProgramCall By, ulong Request) : GroupEvent;
