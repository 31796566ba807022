using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides which partition of a cluster gets a witness's vote when several compete for it. The ranking follows
/// corosync-qdevice(8). This state is volatile and depends on timing, so it can only defer a grant that the
/// <see cref="GrantLedger"/> allows, and never adds one.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>Each node regularly reports its view. The node counts as live for one lease after each report.</item>
/// <item>
/// A report may include a claim, which here means a request for the vote. The claim is eligible if the ledger of
/// earlier grants allows it.
/// </item>
/// <item>
/// The claimant's side (its partition) is ranked against each rival, which is another live side that may claim the vote
/// too. <see cref="Side.GetRank"/> lists the criteria.
/// </item>
/// <item>The claim is deferred while a rival may still beat it, but only for a limited time.</item>
/// </list>
/// </remarks>
internal sealed class VoteContest
{
    // What one connected member adds to the score of its side.
    private const int FailedScore = 0;
    private const int NeutralScore = 1;
    private const int PassedScore = 2;

    // By node index: the last report of each node. An entry is valid only while its node is connected.
    private ReporterState[] _reporters = [];

    // The nodes that have reported, and have not disconnected since.
    private NodeSet _connected;

    /// <summary>Returns the connected nodes whose lease has not expired.</summary>
    public NodeSet GetLiveNodes(Instant now) => FilterNodes(_connected, reporter => now < reporter.ExpiresAt);

    public void OnReport(Instant now, NodeId node, PartitionReport report, VoteTerms terms)
    {
        NodeSet.Of(node).MakeRoomIn(ref _reporters);
        var previous = _reporters[node.Index];
        var expiresAt = now + TimeSpan.FromMilliseconds(terms.LeaseMs);
        var isKnown = _connected.Contains(node);
        var isSameClaim = isKnown && previous.Report.Claim is not null && previous.Report.View == report.View;

        // After a silence, a node is trusted only once it has reported for a whole lease. Whatever silenced it may have
        // silenced its rivals too, and they need time to report. Also, a report that has waited in a queue may come
        // from a node that has died since.
        var hasReportedWithoutGap = isKnown && now < previous.ExpiresAt;
        var trustedAt = hasReportedWithoutGap ? previous.TrustedAt : expiresAt;
        _reporters[node.Index] =
            new ReporterState(report, expiresAt, trustedAt, isSameClaim ? previous.ClaimedAt : now);
        _connected += node;
    }

    public void OnDisconnected(NodeId node) => _connected -= node;

    /// <summary>
    /// Decides on the claim in the given node's last report. An eligible claim is granted if it beats every rival or
    /// has waited long enough, unless one of its members is already in a later view.
    /// </summary>
    public VoteVerdict JudgeClaim(Instant now, NodeId node, GrantLedger ledger, ulong witnessIdentity, VoteTerms terms)
    {
        Invariant.That(_connected.Contains(node), _connected, node);
        var (report, _, trustedAt, claimedAt) = _reporters[node.Index];
        var verdict = ledger.CheckClaim(report, witnessIdentity);
        var isEligible = verdict.Outcome == VoteOutcome.Granted;
        if (!isEligible || ledger.HasGranted(report)) return verdict;

        // Only nodes of the claimant's generation of the cluster compete with it.
        var live = FilterNodes(GetLiveNodes(now), reporter => reporter.Report.Generation == report.Generation);
        var membersInLaterView =
            FilterNodes(live & report.Members, reporter => reporter.Report.View.Packed > report.View.Packed);
        var isObsolete = !membersInLaterView.IsEmpty;

        // Compare the claimant's worst case with each rival's best case: heuristics that are still running count as
        // failed for the claimant, and as passed for a rival.
        var liveInSameView = FilterNodes(live, reporter => reporter.Report.View == report.View);
        var ownSide = BuildSide(report.Members, liveInSameView, pendingScore: FailedScore);
        var beatsAllRivals =
            EnumerateRivals(report, live, ledger, witnessIdentity).All(rival => ownSide.Beats(rival, terms));
        var mayLoseAsUnhealthy = !beatsAllRivals && report.Heuristics == HeuristicsResult.Failed;
        var isOverdue = now - claimedAt >= GetLongestDeferral(terms, mayLoseAsUnhealthy);
        var mayWin = (beatsAllRivals && now >= trustedAt) || isOverdue;
        return mayWin && !isObsolete ? verdict : verdict with { Outcome = VoteOutcome.Deferred };
    }

