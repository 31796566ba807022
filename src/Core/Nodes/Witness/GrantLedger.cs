using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>A vote that a witness has given. It is never revoked.</summary>
[Wire, Since(3)]
internal readonly partial record struct WitnessGrant(ViewId View, NodeSet Members);

/// <summary>
/// Records the votes that a witness has granted to one cluster, and decides whether a view's claim (request) for the
/// vote is safe (paper 4.2.4).
/// </summary>
/// <remarks>
/// A view that has the vote stores each commit on all of its members. So a later view misses no commit if, for each
/// earlier grant, it contains a member of the granted view, or a node whose log has caught up since. That node has also
/// left the granted view, which therefore cannot commit any more.
/// </remarks>
/// <param name="Grants">Oldest first.</param>
[Wire, Since(3)]
internal sealed partial record GrantLedger(
    ulong Generation, [Max(GrantLedger.MaxGrants)] IReadOnlyList<WitnessGrant> Grants)
{
    /// <summary>The number of grants that fit in a sector of a quorum disk.</summary>
    public const int MaxGrants = 12;

    public static GrantLedger Empty { get; } = new(Generation: 0, Grants: []);

    public WitnessGrant Newest => Grants.Count == 0 ? default : Grants[^1];

    /// <summary>
    /// Returns the ledger for a generation. It is empty for a newer one, because a recovery voids the earlier history.
    /// </summary>
    public GrantLedger ForGeneration(ulong generation) =>
        generation > Generation ? new GrantLedger(generation, Grants: []) : this;

    public bool HasGranted(PartitionReport report) =>
        report.Generation == Generation && Newest == new WitnessGrant(report.View, report.Members);

    /// <summary>
    /// Checks a claim against the earlier grants. The outcome is <see cref="VoteOutcome.Granted"/> if it is eligible.
    /// </summary>
    public VoteVerdict CheckClaim(PartitionReport report, ulong identity)
    {
        var ledger = ForGeneration(report.Generation);
        var verdict = new VoteVerdict(report.View, identity, VoteOutcome.Granted, Newest: ledger.Newest.View);
        if (report.Generation < Generation) return verdict with { Outcome = VoteOutcome.OlderGeneration };
        if (report.Claim is not { } claim) return verdict with { Outcome = VoteOutcome.Noted };
        if (claim.Identity != identity) return verdict with { Outcome = VoteOutcome.NotEnrolled };
        if (HasGranted(report)) return verdict;

        // Each earlier grant must be covered in one of two ways: some member's log has caught up in the granted view or
        // a later one (claim.Known), or a member of the granted view is present and still has its log (a keeper).
        var keepers = claim.Keepers & report.Members;
        foreach (var grant in ledger.Grants.Reverse())
        {
            var isCovered = grant.View.Packed <= claim.Known.Packed || grant.Members.Overlaps(keepers);
            var isClaimOutdated = grant.View.Packed >= report.View.Packed;
            if (!isCovered || isClaimOutdated)
                return verdict with { Outcome = VoteOutcome.Behind, Needed = grant.Members - report.Members };
        }

        // Even if all grants are covered, at least one member must still have its log.
        return keepers.IsEmpty ? verdict with { Outcome = VoteOutcome.Behind } : verdict;
    }

    /// <summary>
    /// Returns the ledger with a new grant for an eligible claim. Grants that include all of the new members are
    /// dropped, because they could refuse no claim that the new grant allows.
    /// </summary>
    public GrantLedger WithGrant(PartitionReport report)
    {
        Invariant.That(report.Claim is not null && report.Generation >= Generation, report.Generation, Generation);
        if (HasGranted(report)) return this;
        var grants = ForGeneration(report.Generation).Grants.ToList();

        // A grant is not dropped merely because it is older than claim.Known. Only one member need have caught up in
        // that view, and the other members may later claim the vote without that member.
        grants.RemoveAll(grant => grant.Members.Contains(report.Members));
        grants.Add(new WitnessGrant(report.View, report.Members));
        if (grants.Count > MaxGrants)
        {
            // Merge the two oldest grants. The result refuses every claim that either of them did.
            grants[1] = grants[1] with { Members = grants[0].Members & grants[1].Members };
            grants.RemoveAt(0);
        }

        return new GrantLedger(report.Generation, grants);
    }
}
