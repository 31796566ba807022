using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>One cluster in the status of an arbiter.</summary>
/// <param name="GrantedTo">The members of the last view that has got the vote; empty if none has.</param>
internal sealed record ServedCluster(
    string Name, ulong Identity, NodeSet Connected, ViewId GrantedView, NodeSet GrantedTo);

/// <summary>
/// The votes of an arbiter (paper 4.2.4). Each cluster has one record of bounded size, which is written only when the
/// cluster first polls, gets a vote or has been recovered.
/// </summary>
internal sealed class VoteService(Func<ulong> newIdentity) : IArbiterService
{
    public const int MaxClusters = 256;

    private readonly SortedDictionary<string, (ArbiterVotesRecord Record, VoteContest Contest)> _clusters =
        new(StringComparer.Ordinal);

    public void Start(Instant now, IReadOnlyList<Record> records)
    {
        foreach (var record in records.OfType<ArbiterVotesRecord>())
            _clusters.Add(record.Cluster, (record, new VoteContest()));
    }

    public Message? Answer(Instant now, ArbiterCaller caller, Message request, Effects effects)
    {
        if (request is not VotePoll(var report, var terms)) return null;
        var isNew = !_clusters.TryGetValue(caller.Cluster, out var cluster);
        if (isNew && _clusters.Count >= MaxClusters) return new VoteVerdict(report.View, 0, VoteOutcome.Full);
        if (isNew) cluster = (new ArbiterVotesRecord(caller.Cluster, newIdentity(), GrantLedger.Empty), new());

        var (record, contest) = cluster;
        if (!report.Members.Contains(caller.Node)) report = report with { Claim = null };
        var ledger = report.State == PartitionState.Quorate ? record.Ledger.In(report.Generation) : record.Ledger;
        contest.OnReport(now, caller.Node, report, terms);
        var verdict = contest.Judge(now, caller.Node, ledger, record.Identity, terms);
        if (verdict.Outcome == VoteOutcome.Granted) ledger = ledger.With(report);
        if (!isNew && ledger == record.Ledger) return verdict;

        record = record with { Ledger = ledger };
        _clusters[caller.Cluster] = (record, contest);
        effects.Write(record);
        return verdict;
    }

    public void Forget(string cluster, Effects effects)
    {
        if (_clusters.Remove(cluster, out var known))
            effects.Delete(new RecordRange(known.Record.Tag, known.Record.Key, known.Record.Key));
    }

    public void OnDisconnected(ArbiterCaller caller)
    {
        if (_clusters.TryGetValue(caller.Cluster, out var cluster)) cluster.Contest.OnDisconnected(caller.Node);
    }

    public IReadOnlyList<ServedCluster> StatusAt(Instant now) =>
    [
        .. from cluster in _clusters.Values
           let grant = cluster.Record.Ledger.Newest
           select new ServedCluster(
               cluster.Record.Cluster, cluster.Record.Identity, cluster.Contest.LiveAt(now), grant.View, grant.Members),
    ];
}
