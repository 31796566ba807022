using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Derives the promotion scores of a database from its replicated record and from what runs (paper 4.4.5). So a
/// failover does not wait for an agent to revise a score, and a dry run has the scores that the cluster would have.
/// </summary>
/// <remarks>
/// A copy is the database's instance on one node. The primary is the promoted copy, and the others are standbys. The
/// record names the primary and any procedure in progress, such as a switchover. <c>Succession</c> ranks the standbys.
/// A score of minus infinity forbids a promotion.
/// </remarks>
internal static class DatabaseScores
{
    /// <summary>Outweighs finite preferences and stickiness, and leaves the operator's bans in force.</summary>
    private const int DiskSpaceBonus = Score.Infinity / 2;

    /// <summary>Returns the promotion score of any resource, database or not; null if nothing is known.</summary>
    public static int? GetPromotionScore(this in Situation situation, int resource, NodeId node)
    {
        var agentScore = situation.PromotionScores?[resource, node.Index];
        // The agent's score stands if the resource is no database, or if the agent forbids the promotion.
        if (situation.Databases?[resource] is not { } state || agentScore == Score.MinusInfinity) return agentScore;
        var activeNodes = situation.GetActiveCopyNodes(resource);
        if (!activeNodes.Contains(node)) return Score.MinusInfinity;
        var copyState = situation.Table[node, resource].State;
        if (copyState != ResourceState.Started)
        {
            // The copy is active but is no plain standby: it is promoted, or is being promoted or demoted. It keeps the
            // primary's score unless it must step down.
            if (copyState != ResourceState.Promoting && MustStepDown(state.Record, node)) return Score.MinusInfinity;
            return Succession.PrimaryScore + GetDiskSpaceBonus(state, activeNodes, node, DiskRoom.Low);
        }

        // The copy is a standby. While a primary is active, the standby qualifies only if it is streaming, so that no
        // constraint demotes the primary for a standby that has yet to catch up.
        var hasActivePrimary = activeNodes.Overlaps(situation.Table.In(resource, ResourceState.Promoted));
        if (hasActivePrimary && state.ReportOf(node) is not { Copy.IsStreaming: true })
            return Score.MinusInfinity;
        var cluster = situation.Configuration;
        var allowedNodes = DatabaseSettings.FromResource(cluster.Resources[resource]).GetAllowedNodes(cluster);
        var hasNoFailures = situation.Table[node, resource].FailCount == 0;
        var score = Succession.GetPromotionScore(state, allowedNodes, activeNodes, node, hasNoFailures);
        return score < 0 ? score : score + GetDiskSpaceBonus(state, activeNodes, node, DiskRoom.Enough);
    }

    /// <summary>
    /// Returns a score bonus for a copy that has disk space while some copy has a full disk; otherwise zero. The bonus
    /// makes a standby with space replace a full primary. If no standby has space, nobody gets the bonus, so the full
    /// primary stays: it serves reads, and lets the administrator free space.
    /// </summary>
    /// <remarks>
    /// The copy needs at least <paramref name="requiredSpace"/>. That is <c>Low</c> for the primary to stay, and
    /// <c>Enough</c> for a standby to take over.
    /// </remarks>
    private static int GetDiskSpaceBonus(DatabaseState state, NodeSet activeNodes, NodeId node, DiskRoom requiredSpace)
    {
        var isAnyFull = state.ReportsOf(activeNodes).Any(each => each.Copy.Room == DiskRoom.Full);
        if (!isAnyFull || state.ReportOf(node)?.Copy is not { } copy) return 0;
        // DiskRoom is ordered from most to least free space.
        return copy.Room <= requiredSpace && Succession.CanServe(copy) ? DiskSpaceBonus : 0;
    }

    /// <summary>Whether a procedure in progress requires a primary on this node to give up its role.</summary>
    private static bool MustStepDown(DatabaseRecord record, NodeId node)
    {
        if (record.Procedure is not { } procedure) return false;
        // A procedure that blocks elections allows no primary at all. In a switchover, the recorded primary steps down.
        if (procedure.HoldsElections) return true;
        return procedure.Stage == DatabaseStage.Switching && !record.IsElecting && record.Primary?.Node == node;
    }

    /// <summary>The members on which an instance of the database would answer an election.</summary>
    public static NodeSet GetActiveCopyNodes(this in Situation situation, int resource) => situation.Members
        & (situation.Table.RunningOn(resource) | situation.Table.In(resource, ResourceState.Promoting)
            | situation.Table.In(resource, ResourceState.Demoting));
}
