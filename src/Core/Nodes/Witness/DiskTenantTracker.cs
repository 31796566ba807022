using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Who is using a quorum disk, as one node sees it.</summary>
internal enum Tenant
{
    /// <summary>Another process wrote this node's sector, and has not yet been silent for long enough.</summary>
    Unsure,

    /// <summary>This node's sector is unused or was written by this process, so the node may write it.</summary>
    Own,

    /// <summary>Another process, the original, still writes this node's sector, so this process is a clone.</summary>
    Original,

    /// <summary>Another cluster or generation has written the disk.</summary>
    Foreign,
}

/// <summary>
/// Decides from the sectors of one quorum disk whether this node may write to it. A restored backup, a cloned machine
/// and a reinstalled cluster all have the same node numbers as the original, so they would overwrite its votes.
/// </summary>
/// <remarks>
/// Each node owns one sector, and rewrites it with its report at every poll. A report holds the node's view and quorum
/// state, its claim (a request for the disk's vote), and its <c>Provenance</c>, which identifies its cluster and
/// process. After each read, this class asks two questions:
/// <list type="number">
/// <item>
/// Has another cluster or generation, a "foreign tenant", written the disk? Once that tenant has fallen silent, a
/// cluster with quorum erases the disk. That is as safe as any loss of the disk, because the tenant must enrol it
/// again.
/// </item>
/// <item>If not, has another process written this node's sector? If it keeps doing so, this process is a clone.</item>
/// </list>
/// The poll's <c>Terms</c> give two durations. The lease is the silence after which a writer counts as gone, and the
/// timeout is the longest wait for a vote.
/// </remarks>
internal sealed class DiskTenantTracker(NodeId self)
{
    // The sectors of the previous read, by node index; null before the first.
    private QuorumSector?[]? _previousSectors;

    // When this node's sector last changed.
    private Instant _ownChangedAt;

    // When any sector last changed.
    private Instant _anyChangedAt;

    // When the foreign tenant was first seen or last active.
    private Instant _foreignActiveAt;

    public Tenant Tenant { get; private set; }

    /// <summary>Whether a foreign tenant has long had neither quorum nor a claim, and so counts as gone.</summary>
    public bool IsAbandoned { get; private set; }

    /// <summary>Updates the tenant from a new read. A sector has changed if its beat (write counter) has.</summary>
    public void OnRead(Instant now, QuorumSector?[] sectors, VotePoll poll)
    {
        if (_previousSectors is null)
        {
            _previousSectors = sectors;
            _ownChangedAt = now;
            _anyChangedAt = now;
        }
        var changedSectors = sectors.Where((sector, i) => sector?.Beat != _previousSectors.ElementAtOrDefault(i)?.Beat)
            .OfType<QuorumSector>().ToArray();
        var ownSector = sectors.ElementAtOrDefault(self.Index);
        var hasOwnSectorChanged = ownSector?.Beat != _previousSectors.ElementAtOrDefault(self.Index)?.Beat;
        _previousSectors = sectors;
        if (changedSectors.Length > 0) _anyChangedAt = now;
        if (hasOwnSectorChanged) _ownChangedAt = now;

        var foreignSectors = FindForeignSectors([.. sectors.OfType<QuorumSector>()], poll.Report);
        IsAbandoned = foreignSectors.Length > 0 && IsForeignTenantInactive(now, foreignSectors, changedSectors, poll);
        Tenant = foreignSectors.Length > 0
            ? Tenant.Foreign
            : ClassifyOwnSector(now, ownSector, hasOwnSectorChanged, changedSectors, poll);
    }

    /// <summary>Decides who uses this node's sector, on a disk that no other cluster has written.</summary>
    private Tenant ClassifyOwnSector(
        Instant now, QuorumSector? ownSector, bool hasOwnSectorChanged, QuorumSector[] changedSectors, VotePoll poll)
    {
        if (ownSector is null || ownSector.Report.Provenance?.Process == poll.Report.Provenance?.Process)
            return Tenant.Own;

        // Another process wrote the sector last. If the sector keeps changing, that process is the original of which
        // this one is a clone.
        var wasClone = Tenant == Tenant.Original;
        if (hasOwnSectorChanged || (wasClone && IsStillClone(now, changedSectors, poll))) return Tenant.Original;

        // Otherwise the writer may be an earlier incarnation. The sector is ours once it is unchanged for a lease.
        var isWriterGone = now - _ownChangedAt >= TimeSpan.FromMilliseconds(poll.Terms.LeaseMs);
        return isWriterGone ? Tenant.Own : Tenant.Unsure;
    }

