using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Derives the role and phase of each copy of a database from the agents' reports. A report outlives its agent, so it
/// counts only on nodes where the instance runs.
/// </summary>
/// <remarks>
/// A procedure is an operator's restart, restore or upgrade of the database, or the undoing of an upgrade. A
/// <see cref="ServerPlace"/> is a major version with the paths of its programs and data. The record's <c>Former</c> is
/// saved from before the last upgrade, and is not null while that upgrade can be undone.
/// </remarks>
/// <param name="getInstanceState">
/// Returns the state of the instance on a member; unknown if the member has not reported.
/// </param>
/// <param name="isCurrent">
/// Whether this node's state is up to date. If not, another primary may have been elected, so no standby counts as
/// streaming.
/// </param>
internal sealed class DatabaseCopies(
    ClusterConfiguration cluster, Resource resource, DatabaseState state, NodeSet members,
    Func<NodeId, ResourceState> getInstanceState, bool isCurrent)
{
    public DatabaseSettings Settings { get; } = DatabaseSettings.FromResource(resource);

    public DatabaseState State => state;

    public string Id => resource.Id;

    /// <summary>The nodes that are configured to hold a copy.</summary>
    public NodeSet Nodes => Settings.GetAllowedNodes(cluster);

    /// <summary>The members on which the instance runs, and whose copies would therefore answer an election.</summary>
    public NodeSet RunningNodes => (members & Nodes).Where(node => getInstanceState(node) is
        ResourceState.Started or ResourceState.Promoting or ResourceState.Promoted or ResourceState.Demoting);

    public NodeSet StartingNodes => (members & Nodes).Where(node => getInstanceState(node) == ResourceState.Starting);

    public NodeSet PromotingNodes => RunningNodes.Where(node => getInstanceState(node) == ResourceState.Promoting);

    /// <summary>The nodes for which the current stage of the procedure waits.</summary>
    public NodeSet AwaitedNodes => ProcedureRules.GetAwaitedNodes(state, Nodes, members) & cluster.AllNodes;

    /// <summary>The status of the latest procedure; null if there is none.</summary>
    public ProcedureSummary? Procedure
    {
        get
        {
            if (state.Record.Procedure is not { } procedure) return null;
            return new(
                procedure.Id, procedure.Goal, procedure.Stage, AwaitedNodes.Select(cluster.NameOf),
                procedure.IsCheckOnly, procedure.Failure,
                state.Record.Restored is { } restored && restored.Procedure.Id == procedure.Id
                    ? restored.Result
                    : null);
        }
    }

    /// <summary>
    /// Where the data is, if an upgrade or its undo has ended without effect, but the resource's parameters name the
    /// version at which it aimed; otherwise null. The database has no primary until the parameters name this place.
    /// </summary>
    /// <remarks>
    /// The parameters and the record change in separate commits, so a cancellation can overtake the change of the
    /// parameters (scenario <c>a-cancelled-upgrade-takes-back-its-late-change-of-version</c>).
    /// </remarks>
    public ServerPlace? PlaceToReturnTo => state.Record switch
    {
        { Procedure.IsOpen: true } => null,
        // Only an upgrade has From, which is where the database ran before it.
        { Procedure: { Stage: DatabaseStage.Failed, From: { } original, Goal.Place: { } goal } }
            when IsConfiguredFor(goal) => original,
        // Successor is where the upgraded database ran when the undo began.
        { Former: { } beforeUpgrade } when IsConfiguredFor(beforeUpgrade.Place) => beforeUpgrade.Successor,
        _ => null,
    };

    /// <summary>
    /// Where the data is, if it is "stranded": the copies run with the parameters of a newer version, but no upgrade
    /// has produced data for that version. Otherwise null. That happens if one operator cancels an upgrade while
    /// another operator's change of the parameters is under way (scenario <c>a-late-change-of-version-is-undone</c>).
    /// </summary>
    public ServerPlace? StrandedDataPlace => state.Record switch
    {
        // An upgrade has failed, so the data is still where it was before.
        { Former: null, Procedure: { Stage: DatabaseStage.Failed, From: { } originalPlace } } =>
            PlaceIfNewerVersionRuns(originalPlace),
        // An undo has reached the stage Following, Done or Failed, and no upgrade is left to undo, so the data is at
        // the undo's destination.
        {
            Former: null,
            Procedure: { Stage: >= DatabaseStage.Following, Goal: { Task: DatabaseTask.Undo, Place: { } destination } },
        } => PlaceIfNewerVersionRuns(destination),
        _ => null,
    };

    /// <summary>The serving primary's report; null if there is none, or if this node's state may be outdated.</summary>
    private LocalCopy? PrimaryCopy
    {
        get
        {
            if (!isCurrent || state.ServingPrimary is not { Node: var node } report) return null;
            if (!members.Contains(node)) return null;
            return getInstanceState(node) is ResourceState.Promoted or ResourceState.Unknown ? report.Copy : null;
        }
    }

    /// <summary>
    /// Returns the copies of the group's database, or null if no member of the group uses Ocf's own agent.
    /// </summary>
    public static DatabaseCopies? Create(ResourceGroup group, Situation situation) =>
        group.Members.FirstOrDefault(each => each.IsDatabase) is { } resource
            ? Create(resource, situation, node => situation.Table[node, resource.Index].State)
            : null;

    public static DatabaseCopies Create(
        Resource resource, Situation situation, Func<NodeId, ResourceState> getInstanceState) =>
        new(
            situation.Configuration, resource, situation.Databases?[resource.Index] ?? DatabaseState.CreateEmpty(0),
            situation.Members, getInstanceState,
            situation is { Quorate: true, IsStale: false });

    /// <summary>
    /// Whether a database with strict replication keeps a primary and loses its last standby that may be synchronous,
    /// so that all commits wait.
    /// </summary>
    public static bool LosesLastStrictStandby(Resource resource, Situation before, ResourceTable after)
    {
        if (!resource.IsDatabase || after.In(resource.Index, ResourceState.Promoted).IsEmpty) return false;
        var settings = DatabaseSettings.FromResource(resource);
        var hadSeveralCopies = before.Table.RunningOn(resource.Index).Count > 1;
        return hadSeveralCopies && !LacksStandby(before.Table) && LacksStandby(after);

        bool LacksStandby(ResourceTable table) =>
            settings.LacksRequiredStandby(before.Configuration, FindStandbys(resource, table));
    }

    /// <summary>Returns the nodes on which the database runs and is not promoted.</summary>
    public static NodeSet FindStandbys(Resource resource, ResourceTable table) =>
        table.RunningOn(resource.Index) - table.In(resource.Index, ResourceState.Promoted);

    public DatabaseSummary Summarize() => new(
        resource.Id,
        Replication: Settings.Mode.ToString().ToLowerInvariant(),
        Copies: (RunningNodes | Nodes.Where(node => state.ReportOf(node) is not null)).Select(SummarizeCopy),
        IsBlocked: AreCommitsBlocked,
        CannotFlush: PrimaryCopy is { CannotFlush: true },
        IsUnreachable: PrimaryCopy is { IsUnreachable: true },
        Procedure: Procedure,
        IsFull: PrimaryCopy is { Room: DiskRoom.Full },
        PlaceToReturnTo: PlaceToReturnTo);

    /// <summary>Whether the primary's commits await a synchronous standby, but none of those streams.</summary>
    private bool AreCommitsBlocked => PrimaryCopy is { Rule: { IsAlone: false } rule }
        && !rule.Awaited.Any(each => GetPhase(each.Node) == CopyPhase.Streaming);

    /// <summary>Whether the copies can elect a primary without a loss only if this node's copy is among them.</summary>
    public bool NeedsCopyOn(NodeId node)
    {
        return CanElect(Nodes + node) && !CanElect(Nodes - node);

        bool CanElect(NodeSet nodes) => Succession.FindMissingNodes(state, nodes, present: nodes).IsEmpty;
    }

    /// <summary>Whether the resource's version parameter names the version of the given server location.</summary>
    public bool IsConfiguredFor(ServerPlace place) =>
        DatabaseSettings.CreateParameterLookup(resource)(ServerPlace.VersionKey) == $"{place.Version}";

    /// <summary>Builds the status of the copy on the given node.</summary>
    public CopySummary SummarizeCopy(NodeId node)
    {
        var copy = GetReportedCopy(node);
        var phase = GetPhase(node);
        var role = phase switch
        {
            CopyPhase.Running => CopyRole.Primary,
            // A server that is down or starting admits no session, although it may already stream. It gets no role,
            // because load balancers send clients to a copy according to its role.
            _ when copy.Server is ServerState.Down or ServerState.Starting => CopyRole.None,
            // A standby is synchronous if the primary's commits await it.
            CopyPhase.Streaming when state.Record.Rule.Awaited.Contains(new(node, copy.Id)) => CopyRole.SyncStandby,
            CopyPhase.Streaming or CopyPhase.Waiting => CopyRole.Standby,
            _ => CopyRole.None,
        };
        var walEnd = copy.Data == CopyData.Whole ? copy.Position : default;
        var isRunning = phase is not (CopyPhase.Offline or CopyPhase.Stopped);
        var fault = isRunning ? copy.Fault : "";
        // IsSource says that the server accepts connections, so that another copy could fetch WAL from it.
        if (fault == "" && phase == CopyPhase.Streaming && !copy.IsSource) fault = "it admits no session";
        return new CopySummary(
            cluster.NameOf(node), role, phase, walEnd.Timeline, walEnd.Lsn,
            Lag: phase == CopyPhase.Streaming ? state.GetLagBytes(node) : null,
            Percent: phase is CopyPhase.Rewinding or CopyPhase.Copying ? copy.Percent : null,
            fault, IsIncomplete: phase == CopyPhase.Empty && copy.IsIncomplete,
            Job: phase is CopyPhase.Copying or CopyPhase.Waiting ? copy.Job : CopyJob.None,
            Facts: isRunning && copy.Facts is { } facts ? facts with { Slots = state.GetMissingSlots(node) } : null);
    }

    public LocalCopy GetReportedCopy(NodeId node) => state.ReportOf(node)?.Copy ?? LocalCopy.Empty;

    /// <summary>Returns the place if a running copy has a newer version than the place; otherwise null.</summary>
    private ServerPlace? PlaceIfNewerVersionRuns(ServerPlace place) =>
        RunningNodes.Where(node => GetReportedCopy(node).Version > place.Version).IsEmpty ? null : place;

    private CopyPhase GetPhase(NodeId node) => members.Contains(node) ? GetPhaseOnMember(node) : CopyPhase.Offline;

    /// <summary>Returns the phase of the copy on a member. The phase <c>Running</c> is that of the primary.</summary>
    private CopyPhase GetPhaseOnMember(NodeId node) =>
        getInstanceState(node) switch
        {
            // The agent's report says that the server is down, but the instance still counts as promoted. That happens
            // under maintenance, where no monitor runs.
            ResourceState.Promoted when state.ReportOf(node) is { Copy.Server: ServerState.Down } => CopyPhase.Stopped,
            ResourceState.Promoted => CopyPhase.Running,
            ResourceState.Starting => CopyPhase.Starting,
            // The node has not reported the instance yet, so trust the agents' reports on who is the primary.
            ResourceState.Unknown when state.ServingPrimary?.Node == node => CopyPhase.Running,
            ResourceState.Started or ResourceState.Promoting or ResourceState.Demoting or ResourceState.Unknown =>
                GetStandbyPhase(node, GetReportedCopy(node)),
            _ => CopyPhase.Stopped,
        };

    /// <summary>
    /// Returns a standby's phase; the first matching arm wins. Either end of a stream may be the first to notice that
    /// it has broken, so a standby counts as streaming only while both it and the primary report the stream.
    /// </summary>
    private CopyPhase GetStandbyPhase(NodeId node, LocalCopy copy) => copy switch
    {
        { Job: CopyJob.Rewind } => CopyPhase.Rewinding,
        { Job: CopyJob.Copy or CopyJob.Restore or CopyJob.Upgrade } => CopyPhase.Copying,
        { Job: CopyJob.Fetch } => CopyPhase.Waiting,
        { IsIncomplete: true } => CopyPhase.Empty,
        // A foreign copy holds data that is not this database's.
        _ when state.Record.IsForeign(copy) => CopyPhase.Foreign,
        // An obstacle is the reason why the copy could not follow its last upstream server.
        { Obstacle: not FollowObstacle.None } => CopyPhase.Diverged,
        { Data: not CopyData.Whole, Server: ServerState.Down } => CopyPhase.Empty,
        { Data: not CopyData.Whole } or { Server: ServerState.Down or ServerState.Primary } => CopyPhase.Starting,
        _ when PrimaryCopy is not null && state.IsStreamingTo(node) => CopyPhase.Streaming,
        { Server: ServerState.Starting } => CopyPhase.Starting,
        _ => CopyPhase.Waiting,
    };
}
