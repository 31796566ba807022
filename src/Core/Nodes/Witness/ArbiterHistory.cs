using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// An arbiter's state for one generation of one cluster. It has its own ledger and its own identity, which the cluster
/// enrols, so the claims of another history cannot block its votes.
/// </summary>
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
        var updated = Record;
        LastPollAt = now;
        var (refusal, rival) = _cloneDetector.OnPoll(now, node, poll);
        if (refusal is { } outcome) return new VoteVerdict(report.View, updated.Identity, outcome);

        // A history without a cluster identity adopts that of the report.
        if (updated.Owner == 0 && Matches(report)) updated = updated with { Owner = report.Cluster };
        if (report.State == PartitionState.Quorate && (!IsSuperseded || IsRevivedBy(poll)))
            updated = updated with { Standing = VoteStanding.Served, Founders = NodeSet.Empty };
        _contest.OnReport(now, node, report, poll.Terms);
        var verdict = updated.Standing == VoteStanding.Superseded
            ? new VoteVerdict(report.View, updated.Identity, VoteOutcome.OlderGeneration)
            : _contest.JudgeClaim(now, node, updated.Ledger, updated.Identity, poll.Terms);
        if (verdict.Outcome == VoteOutcome.Granted)
            updated = updated with { Ledger = updated.Ledger.WithGrant(report) };
        if (updated != Record)
        {
            Record = updated;
            effects.Write(updated);
        }
        return verdict with { Rival = rival };
    }

    /// <summary>
    /// Called when another history reports its first quorum. If that is a recovery of this cluster, this history is
    /// superseded, so that the nodes declared lost get no vote whatever the two generation numbers are. A restore or a
    /// new cluster changes nothing.
    /// </summary>
    public void OnOtherHistoryFounded(PartitionReport other, Effects effects)
    {
        var generation = Record.Ledger.Generation;
        var parent = other.Provenance?.Parent;
        var isRecovery = IsRecoveryOfThisHistory(other);
        if (!isRecovery || IsSuperseded) return;
        var founders = generation == parent ? other.Members : NodeSet.Empty;
        Record = Record with { Standing = VoteStanding.Superseded, Founders = founders };
        effects.Write(Record);
    }

    private bool IsRecoveryOfThisHistory(PartitionReport other)
    {
        var generation = Record.Ledger.Generation;

        // Release 0.2.0 reports neither whether it is a restore or a recovery, nor which generation it recovered.
        if (other.Provenance is not { } provenance) return Record.Owner == 0 && generation < other.Generation;
        if (Record.Owner == 0) return generation == provenance.Parent && !provenance.IsOriginal;
        return Record.Owner == other.Cluster && provenance.Parent is not null;
    }

    /// <summary>
    /// Whether a report of quorum revives this superseded history. The history must have quorum without the arbiter,
    /// and the report must not be a delayed one. If the quorum includes a founder of the successor, the recovery was
    /// made on a clone.
    /// </summary>
    private bool IsRevivedBy(VotePoll poll) =>
        poll.WasSuperseded && (Record.Founders.IsEmpty || poll.Report.Members.Overlaps(Record.Founders));
}
