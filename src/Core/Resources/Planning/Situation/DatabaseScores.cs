using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Derives the promotion scores of a database from its replicated record and from what runs (paper 4.4.5). So a
/// failover does not wait for an agent to revise a score, and a dry run has the scores that the cluster would have.
/// </summary>
internal static class DatabaseScores
{
    /// <summary>Outweighs finite preferences and stickiness, and leaves the operator's bans in force.</summary>
    private const int DiskSpaceBonus = Score.Infinity / 2;

    /// <summary>Returns the promotion score of any resource, database or not; null if nothing is known.</summary>
    public static int? GetPromotionScore(this in Situation situation, int resource, NodeId node)
    {
        var reported = situation.PromotionScores?[resource, node.Index];
        if (situation.Databases?[resource] is not { } state || reported == Score.MinusInfinity) return reported;
        var activeNodes = situation.GetActiveCopyNodes(resource);
        if (!activeNodes.Contains(node)) return Score.MinusInfinity;
        var copyState = situation.Table[node, resource].State;
        if (copyState != ResourceState.Started)
        {
            // The copy is the primary, or is changing its role. It keeps the primary's score unless it must step down.
            if (copyState != ResourceState.Promoting && MustStepDown(state.Record, node)) return Score.MinusInfinity;
            return Succession.PrimaryScore + GetDiskSpaceBonus(state, activeNodes, node, DiskRoom.Low);
        }

        // No constraint may demote a primary for a standby that has yet to catch up.
        if (activeNodes.Overlaps(situation.Table.In(resource, ResourceState.Promoted))
            && state.ReportOf(node) is not { Copy.IsStreaming: true })
            return Score.MinusInfinity;
        var cluster = situation.Configuration;
        var nodes = DatabaseSettings.FromResource(cluster.Resources[resource]).GetAllowedNodes(cluster);
        var hasNoFailures = situation.Table[node, resource].FailCount == 0;
        var score = Succession.GetPromotionScore(state, nodes, activeNodes, node, hasNoFailures);
        return score < 0 ? score : score + GetDiskSpaceBonus(state, activeNodes, node, DiskRoom.Enough);
    }

    /// <summary>
    /// Returns a bonus for copies with disk space while some copy has a full disk. So a primary that cannot write is
    /// demoted only if a standby can take over. Otherwise it keeps serving reads, and stays available to the
    /// administrator who frees space. The node gets the bonus only with at least the <paramref name="requiredSpace"/>
    /// space.
    /// </summary>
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
        if (procedure.HoldsElections) return true;
        return procedure.Stage == DatabaseStage.Switching && !record.IsElecting && record.Primary?.Node == node;
    }

    /// <summary>The members on which an instance of the database would answer an election.</summary>
    public static NodeSet GetActiveCopyNodes(this in Situation situation, int resource) => situation.Members
        & (situation.Table.RunningOn(resource) | situation.Table.In(resource, ResourceState.Promoting)
            | situation.Table.In(resource, ResourceState.Demoting));
}
