using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>The entry for one cluster name in the status of an arbiter.</summary>
/// <param name="GrantedTo">The members of the last view that has got the vote; empty if none has.</param>
/// <param name="Others">How many further clusters or generations poll under that name.</param>
/// <param name="Copies">The nodes that have a clone polling this arbiter.</param>
internal sealed record ServedCluster(
    string Name, ulong Identity, NodeSet Connected, ViewId GrantedView, NodeSet GrantedTo, int Others, NodeSet Copies);

/// <summary>
/// The arbiter's voting service (paper 4.2.4). A name and a key do not identify a cluster, because a restored backup
/// and a reinstalled cluster have the same ones. So each history under a name has its own record of bounded size, which
/// is written only when the history first polls, has quorum, gets a vote or is superseded.
/// </summary>
internal sealed class VoteService(Func<ulong> newIdentity) : IArbiterService
{
    public const int MaxClusters = 256;

    /// <summary>
    /// The most histories kept under one name. Forgetting one is safe, because it must then enrol again.
    /// </summary>
    public const int MaxHistories = 8;

    private readonly SortedDictionary<string, List<ServedHistory>> _clusters = new(StringComparer.Ordinal);

    public void Start(Instant now, IReadOnlyList<Record> records)
    {
        foreach (var named in records.OfType<ArbiterVotesRecord>().GroupBy(each => each.Cluster))
            _clusters.Add(named.Key, [.. named.Select(each => new ServedHistory(now, each))]);
    }

    /// <summary>Answers a <see cref="VotePoll"/>. Returns null for any other request.</summary>
    public Message? Answer(Instant now, ArbiterCaller caller, Message request, Effects effects)
    {
        if (request is not VotePoll poll) return null;

        // Only a member of a view may claim the vote for it.
        if (!poll.Report.Members.Contains(caller.Node)) poll = poll with { Report = poll.Report with { Claim = null } };
        var report = poll.Report;
        var all = _clusters.GetValueOrDefault(caller.Cluster) ?? [];
        var history = all.Find(each => each.Record.Identity == report.Claim?.Identity);

        // A node that still waits for its cluster identity can neither be matched to a history nor create one.
        if (history is null && report.Provenance is { IsAwaited: true })
        {
            var outcome = report.IsAnonymous ? VoteOutcome.Noted : VoteOutcome.NotEnrolled;
            return new VoteVerdict(report.View, Identity: 0, outcome, Namesakes: Namesakes.None);
        }

        history ??= all.Where(each => each.Has(report)).MaxBy(each => each.Record.Owner == report.Cluster)
            ?? Add(now, caller.Cluster, all, poll, effects);
        if (history is null)
            return new VoteVerdict(report.View, Identity: 0, VoteOutcome.Full, Namesakes: Namesakes.None);

        var wasNew = history.Record.Standing == VoteStanding.New;
        var verdict = history.Answer(now, caller.Node, poll, effects);
        if (wasNew && history.Record.Standing == VoteStanding.Served)
            foreach (var other in all.Where(each => each != history))
                other.OnFounded(report, effects);
        return verdict with { Namesakes = FindNamesakes(now, history, all) };
    }

    /// <summary>Reports whether clones, or else other clusters, poll under the same name as this history.</summary>
    private static Namesakes FindNamesakes(Instant now, ServedHistory history, List<ServedHistory> all)
    {
        if (!history.CopiesAt(now).IsEmpty) return Namesakes.Copy;
        return all.Exists(each => each != history && IsActive(each, now)) ? Namesakes.OtherCluster : Namesakes.None;
    }

    public void Forget(string cluster, Effects effects)
    {
        if (!_clusters.Remove(cluster, out var all)) return;
        foreach (var history in all) Delete(history, effects);
    }

    public void OnDisconnected(ArbiterCaller caller)
    {
        foreach (var history in _clusters.GetValueOrDefault(caller.Cluster) ?? []) history.OnDisconnected(caller.Node);
    }

    public IReadOnlyList<ServedCluster> StatusAt(Instant now) =>
        [.. _clusters.Values.Select(all => Summarize(all, now))];

    /// <summary>
    /// Builds the status entry for one cluster name. It shows an active history, or else the one that polled last,
    /// preferring those that are not superseded.
    /// </summary>
    private static ServedCluster Summarize(List<ServedHistory> all, Instant now)
    {
        var shown = all.Find(each => IsActive(each, now))
            ?? all.OrderBy(each => (!each.IsSuperseded, each.HeardAt)).Last();
        var grant = shown.Record.Ledger.Newest;
        var otherCount = all.Count(each => each != shown && !each.LiveAt(now).IsEmpty);
        var clonedNodes = all.Aggregate(NodeSet.Empty, (copies, each) => copies | each.CopiesAt(now));
        return new ServedCluster(
            shown.Record.Cluster, shown.Record.Identity, shown.LiveAt(now), grant.View, grant.Members, otherCount,
            clonedNodes);
    }

    private static bool IsActive(ServedHistory history, Instant now) =>
        !history.IsSuperseded && !history.LiveAt(now).IsEmpty;

    private static void Delete(ServedHistory history, Effects effects) =>
        effects.Delete(new RecordRange(history.Record.Tag, history.Record.Key, history.Record.Key));

    /// <summary>Adds a history, evicting a silent one if necessary.</summary>
    /// <returns>Null if there is no room. A history that still polls is never evicted.</returns>
    private ServedHistory? Add(Instant now, string name, List<ServedHistory> all, VotePoll poll, Effects effects)
    {
        if (all.Count == 0 && _clusters.Count >= MaxClusters) return null;
        if (all.Count >= MaxHistories)
        {
            // Evict the longest silent history, preferring those that never had quorum or are superseded.
            var silent = all.Where(each => now - each.HeardAt > TimeSpan.FromMilliseconds(poll.Terms.TimeoutMs));
            if (silent.MinBy(each => (each.Record.Standing == VoteStanding.Served, each.HeardAt)) is not { } unused)
                return null;
            all.Remove(unused);
            Delete(unused, effects);
        }

        var report = poll.Report;
        var record = new ArbiterVotesRecord(
            name, newIdentity(), new GrantLedger(report.Generation, Grants: []), report.Cluster,
            report.Provenance is { IsOriginal: true }, VoteStanding.New);
        effects.Write(record);
        _clusters[name] = all;
        all.Add(new ServedHistory(now, record));
        return all[^1];
    }
}
