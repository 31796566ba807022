using System.Diagnostics;
using Ocf.Client;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// The long-running process that supervises one PostgreSQL copy from its start to its stop. In each round it reads the
/// replicated state, observes the local copy, publishes a report on it, and executes the step that
/// <see cref="CopyRules"/> choose.
/// </summary>
/// <remarks>
/// A "copy" is one node's instance of the database. The replicated state holds a report from each copy, and one
/// database record, which names the primary and any restore or upgrade in progress. The resource agent's actions, such
/// as promote, do not touch the server: they set a <see cref="KeeperGoal"/>, and wait until the rounds have reached it.
/// </remarks>
internal sealed class Keeper : IDisposable
{
    /// <summary>The longest wait between two rounds.</summary>
    private static readonly TimeSpan MaxPollDelay = TimeSpan.FromMilliseconds(250);

    /// <summary>How long after a step a server that has nothing to replay is expected to accept sessions.</summary>
    private static readonly TimeSpan StartupGrace = TimeSpan.FromSeconds(1);

    private readonly AutoResetEvent _wakeUp = new(false);
    private readonly Stopwatch _sinceReport = Stopwatch.StartNew();
    private readonly Stopwatch _sinceStep = Stopwatch.StartNew();
    private readonly ServerPaths _paths;
    private readonly NodeId _self;
    private readonly string _resource;
    private readonly KeeperGoal _goal;
    private readonly ClusterLink _cluster;
    private readonly ManagedServer _server;
    private readonly ManagedCopy _copy;
    private readonly ServerMaintenance _maintenance;
    private readonly Reachability _reachability;
    private readonly ElectionStallDetector _electionStallDetector = new();

    /// <summary>The replication login that was last written to the password file; null before the first.</summary>
    private ReplicationLogin? _login;

    /// <summary>The last text passed to <see cref="LogFaultIfChanged"/>; empty if the copy had no problem.</summary>
    private string _loggedFault = "";

    /// <summary>Whether the cluster has this copy's report and its server has finished starting.</summary>
    private bool _isStartComplete;

    /// <summary>How many reload actions had arrived when this round began.</summary>
    private int _reloadCount;

    private Keeper(CopyContext context, NodeId self, ServerPaths paths, Cluster cluster)
    {
        _paths = paths;
        _self = self;
        _resource = context.Resource;
        _goal = new KeeperGoal(context, Wake);
        _cluster = new ClusterLink(cluster, _resource, Wake);
        _server = new ManagedServer(paths, self, () => _goal.Context);
        _copy = new ManagedCopy(paths, _server, self, Wake);
        _maintenance = new ServerMaintenance(paths, _server, _cluster, self, Wake);
        _reachability = new Reachability(self);
    }

    /// <summary>Runs the keeper process. Returns only if the instance has failed.</summary>
    public static int Run()
    {
        var context = CopyContext.FromEnvironment();
        if (context.Self is not { } self) return (int)AgentError.InvalidHere;
        Libc.NameThread("ocf-postgresql");
        var user = ServiceUser.SwitchTo(context.Options.User);
        var paths = ServerPaths.Find(context);
        var process = new KeeperProcess(paths);
        var cluster = new Cluster(context.NodeSocket) { Dial = user.DialAsync };
        try
        {
            Environment.CurrentDirectory = paths.AgentFolder;
            File.AppendAllText(process.LockFile, $"{Environment.ProcessId}\n");
            using var keeper = new Keeper(context, self.Id, paths, cluster);
            keeper.Loop();
        }
        catch (Exception exception) when (exception is ServerEnded || IsIoError(exception))
        {
            ServerLog.Write(exception.Message);
            // Report the copy as down. In maintenance mode no monitor notices the failure, and the last report would
            // show a running server.
            Task.WaitAny(ClusterLink.ReportDownAsync(cluster, DatabaseKeys.GetReportKey(context.Resource, self.Id)));
            if (Directory.Exists(paths.AgentFolder)) File.WriteAllText(process.FailureFile, exception.Message);
        }

        return (int)AgentError.Failed;
    }

    /// <summary>Does not dispose the wake-up event, because other threads may still set it.</summary>
    public void Dispose()
    {
        _copy.Dispose();
        _maintenance.Dispose();
        _server.Dispose();
    }

    private static bool IsIoError(Exception exception) => exception is IOException or UnauthorizedAccessException;

    private void Wake() => _wakeUp.Set();

