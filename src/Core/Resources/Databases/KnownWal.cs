using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The history of write-ahead log (WAL) that a PostgreSQL restore replays, and the furthest position that this history
/// is known to reach (paper 4.4.5). A restore that runs out of WAL before that position would lose commits, so it
/// fails.
/// </summary>
/// <param name="System">PostgreSQL's system identifier of the database.</param>
/// <param name="End">
/// The known end of the history. Its timeline is zero if no copy has data, and its LSN is zero if the end is unknown.
/// </param>
/// <param name="Holder">A node whose copy reports that position now; null if none is known.</param>
/// <param name="IsAbandoned">An earlier restore has abandoned this history, so no later timeline continues it.</param>
internal sealed record KnownWal(ulong System, WalPosition End, NodeId? Holder = null, bool IsAbandoned = false)
{
    /// <summary>
    /// Returns the history that a restore replays. The undo of a restore replays the history from before that restore.
    /// A restore to a time at which a now abandoned timeline was current replays that timeline. Any other restore
    /// replays the current history.
    /// </summary>
    public static KnownWal ForRestore(DatabaseState state, DatabaseProcedure procedure, NodeSet nodes)
    {
        var record = state.Record;
        if (procedure.Goal.UndoesRestore && record.Restored is { } restored)
            return new KnownWal(restored.FormerSystem, restored.Procedure.FormerEnd, IsAbandoned: true);

        // record.Left lists the timelines that earlier restores have abandoned, oldest first. Find the first that was
        // still current at the time to which the database is restored.
        foreach (var abandoned in record.Left?.All ?? [])
            if (abandoned.Until > procedure.Goal.Time)
                return new KnownWal(record.System, new(abandoned.Timeline, abandoned.End), IsAbandoned: true);

        // FormerEnd is the position of the furthest copy after the primary was stopped for this restore.
        return FromFurthestCopy(state, procedure.FormerEnd, nodes);
    }

    /// <summary>Returns the WAL of the furthest copy of the present database, even if its node is offline.</summary>
    /// <param name="minPosition">A position that was reported earlier. It is used if no copy is that far now.</param>
    public static KnownWal FromFurthestCopy(DatabaseState state, WalPosition minPosition, NodeSet nodes)
    {
        var furthest = state.ReportsOf(nodes).Where(each => state.HasCopy(each.Name))
            .MaxBy(each => each.Copy.Position.Rank);
        return furthest is null || furthest.Copy.Position.IsBehind(minPosition)
            ? new KnownWal(state.Record.System, minPosition)
            : new KnownWal(furthest.Copy.System, furthest.Copy.Position, furthest.Node);
    }

    /// <summary>
    /// Returns the absent nodes whose copies may have acknowledged commits that the present copies lack. An absent
    /// node's last report may be outdated, so a restore to the latest state is certain only if the result is empty.
    /// </summary>
    public static NodeSet FindAbsentCopiesPossiblyAhead(DatabaseState state, NodeSet nodes, NodeSet presentNodes)
    {
        // A database that has no recorded primary has no acknowledged commits to look for.
        if (state.Record.Primary is null) return NodeSet.Empty;
        var presentHaveEveryCommit = Succession.FindMissingNodes(state, nodes, presentNodes).IsEmpty;
        if (presentHaveEveryCommit) return NodeSet.Empty;

        // Return every absent copy, and not only the ones that the record names as having all commits. If the named
        // copies are destroyed, any other copy may be the furthest (scenario
        // `a-restore-to-latest-waits-for-a-former-primary`).
        return (nodes - presentNodes).Where(node => state.ReportOf(node) is { } report && state.HasCopy(report.Name));
    }

    /// <summary>Whether a restore of the given system ran out of WAL before the known end of this history.</summary>
    public bool IsCutShortBy(ulong system, RestoreResult? result) =>
        system == System && result?.EndOfWal is { } end && end.IsBehind(End);
}
