using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Decides which nodes stay off despite <c>action: reboot</c> (paper 4.4.3). With a fault that survives a reboot, such
/// as a bad cable, a node would join and be fenced endlessly, and each round would hold up the others. So a node that
/// is fenced soon after returning from a fencing is not powered on again
/// (scenario <c>a-node-with-lossy-links-is-rebooted-only-once</c>). A watchdog cannot leave its node off, so after the
/// reboot that node is notified that it was reset (<see cref="ReturnedFromReset"/>).
/// </summary>
/// <remarks>
/// The return times are kept in memory, and the members pass them on in each view, for two reasons. Any member may
/// execute the next fence request. And nodes that reboot each other in turn would otherwise forget the times
/// (scenario <c>a-pair-does-not-reboot-itself-by-turns</c>). After a blackout of all nodes, one more reboot happens.
/// </remarks>
internal sealed class RebootLimit(FencingState state)
{
    /// <summary>The text for the fencing history.</summary>
    public const string LeftOffReason =
        "off, and not rebooted: it was fenced again soon after it returned (fence-loop-window)";

    private static readonly FindingKind LeftOffFinding = new(
        "peer-left-off",
        "knows that {peer} stays powered off, because it was fenced again within {window} s of its return "
        + "(fence-loop-window); {remedy}",
        "find the cause with 'ocf fence history', then power it on") { Form = FindingForm.Shared };

    // The latest return of each node. The fence-loop-window starts at the return and not at the fencing, because a
    // server may need the whole window to boot.
    private readonly List<NodeReturn> _returns = [];

    // The incarnations that this node has asked to reset themselves.
    private readonly List<(NodeId Node, ulong Incarnation)> _requestedResets = [];
    private ViewId _lastView;

    // The nodes that were fenced and have not returned yet, and the nodes that this one has left off.
    private NodeSet _awaitingReturn;
    private NodeSet _leftOff;

    public IEnumerable<Finding> Findings => (_leftOff & Cluster.AllNodes).Select(node =>
        LeftOffFinding.About(Cluster.NameOf(node), $"{(long)Cluster.Properties.FenceLoopWindow.TotalSeconds}"));

    private ClusterConfiguration Cluster => state.Configuration;

    /// <summary>Records the nodes that were fenced or have returned. Called after each step.</summary>
    public void Update(Instant now, Effects effects)
    {
        if (state is not { IsQuorate: true, View: { Level: >= FeatureLevel.RebootLimits } view }) return;
        if (view.Id != _lastView) OnView(now, view, effects);
        _lastView = view.Id;
        _awaitingReturn |= state.Fenced;
    }

    /// <summary>
    /// Records that a member was asked to reset itself. The reset may never be confirmed, because the node can be back
    /// before the wait for its watchdog ends.
    /// </summary>
    public void OnResetRequested(NodeId member, ulong incarnation)
    {
        _requestedResets.RemoveAll(each => each.Node == member);
        _requestedResets.Add((member, incarnation));
    }

    /// <summary>Records a return that a member has passed on, or reports that this node is back from a reset.</summary>
    /// <param name="ownIncarnation">The incarnation of this node.</param>
    public void OnNotice(Instant now, ReturnNotice notice, ulong ownIncarnation, Effects effects)
    {
        if (!notice.WasReset)
        {
            RecordReturn(new NodeReturn(notice.Node, notice.Incarnation, now, notice.Age));
            return;
        }

        var isAboutThisIncarnation = notice.Node == state.Self && notice.Incarnation == ownIncarnation;
        if (isAboutThisIncarnation) effects.Raise(new ReturnedFromReset());
    }

    /// <summary>Returns whether the target must stay off instead of being rebooted, and records that if so.</summary>
    public bool TryLeaveOff(Instant now, FenceExecute request)
    {
        if (!request.MayLeaveOff) return false;
        var hasReturnedRecently = _returns.Exists(each => each.Node == request.Target && IsRecentReturn(each, now));
        if (!hasReturnedRecently) return false;
        _leftOff += request.Target;
        return true;
    }

