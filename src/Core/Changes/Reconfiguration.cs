using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Changes;

/// <summary>
/// The component that changes the configuration of a running cluster (paper 4.7). It serves the requests of this node's
/// clients one at a time (<see cref="ChangeQueue"/>), and applies the revisions that any node has committed
/// (<see cref="RevisionFollower"/>). A procedure is a change of several steps, such as removing a node. If a client
/// dies, only a procedure that has not begun is withdrawn; everything else continues without the client.
/// </summary>
/// <remarks>
/// This class mostly routes events. <see cref="Step"/> passes each event to the helpers in the fields below. It then
/// calls <c>Advance</c>, which lets the queued changes, procedures and reads proceed as far as they can.
/// </remarks>
internal sealed class Reconfiguration : IComponent, IDescribed, IFindingSource, IChangeStatus
{
    private const int MaxQueuedRequests = ChangeQueue.MaxQueuedRequests;

    private readonly ChangeContext _context;
    private readonly RemovalGuard _removalGuard;
    private readonly RevisionFollower _follower;

    // Starts a new generation after quorum is lost.
    private readonly QuorumRecovery _recovery;

    // Decides which of the cluster's histories this node follows.
    private readonly HistorySelector _historySelector;
    private readonly BackupProvider _backups;
    private readonly KeyStepRelay _keyRelay;
    private readonly RefusedKeyCleaner _keyCleaner;
    private readonly PreflightCheckResponder _preflightResponder;

    // Tracks the nodes that cannot apply a revision.
    private readonly LaggingNodeTracker _lagTracker;
    private readonly ConfigurationSplitHandover _handover;

    // These track the stage (learner, voter or removed) of the other nodes and of this node.
    private readonly NodeStageTracker _stages;
    private readonly LocalStageTracker _localStage;

    // These deal with removed nodes: their entries in the replicated state, and the delay of resource starts while such
    // a node may still run resources.
    private readonly Tombstones _tombstones;
    private readonly ResourceStartHold _startHold;

    private readonly StrangerAdmission _strangerAdmission;
    private readonly ChangeQueue _changeQueue;
    private readonly ProcedureDriver _procedureDriver;
    private readonly ProcedureRequestHandler _procedureRequests;
    private readonly CancellationRequestHandler _cancellationRequests;

    // The waiting requests for the cluster file, each with the id of its timeout timer. A null timer means that the
    // request must be answered without waiting for its revision: it has timed out, its timeout was out of range, or too
    // many requests were waiting.
    private readonly List<(long? Timer, GetConfiguration Request)> _pendingReads = [];

    // The previews that wait for their file to be parsed, each with the id of that call.
    private readonly List<(long Call, PreviewChange Request)> _pendingPreviews = [];

    // The last comparison of the cluster file on disk with the running revision; null before the first.
    private FileCompared? _fileComparison;

    private Reconfiguration(ChangeContext context)
    {
        _context = context;
        _removalGuard = new RemovalGuard(context);
        _follower = new RevisionFollower(context, _removalGuard);
        _recovery = new QuorumRecovery(context, _follower);
        _historySelector = new HistorySelector(context);
        _backups = new BackupProvider(context);
        _keyRelay = new KeyStepRelay(context, _follower);
        _keyCleaner = new RefusedKeyCleaner(context, _keyRelay);
        _preflightResponder = new PreflightCheckResponder(context);
        _lagTracker = new LaggingNodeTracker(context, _follower);
        _handover = new ConfigurationSplitHandover(context, _follower);
        _stages = new NodeStageTracker(context, _follower);
        _localStage = new LocalStageTracker(context, _follower, _stages);
        _tombstones = new Tombstones(context, _follower, _stages);
        _startHold = new ResourceStartHold(context, _follower, _stages);
        _strangerAdmission = new StrangerAdmission(context, _stages, _removalGuard);
        _changeQueue = new ChangeQueue(context, _follower, _stages);
        _procedureDriver =
            new ProcedureDriver(new ProcedureDependencies(context, _follower, _changeQueue, _keyRelay, _tombstones));
        _procedureRequests = new ProcedureRequestHandler(context, _procedureDriver);
        _cancellationRequests = new CancellationRequestHandler(context, _follower, _procedureDriver);
    }

