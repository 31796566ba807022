using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Explains why a database elects no primary, and what data an operator loses by forcing the promotion of a copy.
/// </summary>
/// <remarks>
/// A "copy" is the database's instance on one node, and each copy reports its position in the write-ahead log (WAL).
/// A position consists of a timeline and an LSN, and its <c>Rank</c> sorts by both, in that order. A "foreign" copy
/// holds a different database than the cluster's. Forcing a copy lets it win the election although it may lack writes.
/// </remarks>
internal sealed class ForcedPromotion(ClusterConfiguration cluster, DatabaseCopies copies)
{
    private const int MaxNodesListed = 3;

    /// <summary>The nodes whose copies the election needs, and that neither run nor start.</summary>
    public NodeSet MissingNodes => FindMissingNodes(copies.RunningNodes | copies.StartingNodes);

    /// <summary>The missing nodes that are in the cluster, but may hold no copy by the database's parameters.</summary>
    public NodeSet ExcludedNodes => (MissingNodes & cluster.MemberNodes) - copies.Nodes;

    /// <summary>What keeps the copies from electing a primary; null if nothing does.</summary>
    public string? ElectionObstacle
    {
        get
        {
            // In the messages, "it" is the database.
            if (Succession.IsAmbiguous(State, copies.RunningNodes))
                return "its copies are different databases, or one was promoted by hand, so an operator must choose";
            if (MissingNodes.IsEmpty) return DelayReason;
            // No primary has ever been elected.
            if (State.Record.Primary is not { Node: var lastPrimary })
                return $"any node may have its newest data, so it waits for {FormatNodes(MissingNodes)}";
            var lastPrimaryState = copies.GetReportedCopy(lastPrimary).IsIncomplete ? "incomplete" : "missing";
            if (ExcludedNodes.Contains(lastPrimary))
                lastPrimaryState = $"excluded by the parameter '{DatabaseSettings.NodesKey}'";
            var substitutes = MissingNodes - lastPrimary;
            var substituteText = substitutes.IsEmpty ? "" : $"; {FormatNodes(substitutes)} could stand in for it";
            return $"the copy of the last primary on {NameOf(lastPrimary)} is {lastPrimaryState}, and those that run "
                + $"may lack acknowledged writes{substituteText}";
        }
    }

    /// <summary>The copies that can be forced, the newest first. Copies of another database come last.</summary>
    public IEnumerable<NodeId> Candidates => copies.RunningNodes.Select(node => node).Where(IsForcible)
        .OrderBy(node => State.Record.IsForeign(copies.GetReportedCopy(node)))
        .ThenByDescending(node => copies.GetReportedCopy(node).Position.Rank);

    private DatabaseState State => copies.State;

    /// <summary>What an election is waiting for although none of its copies is missing; null if nothing.</summary>
    private string? DelayReason
    {
        get
        {
            if ((FindMissingNodes(copies.RunningNodes) & copies.StartingNodes) is { IsEmpty: false } starting)
                return $"the election waits for its start on {FormatNodes(starting)}";
            if (!State.Record.IsElecting) return null;

            // A copy that is being promoted, and has an upstream, is fetching the WAL that it lacks from that node.
            var fetchingNodes = copies.PromotingNodes.Where(node => copies.GetReportedCopy(node).Upstream is not null);
            var answeredNodes = copies.RunningNodes.Where(State.HasAnswered) | fetchingNodes;
            if ((FindMissingNodes(answeredNodes) & copies.RunningNodes) is { IsEmpty: false } unansweredNodes)
                return $"the election waits for an answer from {FormatNodes(unansweredNodes)}";
            if (!fetchingNodes.IsEmpty)
                return $"the election waits for {FormatNodes(fetchingNodes)} to fetch WAL from another copy";

            // Finally, the election waits if all possible successors still replay WAL. The successors are the copies
            // that are being promoted or, before any is, those that could be.
            var eligible = copies.RunningNodes.Where(
                node => Succession.GetPromotionScore(State, copies.Nodes, copies.RunningNodes, node) > 0);
            var successors = copies.PromotingNodes.IsEmpty ? eligible : copies.PromotingNodes;
            var areAllReplaying =
                !successors.IsEmpty && successors.Where(node => copies.GetReportedCopy(node).IsReplaying) == successors;
            return areAllReplaying ? $"the election waits for the replay of WAL on {FormatNodes(successors)}" : null;
        }
    }

    /// <summary>
    /// Builds the command that lets the node win the next election, or revokes that if the node is null. It is
    /// conditional on the record's revision, so it cannot apply to a state other than the one that was checked.
    /// </summary>
    public static StateCommand CreatePermitCommand(string resource, DatabaseState state, NodeId? node) => new(
        [new StateCondition(DatabaseKeys.GetRecordKey(resource), state.Revision)],
        [new(
            StateActionKind.Set, DatabaseKeys.GetRecordKey(resource), (state.Record with { Forced = node }).ToText())]);

    /// <summary>Returns why the node's copy cannot be forced; null if it can.</summary>
    public string? WhyRefused(NodeId node) =>
        Candidates.Contains(node) ? null : $"the copy on {NameOf(node)} is {copies.SummarizeCopy(node).Activity}";

