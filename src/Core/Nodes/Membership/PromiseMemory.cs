using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Records that an incarnation of a node has durably promised a view with the given epoch.</summary>
[Wire, Since(FeatureLevel.NewDisks)]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct PromiseMark(ulong Incarnation, ulong Epoch);

/// <summary>
/// A node's record of recent promises, its own and its peers', which it persists and sends with each
/// <see cref="Accept"/>. A promise is a node's stored agreement to join a proposed view. The proposer compares these
/// records to detect that a store was rolled back, for example to a disk snapshot.
/// </summary>
/// <remarks>
/// Suppose that n1 promises epoch 7, and n2 notes that in <c>Peers</c>. Then n1's disk is rolled back to a time when
/// its <c>Own</c> ended at epoch 5. At the next view, n2 remembers a promise that n1 lacks. So n1 has lost writes too,
/// and must not vote until it has caught up. A node that never had a vote is checked as well, because process groups
/// choose their primary partition without the cluster's quorum.
/// </remarks>
/// <param name="Own">
/// For each recent incarnation of this node, oldest first: its last promise of a view that had other members. Earlier
/// incarnations cannot be checked.
/// </param>
/// <param name="Peers">
/// By node index: the peer's promise of the last view that this node installed with that peer as a member.
/// </param>
[Wire, Since(FeatureLevel.NewDisks)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record PromiseMemory(
    [Max(PromiseMemory.MaxOwnMarks)] IReadOnlyList<PromiseMark> Own,
    [Max(NodeSet.Capacity)] IReadOnlyList<PromiseMark> Peers)
{
    internal const int MaxOwnMarks = 8;

    /// <summary>
    /// Returns the memory of a new store. The given incarnation and earlier ones had another disk, so their promises
    /// cannot be checked. The mark has the highest possible epoch, so that it covers any promise of that incarnation.
    /// </summary>
    internal static PromiseMemory ForNewStore(ulong incarnation) =>
        new([new PromiseMark(incarnation, ulong.MaxValue)], Peers: []);

    /// <summary>
    /// Whether this store lacks a promise that a peer remembers, which proves a rollback. A promise from before the
    /// oldest recorded incarnation cannot be checked.
    /// </summary>
    internal bool LacksPromise(PromiseMark mark)
    {
        if (Own.Count == 0 || mark.Incarnation < Own[0].Incarnation) return false;
        return !Own.Any(own => own.Incarnation == mark.Incarnation && own.Epoch >= mark.Epoch);
    }

    /// <summary>
    /// Whether this memory needs no update for the view, because it has the incarnation of every other member.
    /// </summary>
    internal bool KnowsIncarnationsOf(View view, NodeId self) => view.Members.All(member =>
    {
        if (member.Node == self) return true;
        var recordedIncarnation = IncarnationOf(member.Node);
        if (recordedIncarnation == member.Incarnation) return true;
        if (!member.IsNew) return false;

        // The member has a new store (IsNew), and its incarnation is not recorded. That needs no update if it was never
        // a member before, or if it was rolled back (WentBack) and so keeps its old mark. But a member whose disk was
        // replaced must be recorded. Otherwise this node could not tell, after a restart, that the member's old disk
        // has come back (scenario the-snapshot-of-a-replaced-disk-continues-no-primary).
        var wasNeverMember = recordedIncarnation == 0;
        return wasNeverMember || view.WentBack.Contains(member.Node);
    });

    /// <summary>
    /// Records this node's promise. It replaces the mark of the same incarnation, or the oldest if the list is full.
    /// </summary>
    internal PromiseMemory WithPromise(PromiseMark promised) => this with
    {
        Own = [.. Own.Where(mark => mark.Incarnation != promised.Incarnation).TakeLast(MaxOwnMarks - 1), promised],
    };

    /// <summary>
    /// Drops all earlier promises. They need no check, because the node has caught up or knows that it has lost them.
    /// </summary>
    internal PromiseMemory ResetTo(PromiseMark promised) => this with { Own = [promised] };

    /// <summary>
    /// Records the promises of an installed view's members. A rolled-back member (<c>WentBack</c>) keeps its old mark,
    /// because it may never install this view, and its rollback must then be detected again.
    /// </summary>
    internal PromiseMemory WithPromise(View installed)
    {
        PromiseMark[] peers = [.. Peers];
        // Grow the array so that it has an element for each member.
        installed.Nodes.MakeRoomIn(ref peers);
        foreach (var member in installed.Members)
            if (!installed.WentBack.Contains(member.Node))
                peers[member.Node.Index] = new PromiseMark(member.Incarnation, installed.Id.Epoch);
        return this with { Peers = peers };
    }

    private ulong IncarnationOf(NodeId peer) => Peers.ElementAtOrDefault(peer.Index).Incarnation;
}

/// <summary>The timer for persisting what an installed view has shown about the peers.</summary>
internal sealed record MemoryDue : Alarm;
