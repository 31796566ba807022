using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Replaces membership and quorum on a remote node (paper 4.2.3). The node accepts the newest view with quorum that
/// lists its current incarnation, and obeys that view's coordinator. It takes no part in agreeing on views, and has no
/// vote. <see cref="AttachedNodes"/> is the members' side.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>The node starts without quorum.</item>
/// <item>It gains quorum when it accepts a coordinator's <c>Attach</c> message. It confirms the view by putting the
/// view's id in its beacon, a field that each of its heartbeats carries.</item>
/// <item>If it loses the coordinator, it starts the detach timer.</item>
/// <item>If that timer expires before another <c>Attach</c> arrives, the node gives up quorum and stops its resources.
/// Safety does not depend on the timer, because the members fence the node.</item>
/// </list>
/// <para>
/// This folder attaches remote nodes, which run resources without voting. <c>RemoteAttachment</c> runs on the remote
/// node, and <c>AttachedNodes</c> on the members. <c>RemoteHandoverPolicy</c> looks for a coordinator that reaches them
/// better, and <c>RivalAttachments</c> chooses between the halves of a split pair. <c>SlowRemoteTracker</c> keeps out
/// those with a slow disk.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class RemoteAttachment(NodeId self, ClusterConfiguration configuration)
    : IComponent, IDescribed, IFindingSource
{
    private static readonly FindingKind NotAttached = new(
        "remote-node-not-attached", "is a remote node, and is not connected to any cluster node that has quorum",
        "run 'ocf status' on a cluster node");

    private Started? _started;
    private Connectivity? _connectivity;

    // The highest protocol level of any view that this node has accepted. It is persisted.
    private int _highestProtocolLevel;

    // The nodes that are about to be removed from the configuration.
    private NodeSet _nodesBeingRemoved;

    // Whether this node needs a new view, which its heartbeats then report.
    private bool _needsNewView;

    // Whether the timer is running after which this node gives up its view and its quorum.
    private bool _isDetachTimerRunning;

    public static ComponentKind Kind { get; } = new("attachment", "coordinator", Family: 29)
    {
        RunsOnRemoteNodes = true,
        Create = node => node.IsRemote
            ? new RemoteAttachment(node.Self, node.Configuration)
            : new AttachedNodes(node.Self, node.Configuration),
        Messages = [Attach.Wire],
        Records = [AttachedRecord.Wire],
        Hears =
        [
            typeof(ConnectivityChanged), typeof(PeerStuck), .. Authority.SubscribedEvents, typeof(DiskAsked),
            typeof(Reconfigured),
            typeof(NodesDismissed),
        ],
        Raises =
        [
            typeof(RemotesWanted), typeof(BeaconSet), typeof(DiskAnswered), typeof(ViewInstalled),
            typeof(QuorumDecided),
        ],
    };

    /// <summary>The view to which the node is attached; null if it has no coordinator.</summary>
    public View? View { get; private set; }

    public IEnumerable<StatusValue> Status =>
        View is { } view ? [new("attached to", Text: configuration.NameOf(view.Coordinator))] : [];

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings
    {
        get
        {
            if (_started is { IsRemoved: true }) return [HistoryFindings.NodeRemoved.Of()];
            return View is null ? [NotAttached.Of()] : [];
        }
    }

    /// <summary>The last view that this node accepted; none before the first.</summary>
    private ViewId LastViewId { get; set; }

    /// <summary>
    /// How long this node waits for a new coordinator before it gives up quorum. After losing their coordinator, the
    /// members may need two views, each with a grace period (<c>Patience</c>) and an agreement, and a witness's vote.
    /// </summary>
    private TimeSpan DetachTimeout => 2 * configuration.Timing.Patience + 2 * configuration.Timing.Consensus
        + (configuration.Quorum.Witness?.GetVoteWait(configuration.Timing) ?? TimeSpan.Zero);

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                OnStarted(started, effects);
                break;
            case Attach attach when CanAcceptView(input.From, attach.View):
                OnAttach(attach.View, effects);
                break;
            case ConnectivityChanged changed:
                OnConnectivityChanged(changed, effects);
                break;
            case NodesDismissed dismissed:
                _nodesBeingRemoved = dismissed.Nodes;
                break;
            case PeerStuck stuck when stuck.Node == View?.Coordinator:
                CheckCoordinator(forcesNewView: true, effects);
                break;
            case Reconfigured changed:
                OnReconfigured(changed, effects);
                break;
            case DetachedTooLong due when View is { } view && due.View == view.Id:
                OnDetachedTooLong(view, effects);
                break;
            case DiskAsked:
                OnDiskAsked(effects);
                break;
            case DetachedTooLong or PeerStuck:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            case NodesKnownOff or QuorumDecided or VotesChanged:
                // Only of use on a member.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        Invariant.That(View is null || (View.Id == LastViewId && View.Remotes.Contains(self)));
    }

    private void OnConnectivityChanged(ConnectivityChanged changed, Effects effects)
    {
        _connectivity = changed.Connectivity;
        CheckCoordinator(forcesNewView: false, effects);
    }

    private void OnReconfigured(Reconfigured changed, Effects effects)
    {
        configuration = changed.Next;

        // Below the protocol level ChangesInView, every configuration change needs a new view.
        CheckCoordinator(forcesNewView: View?.Level < FeatureLevel.ChangesInView, effects);
    }

    /// <summary>
    /// Makes a test write, by which the liveness component measures the disk. <c>DiskAnswered</c> is delivered only
    /// once that write is on disk.
    /// </summary>
    private void OnDiskAsked(Effects effects)
    {
        if (_highestProtocolLevel >= FeatureLevel.RemoteNodes) effects.Write(new AttachedRecord(_highestProtocolLevel));
        effects.Raise(DiskAnswered.Instance);
    }

    public void Describe(StateText state) => state.Add("attached to", View?.ToString() ?? "none");

    private void OnDetachedTooLong(View view, Effects effects)
    {
        View = null;
        PublishBeacon(needsNewView: true, effects);
        effects.Raise(new QuorumDecided(view, Quorate: false));
    }

    /// <summary>
    /// Reports at startup that this node has no quorum, so that whatever an earlier incarnation left running is
    /// stopped.
    /// </summary>
    private void OnStarted(Started started, Effects effects)
    {
        Invariant.That(configuration.RemoteNodes.Contains(self) && _started is null);
        _started = started;
        _highestProtocolLevel = started.Level;
        var singleNodeView = new View(
            new ViewId(Epoch: 0, self), [new Member(self, started.Incarnation, Born: 0)], LastSeen: [],
            _highestProtocolLevel);
        effects.Raise(new QuorumDecided(singleNodeView, Quorate: false));
    }

    /// <summary>Whether this node may accept a view that the given node has sent with <see cref="Attach"/>.</summary>
    private bool CanAcceptView(NodeId from, View view)
    {
        if (from != view.Coordinator) return false;
        var hasOnlyKnownNodes = configuration.MemberNodes.Contains(view.Nodes)
            && !_nodesBeingRemoved.Overlaps(view.Nodes | view.Remotes)
            && configuration.RemoteNodes.Contains(view.Remotes);
        if (!hasOnlyKnownNodes || !view.Remotes.Contains(self)) return false;

        // The view must list this incarnation of the node, and not an earlier one.
        if (_started is null || view.LastLifeOf(self) != _started.Incarnation) return false;
        var isLevelSupported = _started.Speaks.Contains(view.Level) && view.Level >= FeatureLevel.RemoteNodes;

        // Epoch zero is not an agreed view, but a placeholder such as the one that OnStarted makes.
        return isLevelSupported && view.Id.Epoch > 0 && view.Id.CompareTo(LastViewId) > 0;
    }

    private void OnAttach(View view, Effects effects)
    {
        Invariant.That(view.Id.CompareTo(LastViewId) > 0 && !view.Contains(self));
        View = view;
        LastViewId = view.Id;
        _isDetachTimerRunning = false;
        _highestProtocolLevel = Math.Max(_highestProtocolLevel, view.Level);

        // Write the record even if it is unchanged, because the confirmation below waits for the write. A node with a
        // stalled disk then never confirms the view, and the coordinator drops it instead of waiting for it.
        effects.Write(new AttachedRecord(_highestProtocolLevel));
        PublishBeacon(needsNewView: false, effects);
        effects.Raise(new ViewInstalled(view.WithRemotes()));
        effects.Raise(new QuorumDecided(view, Quorate: true));
        CheckCoordinator(forcesNewView: false, effects);
    }

    /// <summary>
    /// Asks for a new view if the coordinator is unreachable, or if <paramref name="forcesNewView"/> is true. Starts
    /// the detach timer in those cases, and also if the coordinator has restarted or is in a newer view.
    /// </summary>
    private void CheckCoordinator(bool forcesNewView, Effects effects)
    {
        if (View is not { } view) return;
        Invariant.That(view.Id == LastViewId);
        var reachesCoordinator = _connectivity is not null && _connectivity.Reachable.Contains(view.Coordinator);
        if (!_needsNewView && (forcesNewView || !reachesCoordinator)) PublishBeacon(needsNewView: true, effects);

        // The coordinator's last heartbeat shows whether it has restarted, or has installed a newer view.
        var heartbeat = _connectivity?.Said.ElementAtOrDefault(view.Coordinator.Index) ?? Heartbeat.None;
        var hasCoordinatorMovedOn = heartbeat.Incarnation > view.IncarnationOf(view.Coordinator)
            || ViewId.FromPacked(heartbeat.Beacon).CompareTo(view.Id) > 0;
        var hasLostCoordinator = _needsNewView || hasCoordinatorMovedOn;
        if (_isDetachTimerRunning || !hasLostCoordinator) return;
        _isDetachTimerRunning = true;
        effects.After(DetachTimeout, new DetachedTooLong(view.Id));
    }

    /// <summary>Makes the heartbeats announce the last accepted view, and whether a new one is needed.</summary>
    private void PublishBeacon(bool needsNewView, Effects effects)
    {
        Invariant.That(LastViewId != ViewId.None && (needsNewView || View?.Id == LastViewId));
        _needsNewView = needsNewView;

        // Spent is the flag in a beacon that asks for a new view.
        var beacon = LastViewId.Packed | (needsNewView ? ViewId.Spent : 0);
        effects.Raise(new BeaconSet(beacon, _highestProtocolLevel, Refuses: NodeSet.Empty, IsMajority: false));
    }
}
