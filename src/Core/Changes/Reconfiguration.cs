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
/// (<see cref="RevisionFollower"/>). The end of a client's call only withdraws a procedure that has not begun, so the
/// death of a client cannot affect a change.
/// </summary>
/// <remarks>
/// This folder changes and recovers the configuration of a cluster. <c>Reconfiguration</c> serves ordinary changes with
/// the classes of the subfolders, and <c>LaggingNodes</c> tracks the nodes that cannot apply one.
/// <see cref="Recovery"/> starts a new generation after quorum is lost, and <see cref="Allegiance"/> decides which
/// history a node follows. <c>BackupSource</c> makes backups, and <see cref="Restoration"/> builds a store from one.
/// </remarks>
internal sealed class Reconfiguration : IComponent, IDescribed, IInspected, IRecoveryCheck
{
    private const int MaxWaiting = ChangeQueue.MaxWaiting;

    private readonly ChangeContext _context;
    private readonly RemovalGuard _removal;
    private readonly RevisionFollower _follower;
    private readonly Recovery _recovery;
    private readonly Allegiance _allegiance;
    private readonly BackupSource _backups;
    private readonly KeyRelay _keys;
    private readonly TrialIntake _trials;
    private readonly LaggingNodes _lagging;
    private readonly LagHandover _handover;
    private readonly NodeStages _stages;
    private readonly OwnStage _ownStage;
    private readonly Tombstones _tombstones;
    private readonly StartHold _hold;
    private readonly Strangers _strangers;
    private readonly ChangeQueue _changes;
    private readonly ProcedureDriver _driver;
    private readonly ProcedureCalls _procedures;
    private readonly CancellationCalls _cancellations;

    // The waiting requests for the cluster file. A request without a timer waits no longer for its revision.
    private readonly List<(long? Timer, GetConfiguration Request)> _reads = [];

    // The previews that wait for their file to be parsed, each with the id of that call.
    private readonly List<(long Call, PreviewChange Request)> _previews = [];

    // The last comparison of the cluster file on disk with the running revision.
    private FileCompared? _file;

    private Reconfiguration(ChangeContext context)
    {
        _context = context;
        _removal = new RemovalGuard(context);
        _follower = new RevisionFollower(context, _removal);
        _recovery = new Recovery(context, _follower);
        _allegiance = new Allegiance(context);
        _backups = new BackupSource(context);
        _keys = new KeyRelay(context, _follower);
        _trials = new TrialIntake(context);
        _lagging = new LaggingNodes(context, _follower);
        _handover = new LagHandover(context, _follower);
        _stages = new NodeStages(context, _follower);
        _ownStage = new OwnStage(context, _follower, _stages);
        _tombstones = new Tombstones(context, _follower, _stages);
        _hold = new StartHold(context, _follower, _stages);
        _strangers = new Strangers(context, _stages, _removal);
        _changes = new ChangeQueue(context, _follower, _stages);
        _driver = new ProcedureDriver(new ProcedureTools(context, _follower, _changes, _keys, _tombstones));
        _procedures = new ProcedureCalls(context, _driver);
        _cancellations = new CancellationCalls(context, _follower, _driver);
    }

    /// <inheritdoc cref="RevisionFollower.Obstacle"/>
    public string? Obstacle => _follower.Obstacle;

    public IEnumerable<Finding> Findings => _lagging.Findings
        .Prepend(_allegiance.Failure)
        .Append(_driver.Stall)
        .Append(_file is null ? null : FileDrift.Of(_file, _context.Configuration.Agreed))
        .OfType<Finding>()
        .Concat(_hold.Findings);

    public IEnumerable<Finding> Notices => _tombstones.Notices.Prepend(_driver.Notice).OfType<Finding>();

    private bool IsAtWork => _changes.Count + _procedures.Count + _cancellations.Count > 0 || _driver.IsAtWork;

