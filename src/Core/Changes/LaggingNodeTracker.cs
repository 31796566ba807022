using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// Tracks the lagging nodes: those whose machines cannot apply a committed revision (paper 4.7). Each such node reports
/// this to all others, even those outside its view, so that every node's status shows it. A lagging node becomes
/// "avoided" once another member has the revision, and resources then prefer the other members.
/// </summary>
internal sealed class LaggingNodeTracker(ChangeContext context, RevisionFollower follower)
{
    private static readonly FindingKind OwnLagFinding = new(
        "change-not-applied", "cannot run change {revision} of the configuration: {why}; {remedy}",
        "fix that, or see 'ocf config rollback'");

    private static readonly FindingKind PeerLagFinding = new(
        "peer-change-not-applied",
        "knows that {peer} cannot run change {revision} of the configuration: {why}; {remedy}",
        "fix that, or see 'ocf config rollback'") { Form = FindingForm.Shared };

    /// <summary>
    /// An access to the cluster file or a key file counts as hung after this time plus one token. The sum is less than
    /// the time for which peers tolerate a node with a different configuration, so the lag is reported before then.
    /// </summary>
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(4);

    // One entry for each lagging node: its last report, when it began to lag (Since), and when the report arrived (At).
    private readonly List<(NodeId Node, RevisionFailed Report, Instant Since, Instant At)> _lags = [];

    // The follower's pending call that reads keys or writes the cluster file, and when that call began. The id is zero
    // if there is no such call.
    private (long Id, Instant Since) _fileCall;

    // The avoided nodes, as last reported.
    private NodeSet _avoidedNodes;

    // No node is avoided before this time, because all nodes were lagging until shortly before.
    private Instant _avoidanceSuspendedUntil;

    // Zero while the timer is not running.
    private long _lagCheckTimerId;

    /// <summary>The last report on the peers that this node hears, and their heartbeats; null at first.</summary>
    public Connectivity? Connectivity { get; set; }

    public NodeSet LaggingNodes => _lags.Aggregate(NodeSet.Empty, (nodes, each) => nodes + each.Node);

    public IEnumerable<Finding> Findings =>
        from lag in _lags
        select lag.Node == context.Self
            ? OwnLagFinding.Of($"{lag.Report.Revision}", lag.Report.Why)
            : PeerLagFinding.About(context.GetLastKnownName(lag.Node), $"{lag.Report.Revision}", lag.Report.Why);

    /// <summary>Records a node's report. A report without a reason means that the node no longer lags.</summary>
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
    public void StartTimerIfNeeded(Instant now, Effects effects)
    {
        if (follower.PendingFileCallId != _fileCall.Id) _fileCall = (follower.PendingFileCallId, now);
        if (_lagCheckTimerId != 0) return;
        // The follower applies committed revisions on this node. Its FailureReason is set while it cannot.
        var isIdle = _fileCall.Id == 0 && _lags.Count == 0 && _avoidedNodes.IsEmpty && follower.FailureReason is null;
        if (isIdle) return;
        _lagCheckTimerId = context.NextId();
        effects.After(context.Configuration.Timing.Heartbeat, new ChangeTimer(_lagCheckTimerId));
    }

    /// <summary>
    /// Handles the check timer: reports this node's own lag to the others, and updates the nodes to avoid.
    /// </summary>
    /// <returns>False if the timer does not belong to this class.</returns>
    public bool TryHandleTimer(Instant now, ChangeTimer timer, Effects effects)
    {
        if (timer.Id != _lagCheckTimerId) return false;
        _lagCheckTimerId = 0;
        var cluster = context.Configuration;
        var isFileCallHung = _fileCall.Id != 0 && now - _fileCall.Since > cluster.Timing.Token + CallTimeout;
        var ownReport = new RevisionFailed(
            follower.NewestRevision,
            isFileCallHung ? "the access to its cluster file or key hangs" : follower.FailureReason ?? "");
        var peersSupportReports = context.Level >= FeatureLevel.MemberTrials;
        // A node that has just caught up sends one report without a reason, which withdraws its earlier ones.
        var isOrWasLagging = ownReport.Why != "" || LaggingNodes.Contains(context.Self);
        if (peersSupportReports && isOrWasLagging)
            effects.Send(cluster.AllNodes - context.Self, ownReport);
        RecordReport(now, context.Self, ownReport);
        // Forget the reports that have not been repeated for a little over two tokens (Timing.Patience).
        _lags.RemoveAll(each => now - each.At > cluster.Timing.Patience);
        if (peersSupportReports) UpdateAvoidedNodes(now, effects);
        return true;
    }

    /// <summary>
    /// Reports which lagging nodes resources should avoid: those that have lagged for a token, while another member has
    /// the revision. If all nodes lag, avoidance is suspended for a while. The nodes then catch up at slightly
    /// different times, and resources should not all move to the first node that does.
    /// </summary>
    private void UpdateAvoidedNodes(Instant now, Effects effects)
    {
        var token = context.Configuration.Timing.Token;
        var avoided = NodeSet.Empty;
        var areAllLagging = LaggingNodes.Contains(context.PresentNodes);
        // The suspension gives every node time for one more attempt at the revision.
        if (context.IsQuorate && areAllLagging)
            _avoidanceSuspendedUntil = now + RevisionFollower.RetryInterval + token + CallTimeout;
        var isSuspended = now < _avoidanceSuspendedUntil;
        foreach (var lag in _lags)
            if (!isSuspended && now - lag.Since >= token && HasPeerAhead(lag.Node))
                avoided += lag.Node;
        if (avoided == _avoidedNodes) return;
        _avoidedNodes = avoided;
        effects.Raise(new LaggingNodesChanged(avoided));
    }

    /// <summary>
    /// Whether some member has applied the revision that the lagging node cannot. It is not enough that a member has
    /// reported no failure, because it may not have tried the revision yet. Its heartbeat must also show a
    /// configuration that differs from the lagging node's
    /// (scenario `a-node-hands-over-only-to-one-that-has-the-change`).
    /// </summary>
    private bool HasPeerAhead(NodeId lagging)
    {
        // Without heartbeats from the lagging node there is nothing to compare, and it counts as behind.
        if (Connectivity is not { } connectivity) return true;
        var heardNodes = connectivity.Hears + context.Self;
        if (!heardNodes.Contains(lagging)) return true;
        var heardHealthyMembers = (context.PresentNodes - LaggingNodes) & heardNodes;
        // Said holds each node's last heartbeat, which carries the hash of its settings.
        var laggingHash = connectivity.Said[lagging.Index].Configuration;
        var nodesAhead = heardHealthyMembers.Where(node => connectivity.Said[node.Index].Configuration != laggingHash);
        return !nodesAhead.IsEmpty;
    }
}

/// <summary>
/// Reports that the sender cannot apply a committed revision. It is repeated at the heartbeat interval.
/// </summary>
/// <param name="Why">The reason; empty once the sender no longer lags.</param>
[Wire(40, 20), Since(FeatureLevel.MemberTrials)]
internal sealed partial record RevisionFailed(ulong Revision, [Max(600)] string Why) : Message;
