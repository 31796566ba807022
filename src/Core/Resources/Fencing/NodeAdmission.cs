using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Decides whether this node may get resources, and exchanges that state with the other members. A member votes at
/// once, but gets resources only when it can be fenced (paper 4.4.3): its watchdog is armed, it has registered on its
/// poison-pill disk, and a quorum has stored its report. Losing a node before then would require an operator
/// (a-node-that-no-pill-can-reach-gets-no-resource). A node also gets no resources while a device may be about to cut
/// its storage or its power (a-node-gets-no-resource-while-a-request-to-fence-it-is-open).
/// </summary>
/// <remarks>The replicated state cannot hold this, because its log may get a leader only through a fencing.</remarks>
internal sealed class NodeAdmission(OffKnowledge off, FenceExecution execution)
{
    internal static readonly FindingKind FencingOpen = new(
        "peer-may-be-fenced", "knows that {peer} gets no resources until a request to fence it has ended",
        "wait, and see 'ocf fence history'") { Form = FindingForm.Shared };

    // The latest report of each peer. A report may arrive before its view is installed.
    private readonly List<(NodeId From, AdmissionReport Report)> _reports = [];

    // This node's last report to its peers, and its last verdict to the other components.
    private AdmissionReport _sent = new(ViewId.None, NodeStage.Admitted, IsArmed: false, NodeSet.Empty);
    private AdmissionChanged _lastReported = AdmissionChanged.Admitted;

    // The last report on whether this node can fence itself. While there is none, admission does not depend on that.
    private SelfFencingChanged? _own;

    // The members that have stored this node's report in this view, and the peers whose reports this node has yet to
    // acknowledge.
    private NodeSet _holders;
    private NodeSet _unanswered;
    private bool _lacksStorage;
    private bool _isStored;

    // Whether the timer for AdmissionOverdue was set, and whether it has fired.
    private bool _hasTimer;
    private bool _isOverdue;

    /// <summary>The nodes of the view, except those that have reported in it that they are not admitted.</summary>
    public NodeSet Admitted => _reports.Append((From: off.Self, Report: _sent))
        .Where(each => each.Report.View == _sent.View && each.Report.Stage != NodeStage.Admitted)
        .Aggregate(off.View?.Nodes ?? NodeSet.Empty, (nodes, each) => nodes - each.From);

    /// <summary>The members whose storage or power some member is cutting.</summary>
    private NodeSet Cutting
    {
        get
        {
            var nodes = _sent.Cutting;
            foreach (var (_, report) in _reports)
                if (report.View == _sent.View)
                    nodes |= report.Cutting;
            return nodes & (off.View?.Nodes ?? NodeSet.Empty);
        }
    }

    /// <summary>
    /// Reports the members with an open fence request. A request also counts as open between two attempts, because the
    /// failed one may have cut the storage of a member that has not noticed yet
    /// (a-member-that-a-hanging-device-has-cut-off-is-reported).
    /// </summary>
    /// <param name="pending">The nodes that this one wants fenced.</param>
    public IEnumerable<Finding> Findings(NodeSet pending)
    {
        var retried = (pending & (off.View?.Nodes ?? NodeSet.Empty)).Where(
            node => off.Configuration.Fencing.Any(device => device.LeavesPower && device.Targets.Contains(node)));
        return (Cutting | retried).Select(node => FencingOpen.About(off.Configuration.NameOf(node)));
    }

    public void Handle(in Input input)
    {
        var from = input.From;
        switch (input.Event)
        {
            case SelfFencingChanged own:
                _own = own;
                break;
            case StorageChanged storage:
                _lacksStorage = storage.Access is StorageAccess.Cut or StorageAccess.Unclear;
                break;
            case AdmissionReport report:
                _reports.RemoveAll(each => each.From == from);
                _reports.Add((from, report));
                if (report.IsArmed) _unanswered += from;
                break;
            case AdmissionStored stored when stored.View == _sent.View:
                _holders += from;
                break;
            case AdmissionOverdue:
                _isOverdue = true;
                break;
        }
    }