    /// <inheritdoc cref="RevisionFollower.LagReason"/>
    public string? LagReason => _follower.LagReason;

    public IEnumerable<Finding> Findings => _lagTracker.Findings
        .Prepend(_historySelector.EvidenceWriteFailure)
        .Append(_procedureDriver.StallWarning)
        .Append(FileDriftFinding)
        .OfType<Finding>() // Drops the nulls.
        .Concat(_startHold.Findings);

    public IEnumerable<Finding> Notices => _tombstones.Notices
        .Prepend(_procedureDriver.ProgressNotice)
        .OfType<Finding>()
        .Concat(_procedureDriver.OwedVoteNotices);

    /// <summary>The finding that the cluster file on disk differs from the running revision; else null.</summary>
    private Finding? FileDriftFinding =>
        _fileComparison is null ? null : FileDrift.CreateFinding(_fileComparison, _context.Configuration.Agreed);

    private bool HasPendingWork =>
        _changeQueue.Count + _procedureRequests.Count + _cancellationRequests.Count > 0 || _procedureDriver.IsActive;

    public static ComponentKind CreateKind(RestartSettingsFinder findRestartSettings) =>
        new("reconfiguration", "revisions", Family: 40)
        {
            RunsOnRemoteNodes = true,
            Create = node => new Reconfiguration(new ChangeContext(node, findRestartSettings)),
            Messages =
            [
                RunKeyStep.Wire, KeyStepEnded.Wire, KeyStepWanted.Wire, KeyStepDone.Wire,
                ChangeConfiguration.Wire, ChangeDecided.Wire, GetConfiguration.Wire, ConfigurationTold.Wire,
                PreviewChange.Wire, RemovalProofWanted.Wire, RemovalProof.Wire, NodeRemoved.Wire, RecoverCluster.Wire,
                RecoveryPlan.Wire, GenerationStored.Wire, GetBackup.Wire, BackupTold.Wire, TrialPart.Wire,
                TrialPartWanted.Wire, TrialResult.Wire, RevisionFailed.Wire, StageReport.Wire, LearnerReport.Wire,
                StageWanted.Wire, StageStored.Wire, RunProcedure.Wire, RemovedNodeActive.Wire, AddedAgain.Wire,
                GetNodeNumber.Wire, NodeNumberTold.Wire, ClearTombstone.Wire, CancelProcedure.Wire,
            ],
            Records = [RemovalRecord.Wire, GenerationRecord.Wire, YieldRecord.Wire, StageRecord.Wire],
            Hears =
            [
                typeof(ConfigurationAgreed), typeof(RevisionSettled), typeof(QuorumDecided), typeof(FencingChanged),
                typeof(ComponentCommandDone), typeof(JoinersPromised), typeof(NewerGenerationSeen),
                typeof(StateCurrent),
                typeof(ElectorateEstablished), typeof(DefinitionsStored), typeof(ClusterIdentified),
                typeof(RivalsChanged),
                typeof(RivalsGone), typeof(PeerDiffers), typeof(DecisionsLogged), typeof(ConnectivityChanged),
                typeof(FileCompared), typeof(ClusterEntriesChanged), typeof(OutsiderHeard), typeof(LeaveBegun),
                typeof(RemovalLeaveEnded), typeof(RemovalForeseen), typeof(StoodDownIdle), typeof(CallEnded),
            ],
            Raises =
            [
                typeof(ComponentCommand), typeof(NodesDismissed), typeof(RestartAnnounced), typeof(LeaveRequired),
                typeof(LeaveAloneRequired), typeof(LaggingNodesChanged), typeof(DifferencesExpected),
                typeof(DevicesCorrected), typeof(RemovalConsidered), typeof(RemovalLeaveWanted), typeof(NodesDraining),
                typeof(StartsHeld), typeof(StrangerTrusted), typeof(RemovedNodesLost),
            ],
            Tells = [typeof(RevisionProgress), typeof(GenerationEnded), typeof(StageChanged)],
            Commands =
            [
                typeof(ChangeConfiguration), typeof(GetConfiguration), typeof(PreviewChange), typeof(RecoverCluster),
                typeof(GetBackup), typeof(RunKeyStep), typeof(FileCompared), typeof(RunProcedure),
                typeof(OutsiderHeard),
                typeof(GetNodeNumber), typeof(ClearTombstone), typeof(CancelProcedure), typeof(CallEnded),
            ],
        };

