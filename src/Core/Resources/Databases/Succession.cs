using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides whether a set of database copies is enough to elect a primary without losing writes, and computes promotion
/// scores (paper 4.4.5). The manager applies this to the running instances, as advice. A candidate applies it to the
/// copies that have answered its election, as the proof that it may win.
/// </summary>
internal static class Succession
{
    /// <summary>The promotion score of an instance that has the role, or is taking it.</summary>
    public const int PrimaryScore = 1000;

    // The promotion scores of standbys, from the best candidate to the worst. Succession.GetPromotionScore shows when
    // each applies.
    private const int ForcedScore = 500;
    private const int DesignatedScore = 200;
    private const int CompleteScore = 100;
    private const int HolderScore = 50;
    private const int StandbyScore = 10;
    private const int MissingSlotsScore = 5;
    private const int FetchingScore = 3;
    private const int ReplayingScore = 2;
    private const int LastResortScore = 1;

    /// <summary>
    /// Returns the nodes whose copies an election must wait for, or none if the present copies together have every
    /// acknowledged write. The last primary suffices, or all holders, or one asynchronous standby within the allowed
    /// lag. Without a record any node may have the newest data.
    /// </summary>
    public static NodeSet FindMissingNodes(DatabaseState state, NodeSet nodes, NodeSet present)
    {
        var record = state.Record;
        if (record.Primary is not { } primary)
            return nodes - present.Where(node => state.ReportOf(node) is not { Copy.IsIncomplete: true });
        if (IsPresent(primary)) return NodeSet.Empty;
        var areHoldersPresent = record.Holders.Count > 0 && record.Holders.All(IsPresent);
        if (areHoldersPresent || record.Near.Any(IsPresent)) return NodeSet.Empty;
        return record.Holders.Concat(record.Near).Where(each => !IsPresent(each))
            .Aggregate(NodeSet.Of(primary.Node), (missing, each) => missing + each.Node);

        bool IsPresent(CopyName copy) => present.Contains(copy.Node) && state.HasCopy(copy);
    }

    /// <summary>
    /// Whether only an operator can choose the primary: there are several databases to adopt, or a copy has a timeline
    /// that the record has not assigned, as after a manual promotion.
    /// </summary>
    public static bool IsAmbiguous(DatabaseState state, NodeSet present) => state.Record.Primary is null
        ? GetValidCopies(state, present).Select(each => each.System).Distinct().Count() > 1
        : GetValidCopies(state, present).Any(each => each.Position.Timeline > state.Record.Timeline);

    /// <summary>
    /// Returns the present nodes whose WAL the given node has or can fetch. A copy that is ahead and accepts no
    /// sessions cannot send its WAL. It counts as absent, so it must be promoted itself if the proof needs it.
    /// </summary>
    public static NodeSet FindNodesWithinReach(DatabaseState state, NodeSet present, NodeId node)
    {
        if (state.ReportOf(node) is not { Copy: { IsFinal: true } ownCopy }) return present;
        var furthestReachable =
            GetValidCopies(state, present).Where(each => each.IsSource).Append(ownCopy).Max(each => each.Position.Rank);
        return present.Where(each => state.ReportOf(each) is not { Copy: { IsFinal: true } copy }
            || copy.Position.Rank.CompareTo(furthestReachable) <= 0);
    }

    /// <summary>
    /// Whether a node may win only because an operator has forced it. If a proof exists, it takes precedence over that
    /// command.
    /// </summary>
    public static bool IsForced(DatabaseState state, NodeSet nodes, NodeSet present, NodeId node) =>
        state.Record.Forced == node && !CanWinWithoutLoss(state, nodes, present, node);

    /// <summary>Returns the promotion score of a standby; <c>-INFINITY</c> if it would decline.</summary>
    /// <param name="isHealthy">
    /// True if the node's instance has not failed. The last primary is then tried first, even if another copy starts a
    /// moment sooner (scenario a-database-that-is-enabled-again-keeps-its-primary). It declines if its recovery takes
    /// long.
    /// </param>
    public static int GetPromotionScore(
        DatabaseState state, NodeSet nodes, NodeSet present, NodeId node, bool isHealthy = false)
    {
        var record = state.Record;
        var ownCopy = state.ReportOf(node)?.Copy ?? LocalCopy.Empty;
        var hasData =
            ownCopy.Data == CopyData.Whole || state.ReportsOf(present).All(report => report.Copy.Data == CopyData.None);
        if (!hasData || !nodes.Contains(node) || record.Procedure is { HoldsElections: true })
            return Score.MinusInfinity;
        if (record.Forced == node) return ForcedScore;
        if (!CanWinWithoutLoss(state, nodes, present, node)) return Score.MinusInfinity;

        var isBehind = GetValidCopies(state, present).Any(each => ownCopy.Position.IsBehind(each.Position));
        var name = new CopyName(node, ownCopy.Id);
        if (isBehind && ownCopy.Obstacle != FollowObstacle.None) return Score.MinusInfinity;
        if (!CanServe(ownCopy)) return LastResortScore;
        if (!record.IsElecting && IsDesignatedPrimary(record, node, ownCopy, isBehind)) return DesignatedScore;
        if (isHealthy && record.Primary == name && !record.IsElecting) return CompleteScore;
        if (ownCopy is { IsReplaying: true } or { Server: ServerState.Starting, IsFinal: false }) return ReplayingScore;
        // An election that is still open was declined, perhaps because a firewall kept the candidate from the WAL.
        if (record.IsElecting && isBehind) return FetchingScore;
        var hasEveryWrite = record.Primary is null ? !isBehind : record.Primary == name;
        if (hasEveryWrite) return CompleteScore;
        if (GetValidCopies(state, present).Any(HasMoreSlots)) return MissingSlotsScore;
        return record.Rule.Awaited.Contains(name) || record.Near.Contains(name) ? HolderScore : StandbyScore;

        bool HasMoreSlots(LocalCopy other) =>
            other.Server != ServerState.Primary && other.Slots.Count > ownCopy.Slots.Count;
    }

    /// <summary>Whether clients could commit on that copy, once it is promoted.</summary>
    public static bool CanServe(LocalCopy copy) =>
        copy is { IsUnreachable: false, IgnoresReload: false, Room: not DiskRoom.Full };

    /// <summary>
    /// Whether a node is the designated successor in a restart, or the primary of a database that is being adopted.
    /// </summary>
    private static bool IsDesignatedPrimary(DatabaseRecord record, NodeId node, LocalCopy ownCopy, bool isBehind)
    {
        if (record.Procedure is { Stage: DatabaseStage.Switching } procedure) return procedure.Node == node;
        var wasPrimary = ownCopy.CanResume || ownCopy.Origin == CopyOrigin.AdoptedPrimary;
        return record.Primary is null && wasPrimary && !isBehind;
    }

    /// <summary>
    /// Whether the node can win without being forced: the copies within its reach have every write, the choice is not
    /// ambiguous, and its own copy is of the cluster's database.
    /// </summary>
    private static bool CanWinWithoutLoss(DatabaseState state, NodeSet nodes, NodeSet present, NodeId node) =>
        FindMissingNodes(state, nodes, FindNodesWithinReach(state, present, node)).IsEmpty
            && !IsAmbiguous(state, present)
        && !state.Record.IsForeign(state.ReportOf(node)?.Copy ?? LocalCopy.Empty);

    private static IEnumerable<LocalCopy> GetValidCopies(DatabaseState state, NodeSet nodes) =>
        state.ReportsOf(nodes).Where(each => state.HasCopy(each.Name)).Select(each => each.Copy);
}