    /// <summary>
    /// Describes the loss from forcing the node, as a phrase that completes "the cluster would". There are three cases:
    /// the node's copy has no usable data, it holds another database, or it may lack some writes of the same database.
    /// </summary>
    public string DescribeLoss(NodeId node)
    {
        var candidate = copies.GetReportedCopy(node);
        var name = NameOf(node);
        // Only a Whole copy has usable data.
        if (candidate.Data != CopyData.Whole) return $"create an empty database on {name}, and give up any other";

        // System is PostgreSQL's system identifier, which differs between unrelated databases, and is zero if unknown.
        // The peers are the copies that hold some database: complete ones, and incomplete ones whose database is known.
        var databaseReports = State.Reports
            .Where(report => report.Copy is { Data: CopyData.Whole } or { IsIncomplete: true, System: not 0 }).ToList();
        // Before the first election the cluster has no database of its own, so any disagreement among peers counts.
        var isOtherDatabase = State.Record.IsForeign(candidate)
            || (State.Record.Primary is null
                && databaseReports.Exists(report => report.Copy.System != candidate.System));
        if (isOtherDatabase)
            return $"go on with the database {candidate.System} of {name}, and give up all data of any other";

        databaseReports.RemoveAll(report => report.Copy.System != candidate.System);
        // Find the copy with the most WAL, against which the loss is measured. A candidate that was promoted by hand
        // has the highest timeline, but lacks what the real primary has written since. Such a candidate is compared
        // only with the copies on timelines that the cluster has assigned.
        var wasPromotedByHand = State.Record.Primary is not null && candidate.Position.Timeline > State.Record.Timeline;
        var newestReport =
            databaseReports.Where(
                report => !wasPromotedByHand || report.Copy.Position.Timeline <= State.Record.Timeline)
                .MaxBy(report => report.Copy.Position.Rank) ?? new CopyReport(node, Election: 0, candidate);
        var newestPosition = newestReport.Copy.Position;
        var unfetchedText = $"that {name} cannot fetch from a running copy";

        // The fork is the last position that the candidate shares with the newest copy. What follows it is at risk.
        if (FindCommonWalEnd(candidate, newestReport.Copy) is not { } fork)
            return $"lose all writes {unfetchedText} ({NameOf(newestReport.Node)} is on timeline "
                + $"{newestPosition.Timeline}, "
                + "and no report shows where their histories fork)";

        // Before its promotion, the candidate fetches WAL from the running copies whose history continues its own (the
        // sources). That saves the newest copy's WAL up to keptLsn, the furthest position that a source has of it.
        // Reports lag behind their copies, so the amount that is lost beyond keptLsn is a lower bound.
        var sources = databaseReports.Where(report => copies.RunningNodes.Contains(report.Node) && report.Copy.IsSource)
            .Where(report => FindCommonWalEnd(candidate, report.Copy) == candidate.Position);
        var keptLsn = sources.Max(report => FindCommonWalEnd(report.Copy, newestReport.Copy)?.Lsn) ?? fork.Lsn;
        var amountText = newestPosition.Lsn > keptLsn
            ? $"{NameOf(newestReport.Node)} has at least "
                + $"{DatabaseCopyFormatter.FormatSize(newestPosition.Lsn - keptLsn)} more WAL"
            : "no copy has reported any, but reports lag by seconds";
        return $"lose all writes after {DatabaseCopyFormatter.FormatLsn(fork.Lsn)} on timeline {fork.Timeline} "
            + $"{unfetchedText} ({amountText})";
    }

    /// <summary>
    /// Returns the end of the WAL that both copies have; null if their reported forks do not show it. A copy's history
    /// lists where it left each timeline, followed by its position. The result is the earlier of the two ends on the
    /// last timeline that both histories contain.
    /// </summary>
    private static WalPosition? FindCommonWalEnd(LocalCopy first, LocalCopy second)
    {
        var commonEnds =
            from firstEnd in (first.Forks?.Ends ?? []).Append(first.Position)
            from secondEnd in (second.Forks?.Ends ?? []).Append(second.Position)
            where firstEnd.Timeline == secondEnd.Timeline
            select (WalPosition?)(firstEnd.IsBehind(secondEnd) ? firstEnd : secondEnd);
        return commonEnds.LastOrDefault();
    }

    /// <summary>Returns the nodes whose copies the election needs in addition to the given ones.</summary>
    private NodeSet FindMissingNodes(NodeSet present) => Succession.FindMissingNodes(State, copies.Nodes, present);

    /// <summary>
    /// Whether the node's copy is complete, or no running copy has any data, so that an empty one is as good as any.
    /// </summary>
    private bool IsForcible(NodeId node) => copies.GetReportedCopy(node).Data == CopyData.Whole
        || State.ReportsOf(copies.RunningNodes).All(report => report.Copy.Data == CopyData.None);

    private string NameOf(NodeId node) => cluster.AllNodes.Contains(node) ? cluster.NameOf(node) : "a removed node";

    private string FormatNodes(NodeSet nodes) => string.Join(", ", nodes.Select(NameOf).Take(MaxNodesListed))
        + (nodes.Count > MaxNodesListed ? $" and {nodes.Count - MaxNodesListed} more" : "");
}
