using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates the keeper process that manages one copy of a database while its instance runs. Like the real keeper, it
/// leaves all decisions to <see cref="CopyRules"/>. A step takes effect some time after it was decided.
/// </summary>
internal sealed class SimKeeper(World world, SimReplication all, NodeId id, int resource, RandomSource random)
    : IWorldPart
{
    private const int PollMs = 250, UrgentPollMs = 20, RetryMs = 1000, CalmMs = 15_000, StartMs = 5000;

    private static readonly TimeSpan ArchiveCheckTime = TimeSpan.FromSeconds(1);

    private readonly ElectionProgress _election = new();
    private KeeperLink? _link;
    private CopyStep? _step;
    private DatabaseRecord _decidedBy = DatabaseRecord.None;
    private Action<int>? _onPromoted;
    private Instant _since;
    private Instant _publishedAt;

    // The id of the promotion that the agent has requested; zero if there is none.
    private ulong _attempt;
    private ulong _revision;
    private int _kills;
    private long _turn;
    private long _startEndsAtMs;
    private bool _isCommitting;
    private bool _isForced;
    private ulong _round;

    public SimNode Node => world.Nodes[id.Index];

    /// <summary>Null while the instance does not run.</summary>
    public DatabaseSettings? Settings { get; private set; }

    public NodeSet Members => world.Truth.Beliefs.ViewOf(id)?.Nodes ?? NodeSet.Of(id);

    /// <summary>
    /// Whether the start action must keep waiting. It ends once the cluster has a current report of the copy, or after
    /// a time limit if the server replays WAL for long.
    /// </summary>
    public bool HoldsStart => Settings is not null && all.NowMs < _startEndsAtMs;

    public bool IsServing => Settings is not null && Server.IsPrimary;

    public DatabaseProcedure? Procedure => _link?.State?.Record.Procedure;

    private SimServer Server => all.Servers[id.Index];

    /// <summary>MODEL: a primary never finds another database in the archive, but the check takes some time.</summary>
    private bool HasCheckedArchive => Server.IsPrimary && Node.Now - _since > ArchiveCheckTime;

    private Resource Definition => world.Configuration.Resources[resource];

    public bool IsEligible(NodeSet running) => Settings is { } settings && _link?.State is { } state
        && Succession.ScoreOf(state, settings.NodesIn(Node.Program.File), running & Members, id) >= 0;

    public void Begin()
    {
        all.Refresh();
        Settings = DatabaseSettings.Of(Definition);
        _startEndsAtMs = all.NowMs + StartMs;
        _kills = 0;
        Sleep(1);
    }

    public void End(bool isClean)
    {
        if (Settings is null) return;
        all.Refresh();
        _attempt = 0;
        if (_step is CopyStep.Promote or CopyStep.Resume && random.CoinFlip()) Promote(_step);
        StopServer(isClean);
        Server.Worker.Forget();
        if (isClean && _link?.State?.ReportOf(id) is { } last) _link.TryPublish(last.AfterStop());
        _link?.Close();
        Settings = null;
        _link = null;
        _step = null;
        Answer(AgentVerdict.NotRunning);
    }

    /// <param name="then">Gets the exit code of the action.</param>
    public void BeginPromotion(Action<int> then)
    {
        _onPromoted = then;
        if (Settings is null) Answer(AgentVerdict.NotRunning);
        else if (Server.IsPrimary) Answer(AgentVerdict.Success);
        else
        {
            _attempt = all.NextId();
            _since = Node.Now;
        }
        Wake();
    }

    /// <summary>Abandons a promotion whose agent action has been killed.</summary>
    public void AbandonPromotion()
    {
        if (_onPromoted is not null)
        {
            _attempt = 0;
            _onPromoted = null;
        }
    }

    public void Demote()
    {
        if (!Server.IsPrimary) return;
        _attempt = 0;
        _step = null;
        StopServer(isClean: true);
        Wake();
    }

    /// <summary>
    /// Drops the pending step, so that it is decided again. MODEL: no data goes missing between a decision and its
    /// step.
    /// </summary>
    public void Reconsider() => _step = null;

    public void Happen(in Occurrence occurrence)
    {
        if (occurrence.Number != _turn || Settings is null) return;
        all.Refresh();
        if (_step is { } step)
        {
            _step = null;
            if (!TryFinish(step))
            {
                Sleep(RetryMs);
                return;
            }

            all.Refresh();
        }

        if (Settings is { } settings) Decide(settings);
    }

    private void Decide(DatabaseSettings settings)
    {
        if (_link is not { HasEnded: false } && Node.IsRunning)
        {
            _link = new KeeperLink(Node, Definition.Id, Wake);
            _link.Open();
        }
        var input = Observe(settings);
        if (input.Local.IsStreaming || Server.IsPrimary) _kills = 0;
        Server.HoldsArchiving = input.State?.Record.HoldsArchiving ?? Server.HoldsArchiving;
        // A commit is over once the record has a new revision.
        _isCommitting &= input.State is null || input.State.Revision == _revision;
        Publish(input);
        if (Procedure is { } procedure)
        {
            var mustStopPrimary =
                Server.IsPrimary && procedure.Stage is DatabaseStage.Switching or DatabaseStage.Stopping;
            if (procedure.Round != _round || mustStopPrimary) all.OnSeen(procedure);
        }
        _round = Procedure?.Round ?? 0;
        var step = world.Options.CopyRules(_election.AddTo(input));
        if (step is CopyStep.Commit { Record: var next } && input.State is { } known) Commit(known, next);
        if (step is CopyStep.Wait && input.State is not null && !_isCommitting && Server.IsWriting) Vouch(settings);
        _step = step is CopyStep.Wait or CopyStep.Commit ? null : step;
        _decidedBy = input.State?.Record ?? _decidedBy;
        Sleep(step switch
        {
            CopyStep.Wait wait when wait.IsUrgent || Server.IsAboutToChange => UrgentPollMs,
            CopyStep.Wait or CopyStep.Commit => PollMs,
            CopyStep.Create => random.Between(300, 1000),
            CopyStep.Promote or CopyStep.Resume =>
                random.Draw(world.Options.Agents.Of(Definition.Agent).Of(AgentAction.Promote))
                / TimeSpan.TicksPerMillisecond,
            _ => random.Between(1, 20),
        });
    }

    private CopyInput Observe(DatabaseSettings settings) => new(
        settings, id, settings.NodesIn(Node.Program.File), Members, _link?.State, Server.Observe(),
        Server.Details with { Kills = _kills, OwnsArchive = HasCheckedArchive }, _attempt, Node.Now - _since)
    {
        PromotionTimeout = Definition.StartTimeout, Date = world.Simulation.Now / TimeSpan.TicksPerMicrosecond,
        NeverSync = Node.Program.File.AllNodes.Where(node => settings.IsNeverSync(Node.Program.File.NameOf(node))),
    };

    /// <summary>
    /// Publishes the copy's report if it has changed. MODEL: mere progress is published only shortly after faults;
    /// otherwise no run would ever settle.
    /// </summary>
    private void Publish(CopyInput input)
    {
        var isCalm = world.Simulation.Now - world.Truth.LastFaultAt > CalmMs * TimeSpan.TicksPerMillisecond;
        if (CopyRules.Report(input) is not { } report) return;
        var isNew = report.DiffersFrom(input.State?.ReportOf(id), isCalm ? TimeSpan.Zero : Node.Now - _publishedAt);
        if (isNew && _link?.TryPublish(report) == true) _publishedAt = Node.Now;
        if (!isNew && report.Copy.Server != ServerState.Starting) _startEndsAtMs = 0;
    }

    private void Commit(DatabaseState known, DatabaseRecord next)
    {
        if (_link?.TryCommit(next, known.Revision) != true) return;
        _isCommitting = true;
        _revision = known.Revision;
        if (next.Procedure?.Stage != known.Record.Procedure?.Stage) all.OnAdvancing();
        _isForced = known.Record.Forced == id;
    }

    /// <summary>
    /// Marks asynchronous writes beyond the lag limit as safe. A primary that leaves the record unchanged thereby
    /// asserts that each near standby is within that limit.
    /// </summary>
    private void Vouch(DatabaseSettings settings)
    {
        if (settings.Mode == ReplicationMode.Async && Server is { IsPrimary: true, Wal: { } wal })
            all.Writes.Add(wal, wal.End - (long)(settings.MaxLagBytes / SimWal.BytesPerWrite));
    }

    /// <summary>Carries out a step. Returns false if a rewind or a copy cannot begin now.</summary>
    private bool TryFinish(CopyStep step)
    {
        switch (step)
        {
            case CopyStep.Create:
                CreateDatabase();
                break;
            case CopyStep.Start:
                Server.Start(_round);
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
                return TryBegin(CopyJob.Rewind, rewind.Node);
            case CopyStep.Copy copy:
                return TryBegin(CopyJob.Copy, copy.Node, copy.IsFromBackup);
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
                Report($"follows {NameOf(follow.Node)}");
                break;
            case CopyStep.Check:
                Server.Link.BeginCheck();
                break;
            case CopyStep.Attach:
                Server.Link.Attach();
                break;
            case CopyStep.Reject reject:
                Server.Reject(reject.Obstacle);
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
                Server.Examine(procedure);
                break;
            case CopyStep.Replace(var procedure):
                Server.SetAside(_decidedBy, procedure);
                Report($"begins its {procedure.Goal.Word}");
                break;
            case CopyStep.Adopt:
                Server.Adopt();
                Report("takes the new data");
                break;
            case CopyStep.PutBack:
                Server.PutBack();
                Report("gets its former data back");
                break;
        }
    }

    private void CreateDatabase()
    {
        Server.Create();
        Report("is created");
    }

    private void KillServer()
    {
        StopServer(isClean: false);
        _kills++;
        Report("is killed");
    }

    private void RenewRolledBackCopy()
    {
        Server.Renew();
        Report("is found rolled back");
    }

    private void FetchArchivedWal()
    {
        Server.BeginFetch();
        Report("fetches WAL from the archive");
    }

    private void ApplySyncRule(SyncRule rule)
    {
        Server.Apply(rule);
        Report(Describe(rule));
    }

    private void DeclinePromotion()
    {
        _attempt = 0;
        Report("declines the promotion");
        Answer(DatabaseSettings.Declined);
    }

    private void ResignAsPrimary(Resignation reason)
    {
        Report(reason == Resignation.Replaced ? "is no longer the elected primary" : $"resigns: {reason}");
        Node.Agents.Die(resource);
    }

    /// <summary>
    /// Promotes or resumes the server. If the promotion was abandoned meanwhile, the new timeline remains but the
    /// server stops.
    /// </summary>
    private void Promote(CopyStep step)
    {
        if (step is CopyStep.Promote(var timeline, var rule))
        {
            all.Writes.OnPromoted(id, Server.Promote(timeline, rule), _isForced);
            Report($"begins timeline {timeline}, and {Describe(rule)}");
        }
        else if (step is CopyStep.Resume resume)
        {
            all.Writes.OnPromoted(id, Server.Resume(resume.Rule), isForced: false);
            Report($"resumes its timeline, and {Describe(resume.Rule)}");
        }

        _since = Node.Now;
        if (_attempt == 0)
        {
            Server.Stop(isClean: false);
            return;
        }

        world.Truth.Promoted(resource, id);
        Answer(AgentVerdict.Success);
    }

    private void StopServer(bool isClean)
    {
        all.Refresh();
        Server.Stop(isClean);
        all.Refresh();
    }

    private bool TryBegin(CopyJob job, NodeId from, bool isFromBackup = false)
    {
        if (!Server.TryBegin(job, from, isFromBackup)) return false;
        var source = isFromBackup ? "a backup" : NameOf(from);
        Report($"is {(job == CopyJob.Rewind ? "rewound" : "copied")} from {source}");
        return true;
    }

    private void Answer(int exitCode)
    {
        var then = _onPromoted;
        _onPromoted = null;
        then?.Invoke(exitCode);
    }

    private void Wake()
    {
        if (_step is null) Sleep(0);
    }

    /// <summary>Sets the keeper's timer, which makes the previous one stale.</summary>
    private void Sleep(long ms)
    {
        _turn++;
        world.Simulation.Schedule(ms * TimeSpan.TicksPerMillisecond, new Occurrence(this, Code: 0, Number: _turn));
    }

    private string Describe(SyncRule rule)
    {
        if (rule.IsAlone) return "commits alone";
        if (rule.Awaited.Count == 0) return "commits nothing";
        return $"commits with {string.Join(" or ", rule.Awaited.Select(each => NameOf(each.Node)))}";
    }

    private string NameOf(NodeId node) => world.Configuration.NameOf(node);

    private void Report(string what) => world.Report(id, new Told("database", $"{Definition.Id} {what}"));
}
