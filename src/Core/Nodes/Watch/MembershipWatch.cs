using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tells clients on this node which nodes are members, and whether they may act for the cluster (paper 4.2.3 and
/// 4.8.3): at once, and again with every change.
/// </summary>
/// <remarks>
/// Clients are told that the view is quorate only if it also holds the <see cref="Authority"/>, which means that no
/// other partition can act. Both halves of a split two-node cluster have quorum, and their clients must not both act.
/// <para>
/// This folder tells local clients about the nodes of the cluster. <c>MembershipWatch</c> reports members,
/// <c>LivenessWatch</c> reports the condition of peers, and <c>QuorumWatch</c> answers with the help of
/// <c>QuorumReportBuilder</c>. <c>LeaveWatch</c> and <c>PeerLeaveRelay</c> involve the clients when a node leaves.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class MembershipWatch(NodeId self, ClusterConfiguration configuration) : IStanding, IDescribed
{
    public static ComponentKind Kind { get; } = new("membership-watch", "local", Family: 9)
    {
        Create = node => new MembershipWatch(node.Self, node.Configuration),
        Messages = [WatchMembership.Wire, MembershipTold.Wire],
        Hears = [.. Authority.SubscribedEvents, typeof(Departing), typeof(CallEnded)],
        Commands = [typeof(WatchMembership), typeof(CallEnded)],
    };

    private readonly SortedSet<ClientCall> _watchers = [];
    private readonly Authority _authority = new(configuration);

    // The answer that the watchers last received.
    private MembershipTold _lastResponse = new(configuration.NameOf(self), View: 0, IsQuorate: false, Members: []);

    // Null before the first view, and after this node has left.
    private QuorumDecided? _lastDecision;
    private bool _hasLeft;

    /// <summary>How many clients watch.</summary>
    public int Watchers => _watchers.Count;

    public Standing Standing => new(_lastResponse.View, _lastResponse.IsQuorate);

    public void Step(in Input input, Effects effects)
    {
        _authority.Handle(input.Event);
        switch (input.Event)
        {
            case WatchMembership watch:
                OnWatch(watch, effects);
                break;
            case CallEnded ended:
                _watchers.Remove(ended.Call);
                break;
            case QuorumDecided decided when !_hasLeft:
                OnQuorumDecided(decided, effects);
                break;
            case VotesChanged changed:
                configuration = changed.Configuration;
                break;
            case NodesKnownOff:
                NotifyIfChanged(effects);
                break;
            case Departing:
                OnDeparting(effects);
                break;
            case QuorumDecided:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }
    }

    public void Describe(StateText state) => state.Add("programs that watch", Watchers);

    private void OnWatch(WatchMembership watch, Effects effects)
    {
        Invariant.That(!_watchers.Contains(watch.Call));
        _watchers.Add(watch.Call);
        effects.Answer(watch.Call, _lastResponse, isLast: false);
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        Invariant.That(decided.View.Contains(self) && decided.View.Id.Packed >= _lastResponse.View);
        _lastDecision = decided;
        NotifyIfChanged(effects);
    }

    private void OnDeparting(Effects effects)
    {
        // A client must not act for a cluster that its node has left.
        _hasLeft = true;
        _lastDecision = null;
        NotifyIfChanged(effects);
    }

    private void NotifyIfChanged(Effects effects)
    {
        var response = _lastDecision is { View: var view }
            ? new MembershipTold(_lastResponse.Node, view.Id.Packed, _authority.IsHeld, ListMembers(view))
            : _lastResponse with { IsQuorate = false, Members = [] };
        Invariant.That(response.Members.Count > 0 || !response.IsQuorate);
        if (response == _lastResponse) return;
        _lastResponse = response;
        foreach (var watcher in _watchers) effects.Answer(watcher, response, isLast: false);
    }

    /// <summary>Returns the members of a view, reusing the previous list if the view is unchanged.</summary>
    private IReadOnlyList<MemberTold> ListMembers(View view)
    {
        Invariant.That(configuration.MemberNodes.Contains(view.Nodes));
        if (view.Id.Packed == _lastResponse.View) return _lastResponse.Members;
        return
        [
            .. view.Members.Select(
                member => new MemberTold(configuration.NameOf(member.Node), member.Incarnation, member.Born)),
        ];
    }
}
