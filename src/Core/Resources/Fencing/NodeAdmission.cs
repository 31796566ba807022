using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Decides whether this node is "admitted", which means that it may get resources, and exchanges that state with the
/// other members (paper 4.4.3). A member votes at once, but is not admitted in two cases:
/// <list type="bullet">
/// <item>
/// It cannot be fenced yet, so that its loss would require an operator
/// (scenario <c>a-node-that-no-pill-can-reach-gets-no-resource</c>).
/// </item>
/// <item>
/// A fence device may be about to cut its storage or its power
/// (scenario <c>a-node-gets-no-resource-while-a-request-to-fence-it-is-open</c>).
/// </item>
/// </list>
/// </summary>
/// <remarks>
/// A node with a watchdog can be fenced after these steps:
/// <list type="number">
/// <item>Its watchdog is armed, and it has registered on its poison-pill disk if it needs one.</item>
/// <item>It sends an <see cref="AdmissionReport"/> that asks for acknowledgements.</item>
/// <item>Each peer stores which watchdog the node has armed, and answers with <see cref="AdmissionStored"/>.</item>
/// <item>
/// Once a quorum has answered, the node raises <see cref="AdmissionChanged"/> (its "verdict") for its own components,
/// and sends its peers a report with the stage <c>Admitted</c>.
/// </item>
/// </list>
/// <para>
/// The reports are messages instead of entries of the replicated state, because that state may be unavailable until a
/// node has been fenced.
/// </para>
/// </remarks>
internal sealed class NodeAdmission(FencingState state, FenceExecution execution)
{
    internal static readonly FindingKind PendingFencingFinding = new(
        "peer-may-be-fenced", "knows that {peer} gets no resources until a request to fence it has ended",
        "wait, and see 'ocf fence history'") { Form = FindingForm.Shared };

    // The latest report of each peer. A report may arrive before its view is installed.
    private readonly List<(NodeId From, AdmissionReport Report)> _peerReports = [];

    // This node's last report to its peers, and its last verdict to the other components. Both start as "admitted",
    // because that is what the receivers assume until they hear otherwise.
    private AdmissionReport _ownReport = new(ViewId.None, NodeStage.Admitted, IsArmed: false, NodeSet.Empty);
    private AdmissionChanged _lastVerdict = AdmissionChanged.Admitted;

    // Whether this node's watchdog is ready. Null until that is first known; admission does not depend on it till then.
    private SelfFencingChanged? _watchdogReadiness;

    // The members that have stored this node's report in this view.
    private NodeSet _acknowledgedBy;

    // The peers whose reports this node has yet to acknowledge.
    private NodeSet _peersToAcknowledge;

    // Whether a device has cut this node's storage, or does not answer whether it has.
    private bool _lacksStorage;

    // Whether a quorum has stored that this node's watchdog is armed. It stays true in later views.
    private bool _isStoredByQuorum;

    // Whether the timer for AdmissionOverdue was set, and whether it has fired.
    private bool _isTimeoutStarted;
    private bool _hasTimedOut;

    /// <summary>The nodes of the view, except those that have reported in it that they are not admitted.</summary>
    public NodeSet AdmittedNodes
    {
        get
        {
            var nodes = state.View?.Nodes ?? NodeSet.Empty;
            foreach (var (from, report) in _peerReports)
                if (report.View == _ownReport.View && report.Stage != NodeStage.Admitted)
                    nodes -= from;
            if (_ownReport.Stage != NodeStage.Admitted) nodes -= state.Self;
            return nodes;
        }
    }

    /// <summary>The members whose storage or power some member is cutting.</summary>
    private NodeSet MembersBeingCut
    {
        get
        {
            var nodes = _ownReport.Cutting;
            foreach (var (_, report) in _peerReports)
                if (report.View == _ownReport.View)
                    nodes |= report.Cutting;
            return nodes & (state.View?.Nodes ?? NodeSet.Empty);
        }
    }

