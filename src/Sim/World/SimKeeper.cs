using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the keeper process that manages one copy of a database while its instance runs. Like the real keeper, it
/// leaves all decisions to <see cref="CopyRules"/>. A step takes effect some time after it was decided.
/// </summary>
/// <remarks>
/// The keeper runs a loop on one timer. At each wake-up it executes the pending step, publishes a report of its copy to
/// the cluster, asks the rules for the next step, and sets the timer to the duration of that step. The "record" is the
/// database's entry in the replicated state, which names the elected primary and the current procedure, such as a
/// restore. <c>replication.Refresh</c> brings the simulated servers up to the current time, so it is called before and
/// after they are changed.
/// </remarks>
internal sealed class SimKeeper(
    World world, SimReplication replication, NodeId nodeId, int resource, RandomSource random)
    : IWorldPart
{
    private const int PollMs = 250;
    private const int UrgentPollMs = 20;
    private const int RetryMs = 1000;
    private const int StartTimeoutMs = 5000;

    /// <summary>
    /// For this long after a fault, the keeper publishes its report even if only the WAL position has advanced.
    /// </summary>
    private const int QuietAfterFaultMs = 15_000;

    private static readonly TimeSpan ArchiveCheckTime = TimeSpan.FromSeconds(1);

    private readonly ElectionStallDetector _electionStallDetector = new();
    private SimKeeperConnection? _connection;

    // The step that is executed at the next wake-up, and the record on which it was decided.
    private CopyStep? _pendingStep;
    private DatabaseRecord _recordAtDecision = DatabaseRecord.None;

    // Ends the agent's promote action with an exit code; null if no such action waits.
    private Action<int>? _onPromoted;

    // When the promotion was requested or, once it is done, when the server became the primary.
    private Instant _promotionRequestedOrDoneAt;

    // When the copy's report was last published.
    private Instant _publishedAt;

    // The id of the promotion that the agent has requested; zero if there is none.
    private ulong _promotionId;

    // Whether a write of the record is under way, and the record's revision before that write.
    private bool _isCommitting;
    private ulong _revisionBeforeCommit;

    // How often the server was killed since it last streamed or served as the primary.
    private int _killCount;

    // Incremented with each new timer, so that the events of earlier timers are ignored.
    private long _timerGeneration;

    // The time limit of the start action; zero once the cluster has a current report of the copy.
    private long _startEndsAtMs;

    // Whether, at the last write of the record, an operator had forced this node's promotion.
    private bool _isForced;

    // The procedure's round as last seen, a number that identifies the procedure and its stage; zero for none.
    private ulong _procedureRound;

    public SimNode Node => world.Nodes[nodeId.Index];

    /// <summary>Null while the instance does not run.</summary>
    public DatabaseSettings? Settings { get; private set; }

    public NodeSet Members => world.Truth.Beliefs.ViewOf(nodeId)?.Nodes ?? NodeSet.Of(nodeId);

    /// <summary>
    /// Whether the start action must keep waiting. It ends once the cluster has a current report of the copy, or after
    /// a time limit if the server replays WAL for long.
    /// </summary>
    public bool IsStartPending => Settings is not null && replication.NowMs < _startEndsAtMs;

    public bool IsServing => Settings is not null && Server.IsPrimary;

    public DatabaseProcedure? Procedure => _connection?.State?.Record.Procedure;

    private SimPostgresServer Server => replication.Servers[nodeId.Index];

    /// <summary>MODEL: a primary never finds another database in the archive, but the check takes some time.</summary>
    private bool HasCheckedArchive => Server.IsPrimary && Node.Now - _promotionRequestedOrDoneAt > ArchiveCheckTime;

    private Resource Definition => world.Configuration.Resources[resource];

    /// <summary>Whether the rules would let this copy be promoted, given the nodes on which an instance runs.</summary>
    public bool IsEligible(NodeSet running) => Settings is { } settings && _connection?.State is { } state
        && Succession.GetPromotionScore(
            state, settings.GetAllowedNodes(Node.Installation.File), running & Members, nodeId) >= 0;

    public void Start()
    {
        replication.Refresh();
        Settings = DatabaseSettings.FromResource(Definition);
        _startEndsAtMs = replication.NowMs + StartTimeoutMs;
        _killCount = 0;
        ScheduleWakeUp(1);
    }

    public void Stop(bool isClean)
    {
        if (Settings is null) return;
        replication.Refresh();
        _promotionId = 0;
        // A promotion that the stop interrupts may have reached the server already.
        if (_pendingStep is CopyStep.Promote or CopyStep.Resume && random.CoinFlip()) Promote(_pendingStep);
        StopServer(isClean);
        Server.Worker.ClearMemory();
        if (isClean && _connection?.State?.ReportOf(nodeId) is { } lastReport)
            _connection.TryPublish(lastReport.AfterStop());
        _connection?.Close();
        Settings = null;
        _connection = null;
        _pendingStep = null;
        CompletePromotion(AgentVerdict.NotRunning);
    }

    /// <summary>
    /// Requests a promotion for the agent. <paramref name="onPromoted"/> gets the action's exit code.
    /// </summary>
    public void BeginPromotion(Action<int> onPromoted)
    {
        _onPromoted = onPromoted;
        if (Settings is null) CompletePromotion(AgentVerdict.NotRunning);
        else if (Server.IsPrimary) CompletePromotion(AgentVerdict.Success);
        else
        {
            _promotionId = replication.NextId();
            _promotionRequestedOrDoneAt = Node.Now;
        }
        Wake();
    }

    /// <summary>Abandons a promotion whose agent action has been killed.</summary>
    public void AbandonPromotion()
    {
        if (_onPromoted is not null)
        {
            _promotionId = 0;
            _onPromoted = null;
        }
    }

    public void Demote()
    {
        if (!Server.IsPrimary) return;
        _promotionId = 0;
        _pendingStep = null;
        StopServer(isClean: true);
        Wake();
    }

    /// <summary>
    /// Drops the pending step, so that it is decided again. MODEL: no data goes missing between a decision and its
    /// step.
    /// </summary>
    public void DropPendingStep() => _pendingStep = null;

    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Number != _timerGeneration || Settings is null) return;
        replication.Refresh();
        if (_pendingStep is { } step)
        {
            _pendingStep = null;
            if (!TryExecuteStep(step))
            {
                ScheduleWakeUp(RetryMs);
                return;
            }

            replication.Refresh();
        }

        if (Settings is { } settings) DecideNextStep(settings);
    }

    private void DecideNextStep(DatabaseSettings settings)
    {
        var needsConnection = _connection is not { HasEnded: false };
        if (needsConnection && Node.IsRunning)
        {
            _connection = new SimKeeperConnection(Node, Definition.Id, Wake);
            _connection.Open();
        }
        var input = BuildInput(settings);
        if (input.Local.IsStreaming || Server.IsPrimary) _killCount = 0;
        // Pass on whether the record suspends WAL archiving. While the record is unknown, the last value stays.
        Server.HoldsArchiving = input.State?.Record.HoldsArchiving ?? Server.HoldsArchiving;
        // A write of the record is over once the record has a new revision.
        if (input.State is not null && input.State.Revision != _revisionBeforeCommit) _isCommitting = false;
        PublishReport(input);
        TrackProcedureStage();
        var step = world.Options.CopyRules(_electionStallDetector.Observe(input));
        if (step is CopyStep.Commit { Record: var next } && input.State is { } state) CommitRecord(state, next);
        if (step is CopyStep.Wait && input.State is not null && !_isCommitting && Server.IsWriting)
            MarkLaggedWritesSafe(settings);
        // A commit has been sent above and a wait needs no action, so neither becomes the pending step.
        _pendingStep = step is CopyStep.Wait or CopyStep.Commit ? null : step;
        _recordAtDecision = input.State?.Record ?? _recordAtDecision;
        ScheduleWakeUp(DrawWakeUpDelayMs(step));
    }

    /// <summary>
    /// Tells the test oracle when the procedure has reached a new stage, or is in a stage that stops this primary.
    /// </summary>
    private void TrackProcedureStage()
    {
        if (Procedure is { } procedure)
        {
            var mustStopPrimary =
                Server.IsPrimary && procedure.Stage is DatabaseStage.Switching or DatabaseStage.Stopping;
            if (procedure.Round != _procedureRound || mustStopPrimary) replication.OnProcedureStageSeen(procedure);
        }

        _procedureRound = Procedure?.Round ?? 0;
    }

    /// <summary>Returns the time until the next poll, or else the time that the step takes.</summary>
    private long DrawWakeUpDelayMs(CopyStep step) => step switch
    {
        CopyStep.Wait wait when wait.IsUrgent || Server.IsAboutToChange => UrgentPollMs,
        CopyStep.Wait or CopyStep.Commit => PollMs,
        CopyStep.Create => random.Between(300, 1000),
        CopyStep.Promote or CopyStep.Resume =>
            random.Draw(world.Options.Agents.Of(Definition.Agent).Of(AgentAction.Promote))
            / TimeSpan.TicksPerMillisecond,
        _ => random.Between(1, 20),
    };

    private CopyInput BuildInput(DatabaseSettings settings) => new(
        settings, nodeId, settings.GetAllowedNodes(Node.Installation.File), Members, _connection?.State,
        Server.BuildReport(),
        Server.Details with { KillCount = _killCount, OwnsArchive = HasCheckedArchive }, _promotionId,
        Node.Now - _promotionRequestedOrDoneAt)
    {
        PromotionTimeout = Definition.StartTimeout,
        WallClockMicroseconds = world.Simulation.Now / TimeSpan.TicksPerMicrosecond,
        NeverSyncNodes =
            Node.Installation.File.AllNodes.Where(node => settings.IsNeverSync(Node.Installation.File.NameOf(node))),
    };

    /// <summary>
    /// Publishes the copy's report if it has changed. MODEL: a report in which only the WAL position has advanced is
    /// published only shortly after a fault. Otherwise no run would ever settle.
    /// </summary>
    private void PublishReport(CopyInput input)
    {
        var isQuiet = world.Simulation.Now - world.Truth.LastFaultAt > QuietAfterFaultMs * TimeSpan.TicksPerMillisecond;
        if (CopyRules.BuildReport(input) is not { } report) return;

        // Such progress alone is published once enough time has passed. In a quiet cluster, pretend that none has.
        var timeSincePublished = isQuiet ? TimeSpan.Zero : Node.Now - _publishedAt;
        var needsPublishing = report.NeedsPublishing(input.State?.ReportOf(nodeId), timeSincePublished);
        if (needsPublishing && _connection?.TryPublish(report) == true) _publishedAt = Node.Now;
        if (report.Copy.IsReplaying) world.Truth.DryRuns.OnReplayReported(resource, nodeId);
        // The cluster has the current report of a server that has finished starting, so the start action may end.
        if (!needsPublishing && report.Copy.Server != ServerState.Starting) _startEndsAtMs = 0;
    }

    private void CommitRecord(DatabaseState state, DatabaseRecord next)
    {
        if (_connection?.TryCommit(next, state.Revision) != true) return;
        _isCommitting = true;
        _revisionBeforeCommit = state.Revision;
        if (next.Procedure?.Stage != state.Record.Procedure?.Stage) replication.OnProcedureAdvancing();
        _isForced = state.Record.Forced == nodeId;
    }

    /// <summary>
    /// With asynchronous replication, tells the test oracle that no failover may lose the writes that are older than
    /// the lag limit. The record lists the standbys that are within that limit, and the primary must update the list
    /// when one falls behind. So if the primary leaves the record unchanged, those standbys have all such writes.
    /// </summary>
    private void MarkLaggedWritesSafe(DatabaseSettings settings)
    {
        if (settings.Mode == ReplicationMode.Async && Server is { IsPrimary: true, Wal: { } wal })
            replication.Writes.RecordAcknowledged(wal, wal.End - (long)(settings.MaxLagBytes / SimWal.BytesPerWrite));
    }

    /// <summary>Carries out a step. Returns false if a rewind or a copy cannot begin now.</summary>
    private bool TryExecuteStep(CopyStep step)
    {
        switch (step)
        {
            case CopyStep.Create:
                CreateDatabase();
                break;
            case CopyStep.Start:
                Server.Start(_procedureRound);
                break;
            case CopyStep.Stop:
                StopServer(isClean: true);
                break;
            case CopyStep.Kill:
                KillServer();
                break;
            case CopyStep.Renew:
                RenewRolledBackCopy();
                break;
            case CopyStep.Follow or CopyStep.Check or CopyStep.Attach or CopyStep.Reject or CopyStep.Detach:
                ExecuteUpstreamStep(step);
                break;
            case CopyStep.Rewind rewind:
                return TryBeginRepair(CopyJob.Rewind, rewind.Node);
            case CopyStep.Copy copy:
                return TryBeginRepair(CopyJob.Copy, copy.Node, copy.IsFromBackup);
            case CopyStep.Fetch:
                FetchArchivedWal();
                break;
            case CopyStep.Examine or CopyStep.Replace or CopyStep.Adopt or CopyStep.PutBack:
                ExecuteProcedureStep(step);
                break;
            case CopyStep.Apply { Rule: var rule }:
                ApplySyncRule(rule);
                break;
            case CopyStep.Promote or CopyStep.Resume:
                Promote(step);
                break;
            case CopyStep.Decline:
                DeclinePromotion();
                break;
            case CopyStep.Resign { Reason: var reason }:
                ResignAsPrimary(reason);
                break;
            default:
                throw new InvariantViolation($"no simulated keeper takes the step {step}");
        }

        return true;
    }

    /// <summary>Carries out a step that concerns the standby's link to its upstream server.</summary>
    private void ExecuteUpstreamStep(CopyStep step)
    {
        switch (step)
        {
            case CopyStep.Follow follow:
                Server.Follow(follow.Node);
                world.Truth.DryRuns.OnStreamBegun();
                AddTimelineEntry($"follows {NameOf(follow.Node)}");
                break;
            case CopyStep.Check:
                Server.Link.BeginCheck();
                break;
            case CopyStep.Attach:
                Server.Link.Attach();
                break;
            case CopyStep.Reject reject:
                Server.RecordFollowObstacle(reject.Obstacle);
                break;
            case CopyStep.Detach:
                Server.Detach();
                break;
        }
    }

    /// <summary>Carries out a step of a procedure, such as a restore or an upgrade.</summary>
    private void ExecuteProcedureStep(CopyStep step)
    {
        switch (step)
        {
            case CopyStep.Examine(var procedure):
                Server.BeginProcedureCheck(procedure);
                break;
            case CopyStep.Replace(var procedure) { PrimaryEnd: var primaryEnd }:
                Server.BeginReplacement(_recordAtDecision, procedure, primaryEnd);
                AddTimelineEntry($"begins its {procedure.Goal.Word}");
                break;
            case CopyStep.Adopt:
                Server.AdoptNewData();
                AddTimelineEntry("takes the new data");
                break;
            case CopyStep.PutBack:
                Server.RestoreSetAsideData();
                AddTimelineEntry("gets its former data back");
                break;
        }
    }

    private void CreateDatabase()
    {
        Server.Create();
        AddTimelineEntry("is created");
    }

    private void KillServer()
    {
        StopServer(isClean: false);
        _killCount++;
        AddTimelineEntry("is killed");
    }

    private void RenewRolledBackCopy()
    {
        Server.RenewCopyId();
        AddTimelineEntry("is found rolled back");
    }

    private void FetchArchivedWal()
    {
        Server.BeginFetch();
        AddTimelineEntry("fetches WAL from the archive");
    }

    private void ApplySyncRule(SyncRule rule)
    {
        Server.ApplySyncRule(rule);
        AddTimelineEntry(Describe(rule));
    }

    private void DeclinePromotion()
    {
        _promotionId = 0;
        AddTimelineEntry("declines the promotion");
        CompletePromotion(DatabaseSettings.DeclinedExitCode);
    }

    private void ResignAsPrimary(ResignReason reason)
    {
        AddTimelineEntry(reason == ResignReason.Replaced ? "is no longer the elected primary" : $"resigns: {reason}");
        Node.Agents.CrashResource(resource);
    }

    /// <summary>
    /// Promotes or resumes the server. If the promotion was abandoned meanwhile, the new timeline remains but the
    /// server stops.
    /// </summary>
    private void Promote(CopyStep step)
    {
        if (step is CopyStep.Promote(var timeline, var rule))
        {
            replication.Writes.OnPromoted(nodeId, Server.Promote(timeline, rule), _isForced);
            AddTimelineEntry($"begins timeline {timeline}, and {Describe(rule)}");
        }
        else if (step is CopyStep.Resume resume)
        {
            replication.Writes.OnPromoted(nodeId, Server.Resume(resume.Rule), isForced: false);
            AddTimelineEntry($"resumes its timeline, and {Describe(resume.Rule)}");
        }

        _promotionRequestedOrDoneAt = Node.Now;
        var wasAbandoned = _promotionId == 0;
        if (wasAbandoned)
        {
            Server.Stop(isClean: false);
            return;
        }

        world.Truth.OnPromoted(resource, nodeId);
        CompletePromotion(AgentVerdict.Success);
    }

    private void StopServer(bool isClean)
    {
        replication.Refresh();
        Server.Stop(isClean);
        replication.Refresh();
    }

    private bool TryBeginRepair(CopyJob job, NodeId from, bool isFromBackup = false)
    {
        if (!Server.TryBeginRepair(job, from, isFromBackup)) return false;
        var source = isFromBackup ? "a backup" : NameOf(from);
        AddTimelineEntry($"is {(job == CopyJob.Rewind ? "rewound" : "copied")} from {source}");
        return true;
    }

    private void CompletePromotion(int exitCode)
    {
        var onPromoted = _onPromoted;
        _onPromoted = null;
        onPromoted?.Invoke(exitCode);
    }

    private void Wake()
    {
        if (_pendingStep is null) ScheduleWakeUp(0);
    }

    /// <summary>Sets the keeper's timer, which makes the previous one stale.</summary>
    private void ScheduleWakeUp(long ms)
    {
        _timerGeneration++;
        world.Simulation
            .Schedule(ms * TimeSpan.TicksPerMillisecond, new ScheduledEvent(this, Code: 0, Number: _timerGeneration));
    }

    private string Describe(SyncRule rule)
    {
        if (rule.IsAlone) return "commits alone";
        if (rule.Awaited.Count == 0) return "commits nothing";
        return $"commits with {string.Join(" or ", rule.Awaited.Select(each => NameOf(each.Node)))}";
    }

    private string NameOf(NodeId node) => world.Configuration.NameOf(node);

    private void AddTimelineEntry(string text) => world.Report(nodeId, new Told("database", $"{Definition.Id} {text}"));
}