    public static ComponentKind With(RestartRule restarts) => new("reconfiguration", "revisions", Family: 40)
    {
        RunsOnRemoteNodes = true,
        Create = node => new Reconfiguration(new ChangeContext(node, restarts)),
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
            typeof(ComponentCommandDone), typeof(JoinersPromised), typeof(NewerGenerationSeen), typeof(StateCurrent),
            typeof(ElectorateEstablished), typeof(DefinitionsStored), typeof(ClusterIdentified), typeof(RivalsChanged),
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
            typeof(GetBackup), typeof(RunKeyStep), typeof(FileCompared), typeof(RunProcedure), typeof(OutsiderHeard),
            typeof(GetNodeNumber), typeof(ClearTombstone), typeof(CancelProcedure), typeof(CallEnded),
        ],
    };

    NodeSet IRecoveryCheck.AcceptingNodes => _recovery.AcceptingNodes;

    public void Step(in Input input, Effects effects)
    {
        if (input.Event is CallEnded ended)
        {
            _procedures.Withdraw(ended.Call);
            return;
        }

        _context.Identify(input.Event);
        if (!_recovery.IsRestarting) _allegiance.Step(input, effects);
        if (_allegiance.IsRestarting) return;
        _recovery.Step(input, effects);
        if (_recovery.IsRestarting) return;
        _keys.Step(input, effects);
        _changes.Step(input, effects);
        _driver.Step(input);
        _procedures.Step(input, effects);
        _cancellations.Step(input, effects);
        _stages.Leaving = _driver.Leaving;
        _ownStage.IsToBeRemoved = _driver.Leaving == _context.Self && _context.Present.Count > 1;
        _stages.Step(input, effects);
        _ownStage.Step(input, effects);
        _tombstones.Step(input, effects);
        _hold.Step(input, effects);
        _strangers.Step(input, effects);
        // A case that returns skips the Advance calls at the end, because its event cannot let any waiting work
        // proceed.
        switch (input.Event)
        {
            case OutsiderHeard { Message: RemovalProof } heard when _strangers.Trusted.Contains(heard.Node):
                _removal.Step(new Input(input.Now, heard.Node, heard.Message), effects);
                break;
            case ComponentCommandDone or ClusterEntriesChanged or OutsiderHeard when !IsAtWork:
                if (!OnEventWhileIdle(input.Now, effects)) return;
                break;
            case PeerDiffers:
            case DefinitionsStored: // Heard only so that this component's later effects wait for that write.
                return;
            case ConnectivityChanged changed:
                OnConnectivityChanged(changed);
                return;
            case FileCompared compared:
                _file = compared;
                return;
            case TrialPart part:
                _trials.OnPart(input.From, part, effects);
                return;
            case FileTried tried:
                _trials.OnTried(tried, effects);
                break;
            case RevisionFailed failed:
                _lagging.RecordReport(input.Now, input.From, failed);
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
                _follower.OnAgreed(agreed);
                break;
            case NodeRemoved removed:
                _removal.OnRemoved(input.From, removed, _follower.Newest, effects);
                break;
            case Started or RevisionSettled or JoinersPromised or RemovalProofWanted or RemovalProof:
                _removal.Step(input, effects);
                break;
            case GetConfiguration read:
                _reads.Add((_reads.Count < MaxWaiting ? TrySetTimer(read.Timeout, effects) : null, read));
                break;
            case PreviewChange preview:
                OnPreview(preview, effects);
                break;
            case GetBackup backup:
                effects.Answer(backup.Call, _backups.Answer(backup));
                break;
            case ChangeTimer timer:
                OnChangeTimer(input.Now, timer, effects);
                break;
            case Reply reply:
                OnReply(reply, effects);
                break;
        }

        if (_context.IsConsistent) Advance(input.Now, effects);
        AdvanceTombstones(input.Now, effects);
    }

    /// <summary>Returns whether work must proceed nevertheless, because the tombstones need the cluster file.</summary>
    private bool OnEventWhileIdle(Instant now, Effects effects)
    {
        AdvanceWhileIdle(now, effects);
        return _follower.Running is null && _tombstones.NeedsFile;
    }

    private void OnConnectivityChanged(ConnectivityChanged changed)
    {
        _handover.Connectivity = changed.Connectivity;
        _lagging.Connectivity = changed.Connectivity;
    }

    private void OnReply(Reply reply, Effects effects)
    {
        _follower.OnReply(reply, effects);
        if (reply is FileParsed parsed) AnswerPreview(parsed, effects);
    }

    private void AdvanceWhileIdle(Instant now, Effects effects)
    {
        _stages.Advance(isChanging: false, effects);
        AdvanceTombstones(now, effects);
    }

    private void OnQuorumDecided(Instant now, QuorumDecided decided, Effects effects)
    {
        _removal.OnViewEnding(now);
        _context.Apply(decided);
        _strangers.OnQuorumDecided(effects);
    }

    private void OnChangeTimer(Instant now, ChangeTimer timer, Effects effects)
    {
        var isLagTimer = _lagging.TryCheck(now, timer, effects);
        if (isLagTimer) _handover.Check(now, _lagging.Nodes, effects);
        else OnTimer(timer.Id, effects);
    }

    private void AdvanceTombstones(Instant now, Effects effects)
    {
        _tombstones.Advance(effects);
        _hold.Advance(now, effects);
    }

    private void Advance(Instant now, Effects effects)
    {
        var needsFile = IsAtWork || _reads.Count > 0 || _recovery.IsAsked || _tombstones.NeedsFile;
        _follower.Advance(needsFile, effects);
        _removal.ReportLost(now, _follower.IsAwaitingRemoval, effects);
        _changes.Advance(effects);
        var waiting = _changes.Count;
        _driver.Advance(now, effects);
        _procedures.Advance(now, effects);
        _cancellations.Advance(effects);
        // A procedure may just have queued a change.
        if (_changes.Count > waiting) _changes.Advance(effects);
        _stages.Advance(isChanging: _changes.Count > 0, effects);
        ServeReads(effects);
        _recovery.Advance(effects);
        _lagging.Watch(now, effects);
    }

    public void Describe(StateText state)
    {
        state.Add("changes of clients", _changes.Count);
        state.Add("obstacle", Obstacle ?? "none");
    }

    /// <summary>Starts a timer and returns its id. Returns null if the timeout is out of range.</summary>
    private long? TrySetTimer(TimeSpan timeout, Effects effects)
    {
        if (timeout <= TimeSpan.Zero || timeout > ChangeState.MaxPatience) return null;
        var timer = new ChangeTimer(_context.NextId());
        effects.After(timeout, timer);
        return timer.Id;
    }

    private void OnPreview(PreviewChange preview, Effects effects)
    {
        if (_previews.Count >= MaxWaiting)
        {
            effects.Answer(preview.Call, Previewed.Refusal($"{MaxWaiting} previews wait at this node; try again")[0]);
            return;
        }

        _previews.Add((_context.NextId(), preview));
        effects.Ask(new ParseFile(_previews[^1].Call, preview.File, By: ""));
    }

    private void AnswerPreview(FileParsed parsed, Effects effects)
    {
        var index = _previews.FindIndex(each => each.Call == parsed.Id);
        if (index < 0) return;
        var preview = _previews[index].Request with { Next = parsed.File?.Cluster };
        _previews.RemoveAt(index);
        var parts = preview.Answer(_context.Configuration);
        for (var i = 0; i < parts.Count; i++) effects.Answer(preview.Call, parts[i], isLast: i == parts.Count - 1);
    }

    private void OnTimer(long id, Effects effects)
    {
        _follower.OnTimer(id, effects);
        if (_reads.FindIndex(each => each.Timer == id) is >= 0 and var read)
            _reads[read] = (null, _reads[read].Request);
    }

    /// <summary>Answers each request for the cluster file that need not or may not wait any longer.</summary>
    private void ServeReads(Effects effects)
    {
        if (_reads.Count == 0 || _follower.Running is not { } running) return;
        foreach (var read in _reads.ToArray())
        {
            var requested = read.Request.AtLeast;
            var (runningNumber, text) = _follower.RunningRevision;
            var isBehind = requested > runningNumber;
            // An incarnation that could not start with a revision has that revision's number and no text, and runs the
            // previous file.
            var hasFailed = isBehind ? _follower.HasFailed(requested) : requested > 0 && text == "";
            var isSettled = _follower.IsAtRest && (!isBehind || hasFailed);
            if (read.Timer is not null && !isSettled) continue;
            var obstacle = "";
            if (isBehind)
                obstacle = Obstacle ?? $"this node has not applied change {requested} yet";
            else if (hasFailed)
                obstacle =
                    $"this node cannot run change {runningNumber}, and goes on with the last one; its log says why";
            // An empty file is sent as one empty part, so that the call still gets an answer.
            var parts = running.Content.Bytes.ToArray().Chunk(ConfigurationTold.MaxPart).DefaultIfEmpty([]).ToArray();
            foreach (var (i, part) in parts.Index())
                effects.Answer(
                    read.Request.Call, new ConfigurationTold(runningNumber, new Payload(part), obstacle, hasFailed),
                    isLast: i == parts.Length - 1);
            _reads.RemoveAll(each => ReferenceEquals(each.Request, read.Request));
        }
    }
}