    /// <summary>
    /// Returns a finding for each member with an open fence request. A request to fence storage also counts as open
    /// between two tries, because the failed try may have cut the storage of a member that has not noticed yet
    /// (scenario <c>a-member-that-a-hanging-device-has-cut-off-is-reported</c>).
    /// </summary>
    /// <param name="nodesToFence">The nodes that this one wants fenced.</param>
    public IEnumerable<Finding> GetFindings(NodeSet nodesToFence)
    {
        var pendingMembers = nodesToFence & (state.View?.Nodes ?? NodeSet.Empty);
        var pendingStorageFencings = pendingMembers.Where(
            node => state.Configuration.Fencing.Any(device => device.LeavesPower && device.Targets.Contains(node)));
        return (MembersBeingCut | pendingStorageFencings)
            .Select(node => PendingFencingFinding.About(state.Configuration.NameOf(node)));
    }

    public void Handle(in Input input)
    {
        var from = input.From;
        switch (input.Event)
        {
            case SelfFencingChanged selfFencing:
                _watchdogReadiness = selfFencing;
                break;
            case StorageChanged storage:
                _lacksStorage = storage.Access is StorageAccess.Cut or StorageAccess.Unclear;
                break;
            case AdmissionReport report:
                _peerReports.RemoveAll(each => each.From == from);
                _peerReports.Add((from, report));
                var asksForAcknowledgement = report.IsArmed;
                if (asksForAcknowledgement) _peersToAcknowledge += from;
                break;
            case AdmissionStored stored when stored.View == _ownReport.View:
                _acknowledgedBy += from;
                break;
            case AdmissionOverdue:
                _hasTimedOut = true;
                break;
        }
    }

    /// <summary>Re-evaluates this node's admission and reports changes. Called after each step.</summary>
    public void Update(Effects effects)
    {
        // Raise the verdict even before the first view. The coordinator must learn from this node's first resource
        // status that the node is not admitted. Otherwise it would stop a resource elsewhere to move it here.
        if (state.View is not { } view)
        {
            RaiseVerdictIfChanged(effects);
            return;
        }
        var areReportsSupported = view.Level >= FeatureLevel.Admission;
        if (view.Id != _ownReport.View)
        {
            // In a new view, peers assume that this node is admitted until it reports otherwise.
            _ownReport = new(view.Id, NodeStage.Admitted, IsArmed: false, Cutting: default);
            _acknowledgedBy = NodeSet.Of(state.Self);
        }

        AcknowledgeReports(view, effects);

        // Members of an older protocol level send no acknowledgements, so there is nothing to wait for.
        if (!_isStoredByQuorum && _watchdogReadiness is { IsReady: true } && state.IsQuorate)
            _isStoredByQuorum = !areReportsSupported || HasQuorumAcknowledged(view);
        StartTimeoutOnce(effects);
        RaiseVerdictIfChanged(effects);
        if (areReportsSupported) SendReportIfChanged(view, effects);
    }

    /// <summary>Starts the admission timeout when a node with a watchdog first has quorum.</summary>
    private void StartTimeoutOnce(Effects effects)
    {
        if (_watchdogReadiness is null || !state.IsQuorate || _isTimeoutStarted) return;
        _isTimeoutStarted = true;
        effects.After(state.Configuration.Timing.Patience, new AdmissionOverdue());
    }

    private void SendReportIfChanged(View view, Effects effects)
    {
        // The stage Voter tells the peers that this node votes, but is not admitted.
        var stage = _lastVerdict.IsAdmitted && !_lacksStorage ? NodeStage.Admitted : NodeStage.Voter;
        var needsAcknowledgements = _watchdogReadiness is { IsReady: true } && !_isStoredByQuorum;
        var cutting = execution.TargetsBeingCut & view.Nodes;
        var isUnchanged =
            stage == _ownReport.Stage && needsAcknowledgements == _ownReport.IsArmed && cutting == _ownReport.Cutting;
        if (isUnchanged) return;
        _ownReport = new AdmissionReport(view.Id, stage, needsAcknowledgements, cutting);
        effects.Send(view.Nodes - state.Self, _ownReport);
    }

