using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Finds the groups that this node may have forgotten by losing its disk. The node may have been in a group's first
/// primary, and must not help nodes that never heard of that primary to form another first one (paper 4.3.2). So it
/// asks every other node once for the names of its groups. Until all have answered, any group may be a forgotten one.
/// </summary>
/// <remarks>
/// Every node does the same when nodes are added or removed, because a majority of the new voters need not overlap a
/// first primary of the old ones (nodes-come-and-go-among-random-faults).
/// </remarks>
internal sealed class ForgottenGroups(NodeId self, NodeSet configured)
{
    // The nodes that have yet to send the names of their groups.
    private NodeSet _unheard;
    private bool _hadEmptyDisk;

    // The number of this node's disk. A later disk has a higher one.
    private ulong _disk;

    // The configured members as last stored. A difference means that nodes were added or removed.
    private NodeSet _voters;
    private ViewId _view;

    public Forgetting State => new(MayBeAny: !_unheard.IsEmpty, _hadEmptyDisk, _disk);

    public void Restore(Started started)
    {
        Invariant.That(_view == ViewId.None, _view);
        _disk = Math.Max(started.Store, started.Records.OfType<RenamedDiskRecord>().SingleOrDefault()?.Disk ?? 0);
        var record = started.Records.OfType<UnheardRecord>().SingleOrDefault();
        _unheard = (record?.Nodes ?? NodeSet.Empty) & configured;
        _hadEmptyDisk = record is { HadEmptyDisk: true };

        // If no list is stored and the node has run with other nodes, the empty set makes the next view see a change.
        _voters = started.Records.OfType<VotersRecord>().SingleOrDefault()?.Nodes
            ?? (started.HadOtherNodes ? NodeSet.Empty : configured);
    }

    /// <summary>Sets the configured members, which apply from the next view.</summary>
    /// <returns>True if they have changed.</returns>
    public bool UpdateMembers(NodeSet members)
    {
        Invariant.That(members.Contains(self), members, self);
        var areOthers = members != configured;
        configured = members;
        return areOthers;
    }

    /// <summary>
    /// Asks the members that have not answered yet. A request that was lost with a contact is thus repeated in the next
    /// view.
    /// </summary>
    public void OnViewInstalled(View view, Effects effects)
    {
        Invariant.That(view.Contains(self) && !_unheard.Contains(self), view, self, _unheard);
        _view = view.Id;

        // A store that was rolled back gets a new disk number. Under the old one it would deny the attempts that it has
        // lost.
        var wentBack = view.WentBack.Contains(self);
        if (wentBack)
        {
            _disk = Math.Max(_disk, view.IncarnationOf(self) - 1);
            effects.Write(new RenamedDiskRecord(_disk));
        }

        // If all members are newcomers, the cluster looks new, and this node cannot tell that it has lost a disk.
        var isNewcomer = wentBack || (!_hadEmptyDisk && view.Newcomers.Contains(self) && view.Newcomers != view.Nodes);
        _hadEmptyDisk |= isNewcomer;
        if (isNewcomer || _voters != configured)
        {
            _unheard = configured - self;
            effects.Write(new UnheardRecord(_unheard, _hadEmptyDisk));
        }

        if (_voters != configured)
        {
            _voters = configured;
            effects.Write(new VotersRecord(_voters));
        }
        Invariant.That(configured.Contains(_unheard), configured, _unheard); // A removed node would never answer.
        if (_unheard.Overlaps(view.Nodes)) effects.Send(_unheard & view.Nodes, new GroupNamesWanted(_view, After: ""));
    }

    /// <summary>Handles a page of a peer's group names, after the caller has marked those groups.</summary>
    /// <returns>True if it was the last answer that was missing.</returns>
    public bool OnNamesReceived(NodeId from, GroupNamesTold response, Effects effects)
    {
        Invariant.That(from != self, from, self);
        if (response.View != _view || !_unheard.Contains(from)) return false;

        // A full page may be followed by more names.
        if (response.Names.Count == GroupNamesTold.MaxNames)
        {
            effects.Send(from, new GroupNamesWanted(_view, response.Names[^1]));
            return false;
        }

        _unheard -= from;
        effects.Write(new UnheardRecord(_unheard, _hadEmptyDisk));
        return _unheard.IsEmpty;
    }
}

/// <summary>The reasons why a node may not know of earlier primaries.</summary>
/// <param name="MayBeAny">Any group may be a forgotten one, because some node has yet to name its groups.</param>
/// <param name="HadEmptyDisk">The node has joined others with an empty disk, and may lack its own attempts.</param>
/// <param name="Disk">See <see cref="PrimaryKnown.Disk"/>.</param>
internal readonly record struct Forgetting(bool MayBeAny, bool HadEmptyDisk, ulong Disk = 0);
