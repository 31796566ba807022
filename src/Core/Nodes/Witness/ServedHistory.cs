using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// One generation of one cluster at an arbiter. It has a ledger and an identity of its own, which the cluster enrols,
/// so nothing that another history claims can bar its votes.
/// </summary>
internal sealed class ServedHistory(Instant since, ArbiterVotesRecord stored)
{
    private readonly VoteContest _contest = new();
    private readonly Incumbents _incumbents = new();

    public ArbiterVotesRecord Record { get; private set; } = stored;

    public Instant HeardAt { get; private set; } = since;

    public bool IsSuperseded => Record.Standing == VoteStanding.Superseded;

    public NodeSet LiveAt(Instant now) => _contest.LiveAt(now);

    public NodeSet CopiesAt(Instant now) => _incumbents.CopiesAt(now);

    public bool Has(PartitionReport report) => report.IsOf(Record.Ledger.Generation, Record.Owner, Record.IsOriginal);

    public void OnDisconnected(NodeId node)
    {
        _contest.OnDisconnected(node);
        _incumbents.OnDisconnected(node);
    }

    public VoteVerdict Answer(Instant now, NodeId node, VotePoll poll, Effects effects)
    {
        var (report, next) = (poll.Report, Record);
        HeardAt = now;
        var (refusal, rival) = _incumbents.OnPoll(now, node, poll);
        if (refusal is { } outcome) return new VoteVerdict(report.View, next.Identity, outcome);

        if (next.Owner == 0 && Has(report)) next = next with { Owner = report.Cluster };
        if (report.State == PartitionState.Quorate && (!IsSuperseded || IsRevivedBy(poll)))
            next = next with { Standing = VoteStanding.Served, Founders = NodeSet.Empty };
        _contest.OnReport(now, node, report, poll.Terms);
        var verdict = next.Standing == VoteStanding.Superseded
            ? new VoteVerdict(report.View, next.Identity, VoteOutcome.OlderGeneration)
            : _contest.Judge(now, node, next.Ledger, next.Identity, poll.Terms);
        if (verdict.Outcome == VoteOutcome.Granted) next = next with { Ledger = next.Ledger.With(report) };
        if (next != Record) effects.Write(Record = next);
        return verdict with { Rival = rival };
    }

    /// <summary>
    /// Another history reports its first quorum. If it is a recovery of this cluster, the nodes that it has declared
    /// lost get no vote, whatever the numbers of the two generations are. A restore or a new cluster changes nothing.
    /// </summary>
    public void OnFounded(PartitionReport other, Effects effects)
    {
        var (generation, parent) = (Record.Ledger.Generation, other.Provenance?.Parent);

        // Release 0.2.0 tells neither a restore from a recovery, nor what it has recovered.
        var isKin = other.Provenance is null ? Record.Owner == 0 && generation < other.Generation
            : Record.Owner == 0 ? generation == parent && !other.Provenance.IsOriginal
            : Record.Owner == other.Cluster && parent is not null;
        if (!isKin || IsSuperseded) return;
        var founders = generation == parent ? other.Members : NodeSet.Empty;
        effects.Write(Record = Record with { Standing = VoteStanding.Superseded, Founders = founders });
    }

    /// <summary>
    /// It has quorum without the arbiter, and the report is no delayed one. If that is with a founder of its successor,
    /// the recovery was made on a clone.
    /// </summary>
    private bool IsRevivedBy(VotePoll poll) =>
        poll.WasSuperseded && (Record.Founders.IsEmpty || poll.Report.Members.Overlaps(Record.Founders));
}