    /// <summary>
    /// Sends this node's report again to the given nodes, and makes the next update acknowledge their reports again.
    /// </summary>
    public void ResendReport(NodeSet nodes, Effects effects)
    {
        if (state.View is not { Level: >= FeatureLevel.Admission } view || _ownReport.View != view.Id) return;
        effects.Send(nodes, _ownReport);
        foreach (var (from, report) in _peerReports)
            if (nodes.Contains(from) && report.IsArmed)
                _peersToAcknowledge += from;
    }

    /// <summary>
    /// Acknowledges the peers' reports. Each peer has described its watchdog in an earlier
    /// <see cref="WatchdogNotice"/>, which this node is writing to disk. The acknowledgement can be sent now, because
    /// the component's host holds it back until that write has finished.
    /// </summary>
    private void AcknowledgeReports(View view, Effects effects)
    {
        foreach (var (from, report) in _peerReports)
        {
            if (report.View != view.Id || !_peersToAcknowledge.Contains(from)) continue;
            _peersToAcknowledge -= from;
            effects.Send(from, new AdmissionStored(view.Id));
        }
    }

    /// <summary>Whether all members, or enough of them for a quorum, have stored this node's report.</summary>
    private bool HasQuorumAcknowledged(View view)
    {
        var members = view.Nodes - view.Remotes;
        var cluster = state.Configuration;
        if (_acknowledgedBy.Contains(members)) return true;
        var storingMembers = _acknowledgedBy & members;
        // A view without quorum rules of its own uses the plain majority.
        return ViewQuorum.ForView(view, cluster)?.IsWriteQuorum(storingMembers)
            ?? new MajorityRule(cluster.Nodes).IsQuorate(storingMembers);
    }

    private void RaiseVerdictIfChanged(Effects effects)
    {
        var verdict = EvaluateAdmission();
        if (verdict == _lastVerdict) return;
        _lastVerdict = verdict;
        effects.Raise(verdict);
    }

    /// <summary>Returns whether this node is admitted now, with the reason if it is not.</summary>
    private AdmissionChanged EvaluateAdmission()
    {
        if (MembersBeingCut.Contains(state.Self)) return new(IsAdmitted: false, "a request to fence it is still open");

        // A node without a watchdog has no _watchdogReadiness, and waits for nothing.
        if (_watchdogReadiness is null || (_isStoredByQuorum && _watchdogReadiness.IsReady))
            return AdmissionChanged.Admitted;

        // This node is not admitted yet. The obstacle is the reason that planning is given. While it is empty, planning
        // expects admission soon and waits. After the timeout, give a reason, so that planning stops waiting.
        var isPlanningWaiting = _watchdogReadiness.Obstacle == "";
        var obstacle = isPlanningWaiting && _hasTimedOut ? "it cannot be fenced yet" : _watchdogReadiness.Obstacle;
        return new(IsAdmitted: false, obstacle);
    }
}

/// <summary>
/// A node's admission state, sent to the view whenever it changes. A member that has sent none counts as admitted.
/// </summary>
/// <param name="Stage">The sender's stage: voter, or admitted to run resources.</param>
/// <param name="IsArmed">
/// Asks for an acknowledgement: the sender's watchdog is armed, and a quorum has yet to store that.
/// </param>
/// <param name="Cutting">The members whose storage or power the sender has asked a device to cut.</param>
[Wire(5, 13), Since(FeatureLevel.Admission)]
internal sealed partial record AdmissionReport(ViewId View, NodeStage Stage, bool IsArmed, NodeSet Cutting) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The sender has stored which watchdog the receiver has armed.</summary>
[Wire(5, 14), Since(FeatureLevel.Admission)]
internal sealed partial record AdmissionStored(ViewId View) : Message
{
    public override Channel Channel => Channel.Reliable;
}

/// <summary>The timeout after which planning no longer waits for this node's admission.</summary>
internal sealed record AdmissionOverdue : Alarm;