    NodeSet IChangeStatus.NodesAcceptingRecovery => _recovery.AcceptingNodes;

    NodeSet IChangeStatus.AwaitedRemovals => _follower.AwaitedRemovals;

    bool IChangeStatus.IsOwnRemovalUnconfirmed => _localStage.IsRemovalUnconfirmed;

    public void Step(in Input input, Effects effects)
    {
        if (input.Event is CallEnded ended)
        {
            _procedureRequests.WithdrawCall(ended.Call);
            return;
        }

        _context.RecordIdentityOrState(input.Event);
        // Once either of these two has decided to restart the node, nothing else may act in this incarnation.
        if (!_recovery.IsRestarting) _historySelector.Step(input, effects);
        if (_historySelector.IsRestarting) return;
        _recovery.Step(input, effects);
        if (_recovery.IsRestarting) return;
        _keyRelay.Step(input, effects);
        _changeQueue.Step(input, effects);
        _procedureDriver.Step(input);
        _keyCleaner.Step(input, _procedureDriver.LatestProcedure, effects);
        _procedureRequests.Step(input, effects);
        _cancellationRequests.Step(input, effects);
        // Tell the stage trackers which node the open procedure removes, before they handle the event.
        _stages.NodeBeingRemoved = _procedureDriver.NodeBeingRemoved;
        _localStage.IsBeingRemoved =
            _procedureDriver.NodeBeingRemoved == _context.Self && _context.PresentNodes.Count > 1;
        _stages.Step(input, effects);
        _localStage.Step(input, effects);
        _tombstones.Step(input, effects);
        _startHold.Step(input, effects);
        _strangerAdmission.Step(input, effects);
        // A case that returns skips the Advance calls at the end, because its event cannot let any waiting work
        // proceed.
        switch (input.Event)
        {
            case OutsiderHeard { Message: RemovalProof } heard
                when _strangerAdmission.TrustedNodes.Contains(heard.Node):
                _removalGuard.Step(new Input(input.Now, heard.Node, heard.Message), effects);
                break;
            case ComponentCommandDone or ClusterEntriesChanged or OutsiderHeard when !HasPendingWork:
                if (!AdvanceWhileIdleAndCheckNeedsFile(input.Now, effects)) return;
                break;
            case PeerDiffers:
            case DefinitionsStored: // Heard only so that this component's later effects wait for that write.
                return;
            case ConnectivityChanged changed:
                OnConnectivityChanged(changed);
                return;
            case FileCompared compared:
                _fileComparison = compared;
                return;
            case TrialPart part:
                _preflightResponder.OnPart(input.From, part, effects);
                return;
            case FileTried tried:
                _preflightResponder.OnFileChecked(tried, effects);
                break;
            case RevisionFailed failed:
                _lagTracker.RecordReport(input.Now, input.From, failed);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(input.Now, decided, effects);
                break;
            case ElectorateEstablished established:
                _context.Apply(established);
                break;
            case FencingChanged changed:
                _context.Apply(changed);
                break;
            case DecisionsLogged logged:
                _context.Decisions = logged;
                break;
            case ConfigurationAgreed agreed:
                _follower.OnRevisionCommitted(agreed);
                break;
            case NodeRemoved removed:
                _removalGuard.OnOwnRemovalReported(input.From, removed, _follower.NewestRevision, effects);
                break;
            case Started or RevisionSettled or JoinersPromised or RemovalProofWanted or RemovalProof:
                _removalGuard.Step(input, effects);
                break;
            case GetConfiguration read:
                _pendingReads.Add(
                    (_pendingReads.Count < MaxQueuedRequests ? StartTimeoutTimer(read.Timeout, effects) : null, read));
                break;
            case PreviewChange preview:
                OnPreview(preview, effects);
                break;
            case GetBackup backup:
                effects.Answer(backup.Call, _backups.GetNextPart(backup));
                break;
            case ChangeTimer timer:
                OnChangeTimer(input.Now, timer, effects);
                break;
            case Reply reply:
                OnReply(reply, effects);
                break;
        }

        // Wait for fencing's report on the current view, because changes depend on which nodes are known off.
        if (_context.IsFencingStateKnown) Advance(input.Now, effects);
        AdvanceTombstonesAndStartHold(input.Now, effects);
    }

