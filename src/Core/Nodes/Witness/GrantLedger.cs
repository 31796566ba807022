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
/// A view that has the vote stores each commit on all of its members. A later view may get the vote only if it cannot
/// have missed such a commit. That requires it to <i>cover</i> each earlier grant, in one of two ways:
/// <list type="bullet">
/// <item>It contains a member of the granted view, and that member still has its log.</item>
/// <item>It contains a node whose log has caught up in the granted view, or in a later view.</item>
/// </list>
/// The covering node is now in the later view, so the granted view cannot commit any more. For example, after a grant
/// to n1 alone, n2 alone is refused, because n1 may have made commits that n2 lacks.
/// </remarks>
/// <param name="Grants">Oldest first.</param>
[Wire, Since(3)]
internal sealed partial record GrantLedger(
    ulong Generation, [Max(GrantLedger.MaxGrants)] IReadOnlyList<WitnessGrant> Grants)
{
    /// <summary>The number of grants that fit in a sector of a quorum disk.</summary>
    public const int MaxGrants = 12;

    public static GrantLedger Empty { get; } = new(Generation: 0, Grants: []);

    /// <summary>The latest grant; the default value if there is none.</summary>
    public WitnessGrant Newest => Grants.Count == 0 ? default : Grants[^1];

    /// <summary>
    /// Returns the ledger for a generation. It is empty for a newer one, because a recovery voids the earlier history.
    /// </summary>
    public GrantLedger ForGeneration(ulong generation) =>
        generation > Generation ? new GrantLedger(generation, Grants: []) : this;

    /// <summary>Whether the latest grant went to exactly the view that sends this report.</summary>
    public bool HasGranted(PartitionReport report) =>
        report.Generation == Generation && Newest == new WitnessGrant(report.View, report.Members);

    /// <summary>
    /// Checks the claim in a view's report against the earlier grants. The outcome is
    /// <see cref="VoteOutcome.Granted"/> if the view may safely get the vote, and <see cref="VoteOutcome.Noted"/> if
    /// the report has no claim. <paramref name="identity"/> identifies this witness's store, which the claim must name.
    /// </summary>
    public VoteVerdict CheckClaim(PartitionReport report, ulong identity)
    {
        var ledger = ForGeneration(report.Generation);
        var verdict = new VoteVerdict(report.View, identity, VoteOutcome.Granted, Newest: ledger.Newest.View);
        if (report.Generation < Generation) return verdict with { Outcome = VoteOutcome.OlderGeneration };
        if (report.Claim is not { } claim) return verdict with { Outcome = VoteOutcome.Noted };
        if (claim.Identity != identity) return verdict with { Outcome = VoteOutcome.NotEnrolled };
        if (HasGranted(report)) return verdict;

        // claim.Keepers are the nodes that still have their logs: they have caught up since they got their disks.
        var membersWithLog = claim.Keepers & report.Members;
        var newestCaughtUpView = claim.Known;
        foreach (var grant in ledger.Grants.Reverse())
        {
            // Packed is a view's id as one number, which is larger for a later view.
            var isCovered = grant.View.Packed <= newestCaughtUpView.Packed || grant.Members.Overlaps(membersWithLog);
            var isClaimOutdated = grant.View.Packed >= report.View.Packed;
            if (!isCovered || isClaimOutdated)
                return verdict with { Outcome = VoteOutcome.Behind, Needed = grant.Members - report.Members };
        }

        // Even if all grants are covered, at least one member must still have its log.
        return membersWithLog.IsEmpty ? verdict with { Outcome = VoteOutcome.Behind } : verdict;
    }

    /// <summary>
    /// Returns the ledger with a new grant, for a claim that <see cref="CheckClaim"/> has allowed.
    /// </summary>
    public GrantLedger WithGrant(PartitionReport report)
    {
        Invariant.That(report.Claim is not null && report.Generation >= Generation, report.Generation, Generation);
        if (HasGranted(report)) return this;
        var grants = ForGeneration(report.Generation).Grants.ToList();

        // Drop each grant that includes all of the new members: a claim that covers the new grant covers that one too.
        // Keep the other grants, even if this claim covers them because one member has caught up. The other members may
        // later claim the vote without that member.
        grants.RemoveAll(grant => grant.Members.Contains(report.Members));
        grants.Add(new WitnessGrant(report.View, report.Members));
        if (grants.Count > MaxGrants)
        {
            // Merge the two oldest grants into one, with the later view and only their common members. The merged grant
            // refuses every claim that either of the two refused.
            grants[1] = grants[1] with { Members = grants[0].Members & grants[1].Members };
            grants.RemoveAt(0);
        }

        return new GrantLedger(report.Generation, grants);
    }
}
