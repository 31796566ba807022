using System.Text;
using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>The kinds of items in a process group. All nodes deliver them in the same total order.</summary>
/// <remarks>
/// A member here is a client that has joined a group. The state is the application data that the members share, and
/// hand to new members. A long message is one that is sent in several items.
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum GroupItemKind
{
    /// <summary>A client sends a message.</summary>
    Said,

    /// <summary>A client joins, or asks the members to let it in.</summary>
    Joined,

    /// <summary>A node announces an existing member to the nodes that did not know it.</summary>
    Present,

    /// <summary>A member leaves.</summary>
    Left,

    /// <summary>A member has died.</summary>
    Died,

    /// <summary>A member changes the text that describes it.</summary>
    Changed,

    /// <summary>A member expels another one.</summary>
    Expelled,

    /// <summary>A member lets a client in.</summary>
    Allowed,

    /// <summary>A member does not let a client in.</summary>
    Refused,

    /// <summary>A client joins after a member has let it in.</summary>
    Admitted,

    /// <summary>A new member asks another one for the state of the group.</summary>
    StateWanted,

    /// <summary>A member gives the state to another one.</summary>
    StateGiven,

    /// <summary>No member is left that had the state, and a new member begins without it.</summary>
    StateLost,

    /// <summary>A node has finished announcing its members to the nodes that did not know them.</summary>
    Announced,

    /// <summary>A member answers a message. Only the sender of that message receives it.</summary>
    Replied,

    /// <summary>A long message will never be completed. No client receives its remaining parts.</summary>
    Abandoned,

    /// <summary>A node announces a long message in progress to the nodes that did not know of it.</summary>
    Unfinished,
}

/// <summary>What the sender's node knew of the group's quorum when it accepted a message.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum QuorumCheck
{
    /// <summary>The message needed no quorum.</summary>
    None,

    /// <summary>The message demands quorum, and the node knew of no rule for it.</summary>
    NoRule,

    /// <summary>The message needed quorum, and the group had it.</summary>
    Passed,
}

/// <summary>One item of the total order: a message, or a change in a process group.</summary>
/// <param name="From">
/// The client, identified by the request with which it joined or, as a non-member, sent the message.
/// </param>
/// <param name="Number">Grows with each item of one node.</param>
/// <param name="Content">The message, or the text that describes a member.</param>
/// <param name="IsSafe">No client receives it before all members of the view have it.</param>
/// <param name="IsPart">More of the same message follows from the same client.</param>
/// <param name="To">The other client that the item concerns, such as the one that is expelled or answered.</param>
/// <param name="Rules">The rules with which a client joins.</param>
/// <param name="State">Whether a client that joins keeps the state of the group.</param>
/// <param name="IsRest">An earlier part of the same message has come from the same client.</param>
/// <param name="About">For a reply or a state: the number of the item that it answers.</param>
/// <param name="Process">The process of a client that joins, is announced, or sends as a non-member.</param>
/// <param name="Quorum">For a message: the result of the quorum check on the sender's node.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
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

    /// <summary>The maximum size of an item's numbers and framing, in bytes.</summary>
    public const int Overhead = 128;

    // The maximum encoded sizes of one node set in the rules, and of a process.
    private const int BytesPerSet = 11;
    private const int BytesPerProcess = 20;

    internal bool IsMessage => Kind is GroupItemKind.Said or GroupItemKind.Replied;

    /// <summary>Whether the item is one of the announcements that nodes exchange when partitions merge.</summary>
    internal bool IsMergeAnnouncement =>
        Kind is GroupItemKind.Present or GroupItemKind.Unfinished or GroupItemKind.Announced;

    /// <summary>
    /// Whether a correct node could have sent the item: its sender has an incarnation (<c>Life</c>), and its fields
    /// suit its kind.
    /// </summary>
    internal bool IsPlausible => From.Life > 0 && Kind switch
    {
        // Only a reply or a state answers another item (About), and a reply is never split into parts.
        GroupItemKind.Said => About == 0,
        GroupItemKind.Replied => About > 0 && !IsPart && !IsRest,
        // A member cannot ask itself for the state.
        GroupItemKind.StateWanted => To != From,
        GroupItemKind.StateGiven => About > 0,
        // There is no member to ask, so the item names none.
        GroupItemKind.StateLost => To == default,
        _ => true,
    };

    /// <summary>Returns the maximum number of bytes that the item takes in a message.</summary>
    public int CountBytes()
    {
        // Rules.Own holds the node sets of a user-defined quorum rule, and is null for any other rule.
        var quorumSetCount = Rules.Own?.Sets.Count ?? 0;
        var processBytes = Process is null ? 0 : BytesPerProcess;
        return Overhead + Content.Bytes.Length + Encoding.UTF8.GetByteCount(Group)
            + BytesPerSet * quorumSetCount + processBytes;
    }
}
