using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// When a lost node is missed in earnest, and may be fenced. A view that lacks it may be followed at once by one that
/// has it; and as long as a member hears it, it is more likely to be back than to be dead.
/// </summary>
internal sealed class MissingNodes(ManagerView view)
{
    private Connectivity? _contacts;
    private NodeSet _heard;
    private NodeSet _restarting;
    private NodeSet _dismissed;
    private bool _isPeerOff;
    private bool _hasLasted;
    private bool _hasTimedOut;
    private bool _waitsForBadLinks;
    private Instant _patientUntil;
    private bool _deadtimeRuns;
    private int _additions;

    /// <summary>Nodes that were never seen have had <c>dc-deadtime</c> to show up.</summary>
    public bool IsDeadtimeOver { get; private set; }

    /// <summary>See <see cref="Situation.IsRegrouping"/>. It ends with the first quorate view that lasts.</summary>
    public bool IsRegrouping { get; private set; } = view.Configuration.Agreed.IsNew;

    /// <summary>
    /// Nodes that have been out of the view for longer than a view that is only in between would last.
    /// </summary>
    public NodeSet Missed { get; private set; }

    /// <summary>The nodes that this one or another member hears.</summary>
    public NodeSet Heard => _heard;

    /// <summary>See <see cref="Situation.Rejoining"/>.</summary>
    public NodeSet Rejoining => (_heard & view.Configuration.AllNodes) - view.Members - Missed;

    /// <summary>The nodes that are in contact with this one, and this one.</summary>
    public NodeSet Reachable => _contacts?.Reachable ?? NodeSet.Of(view.Self);

    /// <summary>See <see cref="Situation.Flapping"/>. If half of them flap, no node is to blame.</summary>
    public NodeSet Flapping
    {
        get
        {
            if (_contacts is null) return NodeSet.Empty;
            var flapping = _contacts.Flapping & view.Members;
            var narrow = _contacts.NarrowAmong(view.Members & view.Configuration.MemberNodes);
            return 2 * flapping.Count < view.Members.Count ? flapping | narrow : narrow;
        }
    }

    /// <summary>
    /// A new view gives each node outside of it its time. A node that was missed and is heard may have been kept out by
    /// one that is not in this view.
    /// </summary>
    public void Begin(View begun, Effects effects)
    {
        _heard = _contacts?.HeardBy(begun.Nodes) ?? NodeSet.Empty;
        Missed -= begun.Nodes | _heard;
        _hasLasted = false;
        _hasTimedOut = false;
        var timing = view.Configuration.Timing;
        effects.After(timing.Join + timing.Join, new ViewLasted(begun.Id, false));
        // One whose disk is slow is left out at first, and has to write a promise to be back.
        var isSlow = _contacts?.SlowDisks.Overlaps(_heard - begun.Nodes) == true;
        _waitsForBadLinks = HasMemberWithBadLinks();
        var timeout = (_waitsForBadLinks ? 4 : isSlow ? 2 : 1) * timing.Patience;
        effects.After(timeout, new ViewLasted(begun.Id, true));
        Invariant.That(!Missed.Overlaps(begun.Nodes));
    }

    /// <summary>The view may act: nodes that were never seen get their time from now on.</summary>
    public void OnQuorate(Effects effects)
    {
        Invariant.That(view.IsQuorate);
        IsRegrouping &= !_hasTimedOut;
        if (_deadtimeRuns) return;
        _deadtimeRuns = true;
        effects.After(view.Configuration.Properties.DcDeadtime, new DeadtimeOver(_additions));
    }

    /// <summary>
    /// An added node gets <c>dc-deadtime</c> from the next view with quorum on, as each node does at the first start
    /// (an-added-node-that-never-shows-up-is-fenced).
    /// </summary>
    public void OnReconfigured(NodeSet formerNodes)
    {
        (IsRegrouping, Missed) = (IsRegrouping || view.IsOutdated, Missed & view.Configuration.AllNodes);
        Invariant.That(formerNodes.Contains(Missed));
        if (formerNodes.Contains(view.Configuration.AllNodes)) return;
        (IsDeadtimeOver, _deadtimeRuns) = (false, false);
        _additions++;
    }

    /// <summary>The remote nodes of a fenced peer get the time to attach to the survivor of the pair.</summary>
    public void OnStandings(Instant now, Standings standings, Effects effects)
    {
        var (cluster, wasPeerOff) = (view.Configuration, _isPeerOff);
        _isPeerOff = PairRules.RemoteNodesFollowWinner(cluster) && standings.Off.Overlaps(cluster.MemberNodes);
        if (_isPeerOff && !wasPeerOff) AwaitRemoteNodes(now, effects);
    }

    /// <summary>
    /// A remote node attaches only to a partition that may act, so its time to join begins then
    /// (a-late-quorum-awaits-a-remote-node-that-has-rebooted).
    /// </summary>
    public void AwaitRemoteNodes(Instant now, Effects effects) =>
        BePatient(now, (_heard & view.Configuration.RemoteNodes) - view.Members, effects);

