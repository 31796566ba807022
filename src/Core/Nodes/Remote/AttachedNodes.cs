using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The member's side of the protocol with remote nodes (paper 4.2.3). A remote node runs resources but is not a member.
/// It takes part only while a view lists it, and that view's coordinator has "attached" it.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>This component tells the membership component which remote nodes it can reach (<c>RemotesWanted</c>). A new
/// view lists the remote nodes that its proposer can reach.</item>
/// <item>Once that view has quorum, its coordinator sends <c>Attach</c> to the listed nodes.</item>
/// <item>A remote node confirms by putting the view's id into the <c>Beacon</c> field of its heartbeats.</item>
/// <item>A node that does not confirm within the consensus timeout is refused for a while, and so drops out of the next
/// view.</item>
/// <item>When a remote node appears, disappears or loses messages, the coordinator requests a new view.</item>
/// </list>
/// <para>
/// Each new view costs a round of agreement. In return, every member has a remote node's incarnation on disk before
/// that incarnation runs anything. So "known off" means the same for a remote node as for a member.
/// </para>
/// </remarks>
internal sealed class AttachedNodes(NodeId self, ClusterConfiguration configuration) : IComponent, IDescribed
{
    private readonly SlowRemoteTracker _slowRemotes = new();
    private readonly RefusalTracker _temporaryRefusals = new(configuration.AllNodes, configuration.Timing.Consensus);

    // Decides which members must not coordinate the next view ("demotes" them), because they cannot reach a remote
    // node.
    private readonly RemoteHandoverPolicy _handoverPolicy = new(configuration);

    // Keeps the two halves of a split two-node cluster from attaching the same remote node alternately.
    private readonly RivalAttachments _otherHalfAttachments = new(configuration);

    // The last request to the membership component: the remote nodes to list (Nodes), the view to replace (Outdated),
    // and the members that should not coordinate the next view (Yielding).
    private RemotesWanted _lastRequest = new(NodeSet.Empty, ViewId.None);

    // Which nodes are reachable, and each node's last heartbeat (Said); null until it is first reported.
    private Connectivity? _connectivity;

    // The current view, and whether it has quorum; null before the first view.
    private QuorumDecided? _lastDecision;

    // The nodes that are about to be removed from the configuration.
    private NodeSet _nodesBeingRemoved;

    // Whether the view must be replaced, because contact with one of its remote nodes or messages to it were lost.
    private bool _hasLostRemoteContact;

    // When the view's remote nodes must have accepted it; null until Attach has been sent.
    private Instant? _attachDeadline;

    // The earliest time at which this node may request another view.
    private Instant _nextViewRequestAt;