    /// <summary>
    /// Records the fenced nodes that are back in a new view, and passes the recent returns on to the members. It also
    /// notifies each node that is back after it was asked to reset itself.
    /// </summary>
    private void OnView(Instant now, View view, Effects effects)
    {
        // A node has returned once the view knows of a new incarnation. That incarnation need not become a member to be
        // fenced again (scenario `a-slow-node-that-never-rejoins-is-rebooted-only-once`).
        var returned = _awaitingReturn - state.KnownOff;
        foreach (var node in returned)
            if (Cluster.Fencing.Any(device => device.Reboots && device.Targets.Contains(node)))
                RecordReturn(new NodeReturn(node, view.LastLifeOf(node), now, TimeSpan.Zero));
        _awaitingReturn -= returned;
        _leftOff -= view.Nodes;
        var others = view.Nodes - view.Remotes - state.Self;
        foreach (var each in _returns.Where(each => IsRecentReturn(each, now)))
            effects.Send(others, new ReturnNotice(each.Node, each.Incarnation, each.AgeAt(now), WasReset: false));

        // A newer incarnation in the view shows that the node is back from its reset.
        foreach (var reset in _requestedResets.FindAll(each => view.IncarnationOf(each.Node) > each.Incarnation))
        {
            _requestedResets.Remove(reset);
            effects.Send(
                reset.Node, new ReturnNotice(reset.Node, view.IncarnationOf(reset.Node), Age: default, WasReset: true));
        }
    }

    /// <summary>Records a return, unless one of the same or a later incarnation is known.</summary>
    private void RecordReturn(NodeReturn nodeReturn)
    {
        _returns.RemoveAll(each => each.Node == nodeReturn.Node && each.Incarnation < nodeReturn.Incarnation);
        if (!_returns.Exists(each => each.Node == nodeReturn.Node)) _returns.Add(nodeReturn);
    }

    /// <summary>
    /// Whether a return is still within the window. It does not count if the node has left cleanly since, because it
    /// may have been repaired.
    /// </summary>
    private bool IsRecentReturn(NodeReturn nodeReturn, Instant now) =>
        nodeReturn.AgeAt(now) < Cluster.Properties.FenceLoopWindow && !HasLeftCleanlySince(nodeReturn);

    // An off fact records that an incarnation (Life) of a node is known to be off, and why.
    private bool HasLeftCleanlySince(NodeReturn nodeReturn) => state.OffFacts.Any(
        fact => fact.Node == nodeReturn.Node && fact.Reason == OffReason.Left && fact.Life >= nodeReturn.Incarnation);

    /// <summary>
    /// A node's return after a fencing. It was <paramref name="Age"/> old when this node recorded it, at
    /// <paramref name="RecordedAt"/>.
    /// </summary>
    private sealed record NodeReturn(NodeId Node, ulong Incarnation, Instant RecordedAt, TimeSpan Age)
    {
        public TimeSpan AgeAt(Instant now) => now > RecordedAt ? Age + (now - RecordedAt) : Age;
    }
}

/// <summary>Reports a node's first incarnation after a fencing, and how long ago it returned.</summary>
/// <param name="WasReset">
/// If true, the notice goes to that node itself, to say that it is back from a requested watchdog reset. If false, the
/// notice passes the time of the return on to another member.
/// </param>
[Wire(5, 9), Since(FeatureLevel.RebootLimits)]
internal sealed partial record ReturnNotice(NodeId Node, ulong Incarnation, TimeSpan Age, bool WasReset) : Message
{
    public override Channel Channel => Channel.Reliable;

    // The bound keeps sums of ages from overflowing.
    internal override bool IsPlausible => Age.Ticks is >= 0 and < long.MaxValue / 4;
}