    /// <summary>
    /// Returns the timeout, or at least two leases for an unhealthy claimant that a rival may beat. That rival may need
    /// one lease to notice the split, and one to be trusted
    /// (scenario <c>an-unplugged-node-loses-a-quorum-disk-that-returns</c>).
    /// </summary>
    private static TimeSpan GetLongestDeferral(VoteTerms terms, bool mayLoseAsUnhealthy) =>
        TimeSpan.FromMilliseconds(mayLoseAsUnhealthy ? Math.Max(terms.TimeoutMs, 2L * terms.LeaseMs) : terms.TimeoutMs);

    /// <summary>Returns the best case for each rival side.</summary>
    private IEnumerable<Side> EnumerateRivals(
        PartitionReport claimant, NodeSet live, GrantLedger ledger, ulong witnessIdentity)
    {
        // The live nodes outside the claimant's view. A node that reports no members has no view yet, and is no rival.
        var liveOutsiders = FilterNodes(live - claimant.Members, reporter => !reporter.Report.Members.IsEmpty);
        foreach (var node in liveOutsiders)
        {
            var report = _reporters[node.Index].Report;
            if (report.State == PartitionState.Changing || report.Members.Overlaps(claimant.Members))
            {
                // This node's view is about to be replaced: it has lost a member, or shares one with the claimant. Its
                // next view may contain all the other nodes, and will run the heuristics again.
                var bestScore = report.Heuristics == HeuristicsResult.Off ? NeutralScore : PassedScore;
                var possibleMembers = (liveOutsiders | report.Members) - claimant.Members;
                yield return new Side(
                    possibleMembers, Connected: liveOutsiders.Count, Score: bestScore * liveOutsiders.Count,
                    SumWeights(liveOutsiders));
            }
            else if (ledger.CheckClaim(report, witnessIdentity).Outcome == VoteOutcome.Granted)
            {
                yield return BuildSide(report.Members, liveOutsiders, pendingScore: PassedScore);
            }
        }
    }

    /// <summary>
    /// Builds a side. Its score is the sum of the heuristics scores of its connected members.
    /// </summary>
    /// <param name="pendingScore">The score of a member whose heuristics are still running.</param>
    private Side BuildSide(NodeSet members, NodeSet connected, int pendingScore)
    {
        var score = 0;
        foreach (var node in members & connected)
            score += _reporters[node.Index].Report.Heuristics switch
            {
                HeuristicsResult.Passed => PassedScore,
                HeuristicsResult.Failed => FailedScore,
                HeuristicsResult.Pending => pendingScore,
                _ => NeutralScore,
            };
        return new Side(members, (members & connected).Count, score, SumWeights(members & connected));
    }

    private long SumWeights(NodeSet nodes) => nodes.Select(node => _reporters[node.Index].Report.Weight).Sum();

    private NodeSet FilterNodes(NodeSet nodes, Func<ReporterState, bool> predicate) =>
        nodes.Where(node => predicate(_reporters[node.Index]));

    /// <summary>The last report of one node.</summary>
    /// <param name="Report">What the node reported.</param>
    /// <param name="ExpiresAt">When the node's lease ends, and it stops counting as a rival.</param>
    /// <param name="TrustedAt">From when its claim may win without waiting for the timeout.</param>
    /// <param name="ClaimedAt">When it first claimed the vote for its current view.</param>
    private readonly record struct ReporterState(
        PartitionReport Report, Instant ExpiresAt, Instant TrustedAt, Instant ClaimedAt);

    /// <summary>A partition that competes for the vote, with the values by which it is ranked.</summary>
    private readonly record struct Side(NodeSet Members, int Connected, int Score, long Weight)
    {
        public bool Beats(Side rival, VoteTerms terms) => GetRank(terms).CompareTo(rival.GetRank(terms)) > 0;

        /// <summary>
        /// Returns the criteria in order of precedence: heuristics score, size, connected members, the configured
        /// tie-breaker node, the weight of the services, and the node index. The higher tuple wins.
        /// </summary>
        private (int, int, int, bool, long, int) GetRank(VoteTerms terms)
        {
            var size = terms.PrefersLarger ? Members.Count : 0;
            var hasTieBreakerNode = Members.Overlaps(terms.TieBreaker);

            // As a last resort, the side with the highest node index wins, or the side with the lowest.
            var indexRank = terms.PrefersHighest ? Members.IndexLimit : -Members.Lowest.Index;
            return (Score, size, Connected, hasTieBreakerNode, Weight, indexRank);
        }
    }
}