    /// <summary>
    /// Advances only the stage trackers, the tombstones (the entries of removed nodes) and the start hold, which is
    /// enough while no change or procedure is pending. Returns true if the tombstones need the running file and it has
    /// not been read yet. The caller must then run the full <c>Advance</c>, which reads it.
    /// </summary>
    private bool AdvanceWhileIdleAndCheckNeedsFile(Instant now, Effects effects)
    {
        AdvanceWhileIdle(now, effects);
        return _follower.RunningFile is null && _tombstones.NeedsClusterFile;
    }

    private void OnConnectivityChanged(ConnectivityChanged changed)
    {
        _handover.Connectivity = changed.Connectivity;
        _lagTracker.Connectivity = changed.Connectivity;
    }

    private void OnReply(Reply reply, Effects effects)
    {
        _follower.OnReply(reply, effects);
        if (reply is FileParsed parsed) AnswerPreview(parsed, effects);
    }

    private void AdvanceWhileIdle(Instant now, Effects effects)
    {
        _stages.Advance(isChanging: false, effects);
        AdvanceTombstonesAndStartHold(now, effects);
    }

    private void OnQuorumDecided(Instant now, QuorumDecided decided, Effects effects)
    {
        _removalGuard.OnViewEnding(now);
        _context.Apply(decided);
        _strangerAdmission.OnQuorumDecided(effects);
    }

    private void OnChangeTimer(Instant now, ChangeTimer timer, Effects effects)
    {
        var isLagTimer = _lagTracker.TryHandleTimer(now, timer, effects);
        if (isLagTimer) _handover.LeaveIfOnLosingSide(now, _lagTracker.LaggingNodes, effects);
        else OnFollowerOrReadTimer(timer.Id, effects);
    }

    private void AdvanceTombstonesAndStartHold(Instant now, Effects effects)
    {
        _tombstones.Advance(effects);
        _startHold.Advance(now, effects);
    }

    private void Advance(Instant now, Effects effects)
    {
        var needsFile =
            HasPendingWork || _pendingReads.Count > 0 || _recovery.HasPendingRequest || _tombstones.NeedsClusterFile;
        _follower.Advance(needsFile, effects);
        _removalGuard.ReportLostNodes(now, _follower.IsAwaitingRemoval, effects);
        _changeQueue.Advance(effects);
        var queuedBefore = _changeQueue.Count;
        _procedureDriver.Advance(now, effects);
        _procedureRequests.Advance(now, effects);
        _cancellationRequests.Advance(effects);
        // A procedure may just have queued a change.
        if (_changeQueue.Count > queuedBefore) _changeQueue.Advance(effects);
        _stages.Advance(isChanging: _changeQueue.Count > 0, effects);
        ServeReads(effects);
        _recovery.Advance(effects);
        _lagTracker.StartTimerIfNeeded(now, effects);
    }