    /// <summary>Returns the sectors that belong to another cluster or generation.</summary>
    private static QuorumSector[] FindForeignSectors(QuorumSector[] sectors, PartitionReport ownReport)
    {
        var hasSectorOfOwnHistory = sectors.Any(IsFromOwnHistory);
        return [.. sectors.Where(IsForeign)];

        bool IsForeign(QuorumSector sector)
        {
            // The ledger is the sector's record of the votes that the disk has granted.
            var hasLedgerOfLaterGeneration = sector.Register.Ledger.Generation > ownReport.Generation;
            if (hasLedgerOfLaterGeneration) return true;
            return !IsFromOwnHistory(sector) && !IsLeftByOldRecovery(sector);
        }

        // Release 0.2.0 has no cluster identities, so its reports name the cluster zero. A recovery by that release
        // leaves the sectors of the lost nodes behind, and they must not count as foreign.
        bool IsLeftByOldRecovery(QuorumSector sector) =>
            hasSectorOfOwnHistory && sector.Report.Cluster == 0 && sector.Report.Generation < ownReport.Generation;

        // Whether the sector was written by this node's cluster and generation.
        bool IsFromOwnHistory(QuorumSector sector)
        {
            // If either node does not know its cluster's identity yet (IsAwaited), only the generations are compared.
            // That is safe, because such a node writes only to a disk that its cluster has enrolled.
            var isIdentityAwaited =
                ownReport.Provenance is { IsAwaited: true } || sector.Report.Provenance is { IsAwaited: true };
            if (isIdentityAwaited) return sector.Report.Generation == ownReport.Generation;
            // IsOriginal is unrelated to clones here. It says that the cluster has had its identity since its founding.
            return sector.Report.BelongsToHistory(
                ownReport.Generation, ownReport.Cluster, ownReport.Provenance is { IsOriginal: true });
        }
    }

    /// <summary>
    /// Whether the foreign tenant has been inactive for long enough to be erased. Vote requests of nodes that a
    /// recovery has declared lost do not count as activity, because those nodes must get no vote.
    /// </summary>
    private bool IsForeignTenantInactive(
        Instant now, QuorumSector[] foreignSectors, QuorumSector[] changedSectors, VotePoll poll)
    {
        var ownReport = poll.Report;

        // Whether all foreign sectors belong to the generation from which this cluster was recovered.
        var isParentGeneration = ownReport.Provenance is { Parent: { } parent } provenance
            && foreignSectors.All(
                sector => sector.Report.BelongsToHistory(parent, provenance.Cluster, provenance.IsOriginal));
        var isUsed =
            changedSectors.Any(sector => foreignSectors.Contains(sector) && ShowsActivity(sector, isParentGeneration));
        var isFirstSeen = Tenant != Tenant.Foreign;
        if (isUsed || isFirstSeen) _foreignActiveAt = now;

        // Wait two leases, and one more for each member with a lower index, so that only one member erases the disk.
        // Any tenant other than the parent generation is given the timeout as well.
        var leases = 2L + (ownReport.Members & NodeSet.FirstNodes(self.Index)).Count;
        var waitMs = leases * poll.Terms.LeaseMs + (isParentGeneration ? 0 : poll.Terms.TimeoutMs);
        return now - _foreignActiveAt >= TimeSpan.FromMilliseconds(waitMs);
    }

    /// <summary>
    /// Whether the sector's writer reports a quorate or changing view, or claims the vote. Claims of the parent
    /// generation are ignored, because they come from nodes that the recovery has declared lost.
    /// </summary>
    private static bool ShowsActivity(QuorumSector sector, bool isParentGeneration) =>
        sector.Report.State != PartitionState.Inquorate || (sector.Report.Claim is not null && !isParentGeneration);

    /// <summary>
    /// Whether this process still counts as a clone, by the same rule as in <see cref="CloneDetector"/>. It no longer
    /// does if the whole disk has long been silent, or if the original has fallen silent and another node reports a
    /// quorate view shared with this process.
    /// </summary>
    private bool IsStillClone(Instant now, QuorumSector[] changedSectors, VotePoll poll)
    {
        var isDiskInUse = now - _anyChangedAt < CloneDetector.SuccessionDelay;
        if (!isDiskInUse) return false;
        var isOriginalAlive = now - _ownChangedAt < TimeSpan.FromMilliseconds(poll.Terms.TimeoutMs);
        return isOriginalAlive || !changedSectors.Any(sector => sector.Report.HasQuorumWith(poll.Report));
    }
}