    /// <summary>Re-evaluates this node's admission and reports changes. Called after each step.</summary>
    public void Check(Effects effects)
    {
        // Report even before the first view: the first resource report must show the admission state, or the
        // coordinator stops a resource to move it here.
        if (off.View is not { } view)
        {
            ReportVerdict(effects);
            return;
        }
        var isShared = view.Level >= FeatureLevel.Admission;
        if (view.Id != _sent.View)
        {
            _sent = new(view.Id, NodeStage.Admitted, IsArmed: false, Cutting: default);
            _holders = NodeSet.Of(off.Self);
        }

        Answer(view, effects);
        if (!_isStored && _own is { IsReady: true } && off.IsQuorate) _isStored = !isShared || IsStoredIn(view);
        if (_own is not null && off.IsQuorate && !_hasTimer)
        {
            _hasTimer = true;
            effects.After(off.Configuration.Timing.Patience, new AdmissionOverdue());
        }

        ReportVerdict(effects);
        var stage = _lastReported.IsAdmitted && !_lacksStorage ? NodeStage.Admitted : NodeStage.Voter;
        var isArmed = _own is { IsReady: true } && !_isStored;
        var cutting = execution.Cutting & view.Nodes;
        var isUnchanged = stage == _sent.Stage && isArmed == _sent.IsArmed && cutting == _sent.Cutting;
        if (!isShared || isUnchanged) return;
        _sent = new AdmissionReport(view.Id, stage, isArmed, cutting);
        effects.Send(view.Nodes - off.Self, _sent);
    }

    /// <summary>Sends this node's report again to those nodes, and its answers to theirs.</summary>
    public void Repeat(NodeSet nodes, Effects effects)
    {
        if (off.View is not { Level: >= FeatureLevel.Admission } view || _sent.View != view.Id) return;
        effects.Send(nodes, _sent);
        foreach (var (from, report) in _reports)
            if (nodes.Contains(from) && report.IsArmed)
                _unanswered += from;
    }

    /// <summary>
    /// Acknowledges the peers' reports. The host holds each acknowledgement until the preceding
    /// <see cref="WatchdogNotice"/> is persisted.
    /// </summary>
    private void Answer(View view, Effects effects)
    {
        foreach (var (from, report) in _reports)
        {
            if (report.View != view.Id || !_unanswered.Contains(from)) continue;
            _unanswered -= from;
            effects.Send(from, new AdmissionStored(view.Id));
        }
    }

    /// <summary>Whether all members, or enough of them for a quorum, have stored this node's report.</summary>
    private bool IsStoredIn(View view)
    {
        var members = view.Nodes - view.Remotes;
        var cluster = off.Configuration;
        if (_holders.Contains(members)) return true;
        var storingMembers = _holders & members;
        return ViewQuorum.Of(view, cluster)?.IsWriteQuorum(storingMembers)
            ?? new MajorityRule(cluster.Nodes).IsQuorate(storingMembers);
    }

    private void ReportVerdict(Effects effects)
    {
        var verdict = Judge();
        if (verdict == _lastReported) return;
        _lastReported = verdict;
        effects.Raise(verdict);
    }

    /// <summary>Returns whether this node is admitted now, with the reason if it is not.</summary>
    private AdmissionChanged Judge()
    {
        if (Cutting.Contains(off.Self)) return new(IsAdmitted: false, "a request to fence it is still open");
        if (_own is null || (_isStored && _own.IsReady)) return AdmissionChanged.Admitted;
        var obstacle = _own.Obstacle == "" && _isOverdue ? "it cannot be fenced yet" : _own.Obstacle;
        return new(IsAdmitted: false, obstacle);
    }
}

/// <summary>
/// A node's admission state, sent to the view whenever it changes. A member that has sent none counts as admitted.
/// </summary>
/// <param name="Stage">The sender's stage: voter, or admitted to run resources.</param>
/// <param name="IsArmed">The sender can fence itself, and is waiting for a quorum to store that.</param>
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
