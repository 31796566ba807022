using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>The entry for one cluster name in the status of an arbiter.</summary>
/// <param name="GrantedTo">The members of the last view that has got the vote; empty if none has.</param>
/// <param name="Others">How many further clusters or generations poll under that name.</param>
/// <param name="Copies">The nodes of which a duplicate, such as a cloned machine, also polls this arbiter.</param>
internal sealed record ServedCluster(
    string Name, ulong Identity, NodeSet Connected, ViewId GrantedView, NodeSet GrantedTo, int Others, NodeSet Copies);

/// <summary>
/// The arbiter's voting service (paper 4.2.4). A name and a key do not identify a cluster, because a restored backup
/// and a reinstalled cluster have the same ones. So each history under a name has its own record of bounded size, which
/// is written only when the history first polls, has quorum, gets a vote or is superseded.
/// </summary>
/// <remarks>
/// A history is one generation of one cluster. It passes through these steps:
/// <list type="number">
/// <item>A node first polls with a report of its view. The arbiter creates the history with the standing <c>New</c>,
/// and gives it a random <c>Identity</c>.</item>
/// <item>A node reports quorum, and the standing becomes <c>Served</c>.</item>
/// <item>The cluster enrols the <c>Identity</c>, and from then on names it in each claim (request for the vote).</item>
/// <item>If the cluster is recovered into another generation, the standing becomes <c>Superseded</c>.</item>
/// </list>
/// The "cluster identity" is a different number, which the cluster has given itself. It is <c>Cluster</c> in a report,
/// and <c>Owner</c> in a record.
/// </remarks>
internal sealed class VoteService(Func<ulong> newIdentity) : IArbiterService
{
    public const int MaxClusters = 256;

    /// <summary>
    /// The most histories kept under one name. Forgetting one is safe, because it must then enrol again.
    /// </summary>
    public const int MaxHistories = 8;

    // The histories under each cluster name.
    private readonly SortedDictionary<string, List<ArbiterHistory>> _clusters = new(StringComparer.Ordinal);

    public void Start(Instant now, IReadOnlyList<Record> records)
    {
        foreach (var recordsOfCluster in records.OfType<ArbiterVotesRecord>().GroupBy(each => each.Cluster))
            _clusters.Add(recordsOfCluster.Key, [.. recordsOfCluster.Select(each => new ArbiterHistory(now, each))]);
    }

    /// <summary>Answers a <see cref="VotePoll"/>. Returns null for any other request.</summary>
    public Message? HandleRequest(Instant now, ArbiterCaller caller, Message request, Effects effects)
    {
        if (request is not VotePoll poll) return null;

        // Only a member of a view may claim the vote for it.
        if (!poll.Report.Members.Contains(caller.Node)) poll = poll with { Report = poll.Report with { Claim = null } };
        var report = poll.Report;
        var histories = _clusters.GetValueOrDefault(caller.Cluster) ?? [];

        // A claim names its history directly. A poll without a claim finds none here, and is matched below.
        var history = histories.Find(each => each.Record.Identity == report.Claim?.Identity);

        // A node that still waits for its cluster identity can neither be matched to a history nor create one.
        if (history is null && report.Provenance is { IsAwaited: true })
        {
            // An anonymous report has no claim, and is only acknowledged.
            var outcome = report.IsAnonymous ? VoteOutcome.Noted : VoteOutcome.NotEnrolled;
            return new VoteVerdict(report.View, Identity: 0, outcome, Namesakes: Namesakes.None);
        }

        history ??= FindMatchingHistory(histories, report);
        history ??= TryAddHistory(now, caller.Cluster, histories, poll, effects);
        if (history is null)
            return new VoteVerdict(report.View, Identity: 0, VoteOutcome.Full, Namesakes: Namesakes.None);

        var wasNew = history.Record.Standing == VoteStanding.New;
        var verdict = history.AnswerPoll(now, caller.Node, poll, effects);
        var hasReportedFirstQuorum = wasNew && history.Record.Standing == VoteStanding.Served;
        if (hasReportedFirstQuorum)
            foreach (var other in histories.Where(each => each != history))
                other.OnOtherHistoryFounded(report, effects);
        return verdict with { Namesakes = FindNamesakes(now, history, histories) };
    }