    public void Describe(StateText state)
    {
        state.Add("changes of clients", _changeQueue.Count);
        state.Add("obstacle", LagReason ?? "none");
    }

    /// <summary>Starts a timer and returns its id. Returns null if the timeout is out of range.</summary>
    private long? StartTimeoutTimer(TimeSpan timeout, Effects effects)
    {
        if (timeout <= TimeSpan.Zero || timeout > ChangeState.MaxPatience) return null;
        var timer = new ChangeTimer(_context.NextId());
        effects.After(timeout, timer);
        return timer.Id;
    }

    private void OnPreview(PreviewChange preview, Effects effects)
    {
        if (_pendingPreviews.Count >= MaxQueuedRequests)
        {
            effects.Answer(
                preview.Call, Previewed.CreateRefusal($"{MaxQueuedRequests} previews wait at this node; try again")[0]);
            return;
        }

        var parseCallId = _context.NextId();
        _pendingPreviews.Add((parseCallId, preview));
        effects.Ask(new ParseFile(parseCallId, preview.File, By: ""));
    }

    private void AnswerPreview(FileParsed parsed, Effects effects)
    {
        var index = _pendingPreviews.FindIndex(each => each.Call == parsed.Id);
        if (index < 0) return;
        var preview = _pendingPreviews[index].Request with { Next = parsed.File?.Cluster };
        _pendingPreviews.RemoveAt(index);
        var parts = preview.Answer(_context.Configuration);
        for (var i = 0; i < parts.Count; i++) effects.Answer(preview.Call, parts[i], isLast: i == parts.Count - 1);
    }

    /// <summary>
    /// Passes a timer to the follower. If it is the timeout of a read instead, marks that read to be answered at once.
    /// </summary>
    private void OnFollowerOrReadTimer(long id, Effects effects)
    {
        _follower.OnTimer(id, effects);
        if (_pendingReads.FindIndex(each => each.Timer == id) is >= 0 and var readIndex)
            _pendingReads[readIndex] = (null, _pendingReads[readIndex].Request);
    }

    /// <summary>
    /// Answers each request for the cluster file whose revision is applied or has failed, or that may wait no longer.
    /// </summary>
    private void ServeReads(Effects effects)
    {
        if (_pendingReads.Count == 0 || _follower.RunningFile is not { } running) return;
        foreach (var read in _pendingReads.ToArray())
        {
            var requestedRevision = read.Request.AtLeast;
            var (runningNumber, revisionText) = _follower.RunningRevision;
            var isBehind = requestedRevision > runningNumber;

            // If this incarnation could not start with the newest revision, RunningRevision has that revision's number
            // but an empty text, and the node runs the previous file.
            var runsPreviousFile = requestedRevision > 0 && revisionText == "";
            var hasFailed = isBehind ? _follower.HasFailedToApply(requestedRevision) : runsPreviousFile;
            var isOutcomeKnown = _follower.IsIdleOrAwaitingRemoval && (!isBehind || hasFailed);
            var mayWait = read.Timer is not null;
            if (mayWait && !isOutcomeKnown) continue;

            var lagReason = "";
            if (isBehind)
                lagReason = LagReason ?? $"this node has not applied change {requestedRevision} yet";
            else if (hasFailed)
                lagReason =
                    $"this node cannot run change {runningNumber}, and goes on with the last one; its log says why";

            // An empty file is sent as one empty part, so that the call still gets an answer.
            var parts = running.Content.Bytes.ToArray().Chunk(ConfigurationTold.MaxPart).DefaultIfEmpty([]).ToArray();
            foreach (var (i, part) in parts.Index())
                effects.Answer(
                    read.Request.Call, new ConfigurationTold(runningNumber, new Payload(part), lagReason, hasFailed),
                    isLast: i == parts.Length - 1);
            _pendingReads.RemoveAll(each => ReferenceEquals(each.Request, read.Request));
        }
    }
}
