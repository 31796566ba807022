using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// An arbiter's state for one generation of one cluster. It has its own ledger and its own identity, which the cluster
/// enrols, so the claims of another history cannot block its votes.
/// </summary>
/// <remarks>
/// Nodes poll the arbiter with a report of their partition, which may include a claim: a request for the vote. The
/// ledger lists the votes granted so far. The record's <c>Standing</c> is <c>New</c> until a node reports quorum, and
/// then <c>Served</c>. It becomes <c>Superseded</c> when the cluster is recovered into another generation, and such a
/// history gets no vote.
/// <para>
/// The record has two identities. <c>Identity</c> names this history's store at the arbiter. <c>Owner</c> is the
/// cluster's own identity, or zero if it had none yet. A cluster is original if it has had its identity since it was
/// founded.
/// </para>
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

        // The rival is the id of a younger process that polls as the same node and may be a clone, or zero.
        var (refusal, rival) = _cloneDetector.OnPoll(now, node, poll);
        if (refusal is { } outcome) return new VoteVerdict(report.View, updatedRecord.Identity, outcome);

        // A history that has no cluster identity yet adopts the identity in the report.
        if (updatedRecord.Owner == 0 && Matches(report)) updatedRecord = updatedRecord with { Owner = report.Cluster };

        // A report of quorum puts a new history in service, and may revive a superseded one.
        if (report.State == PartitionState.Quorate && (!IsSuperseded || IsRevivedBy(poll)))
            updatedRecord = updatedRecord with { Standing = VoteStanding.Served, Founders = NodeSet.Empty };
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
        return verdict with { Rival = rival };
    }

    /// <summary>
    /// Called when another history reports its first quorum. If that is a recovery of this cluster, this history is
    /// superseded, so that the nodes declared lost get no vote whatever the two generation numbers are. A restore or a
    /// new cluster changes nothing.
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

        // Release 0.2.0 sends no provenance, which would tell a recovery from a restore and name the recovered
        // generation. So any later generation counts as a recovery, if this history has no identity either.
        var hasClusterIdentity = Record.Owner != 0;
        if (otherReport.Provenance is not { } provenance)
            return !hasClusterIdentity && generation < otherReport.Generation;

        // Without an identity to compare, the other history must name this very generation as its parent. It must not
        // be original, because an original cluster has always had an identity, and so cannot descend from this history.
        if (!hasClusterIdentity) return generation == provenance.Parent && !provenance.IsOriginal;
        var isRecovered = provenance.Parent is not null;
        return Record.Owner == otherReport.Cluster && isRecovered;
    }

    /// <summary>
    /// Whether a report of quorum revives this superseded history.
    /// </summary>
    /// <remarks>
    /// The polling node must already have been told that its history is superseded (<c>WasSuperseded</c>). That shows
    /// that the report is not a delayed one from before the recovery, and that its quorum does not rest on the arbiter.
    /// If the founders of the recovery are known, the reported view must also contain one of them. A node cannot be in
    /// both generations, so that shows that the recovery was made on a clone of the node.
    /// </remarks>
    private bool IsRevivedBy(VotePoll poll) =>
        poll.WasSuperseded && (Record.Founders.IsEmpty || poll.Report.Members.Overlaps(Record.Founders));
}
