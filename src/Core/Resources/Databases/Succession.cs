using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides whether a set of database copies is enough to elect a primary without losing writes, and computes promotion
/// scores (paper 4.4.5). The manager applies this to the running instances, as advice. A candidate applies it to the
/// copies that have answered its election, as the proof that it may win.
/// </summary>
/// <remarks>
/// The database record (<c>state.Record</c>) is the cluster's stored knowledge of which copies have the acknowledged
/// writes:
/// - <c>Primary</c> is the last elected primary, which has all of them by itself.
/// - <c>Holders</c> are copies that have all of them together.
/// - <c>Rule.Awaited</c> are the synchronous standbys, and <c>Near</c> the asynchronous ones within the allowed lag.
/// - <c>Forced</c> is the node that an operator lets win even with a loss.
/// <para>
/// Before the first election there is no primary, and the cluster "adopts" whatever data it finds. A candidate that
/// lacks WAL (PostgreSQL's write-ahead log) fetches it from another copy, and declines its promotion if it cannot win.
/// In the parameters, <c>nodes</c> are all nodes that may hold a copy, and <c>present</c> are the nodes that take part
/// in the election.
/// </para>
/// </remarks>
internal static class Succession
{
    /// <summary>The promotion score of an instance that has the role, or is taking it.</summary>
    public const int PrimaryScore = 1000;

    // The promotion scores of standbys, from the best candidate to the worst.
    private const int ForcedScore = 500; // An operator has forced it.
    private const int DesignatedScore = 200; // See IsDesignatedPrimary.
    private const int CompleteScore = 100; // It has every write by itself.
    private const int SynchronousOrNearScore = 50; // It is synchronous, or asynchronous and within the allowed lag.
    private const int StandbyScore = 10; // Any other standby that can win.
    private const int MissingSlotsScore = 5; // Another standby has more logical replication slots.
    private const int FetchingScore = 3; // It must fetch WAL, and an earlier candidate has declined.
    private const int ReplayingScore = 2; // It is still starting, or replaying WAL.
    private const int LastResortScore = 1; // Clients could not commit on it.

    /// <summary>
    /// Returns the nodes whose copies an election must wait for, or none if the present copies together have every
    /// acknowledged write. The last primary suffices, or all holders, or one asynchronous standby within the allowed
    /// lag. Before the first election any node may have the newest data, so all must be present with complete data.
    /// </summary>
    public static NodeSet FindMissingNodes(DatabaseState state, NodeSet nodes, NodeSet present)
    {
        var record = state.Record;
        if (record.Primary is not { } primary)
        {
            var presentWithCompleteData =
                present.Where(node => state.ReportOf(node) is not { Copy.IsIncomplete: true });
            return nodes - presentWithCompleteData;
        }

        if (IsPresent(primary)) return NodeSet.Empty;
        var areHoldersPresent = record.Holders.Count > 0 && record.Holders.All(IsPresent);
        if (areHoldersPresent || record.Near.Any(IsPresent)) return NodeSet.Empty;
        // Nothing proves that every write is present, so wait for the primary and the other absent copies.
        return record.Holders.Concat(record.Near).Where(each => !IsPresent(each))
            .Aggregate(NodeSet.Of(primary.Node), (missing, each) => missing + each.Node);

        bool IsPresent(CopyName copy) => present.Contains(copy.Node) && state.HasCopy(copy);
    }

    /// <summary>
    /// Whether only an operator can choose the primary: there are several databases to adopt, or a copy has a timeline
    /// that the record has not assigned, as after a manual promotion.
    /// </summary>
    public static bool IsAmbiguous(DatabaseState state, NodeSet present)
    {
        var copies = GetValidCopies(state, present);
        if (state.Record.Primary is not null) return copies.Any(each => each.Position.Timeline > state.Record.Timeline);
        // System is PostgreSQL's system identifier, which all copies of one database share.
        var databaseCount = copies.Select(each => each.System).Distinct().Count();
        return databaseCount > 1;
    }

    /// <summary>
    /// Returns the present nodes whose WAL the given node has or can fetch. A copy that is ahead and accepts no
    /// sessions cannot send its WAL, and is left out. If that WAL is needed, only that copy itself can be promoted.
    /// </summary>
    public static NodeSet FindNodesWithFetchableWal(DatabaseState state, NodeSet present, NodeId node)
    {
        // A position is final once the copy's WAL cannot grow. Until then it may be too low, so it rules out no copy.
        if (state.ReportOf(node) is not { Copy: { IsFinal: true } ownCopy }) return present;
        // A source is a copy that accepts sessions. Rank orders positions by timeline, and then by LSN.
        var sources = GetValidCopies(state, present).Where(each => each.IsSource);
        var furthestFetchable = sources.Append(ownCopy).Max(each => each.Position.Rank);
        return present.Where(each => !IsUnfetchable(each));

        bool IsUnfetchable(NodeId other) => state.ReportOf(other) is { Copy: { IsFinal: true } copy }
            && copy.Position.Rank.CompareTo(furthestFetchable) > 0;
    }