    /// <summary>Runs rounds forever. An I/O error is retried, until no round has succeeded for too long.</summary>
    private void Loop()
    {
        _cluster.StartWatching();
        _goal.Listen();
        var sinceSuccessfulRound = Stopwatch.StartNew();
        while (true)
        {
            try
            {
                var pause = RunRound();
                sinceSuccessfulRound.Restart();
                _wakeUp.WaitOne(pause);
            }
            catch (Exception exception)
                when (IsIoError(exception) && sinceSuccessfulRound.Elapsed < ManagedServer.Timeout)
            {
                // An administrator may have ended the session. If the server has ended, the next round finds that.
                LogFaultIfChanged(exception.Message);
                Thread.Sleep(MaxPollDelay);
            }
        }
    }

    /// <returns>How long to wait before the next round, unless woken earlier.</returns>
    private TimeSpan RunRound()
    {
        // Exit if the home folder, which is the working directory, was removed or replaced. No action could reach this
        // keeper's socket any more, and the next start would run a second keeper.
        if (Libc.GetIdentity(".") != Libc.GetIdentity(_paths.AgentFolder))
            throw new ServerEnded($"{_paths.AgentFolder} was removed");
        SaveLoginIfChanged();

        // The replicated state counts as unknown until the login is known, without which no copy can reach another.
        var state = _login is null ? null : _cluster.State;
        var members = _cluster.Membership.Members;
        if (state is not null) ApplyClusterState(state);

        // A reload action of the agent makes the periodic maintenance run in this round.
        var previousReloads = _reloadCount;
        _reloadCount = _goal.Reloads;
        if (_reloadCount != previousReloads) _maintenance.IsRunRequested = true;

        var (local, details) = Observe();
        var context = _goal.Context;
        // The attempt is the id of the promotion that the agent has requested, or zero if it has requested none.
        var (attempt, attemptAge) = _goal.BeginRound(local.Server, _isStartComplete);
        var copyNodes = context.GetNodesMatching(_ => true);
        var memberNodes = context.GetNodesMatching(name => members.Any(each => each.Name == name));
        var input = new CopyInput(
            context.Settings, _self, copyNodes, memberNodes, state, local, details, attempt, attemptAge)
        {
            NeverSyncNodes = context.GetNodesMatching(context.Settings.IsNeverSync),
            PromotionTimeout = _goal.PromotionTimeout,
            WallClockMicroseconds = (DateTime.UtcNow - DateTime.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond,
        };

        var isPublished = Publish(input);
        var step = CopyRules.Decide(_electionStallDetector.Observe(input));
        // A waiting reload action ends once the cluster has a report that was made after it.
        if (isPublished) _goal.PublishedReloads = _reloadCount;
        // The log may be on a disk that hangs. So write to it only once the cluster has the report, or cannot be
        // reached.
        if (isPublished || state is null) LogFaultIfChanged(local.Fault);

        // Decide whether the agent's start action may end. A server with no WAL to replay either accepts sessions
        // within moments, or only once it streams or is promoted. So it counts as starting only for the grace period.
        var isStarting =
            local.Server == ServerState.Starting && (local.IsReplaying || _sinceStep.Elapsed < StartupGrace);
        var hasFinishedStarting = !isStarting && step is not CopyStep.Start;
        if (!_isStartComplete && isPublished && hasFinishedStarting)
        {
            _isStartComplete = true;
            Wake();
        }

        if (TryExecute(step, input))
        {
            _sinceStep.Restart();
            return TimeSpan.Zero;
        }

        return GetPollDelay(isUrgent: isStarting || step is CopyStep.Wait { IsUrgent: true });
    }

    private void SaveLoginIfChanged()
    {
        if (_cluster.Login is { } login && login != _login)
        {
            login.WriteFile(_paths);
            _login = login;
        }
    }

    /// <summary>
    /// Returns a fraction of the time since the last step. The keeper thus polls quickly right after a step, when most
    /// waits end, and backs off so that a long replay is not queried constantly.
    /// </summary>
    private TimeSpan GetPollDelay(bool isUrgent)
    {
        const int minMilliseconds = 5;

        // Wait a twentieth of that time if the wait is urgent, and otherwise a quarter.
        var divisor = isUrgent ? 20 : 4;
        var milliseconds = _sinceStep.ElapsedMilliseconds / divisor;
        return TimeSpan.FromMilliseconds(Math.Clamp(milliseconds, minMilliseconds, MaxPollDelay.TotalMilliseconds));
    }

    /// <summary>Applies the parts of the replicated state that need no decision by the rules.</summary>
    private void ApplyClusterState(DatabaseState state)
    {
        var record = state.Record;
        _copy.Procedures.SyncWithRecord(record);
        // Archiving is suspended while the archive may belong to another database, provided that this can be checked.
        _server.HoldsArchiving = record.HoldsArchiving && ArchiveOwnership.CanCheck(_goal.Context.Options);
        // With logical replication slots that survive a failover, the primary must not send a consumer any WAL that its
        // possible successors lack. The primary's report says whether there are such slots. If it does not say, any
        // copy's report counts.
        var hasFailoverSlots = state.ServingPrimary?.Copy.Facts?.HasFailoverSlots
            ?? state.Reports.Any(each => each.Copy.Facts is { HasFailoverSlots: true });
        _server.Successors = hasFailoverSlots ? FindSuccessors(record) : null;
    }

    /// <summary>Returns the standbys that could take over from this node; none unless it is the primary.</summary>
    private NodeSet FindSuccessors(DatabaseRecord record)
    {
        // Awaited are the synchronous standbys, and Near the asynchronous ones that are within max_lag.
        var standbys = record.Rule.Awaited.Concat(record.Near);
        var candidates = standbys.Aggregate(NodeSet.Empty, (nodes, each) => nodes + each.Node);
        var isPrimary = record.Primary?.Node == _self;
        if (!isPrimary) return NodeSet.Empty;
        return candidates.Where(node => !IsNeverSync(node));

        bool IsNeverSync(NodeId node) =>
            _goal.Context.GetNodesMatching(_goal.Context.Settings.IsNeverSync).Contains(node);
    }

    /// <summary>Observes the local copy, runs the maintenance that is due, and adds its findings to the copy.</summary>
    private (LocalCopy, CopyDetails) Observe()
    {
        var (local, details) = _copy.Observe();
        // Skip periodic maintenance while a primary's disk is stalled, because it would block this loop too.
        var isPrimaryStalled = local.Server == ServerState.Primary && details.StallDuration >= MaxPollDelay;
        if (!isPrimaryStalled)
            _maintenance.RunIfDue(local, _goal.Context, _login);
        local = _reachability.AddTo(local, _goal.Context);
        if (_maintenance.Facts is { } facts) _copy.MayLowerLimits = facts.LowersLimits;
        var fault = MessageText.Fit(ServerWarnings.Join(local.Fault, _maintenance.Fault), LocalCopy.MaxFault);
        return (
            local with { Fault = fault, Facts = _maintenance.Facts, Room = _maintenance.Room,
                Level = ProtocolLevel.Newest },
            details with { OwnsArchive = _maintenance.OwnsArchive });
    }

    /// <summary>Writes this copy's report to the replicated state if it has changed.</summary>
    /// <returns>Whether the replicated state already has an up-to-date report.</returns>
    private bool Publish(CopyInput input)
    {
        if (CopyRules.BuildReport(input) is not { } report) return false;
        if (!report.NeedsPublishing(input.State?.ReportOf(_self), _sinceReport.Elapsed)) return true;
        if (_cluster.TryWrite(DatabaseKeys.GetReportKey(_resource, _self), report.ToText())) _sinceReport.Restart();
        return false;
    }

    /// <summary>Executes the step if it can be executed now.</summary>
    /// <returns>
    /// True if the next round should follow at once. False if the keeper should wait: the step only began something
    /// whose result comes later, or it must be postponed, or there is nothing to do.
    /// </returns>
    private bool TryExecute(CopyStep step, CopyInput input)
    {
        switch (step)
        {
            // Write the database record, on condition that it has not changed since it was read.
            case CopyStep.Commit(var record):
                _cluster.TryWrite(DatabaseKeys.GetRecordKey(_resource), record.ToText(), input.State?.Revision ?? 0);
                return false;
            // Check the server that this standby follows.
            case CopyStep.Check when input.Local.Upstream is { } node:
                _copy.StartUpstreamCheck(GetServerOnNode(node, input), input.Local.Position);
                return false;
            // An attached standby that waits keeps its connection string current, as the parameters may have changed.
            case CopyStep.Wait when input is { Details.IsAttached: true, Local.Upstream: { } node }
                && input.Nodes.Contains(node):
                _copy.Reattach(GetServerOnNode(node, input));
                return false;
            case CopyStep.Wait:
            // Postpone a start while the stopped server still archives, and a job while a failed one is backing off.
            case CopyStep.Start or CopyStep.Resume or CopyStep.Replace when _server.IsArchiving:
            case CopyStep.Rewind or CopyStep.Copy or CopyStep.Fetch when _copy.IsBackingOff:
                return false;
            default:
                ServerLog.Write(step, _goal.Context);
                Execute(step, input);
                return true;
        }
    }

    private void Execute(CopyStep step, CopyInput input)
    {
        var record = input.State?.Record ?? DatabaseRecord.None;
        try
        {
            switch (step)
            {
                case CopyStep.Create: _copy.Create(); break;
                case CopyStep.Start: _copy.Start(record.Procedure?.Round ?? 0); break;
                case CopyStep.Stop: _copy.Stop(_goal.Context.CleanStopTimeout); break;
                case CopyStep.Kill: _copy.Kill(); break;
                case CopyStep.Renew: _copy.RenewId(); break;
                case CopyStep.Follow(var node): _copy.Follow(node); break;
                case CopyStep.Attach when input.Local.Upstream is { } node: _copy.Attach(GetUpstreamServer(node));
                    break;
                case CopyStep.Reject reject: _copy.Reject(reject, input.Local.Position); break;
                case CopyStep.Detach: _copy.Detach(); break;
                case CopyStep.Rewind(var node): _copy.StartRebuild(CopyJob.Rewind, node, GetUpstreamServer(node));
                    break;
                case CopyStep.Copy(var node, var isFromBackup):
                    _copy.StartRebuild(CopyJob.Copy, node, GetUpstreamServer(node), isFromBackup, record.Former?.Place);
                    break;
                case CopyStep.Fetch(var node): _copy.StartFetch(GetUpstreamServer(node), input.Local.Position); break;
                case CopyStep.Examine(var procedure):
                    _copy.Procedures
                        .StartCheck(CreateProcedureFacts(procedure), input.Local.Server == ServerState.Primary);
                    break;
                case CopyStep.Replace(var procedure) { PrimaryEnd: var primaryEnd }:
                    _copy.StartReplacement(CreateProcedureFacts(procedure) with { PrimaryEnd = primaryEnd });
                    break;
                case CopyStep.Adopt or CopyStep.PutBack: _copy.EndReplacement(step is CopyStep.Adopt); break;
                case CopyStep.Apply(var rule): _copy.Apply(rule); break;
                case CopyStep.Decline: _goal.FailAttempt(input.Attempt); break;
                case CopyStep.Promote(var timeline, var rule):
                    _copy.Promote(input.Local.Position, timeline, rule);
                    OnPromoted();
                    break;
                case CopyStep.Resume(var rule):
                    _copy.Resume(rule);
                    OnPromoted();
                    break;
                case CopyStep.Resign(var reason):
                    _copy.Kill();
                    throw new ServerEnded(reason == ResignReason.Replaced
                        ? "the cluster's record no longer names this primary"
                        : input.Local.Fault);
                default: throw new UnreachableException($"{step}");
            }
        }
        catch (Exception exception) when (IsIoError(exception))
        {
            // The state after a half-done step is unknown, so fail and let the manager stop the instance.
            throw new ServerEnded(exception.Message);
        }

        UpstreamServer GetUpstreamServer(NodeId node) => GetServerOnNode(node, input);

        ProcedureFacts CreateProcedureFacts(DatabaseProcedure procedure) => new(
            record, procedure, KnownWal.ForRestore(input.State ?? DatabaseState.CreateEmpty(0), procedure, input.Nodes),
            ArchivedRange.Parse(_cluster.Archived));
    }

    private void OnPromoted()
    {
        _maintenance.AdmitStandbys(_goal.Context, _login);
        _goal.OnPromoted();
    }

    /// <summary>Returns the server on that node, with the system identifier that it is expected to have.</summary>
    private UpstreamServer GetServerOnNode(NodeId node, CopyInput input)
    {
        var copyNode = Array.Find(_goal.Context.Nodes, each => each.Id == node)
            ?? throw new IOException("the node of the primary is not among the 'nodes' of this database");
        var connection = ReplicationLogin.BuildConnectionString(copyNode, _goal.Context.Options, _paths);
        // A complete copy of the cluster's database expects its own identifier. Any other copy is about to be replaced,
        // and expects the identifier in the database record, or zero if the record is unknown.
        var isOtherDatabase = input.State?.Record.IsForeign(input.Local) ?? false;
        var hasOwnData = input.Local.Data == CopyData.Whole && !isOtherDatabase;
        var systemIdentifier = hasOwnData ? input.Local.System : input.State?.Record.System ?? 0;
        return new UpstreamServer(connection, systemIdentifier);
    }

    private void LogFaultIfChanged(string fault)
    {
        if (fault != "" && fault != _loggedFault) ServerLog.Write(fault);
        _loggedFault = fault;
    }
}
