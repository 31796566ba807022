using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// Exempts a core whose majority depends on nodes with empty disks, whose votes do not count yet. The core is the set
/// of healthy nodes that should form the cluster.
/// </summary>
internal static class EmptyDisksExemption
{
    public static Exemption Definition { get; } = new(
        "empty-disks",
        "The core is a majority only with stores that have never caught up, whose votes do not count yet: new "
        + "disks, or nodes that have not finished their first join.")
    { AwaitsOperator = true };

    /// <summary>Excuses a core that has formed one view but has no quorum.</summary>
    public static bool Excuses(ITruth truth, NodeSet core) =>
        (MayWaitForMemory(truth, core, core) || NeedsFirstJoin(truth, core)) && truth.Exempts(Definition);

    /// <summary>Excuses a core that has not formed one view.</summary>
    public static bool ExcusesAbsence(ITruth truth, NodeSet core, NodeSet degraded) =>
        MayWaitForStalled(truth, core, degraded) && truth.Exempts(Definition);

    /// <summary>
    /// Returns whether the core lacks quorum when only nodes that have joined and kept their disks are counted. Only a
    /// majority of the other nodes can tell what a node promised on a lost disk, and until then its vote does not
    /// count.
    /// </summary>
    private static bool MayWaitForMemory(ITruth truth, NodeSet core, NodeSet joined)
    {
        var remember = NodeSet.Empty;
        foreach (var node in core)
        {
            if (truth.Quorate(node)) return false;
            // Disk number zero is the disk with which the node began the run.
            if (truth.ViewOf(node) is not { } view || truth.DiskOf(node, view.IncarnationOf(node)) != 0) continue;
            if (!truth.AddedNodes.Contains(node) || !view.Newcomers.Contains(node)) remember += node;
        }

        remember &= joined;
        var due = truth.Exemptions.Quorums.Winners;
        if (remember == core) return false;
        var files = due?.Files ?? [truth.Cluster];
        if (files.All(file => MostVotes.Have(remember, file))) return false;
        var winsByQuorumRule = due?.Include(due.Keepers(core)) == true;
        return !winsByQuorumRule;
    }

    /// <summary>
    /// Returns whether nodes without a vote may be waiting outside the view, because quorum needs a member whose disk
    /// is degraded (a-first-start-beside-a-stalled-disk-keeps-quorum).
    /// </summary>
    private static bool MayWaitForStalled(ITruth truth, NodeSet core, NodeSet degraded)
    {
        var inside = core.Where(truth.Quorate);
        var joined = truth.Exemptions.Quorums.HadQuorum;
        if (truth is not IServiceTruth exact || degraded.Where(exact.IsDegraded).IsEmpty || inside.IsEmpty)
            return false;
        var needsDegradedMembers =
            truth.ViewOf(inside.Lowest)?.Nodes == (inside | degraded) && !MostVotes.Have(inside, truth.Cluster);
        return needsDegradedMembers && !(core - inside).Overlaps(joined - exact.ReplacedDisks);
    }

    /// <summary>
    /// Returns whether the core needs the vote of a node that has not finished its first join. It does not if all its
    /// nodes are new, because they found the cluster, or if all nodes are present, because every vote then counts.
    /// </summary>
    private static bool NeedsFirstJoin(ITruth truth, NodeSet core)
    {
        var joined = core.Where(node =>
            truth.ViewOf(node) is { Level: >= FeatureLevel.Identity } view && truth is IServiceTruth exact
                ? exact.HasEvidence(node) || !view.Newcomers.Contains(node)
                : truth.Exemptions.Quorums.HadQuorum.Contains(node));
        // A joining node gains evidence of the cluster with the first log entries, but its vote only with the last.
        var voting = joined - core.Where(node =>
            truth.ViewOf(node) is { Level: >= FeatureLevel.Identity } view && view.Newcomers.Contains(node)
            && truth.Exemptions.Copies.MayBeBehind(node));
        return !joined.IsEmpty && voting != core && core != truth.Cluster.MemberNodes - truth.RemovedNodes
            && MayWaitForMemory(truth, core, voting);
    }
}