    /// <summary>True if a new plan is needed, also without a new <see cref="Count"/>.</summary>
    public bool Step(in Input input, Effects effects)
    {
        Invariant.That(!Missed.Overlaps(view.Members));
        switch (input.Event)
        {
            case ConnectivityChanged changed:
                return OnHeard(input.Now, changed.Connectivity, effects);
            case AgreementHeldUp:
                return OnAgreementHeldUp(input.Now, effects);
            case ViewLasted lasted:
                return OnViewLasted(input.Now, lasted, effects);
            case RestartsAwaited awaited:
                _restarting = awaited.Nodes;
                return false;
            case NodesDismissed dismissed:
                // They were off, and have been in no view with quorum since. A withdrawn proposal voids that for
                // fencing, which would switch a removed node off (a-node-that-joins-again-holds-up-its-removal).
                (_dismissed, Missed) = (dismissed.Nodes, Missed - dismissed.Nodes);
                return true;
            case DeadtimeOver over when over.Turn != _additions:
                return false;
            default:
                Invariant.That(input.Event is DeadtimeOver && _deadtimeRuns && !IsDeadtimeOver);
                (IsDeadtimeOver, IsRegrouping) = (true, false);
                return true;
        }
    }

    /// <summary>
    /// Most nodes lose many heartbeats of a member. A node that others hear may then be absent by the fault of that
    /// member, and gets time to join or to go on without it (nodes-that-still-doubt-a-healed-member-are-not-fenced).
    /// </summary>
    private bool HasMemberWithBadLinks()
    {
        if (_contacts is not { Hears: var heard }) return false;
        Invariant.That(!heard.Contains(view.Self));
        foreach (var member in view.Members & (heard + view.Self))
        {
            var bad = _contacts.BadLinksOf(member, heard + view.Self, heard + view.Self);
            if (bad.IsEmpty) continue;

            // A link may lose so much that it counts as silent, and never as lossy. A deaf node proves nothing
            // (a-lossy-link-does-not-delay-the-failover-from-a-deaf-node).
            bad |= _contacts.DeafTo(NodeSet.Of(member), heard - member) - _contacts.DeafTo(view.Members, heard);
            if (bad.Count > 1 && 2 * bad.Count > heard.Count) return true;
        }

        return false;
    }

    private bool OnViewLasted(Instant now, ViewLasted lasted, Effects effects)
    {
        Invariant.That(lasted.View.CompareTo(view.Id) <= 0);
        if (lasted.View != view.Current?.Id) return false;
        _hasLasted = true;
        if (lasted.IsPatienceOver && !_waitsForBadLinks && HasMemberWithBadLinks())
        {
            // The evidence has come since the view began.
            _waitsForBadLinks = true;
            effects.After(3 * view.Configuration.Timing.Patience, lasted);
            return false;
        }

        _hasTimedOut |= lasted.IsPatienceOver && now >= _patientUntil;
        if (!IsRegrouping || !_hasTimedOut || !view.IsQuorate) return false;
        IsRegrouping = false;
        return true;
    }

    /// <summary>A node that is heard again gets the time to join, however long it was away; true if one does.</summary>
    private bool OnHeard(Instant now, Connectivity contacts, Effects effects)
    {
        // A degraded node that is no member may say for long that it hears a dead one.
        Invariant.That(contacts.Self == view.Self);
        var heard = contacts.HeardBy(view.Members);
        var back = heard - _heard;
        _heard = heard;
        _contacts = contacts;
        return BePatient(now, Missed & back, effects);
    }

    /// <summary>
    /// This node's own disk has held up a view: those that it hears get the time to join; true if one does.
    /// </summary>
    private bool OnAgreementHeldUp(Instant now, Effects effects) => BePatient(now, Missed & _heard, effects);

    /// <summary>Counts anew; true if it has changed.</summary>
    public bool Count()
    {
        // A node that was cut off itself has missed all others, and knows nothing of which are gone when it is back.
        if (!_hasLasted || !view.IsQuorate || view.Current is null) return false;
        var lost = view.Configuration.AllNodes - view.Members - _restarting - _dismissed;
        if (Missed.Contains(lost)) return false;
        var silent = lost - _heard - (_contacts?.Returning ?? NodeSet.Empty);
        var missed = Missed | (_hasTimedOut && !HasMemberMovedOn() ? lost : silent);
        Invariant.That(!missed.Overlaps(view.Members));
        if (missed == Missed) return false;
        Missed = missed;
        return true;
    }

    /// <summary>
    /// A member says that it is in a newer view. A lost node that is heard may be in that view too, and give it quorum
    /// (a-node-that-reaches-both-partitions-is-not-fenced).
    /// </summary>
    private bool HasMemberMovedOn()
    {
        Invariant.That(view.Current is not null);
        if (_contacts is null) return false;
        foreach (var member in view.Members & _contacts.Hears)
            if (ViewId.FromPacked(_contacts.Said[member.Index].Beacon).CompareTo(view.Id) > 0)
                return true;
        return false;
    }

    private bool BePatient(Instant now, NodeSet back, Effects effects)
    {
        Missed -= back;
        Invariant.That(!back.Overlaps(view.Members));
        Invariant.That(_heard.Contains(back)); // A silent node is not waited for.
        if (back.IsEmpty || view.Current is null) return false;
        _hasTimedOut = false;
        _patientUntil = now + view.Configuration.Timing.Patience;
        effects.After(view.Configuration.Timing.Patience, new ViewLasted(view.Current.Id, true));
        return true;
    }
}