    /// <summary>
    /// Whether a node may win only because an operator has forced it. False for a forced node that can also win without
    /// a loss, so that it follows the normal rules and loses no write.
    /// </summary>
    public static bool WinsOnlyByForce(DatabaseState state, NodeSet nodes, NodeSet present, NodeId node) =>
        state.Record.Forced == node && !CanWinWithoutLoss(state, nodes, present, node);

    /// <summary>Returns the promotion score of a standby; <c>-INFINITY</c> if it would decline.</summary>
    /// <param name="isHealthy">
    /// True if the node's instance has not failed. A healthy last primary is tried first, even if another copy starts a
    /// moment sooner (scenario <c>a-database-that-is-enabled-again-keeps-its-primary</c>). If its crash recovery takes
    /// long, it declines the promotion.
    /// </param>
    public static int GetPromotionScore(
        DatabaseState state, NodeSet nodes, NodeSet present, NodeId node, bool isHealthy = false)
    {
        var record = state.Record;
        var ownCopy = state.ReportOf(node)?.Copy ?? LocalCopy.Empty;
        // A copy without data can win only if no present copy has any. It then creates the database.
        var isDataEligible =
            ownCopy.Data == CopyData.Whole || state.ReportsOf(present).All(report => report.Copy.Data == CopyData.None);
        if (!isDataEligible || !nodes.Contains(node)) return Score.MinusInfinity;
        var areElectionsBlocked = record.Procedure is { HoldsElections: true };
        if (areElectionsBlocked) return Score.MinusInfinity;
        if (record.Forced == node) return ForcedScore;
        if (!CanWinWithoutLoss(state, nodes, present, node)) return Score.MinusInfinity;

        var isBehind = GetValidCopies(state, present).Any(each => ownCopy.Position.IsBehind(each.Position));
        var ownCopyName = new CopyName(node, ownCopy.Id);
        // A copy that is behind must fetch WAL. It cannot if it has failed to follow its last upstream server.
        var hasFailedToFollow = ownCopy.Obstacle != FollowObstacle.None;
        if (isBehind && hasFailedToFollow) return Score.MinusInfinity;
        if (!CanServe(ownCopy)) return LastResortScore;
        if (!record.IsElecting && IsDesignatedPrimary(record, node, ownCopy, isBehind)) return DesignatedScore;

        // This precedes the test for replaying, so that the last primary is preferred even during its crash recovery.
        if (isHealthy && record.Primary == ownCopyName && !record.IsElecting) return CompleteScore;
        if (ownCopy is { IsReplaying: true } or { Server: ServerState.Starting, IsFinal: false }) return ReplayingScore;

        // An election that is still open was declined by its candidate, perhaps because a firewall kept that candidate
        // from fetching WAL. So prefer a copy that has nothing to fetch.
        if (record.IsElecting && isBehind) return FetchingScore;
        var hasEveryWrite = record.Primary is null ? !isBehind : record.Primary == ownCopyName;
        if (hasEveryWrite) return CompleteScore;
        if (GetValidCopies(state, present).Any(HasMoreSlots)) return MissingSlotsScore;
        return record.Rule.Awaited.Contains(ownCopyName) || record.Near.Contains(ownCopyName)
            ? SynchronousOrNearScore
            : StandbyScore;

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
        // CanResume means that the copy was stopped cleanly as the primary, and should restart as one.
        var wasPrimary = ownCopy.CanResume || ownCopy.Origin == CopyOrigin.AdoptedPrimary;
        return record.Primary is null && wasPrimary && !isBehind;
    }

    /// <summary>
    /// Whether the node can win without being forced: the copies whose WAL it has or can fetch have every write, the
    /// choice is not ambiguous, and its own copy is of the cluster's database.
    /// </summary>
    private static bool CanWinWithoutLoss(DatabaseState state, NodeSet nodes, NodeSet present, NodeId node) =>
        FindMissingNodes(state, nodes, FindNodesWithFetchableWal(state, present, node)).IsEmpty
        && !IsAmbiguous(state, present)
        && !state.Record.IsForeign(state.ReportOf(node)?.Copy ?? LocalCopy.Empty);

    /// <summary>Returns the copies on these nodes that have complete data of the cluster's own database.</summary>
    private static IEnumerable<LocalCopy> GetValidCopies(DatabaseState state, NodeSet nodes) =>
        state.ReportsOf(nodes).Where(each => state.HasCopy(each.Name)).Select(each => each.Copy);
}