    /// <summary>
    /// Returns the history to which a report belongs, or null. Several can match if a cluster identity is missing. The
    /// history with exactly the report's cluster identity is then preferred (true sorts above false).
    /// </summary>
    private static ArbiterHistory? FindMatchingHistory(List<ArbiterHistory> histories, PartitionReport report) =>
        histories.Where(each => each.Matches(report)).MaxBy(each => each.Record.Owner == report.Cluster);

    /// <summary>
    /// Returns who else polls under the same cluster name: a duplicate of one of this history's nodes, or else another
    /// cluster.
    /// </summary>
    private static Namesakes FindNamesakes(Instant now, ArbiterHistory history, List<ArbiterHistory> histories)
    {
        if (!history.GetClonedNodes(now).IsEmpty) return Namesakes.Copy;
        return histories.Exists(each => each != history && IsActive(each, now))
            ? Namesakes.OtherCluster
            : Namesakes.None;
    }

    public void RemoveCluster(string cluster, Effects effects)
    {
        if (!_clusters.Remove(cluster, out var histories)) return;
        foreach (var history in histories) DeleteRecord(history, effects);
    }

    public void OnDisconnected(ArbiterCaller caller)
    {
        foreach (var history in _clusters.GetValueOrDefault(caller.Cluster) ?? []) history.OnDisconnected(caller.Node);
    }

    public IReadOnlyList<ServedCluster> GetStatus(Instant now) =>
        [.. _clusters.Values.Select(histories => Summarize(histories, now))];

    /// <summary>
    /// Builds the status entry for one cluster name. It shows an active history if there is one. Otherwise it shows the
    /// history that polled last, and a superseded history only if all are superseded.
    /// </summary>
    private static ServedCluster Summarize(List<ArbiterHistory> histories, Instant now)
    {
        var shownHistory = histories.Find(each => IsActive(each, now))
            ?? histories.OrderBy(each => (!each.IsSuperseded, each.LastPollAt)).Last();
        var grant = shownHistory.Record.Ledger.Newest;
        var otherCount = histories.Count(each => each != shownHistory && !each.GetLiveNodes(now).IsEmpty);
        var clonedNodes = histories.Aggregate(NodeSet.Empty, (clones, each) => clones | each.GetClonedNodes(now));
        return new ServedCluster(
            shownHistory.Record.Cluster, shownHistory.Record.Identity, shownHistory.GetLiveNodes(now), grant.View,
            grant.Members, otherCount,
            clonedNodes);
    }

    private static bool IsActive(ArbiterHistory history, Instant now) =>
        !history.IsSuperseded && !history.GetLiveNodes(now).IsEmpty;

    private static void DeleteRecord(ArbiterHistory history, Effects effects) =>
        effects.Delete(new RecordRange(history.Record.Tag, history.Record.Key, history.Record.Key));

    /// <summary>Adds a history, evicting a silent one if necessary.</summary>
    /// <returns>Null if there is no room. A history that still polls is never evicted.</returns>
    private ArbiterHistory? TryAddHistory(
        Instant now, string name, List<ArbiterHistory> histories, VotePoll poll, Effects effects)
    {
        if (histories.Count == 0 && _clusters.Count >= MaxClusters) return null;
        if (histories.Count >= MaxHistories)
        {
            // Evict the history that has been silent longest. Those that never had quorum or are superseded go first,
            // because false sorts before true.
            var silentHistories =
                histories.Where(each => now - each.LastPollAt > TimeSpan.FromMilliseconds(poll.Terms.TimeoutMs));
            var evicted =
                silentHistories.MinBy(each => (each.Record.Standing == VoteStanding.Served, each.LastPollAt));
            if (evicted is null) return null;
            histories.Remove(evicted);
            DeleteRecord(evicted, effects);
        }

        var report = poll.Report;
        var record = new ArbiterVotesRecord(
            name, newIdentity(), new GrantLedger(report.Generation, Grants: []), report.Cluster,
            report.Provenance is { IsOriginal: true }, VoteStanding.New);
        effects.Write(record);
        _clusters[name] = histories;
        histories.Add(new ArbiterHistory(now, record));
        return histories[^1];
    }
}
