using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Derives the role and phase of each copy of a database from the agents' reports. A report outlives its agent, so it
/// counts only on nodes where the instance runs.
/// </summary>
/// <param name="stateOn">Returns the state of the instance on a member; unknown if the member has not reported.</param>
/// <param name="isCurrent">
/// Whether this node's state is up to date. If not, another primary may have been elected, so no standby counts as
/// streaming.
/// </param>
internal sealed class DatabaseCopies(
    ClusterConfiguration cluster, Resource resource, DatabaseState state, NodeSet members,
    Func<NodeId, ResourceState> stateOn, bool isCurrent)
{
    public DatabaseSettings Settings { get; } = DatabaseSettings.FromResource(resource);

    public DatabaseState State => state;

    public string Id => resource.Id;

    /// <summary>The nodes that are configured to hold a copy.</summary>
    public NodeSet Nodes => Settings.GetAllowedNodes(cluster);

    /// <summary>The members on which the instance runs, and whose copies would therefore answer an election.</summary>
    public NodeSet RunningNodes => (members & Nodes).Where(node => stateOn(node) is
        ResourceState.Started or ResourceState.Promoting or ResourceState.Promoted or ResourceState.Demoting);

    public NodeSet StartingNodes => (members & Nodes).Where(node => stateOn(node) == ResourceState.Starting);

    public NodeSet PromotingNodes => RunningNodes.Where(node => stateOn(node) == ResourceState.Promoting);

    /// <summary>The nodes for which the current stage of the procedure waits.</summary>
    public NodeSet AwaitedNodes => ProcedureRules.GetAwaitedNodes(state, Nodes, members) & cluster.AllNodes;

    /// <summary>The status of the latest procedure; null if there is none.</summary>
    public ProcedureSummary? Procedure
    {
        get
        {
            if (state.Record.Procedure is not { } last) return null;
            return new(
                last.Id, last.Goal, last.Stage, AwaitedNodes.Select(cluster.NameOf), last.IsCheckOnly, last.Failure,
                state.Record.Restored is { } restored && restored.Procedure.Id == last.Id ? restored.Result : null);
        }
    }

    /// <summary>
    /// The location of the data if the undoing of an upgrade was cancelled after it had set the old version's
    /// parameters; otherwise null.
    /// </summary>
    public ServerPlace? UndoneInPart =>
        state.Record is { Former: { } previous, Procedure: not { IsOpen: true } } && IsConfiguredFor(previous.Place)
            ? previous.Successor
            : null;

    /// <summary>
    /// Where the data is, if copies run with the parameters of an upgrade that has ended without new data; otherwise
    /// null. The change of parameters may have been under way when another operator cancelled the upgrade (scenario
    /// <c>a-late-change-of-version-is-undone</c>).
    /// </summary>
    public ServerPlace? StrandedDataPlace => state.Record switch
    {
        { Former: null, Procedure: { Stage: DatabaseStage.Failed, From: { } from } } => PlaceIfNewerVersionRuns(from),
        { Former: null, Procedure: { Stage: >= DatabaseStage.Following, Goal: (DatabaseTask.Undo, _, { } to, _) } } =>
            PlaceIfNewerVersionRuns(to),
        _ => null,
    };

    /// <summary>The serving primary's report; null if there is none, or if this node's state may be outdated.</summary>
    private LocalCopy? PrimaryCopy
    {
        get
        {
            if (!isCurrent || state.ServingPrimary is not { Node: var node } report) return null;
            if (!members.Contains(node)) return null;
            return stateOn(node) is ResourceState.Promoted or ResourceState.Unknown ? report.Copy : null;
        }
    }

    /// <summary>
    /// Returns the copies of the group's database, or null if no member of the group uses Ocf's own agent.
    /// </summary>
    public static DatabaseCopies? Create(ResourceGroup group, Situation situation) =>
        group.Members.FirstOrDefault(each => each.IsDatabase) is { } resource
            ? Create(resource, situation, node => situation.Table[node, resource.Index].State)
            : null;

    public static DatabaseCopies Create(Resource resource, Situation situation, Func<NodeId, ResourceState> stateOn) =>
        new(
            situation.Configuration, resource, situation.Databases?[resource.Index] ?? DatabaseState.CreateEmpty(0),
            situation.Members, stateOn,
            situation is { Quorate: true, IsStale: false });

    public DatabaseSummary Summarize() => new(
        resource.Id, Settings.Mode.ToString().ToLowerInvariant(),
        (RunningNodes | Nodes.Where(node => state.ReportOf(node) is not null)).Select(SummarizeCopy),
        IsBlocked: PrimaryCopy is { Rule: { IsAlone: false } rule }
            && !rule.Awaited.Any(each => GetPhase(each.Node) == CopyPhase.Streaming),
        CannotFlush: PrimaryCopy is { CannotFlush: true }, IsUnreachable: PrimaryCopy is { IsUnreachable: true },
        Procedure: Procedure, IsFull: PrimaryCopy is { Room: DiskRoom.Full }, UndoneInPart: UndoneInPart);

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
            // Load balancers go by the role, and a standby may stream although no client gets a session.
            _ when copy.Server < ServerState.Standby => CopyRole.None,
            CopyPhase.Streaming when state.Record.Rule.Awaited.Contains(new(node, copy.Id)) => CopyRole.SyncStandby,
            CopyPhase.Streaming or CopyPhase.Waiting => CopyRole.Standby,
            _ => CopyRole.None,
        };
        var walEnd = copy.Data == CopyData.Whole ? copy.Position : default;
        var isRunning = phase is not (CopyPhase.Offline or CopyPhase.Stopped);
        var fault = isRunning ? copy.Fault : "";
        if (fault == "" && phase == CopyPhase.Streaming && !copy.IsSource) fault = "it admits no session";
        return new CopySummary(
            cluster.NameOf(node), role, phase, walEnd.Timeline, walEnd.Lsn,
            phase == CopyPhase.Streaming ? state.GetLagBytes(node) : null,
            phase is CopyPhase.Rewinding or CopyPhase.Copying ? copy.Percent : null,
            fault, IsIncomplete: phase == CopyPhase.Empty && copy.IsIncomplete,
            Job: phase is CopyPhase.Copying or CopyPhase.Waiting ? copy.Job : CopyJob.None,
            Facts: isRunning && copy.Facts is { } facts ? facts with { Slots = state.GetMissingSlots(node) } : null);
    }

    public LocalCopy GetReportedCopy(NodeId node) => state.ReportOf(node)?.Copy ?? LocalCopy.Empty;

    /// <summary>Returns the place if a running copy has a newer version than the place; otherwise null.</summary>
    private ServerPlace? PlaceIfNewerVersionRuns(ServerPlace place) =>
        RunningNodes.Where(node => GetReportedCopy(node).Version > place.Version).IsEmpty ? null : place;

    private CopyPhase GetPhase(NodeId node) => !members.Contains(node) ? CopyPhase.Offline : stateOn(node) switch
    {
        // Under maintenance no monitor notices that the server has ended.
        ResourceState.Promoted when state.ReportOf(node) is { Copy.Server: ServerState.Down } => CopyPhase.Stopped,
        ResourceState.Promoted => CopyPhase.Running,
        ResourceState.Starting => CopyPhase.Starting,
        ResourceState.Unknown when state.ServingPrimary?.Node == node => CopyPhase.Running,
        ResourceState.Started or ResourceState.Promoting or ResourceState.Demoting or ResourceState.Unknown =>
            GetStandbyPhase(node, GetReportedCopy(node)),
        _ => CopyPhase.Stopped,
    };

    /// <summary>
    /// Returns a standby's phase. Either end of a stream may be the first to notice that it has broken.
    /// </summary>
    private CopyPhase GetStandbyPhase(NodeId node, LocalCopy copy) => copy switch
    {
        { Job: CopyJob.Rewind } => CopyPhase.Rewinding,
        { Job: CopyJob.Copy or CopyJob.Restore or CopyJob.Upgrade } => CopyPhase.Copying,
        { Job: CopyJob.Fetch } => CopyPhase.Waiting,
        { IsIncomplete: true } => CopyPhase.Empty,
        _ when state.Record.IsForeign(copy) => CopyPhase.Foreign,
        { Obstacle: not FollowObstacle.None } => CopyPhase.Diverged,
        { Data: not CopyData.Whole, Server: ServerState.Down } => CopyPhase.Empty,
        { Data: not CopyData.Whole } or { Server: ServerState.Down or ServerState.Primary } => CopyPhase.Starting,
        _ when PrimaryCopy is not null && state.IsStreamingTo(node) => CopyPhase.Streaming,
        { Server: ServerState.Starting } => CopyPhase.Starting,
        _ => CopyPhase.Waiting,
    };
}
