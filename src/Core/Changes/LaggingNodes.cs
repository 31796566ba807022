using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Tracks the nodes whose machines cannot apply a committed revision (paper 4.7). Each such node reports this to all
/// others, even those outside its view, so that every node's status shows it. Resources prefer the other members.
/// </summary>
internal sealed class LaggingNodes(ChangeContext context, RevisionFollower follower)
{
    private static readonly FindingKind OwnLag = new(
        "change-not-applied", "cannot run change {revision} of the configuration: {why}; {remedy}",
        "fix that, or see 'ocf config rollback'");

    private static readonly FindingKind PeerLag = new(
        "peer-change-not-applied",
        "knows that {peer} cannot run change {revision} of the configuration: {why}; {remedy}",
        "fix that, or see 'ocf config rollback'") { Form = FindingForm.Shared };

    /// <summary>
    /// A file access counts as hung after this time plus one token. The sum is less than the time for which peers
    /// tolerate a different configuration.
    /// </summary>
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(4);

    // One entry for each lagging node: its last report, when it began to lag, and when that report arrived.
    private readonly List<(NodeId Node, RevisionFailed Report, Instant Since, Instant At)> _lags = [];

    // The follower's current file access and when it began. The id is zero if there is none.
    private (long Id, Instant Since) _call;
    private NodeSet _avoided;

    // No node is avoided before this time, because all nodes lagged until shortly before.
    private Instant _calmUntil;
    private long _timer;

    public Connectivity? Connectivity { get; set; }

    public NodeSet Nodes => _lags.Aggregate(NodeSet.Empty, (nodes, each) => nodes + each.Node);

    public IEnumerable<Finding> Findings =>
        from lag in _lags
        select lag.Node == context.Self
            ? OwnLag.Of($"{lag.Report.Revision}", lag.Report.Why)
            : PeerLag.About(context.LastNameOf(lag.Node), $"{lag.Report.Revision}", lag.Report.Why);

    public void RecordReport(Instant now, NodeId node, RevisionFailed report)
    {
        var index = _lags.FindIndex(each => each.Node == node);
        if (report.Why == "") _lags.RemoveAll(each => each.Node == node);
        else if (index < 0) _lags.Add((node, report, now, now));
        else _lags[index] = (node, report, _lags[index].Since, now);
    }

    /// <summary>
    /// Starts the check timer if needed; called after each step. The timer runs only while this node applies a
    /// revision, or some node lags.
    /// </summary>
    public void Watch(Instant now, Effects effects)
    {
        if (follower.FileCall != _call.Id) _call = (follower.FileCall, now);
        if (_timer != 0) return;
        var isIdle = _call.Id == 0 && _lags.Count == 0 && _avoided.IsEmpty && follower.Failure is null;
        if (isIdle) return;
        _timer = context.NextId();
        effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_timer));
    }

    /// <summary>
    /// Handles the check timer: reports this node's own lag to the others, and updates the nodes to avoid.
    /// </summary>
    /// <returns>False if the timer does not belong to this class.</returns>
    public bool TryCheck(Instant now, ChangeTimer timer, Effects effects)
    {
        if (timer.Id != _timer) return false;
        _timer = 0;
        var cluster = context.Configuration;
        var hangs = _call.Id != 0 && now - _call.Since > cluster.Timing.Token + CallTimeout;
        var own = new RevisionFailed(
            follower.Newest, hangs ? "the access to its cluster file or key hangs" : follower.Failure ?? "");
        var isSpoken = context.Level >= FeatureLevel.MemberTrials;
        if (isSpoken && (own.Why != "" || Nodes.Contains(context.Self)))
            effects.Send(cluster.AllNodes - context.Self, own);
        RecordReport(now, context.Self, own);
        // Forget the reports that are no longer repeated.
        _lags.RemoveAll(each => now - each.At > cluster.Timing.Patience);
        if (isSpoken) Avoid(now, effects);
        return true;
    }

    /// <summary>
    /// Reports which lagging nodes resources should avoid. When all nodes lag, they notice it and catch up at slightly
    /// different times, and no resource should move because of that.
    /// </summary>
    private void Avoid(Instant now, Effects effects)
    {
        var token = context.Configuration.Timing.Token;
        var avoided = NodeSet.Empty;
        if (context.IsQuorate && Nodes.Contains(context.Present))
            _calmUntil = now + RevisionFollower.RetryInterval + token + CallTimeout;
        foreach (var lag in _lags)
            if (now >= _calmUntil && now - lag.Since >= token && HasPeerAhead(lag.Node))
                avoided += lag.Node;
        if (avoided == _avoided) return;
        _avoided = avoided;
        effects.Raise(new LaggingNodesChanged(avoided));
    }

    /// <summary>
    /// Whether some member has applied the revision that the lagging node cannot. A member that has reported no failure
    /// may only be slower, so its heartbeat must show different settings
    /// (a-node-hands-over-only-to-one-that-has-the-change).
    /// </summary>
    private bool HasPeerAhead(NodeId lagging)
    {
        if (Connectivity is not { } connectivity || !(connectivity.Hears + context.Self).Contains(lagging)) return true;
        var others = (context.Present - Nodes) & (connectivity.Hears + context.Self);
        var settings = connectivity.Said[lagging.Index].Configuration;
        return !others.Where(node => connectivity.Said[node.Index].Configuration != settings).IsEmpty;
    }
}

/// <summary>
/// Reports that the sender cannot apply a committed revision. It is repeated at the heartbeat interval.
/// </summary>
/// <param name="Why">The reason; empty once the sender no longer lags.</param>
[Wire(40, 20), Since(FeatureLevel.MemberTrials)]
internal sealed partial record RevisionFailed(ulong Revision, [Max(600)] string Why) : Message;
