using Ocf.Groups;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the atomicity of distributed transactions. It records what the stores did with the branches of each
/// transaction and which outcome its client received. All of these must agree on whether the transaction committed.
/// </summary>
/// <remarks>
/// A branch is the part of a transaction in one store. It is in doubt from when it is prepared until the store commits
/// it or rolls it back. A branch's id names a transaction domain, by which a cluster recognizes its own branches. An
/// operator "gives up" the cluster's history by a recovery or a restore, which may lose stored outcomes.
/// </remarks>
public sealed class TransactionLedger
{
    // The first outcome that was seen for each transaction.
    private readonly Dictionary<string, RecordedOutcome> _outcomes = [];

    // By branch key (see FormatBranchKey): when each branch that is in doubt was prepared.
    private readonly SortedDictionary<string, long> _preparedAt = new(StringComparer.Ordinal);

    // The keys of the committed branches.
    private readonly HashSet<string> _committed = [];
    private readonly List<long> _inDoubtDurations = [];

    // The branches that were in doubt when an operator gave up the cluster's history. Their outcomes may be lost.
    private readonly HashSet<string> _orphanedBranches = [];

    // The transaction domains that the cluster's current history knows. A domain is added when one of its branches
    // ends, and the set is cleared when the history is given up.
    private readonly HashSet<string> _knownDomains = [];

    /// <summary>A sentence about the first violation, or null.</summary>
    public string? Offence { get; private set; }

    /// <summary>A sentence about a branch that a store has neither committed nor rolled back, or null.</summary>
    public string? InDoubt => _preparedAt.Count == 0 ? null : $"{_preparedAt.First().Key} is still prepared";

    /// <summary>For each branch that has ended, how long it was in doubt, in ticks.</summary>
    public IReadOnlyList<long> Doubts => _inDoubtDurations;

    internal bool IsUsed => _outcomes.Count + _preparedAt.Count > 0;

    /// <summary>The first committed transaction that a store rolled back, because its outcome was given up.</summary>
    internal string? LostOutcome { get; private set; }

    /// <summary>
    /// Whether every branch in doubt belongs to a history that was given up, and its domain has not been seen since.
    /// The new history then does not know that domain, and must assume that the branch belongs to another cluster.
    /// </summary>
    internal bool AreAllInDoubtBranchesOrphaned =>
        _preparedAt.Keys
            .All(branch => _orphanedBranches.Contains(branch) && !_knownDomains.Contains(ParseDomain(branch)));

    /// <summary>
    /// Records that an operator has given up the cluster's history, and with it the outcomes that it stored.
    /// </summary>
    internal void OnHistoryGivenUp()
    {
        _orphanedBranches.UnionWith(_preparedAt.Keys);
        _knownDomains.Clear();
    }

    /// <summary>Records that a branch is prepared, and now waits for a decision.</summary>
    public void Prepared(string store, string branch, long now) => _preparedAt.Add(FormatBranchKey(store, branch), now);

    /// <summary>Records that a store has committed a branch.</summary>
    public void Committed(string store, string branch, long now)
    {
        _committed.Add(FormatBranchKey(store, branch));
        EndBranch(store, branch, isCommitted: true, now);
    }

    /// <summary>Records that a store has rolled back a branch.</summary>
    public void RolledBack(string store, string branch, long now) => EndBranch(store, branch, isCommitted: false, now);

    /// <summary>
    /// Records an attempt to commit a branch that is not prepared. This is a violation unless the branch is already
    /// committed, as when another client was first.
    /// </summary>
    public void CommitsAgain(string store, string branch)
    {
        if (!_committed.Contains(FormatBranchKey(store, branch)))
            Offence ??= $"{FormatBranchKey(store, branch)} is to be committed, and is not prepared";
    }

    /// <summary>Records the outcome that was reported to the transaction's client.</summary>
    public void Told(string transaction, TransactionOutcome outcome)
    {
        if (outcome is TransactionOutcome.Committed)
            RecordOutcome(transaction, isCommitted: true, "its client was told so");
        else if (outcome is TransactionOutcome.RolledBack or TransactionOutcome.TimedOut
                 or TransactionOutcome.NoGroupQuorum)
            RecordOutcome(transaction, isCommitted: false, "its client was told so");
    }

    /// <summary>Records any other violation by transactions. Only the first is kept.</summary>
    public void Blame(string offence) => Offence ??= offence;

    private static string FormatBranchKey(string store, string branch) => $"{branch} in {store}";

    /// <summary>Returns the transaction domain, which is the second field of a branch's id.</summary>
    private static string ParseDomain(string branch) => branch.Split('-').ElementAtOrDefault(1) ?? "";

    private void EndBranch(string store, string branch, bool isCommitted, long now)
    {
        _knownDomains.Add(ParseDomain(branch));
        if (_preparedAt.Remove(FormatBranchKey(store, branch), out var since)) _inDoubtDurations.Add(now - since);

        // A branch's id begins with the id of its transaction.
        var transaction = branch[..branch.IndexOf(TransactionEntries.Separator)];

        // After the history was given up, a store may roll back a branch of a committed transaction, because the
        // outcome is lost. That case is recorded separately, and not as a violation.
        var isOrphanRolledBack = !isCommitted && _orphanedBranches.Contains(FormatBranchKey(store, branch));
        if (isOrphanRolledBack && _outcomes.GetValueOrDefault(transaction) is { IsCommitted: true })
            LostOutcome ??= $"{transaction} is committed, and {store} has rolled it back after a recovery";
        else RecordOutcome(transaction, isCommitted, $"{store} has done so");
    }

    /// <summary>Records the outcome of a transaction, and a violation if it contradicts an earlier one.</summary>
    private void RecordOutcome(string transaction, bool isCommitted, string evidence)
    {
        var first = _outcomes.GetValueOrDefault(transaction) ?? new RecordedOutcome(isCommitted, evidence);
        _outcomes[transaction] = first;
        if (first.IsCommitted == isCommitted) return;
        var (commitEvidence, rollbackEvidence) = isCommitted ? (evidence, first.Evidence) : (first.Evidence, evidence);
        Offence ??= $"{transaction} is committed ({commitEvidence}), and is rolled back ({rollbackEvidence})";
    }

    private sealed record RecordedOutcome(bool IsCommitted, string Evidence);
}
