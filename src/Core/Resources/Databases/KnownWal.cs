using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// The history that a restore replays, and how far the cluster knows it to reach (paper 4.4.5). A restore that runs out
/// of WAL before that position would lose commits, so it fails.
/// </summary>
/// <param name="End">
/// The known end of the history. Its timeline is zero if no copy has data, and its LSN is zero if the end is unknown.
/// </param>
/// <param name="Holder">A node whose copy reports that position now.</param>
/// <param name="IsLeft">An earlier restore has abandoned this history, so no later timeline continues it.</param>
internal sealed record KnownWal(ulong System, WalPosition End, NodeId? Holder = null, bool IsLeft = false)
{
    /// <summary>
    /// Returns the history that a restore replays: the one from before the last restore if that is being undone, an
    /// abandoned timeline if it was current at the target time, and otherwise the present one.
    /// </summary>
    public static KnownWal Of(DatabaseState state, DatabaseProcedure procedure, NodeSet nodes)
    {
        var record = state.Record;
        if (procedure.Goal.UndoesRestore && record.Restored is { } restored)
            return new KnownWal(restored.FormerSystem, restored.Procedure.FormerEnd, IsLeft: true);
        foreach (var left in record.Left?.All ?? [])
            if (left.Until > procedure.Goal.Time)
                return new KnownWal(record.System, new(left.Timeline, left.End), IsLeft: true);
        return OfCopies(state, procedure.FormerEnd, nodes);
    }

    /// <summary>Returns the WAL of the furthest copy of the present database, even if its node is offline.</summary>
    /// <param name="atLeast">A position that a copy has reported earlier.</param>
    public static KnownWal OfCopies(DatabaseState state, WalPosition atLeast, NodeSet nodes)
    {
        var furthest = state.ReportsOf(nodes).Where(each => state.Exists(each.Name))
            .MaxBy(each => each.Copy.Position.Rank);
        return furthest is null || furthest.Copy.Position.IsBehind(atLeast)
            ? new KnownWal(state.Record.System, atLeast)
            : new KnownWal(furthest.Copy.System, furthest.Copy.Position, furthest.Node);
    }

    /// <summary>
    /// Returns the absent nodes whose copies may have acknowledged commits that the present ones lack. Their last
    /// reports do not show how many, so no restore can claim to reach the latest state. If the copies that had all
    /// commits are destroyed, any other may have the most (scenario a-restore-to-latest-waits-for-a-former-primary).
    /// </summary>
    public static NodeSet MayBeAheadOf(DatabaseState state, NodeSet nodes, NodeSet present) =>
        state.Record.Primary is null || Succession.Missing(state, nodes, present).IsEmpty
            ? NodeSet.Empty
            : (nodes - present).Where(node => state.ReportOf(node) is { } report && state.Exists(report.Name));

    /// <summary>Whether a restore of the given system ran out of WAL before the known end of this history.</summary>
    public bool IsMissedBy(ulong system, RestoreResult? result) =>
        system == System && result?.EndOfWal is { } end && end.IsBehind(End);
}
