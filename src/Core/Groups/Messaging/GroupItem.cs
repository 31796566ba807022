using System.Text;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>What can happen in a group, in one order for all.</summary>
public enum GroupItemKind
{
    /// <summary>A client says something.</summary>
    Said,

    /// <summary>A client joins, or asks the members to let it in.</summary>
    Joined,

    /// <summary>A member was there before: its node tells those that did not know it.</summary>
    Present,

    /// <summary>A member leaves.</summary>
    Left,

    /// <summary>A member has died.</summary>
    Died,

    /// <summary>A member tells something else about itself.</summary>
    Changed,

    /// <summary>A member sends another one away.</summary>
    Expelled,

    /// <summary>A member lets a client in.</summary>
    Allowed,

    /// <summary>A member does not let a client in.</summary>
    Refused,

    /// <summary>A client joins that a member has let in.</summary>
    Admitted,

    /// <summary>A new member asks another one for the state of the group.</summary>
    StateWanted,

    /// <summary>A member gives the state to another one.</summary>
    StateGiven,

    /// <summary>No member is left that had the state, and a new member begins without it.</summary>
    StateLost,

    /// <summary>A node has named all its members to those that did not know them.</summary>
    Announced,

    /// <summary>A member answers a message. Only the sender of that message receives it.</summary>
    Replied,

    /// <summary>A long message will never be whole. No client receives its other parts.</summary>
    Abandoned,

    /// <summary>A long message has begun: its node tells those that did not know it.</summary>
    Unfinished,
}

/// <summary>What the node of a sender knew of the quorum of a group when it took a message.</summary>
public enum QuorumCheck
{
    /// <summary>The message needed no quorum.</summary>
    None,

    /// <summary>The message demands quorum, and the node knew of no rule for it.</summary>
    NoRule,

    /// <summary>The message needed quorum, and the group had it.</summary>
    Passed,
}

/// <summary>One thing that happens in a group.</summary>
/// <param name="From">The client: the request by which it joined, or spoke from outside.</param>
/// <param name="Number">Grows with each item of one node.</param>
/// <param name="Content">What is sent, or what a member tells about itself.</param>
/// <param name="IsSafe">No client receives it before all members of the view have it.</param>
/// <param name="IsPart">More of the same message follows from the same client.</param>
/// <param name="To">The client that it is about.</param>
/// <param name="Rules">Those that a client joins with.</param>
/// <param name="State">Whether a client that joins keeps the state of the group.</param>
/// <param name="IsRest">An earlier part of the same message has come from the same client.</param>
/// <param name="About">Of a reply or a state: the number of the item that it answers.</param>
/// <param name="Process">Of a client that joins, is present, or speaks and is no member.</param>
[Wire]
public sealed partial record GroupItem(
    GroupItemKind Kind,
    [Max(GroupName.MaxText)] string Group,
    ProgramCall From,
    ulong Number,
    [Max(GroupItem.MaxContent)] Payload Content,
    bool IsSafe = false,
    bool IsPart = false,
    ProgramCall To = default,
    GroupRules Rules = default,
    MemberState State = default,
    bool IsRest = false,
    ulong About = 0,
    ProgramProcess? Process = null,
    QuorumCheck Quorum = QuorumCheck.None)
{
    /// <summary>The longest text of a member, and the longest binary name of a group, in bytes.</summary>
    public const int MaxName = 128;

    /// <summary>The longest content, in bytes. A longer message is sent in parts.</summary>
    public const int MaxContent = 32 << 10;

    /// <summary>What numbers and framing take at most, in bytes.</summary>
    public const int Overhead = 128;

    internal bool IsMessage => Kind is GroupItemKind.Said or GroupItemKind.Replied;

    /// <summary>It belongs to the meeting of partitions.</summary>
    internal bool IsIntroduction =>
        Kind is GroupItemKind.Present or GroupItemKind.Unfinished or GroupItemKind.Announced;

    /// <inheritdoc cref="Message.IsPlausible"/>
    internal bool IsPlausible => From.Life > 0 && Kind switch
    {
        GroupItemKind.Said => About == 0,
        GroupItemKind.Replied => About > 0 && !IsPart && !IsRest,
        GroupItemKind.StateWanted => To != From,
        GroupItemKind.StateGiven => About > 0,
        GroupItemKind.StateLost => To == default,
        _ => true,
    };

    /// <summary>How many bytes it takes in a message at most.</summary>
    public int CountBytes() =>
        Overhead + Content.Bytes.Length + Encoding.UTF8.GetByteCount(Group) + 11 * (Rules.Own?.Sets.Count ?? 0)
        + (Process is null ? 0 : 20);
}
