using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// An arbiter's state for one history, which is one generation of one cluster. The arbiter grants its vote separately
/// for each history, so the nodes of one history cannot block the vote for another.
/// </summary>
/// <remarks>
/// Nodes poll the arbiter with a report of their partition, which may include a claim: a request for the vote. The
/// history's persistent <see cref="Record"/> has these fields:
/// <list type="bullet">
/// <item><c>Ledger</c>: the generation, and the votes granted so far.</item>
/// <item><c>Standing</c>: <c>New</c> until a node reports quorum, and then <c>Served</c>. It becomes <c>Superseded</c>
/// when the cluster is recovered into another generation. A superseded history gets no vote.</item>
/// <item><c>Identity</c>: the arbiter's own id for this history, which the cluster enrols.</item>
/// <item><c>Owner</c>: the cluster's id, or zero if the cluster has none yet.</item>
/// <item><c>IsOriginal</c>: whether the cluster has had its id since it was founded.</item>
/// </list>
/// </remarks>
internal sealed class ArbiterHistory(Instant createdAt, ArbiterVotesRecord stored)
{
    private readonly VoteContest _contest = new();
    private readonly CloneDetector _cloneDetector = new();

    public ArbiterVotesRecord Record { get; private set; } = stored;

    /// <summary>When a node of this history last polled, or else when this object was created.</summary>
    public Instant LastPollAt { get; private set; } = createdAt;

    public bool IsSuperseded => Record.Standing == VoteStanding.Superseded;

    public NodeSet GetLiveNodes(Instant now) => _contest.GetLiveNodes(now);

    public NodeSet GetClonedNodes(Instant now) => _cloneDetector.GetClonedNodes(now);

    public bool Matches(PartitionReport report) =>
        report.BelongsToHistory(Record.Ledger.Generation, Record.Owner, Record.IsOriginal);

    public void OnDisconnected(NodeId node)
    {
        _contest.OnDisconnected(node);
        _cloneDetector.OnDisconnected(node);
    }

    /// <summary>Decides on a node's poll, and writes the record if the poll has changed it.</summary>
    public VoteVerdict AnswerPoll(Instant now, NodeId node, VotePoll poll, Effects effects)
    {
        var report = poll.Report;
        var updatedRecord = Record;
        LastPollAt = now;

        // A clone is a second process that polls as the same node. The detector returns the id of a younger process
        // that may be one, or zero.
        var (refusal, suspectedCloneId) = _cloneDetector.OnPoll(now, node, poll);
        if (refusal is { } outcome) return new VoteVerdict(report.View, updatedRecord.Identity, outcome);

        // A history that does not know the cluster's id yet adopts the id in the report.
        if (updatedRecord.Owner == 0 && Matches(report)) updatedRecord = updatedRecord with { Owner = report.Cluster };

        // A report of quorum puts a new history in service, and may revive a superseded one.
        if (report.State == PartitionState.Quorate && (!IsSuperseded || IsRevivedBy(poll)))
            updatedRecord = updatedRecord with { Standing = VoteStanding.Served, Founders = NodeSet.Empty };

        // Decide on the vote, and persist any change.
        _contest.OnReport(now, node, report, poll.Terms);
        var verdict = updatedRecord.Standing == VoteStanding.Superseded
            ? new VoteVerdict(report.View, updatedRecord.Identity, VoteOutcome.OlderGeneration)
            : _contest.JudgeClaim(now, node, updatedRecord.Ledger, updatedRecord.Identity, poll.Terms);
        if (verdict.Outcome == VoteOutcome.Granted)
            updatedRecord = updatedRecord with { Ledger = updatedRecord.Ledger.WithGrant(report) };
        if (updatedRecord != Record)
        {
            Record = updatedRecord;
            effects.Write(updatedRecord);
        }
        return verdict with { Rival = suspectedCloneId };
    }

    /// <summary>
    /// Called when another history reports its first quorum. If the other history is a recovery of this cluster, this
    /// history is superseded. The nodes that the recovery declared lost then get no vote, whichever generation number
    /// is higher. A restore or a new cluster changes nothing.
    /// </summary>
    public void OnOtherHistoryFounded(PartitionReport otherReport, Effects effects)
    {
        var isRecovery = IsRecoveryOfThisHistory(otherReport);
        if (!isRecovery || IsSuperseded) return;

        // The parent is the generation from which the other history was recovered. Only the parent records the
        // founders, which are the nodes that made the recovery.
        var isParent = Record.Ledger.Generation == otherReport.Provenance?.Parent;
        var founders = isParent ? otherReport.Members : NodeSet.Empty;
        Record = Record with { Standing = VoteStanding.Superseded, Founders = founders };
        effects.Write(Record);
    }

    private bool IsRecoveryOfThisHistory(PartitionReport otherReport)
    {
        var generation = Record.Ledger.Generation;

        // The provenance says whether a history comes from a recovery, and from which generation. Release 0.2.0 sends
        // none. Any later generation then counts as a recovery, but only if this history has no cluster id.
        var hasClusterId = Record.Owner != 0;
        if (otherReport.Provenance is not { } provenance)
            return !hasClusterId && generation < otherReport.Generation;

        // Without a cluster id to compare, the other history must name this very generation as its parent. It must not
        // be original, because an original cluster has always had an id, and so cannot descend from this history.
        if (!hasClusterId) return generation == provenance.Parent && !provenance.IsOriginal;
        var isRecovered = provenance.Parent is not null;
        return Record.Owner == otherReport.Cluster && isRecovered;
    }

    /// <summary>
    /// Whether a report of quorum revives this superseded history.
    /// </summary>
    /// <remarks>
    /// Two conditions must hold:
    /// <list type="number">
    /// <item>The polling node already knows that its history is superseded (<c>WasSuperseded</c>). So the report is not
    /// a delayed one from before the recovery, and its quorum does not rest on the arbiter's vote.</item>
    /// <item>If the nodes that made the recovery (<c>Founders</c>) are known, the reported view contains one of them.
    /// A node cannot be in both generations, so the recovery must have been made on a clone of that node.</item>
    /// </list>
    /// </remarks>
    private bool IsRevivedBy(VotePoll poll) =>
        poll.WasSuperseded && (Record.Founders.IsEmpty || poll.Report.Members.Overlaps(Record.Founders));
}