    public void Step(in Input input, Effects effects)
    {
        _otherHalfAttachments.Handle(input.Event);
        switch (input.Event)
        {
            case ConnectivityChanged changed:
                _connectivity = changed.Connectivity;
                break;
            case Reconfigured { Next: var next }:
                OnReconfigured(next);
                break;
            case NodesDismissed dismissed:
                _nodesBeingRemoved = dismissed.Nodes;
                break;
            case PeerStuck stuck:
                _hasLostRemoteContact |= _lastDecision?.View.Remotes.Contains(stuck.Node) == true;
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                break;
            case Attach attach when input.From == self && attach.View.Id == _lastDecision?.View.Id:
                OnAttachSent(input.Now, attach, effects);
                break;
            case AttachDue due when _lastDecision is { Quorate: true, View: var view } && view.Id == due.View:
                ResendAttach(view, due, effects);
                break;
            case AttachDue:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case LookDue:
                // The timer only causes a step, which ends with the check below.
                break;
            case DiskAsked or NodesKnownOff or VotesChanged:
                // Handled before the switch, or only of use on a remote node.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        // A cluster without remote nodes needs no request. But if the last remote node has just been removed, the
        // previous request still names it, and must be updated.
        if (_connectivity is { } connectivity && !(configuration.RemoteNodes | _lastRequest.Nodes).IsEmpty)
            UpdateRequest(input.Now, connectivity, effects);
    }

    public void Describe(StateText state)
    {
        if (configuration.RemoteNodes.IsEmpty) return;
        state.Add("remote nodes in contact", _lastRequest.Nodes);
        state.Add("refuses for a while", _temporaryRefusals.RefusedNodes);
    }

    private void OnReconfigured(ClusterConfiguration next)
    {
        configuration = next;
        _temporaryRefusals.InitialDuration = next.Timing.Consensus;
        _temporaryRefusals.MakeRoomFor(next.AllNodes);
        _handoverPolicy.ApplyConfiguration(next);
    }

    /// <summary>
    /// Starts the timeouts when this node receives its own <c>Attach</c>, which shows that the message has left.
    /// </summary>
    private void OnAttachSent(Instant now, Attach attach, Effects effects)
    {
        _attachDeadline = now + configuration.Timing.Consensus;
        effects.After(configuration.Timing.Consensus, LookDue.Instance);
        effects.After(configuration.Timing.Join, new AttachDue(attach.View.Id));
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        var view = decided.View;
        Invariant.That(view.Contains(self) && configuration.RemoteNodes.Contains(view.Remotes));
        if (view.Id != _lastDecision?.View.Id)
        {
            _hasLostRemoteContact = false;
            _attachDeadline = null;
        }
        _lastDecision = decided;
        // Send to this node too. Our disk may delay the message, and the timeout must start only once it has left.
        if (decided.Quorate && view.Coordinator == self && !view.Remotes.IsEmpty)
            effects.Send(view.Remotes + self, new Attach(view));
    }

    /// <summary>Resends <c>Attach</c> to the remote nodes whose heartbeats still report an older view.</summary>
    private void ResendAttach(View view, AttachDue timer, Effects effects)
    {
        Invariant.That(view.Coordinator == self && _attachDeadline is not null);
        var unconfirmedNodes = NodeSet.Empty;
        foreach (var node in view.Remotes)
        {
            var beacon = _connectivity?.Said.ElementAtOrDefault(node.Index)?.Beacon ?? 0;
            if (ViewId.FromPacked(beacon).CompareTo(view.Id) < 0) unconfirmedNodes += node;
        }
        if (unconfirmedNodes.IsEmpty) return;
        effects.Send(unconfirmedNodes, new Attach(view));
        effects.After(configuration.Timing.Join, timer);
    }

    /// <summary>
    /// Works out which remote nodes the next view should list and whether a new view is needed, and reports any change
    /// to membership.
    /// </summary>
    private void UpdateRequest(Instant now, Connectivity connectivity, Effects effects)
    {
        Invariant.That(connectivity.Self == self && !configuration.RemoteNodes.Contains(self));
        _temporaryRefusals.RemoveExpired(now);
        var coordinatedView =
            _lastDecision is { Quorate: true, View: var view } && view.Coordinator == self ? view : null;
        if (coordinatedView is not null) CheckAttachments(now, connectivity, coordinatedView, effects);
        _slowRemotes.NoticeRestarts(now, connectivity, configuration.Timing, effects);
        var nodes = FindAttachableNodes(now, connectivity, coordinatedView);
        var membersToDemote = _handoverPolicy.FindMembersToDemote(now, connectivity, coordinatedView, effects);
        var request = _lastRequest with { Nodes = nodes, Yielding = membersToDemote };
        var isCoordinatedViewOutdated = coordinatedView is { Level: >= FeatureLevel.RemoteNodes }
            && (_hasLostRemoteContact || nodes != coordinatedView.Remotes || !membersToDemote.IsEmpty);

        // The view that membership must replace; null if there is none. Each view is named only once.
        var viewToReplace = isCoordinatedViewOutdated ? coordinatedView : FindViewWithLostRemote(connectivity);
        if (viewToReplace is not null && viewToReplace.Id != _lastRequest.Outdated && now >= _nextViewRequestAt)
        {
            // Request at most one view per heartbeat. The next view may be proposed by a member with other contacts,
            // and be outdated at once.
            _nextViewRequestAt = now + configuration.Timing.Heartbeat;
            effects.After(configuration.Timing.Heartbeat, LookDue.Instance);
            request = request with { Outdated = viewToReplace.Id };
        }

        if (request != _lastRequest)
        {
            _lastRequest = request;
            effects.Raise(request);
        }
        Invariant.That(!_lastRequest.Nodes.Overlaps(configuration.MemberNodes));
    }

    /// <summary>
    /// Returns the remote nodes that the next view should list. <paramref name="coordinatedView"/> is the view with
    /// quorum that this node coordinates, or null.
    /// </summary>
    private NodeSet FindAttachableNodes(Instant now, Connectivity connectivity, View? coordinatedView)
    {
        var nodes =
            (connectivity.Reachable & configuration.RemoteNodes) - _temporaryRefusals.RefusedNodes - _nodesBeingRemoved;

        // Add a new remote node only once every node of the view has it in its configuration.
        if (_lastDecision?.View is { } currentView)
        {
            var unknownNodes = connectivity.FindUnknownTo(currentView.Nodes | currentView.Remotes, configuration);
            nodes -= unknownNodes - currentView.Remotes;
        }

        if (coordinatedView is not null)
            nodes -= _otherHalfAttachments.FindAttachedToRival(nodes, connectivity, coordinatedView);
        foreach (var node in nodes)
        {
            // Leave out a node whose heartbeat is from an older incarnation than the view records (LastLifeOf). Before
            // the first view the right side is null, so the comparison is false.
            var isOldIncarnation = connectivity.Said[node.Index].Incarnation < _lastDecision?.View.LastLifeOf(node);
            if (isOldIncarnation || _slowRemotes.StaysOut(now, node, connectivity)) nodes -= node;
        }

        return nodes;
    }

    /// <summary>
    /// Returns the current view if it has no quorum, this node coordinates it, and one of its remote nodes is
    /// unreachable; otherwise null. Half of a two-node cluster lists remote nodes in its view even before it has
    /// quorum. A lost remote node must be dropped from such a view too, because a listed node never counts as off
    /// (scenario <c>a-pair-meets-after-an-interrupted-removal-of-a-remote-node</c>).
    /// </summary>
    private View? FindViewWithLostRemote(Connectivity connectivity) =>
        _lastDecision is { Quorate: false, View: var view } && view.Coordinator == self
        && !connectivity.Reachable.Contains(view.Remotes)
            ? view
            : null;

    /// <summary>
    /// Checks that each remote node has confirmed the view. One that does not confirm in time is refused, because the
    /// coordinator makes no plan until all nodes of the view have reported.
    /// </summary>
    private void CheckAttachments(Instant now, Connectivity connectivity, View view, Effects effects)
    {
        Invariant.That(view.Coordinator == self);
        foreach (var node in view.Remotes)
        {
            var heartbeat = connectivity.Said.ElementAtOrDefault(node.Index) ?? Heartbeat.None;
            var hasLostContact =
                !connectivity.Reachable.Contains(node) || heartbeat.Incarnation != view.LastLifeOf(node);
            // A remote node asks for a new view by adding the flag Spent to the view's id in its beacon.
            var asksForNewView = heartbeat.Beacon == (view.Id.Packed | ViewId.Spent);
            var hasConfirmed = heartbeat.Beacon == view.Id.Packed;
            var isOverdue = _attachDeadline is { } deadline && now >= deadline;
            if (hasLostContact || asksForNewView || _otherHalfAttachments.HasNewerRivalView(heartbeat, view))
            {
                _hasLostRemoteContact = true;
            }
            else if (hasConfirmed)
            {
                _temporaryRefusals.Reset(NodeSet.Of(node));
                _slowRemotes.OnViewAccepted(node);
            }
            else if (isOverdue && !_temporaryRefusals.RefusedNodes.Contains(node))
            {
                _temporaryRefusals.Refuse(node, now, effects);
                _slowRemotes.OnDeadlineMissed(node, heartbeat.Incarnation);
            }
        }
    }
}
