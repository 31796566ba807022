using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Finds the process groups whose voting history this node may have forgotten by losing its disk (paper 4.3.2).
/// </summary>
/// <remarks>
/// A primary is a set of nodes that has a group's quorum under dynamic voting (<c>DynamicVoting</c>). Each later
/// primary needs a majority of the previous one, but the first needs only a majority of the voters.
/// <para>
/// Suppose that n1 and n2 form a group's first primary, and n2 then loses its disk. n3 has never heard of the group, so
/// n2 and n3 could form a second "first" primary. To prevent that, n2 asks every other node once for the names of its
/// groups. Until all have answered, n2 treats every group as one that it may have forgotten.
/// </para>
/// <para>
/// Every node also asks for the names when nodes are added or removed, because a majority of the new voters need not
/// overlap a first primary of the old ones (scenario <c>nodes-come-and-go-among-random-faults</c>).
/// </para>
/// </remarks>
internal sealed class ForgottenGroups(NodeId self, NodeSet configuredMembers)
{
    // The nodes that have yet to send the names of their groups.
    private NodeSet _awaitedNodes;

    // Whether this node has joined other nodes with an empty or rolled-back store.
    private bool _hadEmptyDisk;

    // The number of this node's disk. A later disk has a higher one.
    private ulong _diskNumber;

    // The configured members as last stored. A difference means that nodes were added or removed.
    private NodeSet _storedVoters;

    // The current view. Answers from other views are ignored.
    private ViewId _view;

    /// <summary>What this node must admit in its voting reports about history that it may lack.</summary>
    public MissingHistory MissingHistory =>
        new(MayHaveForgottenAnyGroup: !_awaitedNodes.IsEmpty, _hadEmptyDisk, _diskNumber);

    public void Restore(Started started)
    {
        Invariant.That(_view == ViewId.None, _view);
        // started.Store is the number with which the disk was created. A rollback of the store records a higher one.
        var renumberedDisk = started.Records.OfType<RenamedDiskRecord>().SingleOrDefault()?.Disk ?? 0;
        _diskNumber = Math.Max(started.Store, renumberedDisk);

        // This record lists the nodes whose answers were still missing before the restart.
        var record = started.Records.OfType<UnheardRecord>().SingleOrDefault();
        _awaitedNodes = (record?.Nodes ?? NodeSet.Empty) & configuredMembers;
        _hadEmptyDisk = record is { HadEmptyDisk: true };

        // If no voters are stored although the configured nodes have changed, the earlier voters are unknown. The empty
        // set then differs from the configured members, so this node asks for the names in the next view.
        _storedVoters = started.Records.OfType<VotersRecord>().SingleOrDefault()?.Nodes
            ?? (started.HadOtherNodes ? NodeSet.Empty : configuredMembers);
    }

    /// <summary>Sets the configured members, which apply from the next view.</summary>
    /// <returns>True if they have changed.</returns>
    public bool UpdateMembers(NodeSet members)
    {
        Invariant.That(members.Contains(self), members, self);
        var hasChanged = members != configuredMembers;
        configuredMembers = members;
        return hasChanged;
    }

    /// <summary>
    /// Notices a lost disk or a change of the voters, and asks the awaited nodes for their groups' names. Asking in
    /// every view repeats a request that was lost when contact broke.
    /// </summary>
    public void OnViewInstalled(View view, Effects effects)
    {
        Invariant.That(view.Contains(self) && !_awaitedNodes.Contains(self), view, self, _awaitedNodes);
        _view = view.Id;

        // A store that was rolled back to an older copy gets a new disk number. Under the old number, peers would trust
        // its memory, and conclude that the voting attempts which it has lost never happened.
        var wasStoreRolledBack = view.WentBack.Contains(self);
        if (wasStoreRolledBack)
        {
            // Disk numbers are incarnation numbers, which only grow.
            _diskNumber = Math.Max(_diskNumber, view.IncarnationOf(self) - 1);
            effects.Write(new RenamedDiskRecord(_diskNumber));
        }

        // Newcomers are the members with an empty or rolled-back store. If all members are newcomers, the cluster looks
        // new, and this node cannot tell that it has lost a disk.
        var hasJoinedWithEmptyDisk = view.Newcomers.Contains(self) && view.Newcomers != view.Nodes;
        var hasJustLostHistory = wasStoreRolledBack || (!_hadEmptyDisk && hasJoinedWithEmptyDisk);
        _hadEmptyDisk |= hasJustLostHistory;
        var haveVotersChanged = _storedVoters != configuredMembers;
        if (hasJustLostHistory || haveVotersChanged)
        {
            _awaitedNodes = configuredMembers - self;
            effects.Write(new UnheardRecord(_awaitedNodes, _hadEmptyDisk));
        }

        if (haveVotersChanged)
        {
            _storedVoters = configuredMembers;
            effects.Write(new VotersRecord(_storedVoters));
        }
        // A removed node would never answer.
        Invariant.That(configuredMembers.Contains(_awaitedNodes), configuredMembers, _awaitedNodes);
        if (_awaitedNodes.Overlaps(view.Nodes))
            effects.Send(_awaitedNodes & view.Nodes, new GroupNamesWanted(_view, After: ""));
    }

    /// <summary>Handles a page of a peer's group names. The caller has already marked them as forgotten.</summary>
    /// <returns>True if it was the last answer that was missing.</returns>
    public bool OnNamesReceived(NodeId from, GroupNamesTold response, Effects effects)
    {
        Invariant.That(from != self, from, self);
        if (response.View != _view || !_awaitedNodes.Contains(from)) return false;

        // A full page may be followed by more names.
        if (response.Names.Count == GroupNamesTold.MaxNames)
        {
            effects.Send(from, new GroupNamesWanted(_view, response.Names[^1]));
            return false;
        }

        _awaitedNodes -= from;
        effects.Write(new UnheardRecord(_awaitedNodes, _hadEmptyDisk));
        return _awaitedNodes.IsEmpty;
    }
}

/// <summary>The reasons why a node may not know of earlier primaries.</summary>
/// <param name="MayHaveForgottenAnyGroup">
/// Any group may be a forgotten one, because some node has yet to name its groups.
/// </param>
/// <param name="HadEmptyDisk">The node has joined others with an empty disk, and may lack its own attempts.</param>
/// <param name="Disk">The number of the node's disk. See <see cref="PrimaryKnown.Disk"/>.</param>
internal readonly record struct MissingHistory(bool MayHaveForgottenAnyGroup, bool HadEmptyDisk, ulong Disk = 0);
