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
    public DatabaseSettings Settings { get; } = DatabaseSettings.Of(resource);

    public DatabaseState State => state;

    public string Id => resource.Id;

    /// <summary>The nodes that are configured to hold a copy.</summary>
    public NodeSet Nodes => Settings.NodesIn(cluster);

    /// <summary>The members on which the instance runs, and whose copies would therefore answer an election.</summary>
    public NodeSet Present => (members & Nodes).Where(node => stateOn(node) is
        ResourceState.Started or ResourceState.Promoting or ResourceState.Promoted or ResourceState.Demoting);

    public NodeSet Starting => (members & Nodes).Where(node => stateOn(node) == ResourceState.Starting);

    public NodeSet Promoting => Present.Where(node => stateOn(node) == ResourceState.Promoting);

    /// <summary>The nodes for which the current stage of the procedure waits.</summary>
    public NodeSet Awaited => ProcedureRules.Awaited(state, Nodes, members) & cluster.AllNodes;

    /// <summary>The status of the latest procedure; null if there is none.</summary>
    public ProcedureSummary? Procedure
    {
        get
        {
            if (state.Record.Procedure is not { } last) return null;
            return new(
                last.Id, last.Goal, last.Stage, Awaited.Select(cluster.NameOf), last.IsCheckOnly, last.Failure,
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
    public ServerPlace? Stranded => state.Record switch
    {
        { Former: null, Procedure: { Stage: DatabaseStage.Failed, From: { } from } } => IfLeft(from),
        { Former: null, Procedure: { Stage: >= DatabaseStage.Following, Goal: (DatabaseTask.Undo, _, { } to, _) } } =>
            IfLeft(to),
        _ => null,
    };

    /// <summary>The serving primary's report; null if there is none, or if this node's state may be outdated.</summary>
    private LocalCopy? Primary
    {
        get
        {
            if (!isCurrent || state.Serving is not { Node: var node } report) return null;
            if (!members.Contains(node)) return null;
            return stateOn(node) is ResourceState.Promoted or ResourceState.Unknown ? report.Copy : null;
        }
    }

    /// <summary>
    /// Returns the copies of the group's database, or null if no member of the group uses Ocf's own agent.
    /// </summary>
    public static DatabaseCopies? Of(ResourceGroup group, Situation now) =>
        group.Members.FirstOrDefault(each => each.IsDatabase) is { } resource
            ? Of(resource, now, node => now.Table[node, resource.Index].State)
            : null;

    public static DatabaseCopies Of(Resource resource, Situation now, Func<NodeId, ResourceState> stateOn) => new(
        now.Configuration, resource, now.Databases?[resource.Index] ?? DatabaseState.In(0), now.Members, stateOn,
        now is { Quorate: true, IsStale: false });

    public DatabaseSummary Summarize() => new(
        resource.Id, Settings.Mode.ToString().ToLowerInvariant(),
        (Present | Nodes.Where(node => state.ReportOf(node) is not null)).Select(On),
        IsBlocked: Primary is { Rule: { IsAlone: false } rule }
            && !rule.Awaited.Any(each => PhaseOf(each.Node) == CopyPhase.Streaming),
        CannotFlush: Primary is { CannotFlush: true }, IsUnreachable: Primary is { IsUnreachable: true },
        Procedure: Procedure, IsFull: Primary is { Room: DiskRoom.Full }, UndoneInPart: UndoneInPart);

    /// <summary>Whether the resource's version parameter names the version of the given server location.</summary>
    public bool IsConfiguredFor(ServerPlace place) =>
        DatabaseSettings.ParametersOf(resource)(ServerPlace.VersionKey) == $"{place.Version}";

    /// <summary>Builds the status of the copy on the given node.</summary>
    public CopySummary On(NodeId node)
    {
        var copy = CopyOn(node);
        var phase = PhaseOf(node);
        var role = phase switch
        {
            CopyPhase.Running => CopyRole.Primary,
            // Load balancers go by the role, and a standby may stream although no client gets a session.
            _ when copy.Server < ServerState.Standby => CopyRole.None,
            CopyPhase.Streaming when state.Record.Rule.Awaited.Contains(new(node, copy.Id)) => CopyRole.SyncStandby,
            CopyPhase.Streaming or CopyPhase.Waiting => CopyRole.Standby,
            _ => CopyRole.None,
        };
        var end = copy.Data == CopyData.Whole ? copy.Position : default;
        var runs = phase is not (CopyPhase.Offline or CopyPhase.Stopped);
        var fault = runs ? copy.Fault : "";
        if (fault == "" && phase == CopyPhase.Streaming && !copy.IsSource) fault = "it admits no session";
        return new CopySummary(
            cluster.NameOf(node), role, phase, end.Timeline, end.Lsn,
            phase == CopyPhase.Streaming ? state.LagOf(node) : null,
            phase is CopyPhase.Rewinding or CopyPhase.Copying ? copy.Percent : null,
            fault, IsIncomplete: phase == CopyPhase.Empty && copy.IsIncomplete,
            Job: phase is CopyPhase.Copying or CopyPhase.Waiting ? copy.Job : CopyJob.None,
            Facts: runs && copy.Facts is { } facts ? facts with { Slots = state.SlotsLackingOn(node) } : null);
    }

    public LocalCopy CopyOn(NodeId node) => state.ReportOf(node)?.Copy ?? LocalCopy.Empty;

    /// <summary>Returns the place if a running copy has a newer version than the place; otherwise null.</summary>
    private ServerPlace? IfLeft(ServerPlace place) =>
        Present.Where(node => CopyOn(node).Version > place.Version).IsEmpty ? null : place;

    private CopyPhase PhaseOf(NodeId node) => !members.Contains(node) ? CopyPhase.Offline : stateOn(node) switch
    {
        // Under maintenance no monitor notices that the server has ended.
        ResourceState.Promoted when state.ReportOf(node) is { Copy.Server: ServerState.Down } => CopyPhase.Stopped,
        ResourceState.Promoted => CopyPhase.Running,
        ResourceState.Starting => CopyPhase.Starting,
        ResourceState.Unknown when state.Serving?.Node == node => CopyPhase.Running,
        ResourceState.Started or ResourceState.Promoting or ResourceState.Demoting or ResourceState.Unknown =>
            PhaseOfStandby(node, CopyOn(node)),
        _ => CopyPhase.Stopped,
    };

    /// <summary>
    /// Returns a standby's phase. Either end of a stream may be the first to notice that it has broken.
    /// </summary>
    private CopyPhase PhaseOfStandby(NodeId node, LocalCopy copy) => copy switch
    {
        { Job: CopyJob.Rewind } => CopyPhase.Rewinding,
        { Job: CopyJob.Copy or CopyJob.Restore or CopyJob.Upgrade } => CopyPhase.Copying,
        { Job: CopyJob.Fetch } => CopyPhase.Waiting,
        { IsIncomplete: true } => CopyPhase.Empty,
        _ when state.Record.IsForeign(copy) => CopyPhase.Foreign,
        { Obstacle: not FollowObstacle.None } => CopyPhase.Diverged,
        { Data: not CopyData.Whole, Server: ServerState.Down } => CopyPhase.Empty,
        { Data: not CopyData.Whole } or { Server: ServerState.Down or ServerState.Primary } => CopyPhase.Starting,
        _ when Primary is not null && state.Streams(node) => CopyPhase.Streaming,
        { Server: ServerState.Starting } => CopyPhase.Starting,
        _ => CopyPhase.Waiting,
    };
}
