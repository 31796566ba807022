using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Round one of dynamic voting (<see cref="DynamicVoting"/>): a node reports what it knows about the primaries of a
/// group. A primary is a set of nodes that has the group's quorum, and needs a majority of the previous primary. The
/// first primary needs a majority of the voters instead, which by default are all configured nodes.
/// </summary>
/// <remarks>
/// The vote has two rounds:
/// <list type="number">
/// <item>Each node of the group sends this report to the others.</item>
/// <item>
/// If the reports allow a new primary, each node stores an attempt to form it, and sends <see cref="PrimaryTried"/>.
/// </item>
/// </list>
/// A node whose disk is replaced forgets its attempts. So each disk has a number, which is higher than the numbers of
/// that node's earlier disks, and nodes record each other's disk numbers with their attempts.
/// </remarks>
/// <param name="Nodes">The change of the group's nodes that started this vote, and so identifies it.</param>
/// <param name="Last">The last primary that the sender knows to have been formed.</param>
/// <param name="Tried">The attempts after <paramref name="Last"/>, which may or may not have formed a primary.</param>
/// <param name="Disks">The disk numbers recorded with those attempts. See <see cref="PrimaryRecord.Disks"/>.</param>
/// <param name="MayHaveForgotten">
/// The sender may not know of earlier primaries, because it has lost a disk or because the voters have changed.
/// </param>
/// <param name="Doubted">
/// The number of the last attempt that an earlier incarnation or disk of the sender made. The sender may have forgotten
/// that an attempt up to this number succeeded, so it cannot testify that such an attempt failed.
/// </param>
/// <param name="HadEmptyDisk">
/// The sender has joined the other nodes with an empty disk, so it may have forgotten its own attempts.
/// </param>
/// <param name="Disk">The number of the sender's current disk.</param>
[Wire(19, 0), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PrimaryKnown(
    [Max(GroupName.MaxText)] string Group,
    NodeId From,
    GroupNodes Nodes,
    GroupPrimary Last,
    [Max(DynamicVoting.MaxUnresolvedAttempts)] IReadOnlyList<GroupPrimary> Tried,
    [Max(NodeSet.Capacity)] IReadOnlyList<ulong> Disks,
    bool MayHaveForgotten = false,
    ulong Doubted = 0,
    bool HadEmptyDisk = false,
    ulong Disk = 0) : Message
{
    public override Channel Channel => Channel.Reliable;

    // Disk numbers are taken from incarnation numbers, which have at most 40 bits.
    internal override bool IsPlausible => Last.IsPlausible && Disk < 1UL << 40
        && Tried.All(each => each is { Number: > 0, IsPlausible: true });
}

/// <summary>Round two of dynamic voting: reports that the sender has persisted its attempt to form a primary.</summary>
[Wire(19, 1), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PrimaryTried([Max(GroupName.MaxText)] string Group, GroupNodes Nodes) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Notifies the other voters of a group's first primary. Otherwise, if its nodes were removed or lost their disks,
/// these voters would form another first primary.
/// </summary>
[Wire(19, 4), Since(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FirstPrimaryFormed([Max(GroupName.MaxText)] string Group, GroupPrimary Primary) : Message
{
    public override Channel Channel => Channel.Reliable;

    internal override bool IsPlausible => Primary is { Number: > 0, IsPlausible: true };
}

/// <summary>The persisted state of a node's dynamic voting for one group.</summary>
/// <param name="Number">The key of the record, unique among the groups of this node.</param>
/// <param name="Last">
/// The last primary known to have been formed. Before the first one, its number is zero and its nodes are the voters.
/// </param>
/// <param name="Tried">The attempts after <paramref name="Last"/>, which may or may not have formed a primary.</param>
/// <param name="Disks">
/// By node index: the lowest disk number that the node had in any of those attempts. If a node now reports another
/// number, its disk has been replaced, and it has forgotten the attempts. Zeros at the end are left out.
/// </param>
/// <param name="IsForgotten">
/// This node may not know of earlier primaries, because the group existed before this node got its disk, or before the
/// last change of the configured members.
/// </param>
[Wire(19, 32), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PrimaryRecord(
    ulong Number,
    [Max(GroupName.MaxText)] string Group,
    GroupPrimary Last,
    [Max(DynamicVoting.MaxUnresolvedAttempts)] IReadOnlyList<GroupPrimary> Tried,
    [Max(NodeSet.Capacity)] IReadOnlyList<ulong> Disks,
    bool IsForgotten = false) : Record
{
    public override ulong Key => Number;
}

/// <summary>Requests the names of the groups that may have had a primary of which the sender does not know.</summary>
/// <param name="After">The last name of the previous page; empty for the first page.</param>
[Wire(19, 2), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupNamesWanted(ViewId View, [Max(GroupName.MaxText)] string After) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// The answer to <see cref="GroupNamesWanted"/>: a sorted page of group names. A full page may be followed by more.
/// </summary>
[Wire(19, 3), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GroupNamesTold(
    [Max(GroupNamesTold.MaxNames, GroupName.MaxText)] IReadOnlyList<string> Names, ViewId View) : Message
{
    public const int MaxNames = 128;

    public override Channel Channel => Channel.Reliable;
}

/// <summary>
/// Records which nodes must still answer this node's <see cref="GroupNamesWanted"/>. A node asks all others after it
/// has joined a cluster with an empty disk, and after the configured members have changed.
/// </summary>
/// <param name="Nodes">The nodes that have yet to name their groups.</param>
[Wire(19, 33), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record UnheardRecord(NodeSet Nodes, bool HadEmptyDisk) : Record;

/// <summary>
/// Gives this node's disk a new number after its store was rolled back, because a rollback forgets attempts just as a
/// new disk does. The number overrides <see cref="Started.Store"/>, with which the disk was created.
/// </summary>
[Wire(19, 40), Since(FeatureLevel.NewDisks)]
internal sealed partial record RenamedDiskRecord(ulong Disk) : Record;

/// <summary>The configured members as of their last change, which this node uses as the voters.</summary>
[Wire(19, 34), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record VotersRecord(NodeSet Nodes) : Record;
