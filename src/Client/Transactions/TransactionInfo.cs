using System.Globalization;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>The state of an unfinished transaction.</summary>
public enum TransactionProgress
{
    /// <summary>The transaction is undecided. Its branches may be prepared.</summary>
    Open,

    /// <summary>The decision is to commit, and some stores have yet to do so.</summary>
    Committing,

    /// <summary>Some stores ended their branch contrary to the decision.</summary>
    Contradicted,

    /// <summary>The transaction is prepared, and waits for the decision of a superior coordinator.</summary>
    InDoubt,

    /// <summary>An administrator has committed it, and its superior has yet to decide.</summary>
    CommittedByHand,

    /// <summary>An administrator has rolled it back, and its superior has yet to decide.</summary>
    RolledBackByHand,
}

/// <summary>Describes a transaction that the cluster has not finished.</summary>
/// <remarks>
/// A transaction spans several stores, such as databases, and its part in one store is a "branch". A "subordinate"
/// transaction is only prepared in this cluster. An outside coordinator, its "superior", decides whether it commits.
/// </remarks>
/// <param name="Id">The id of the transaction, which is the prefix of its branch names.</param>
/// <param name="Progress">The state of the transaction.</param>
/// <param name="Began">The start time by the clock of the client's node; null if the client did not report it.</param>
/// <param name="Program">The name of the client, and its process.</param>
/// <param name="Node">The node of the client, while the transaction is open.</param>
/// <param name="Stores">The stores involved; empty while the transaction is open.</param>
public sealed record TransactionInfo(
    string Id,
    TransactionProgress Progress,
    DateTimeOffset? Began,
    string Program,
    string Node,
    IReadOnlyList<string> Stores)
{
    /// <summary>The superior's branch that this transaction represents; null if it waits for no superior.</summary>
    public SuperiorBranch? Superior { get; init; }

    /// <summary>The keys of the entries in the replicated state that record this transaction.</summary>
    internal IReadOnlyList<string> Keys { get; private init; } = [];

    /// <summary>
    /// Returns the description that is stored with a transaction: the current time and the client's name.
    /// </summary>
    internal static string Describe(string client) => $"{ClientEnvironment.Time.GetUtcNow():s}Z {client}";

    /// <summary>Builds the list of unfinished transactions from their entries in the replicated state.</summary>
    internal static IReadOnlyList<TransactionInfo> ParseEntries(IReadOnlyList<Entry> entries)
    {
        // The domain is the name that distinguishes this cluster's branches from others in the same store.
        var domain = entries.FirstOrDefault(entry => entry.Key == TransactionEntries.Domain)?.Value ?? "";
        TransactionInfo[] subordinates = [.. ParseSubordinates(entries, domain)];
        var inDoubtIds =
            subordinates.Where(each => each.Progress == TransactionProgress.InDoubt).Select(each => each.Id);
        var open =
            from entry in entries
            where entry.Key.StartsWith(TransactionEntries.OpenPrefix, StringComparison.Ordinal)
            let id = TransactionEntries.BranchPrefixOf(domain) + entry.Key[TransactionEntries.OpenPrefix.Length..]
            select Create(id, TransactionProgress.Open, [entry], stores: []);

        // A transaction that is in doubt is listed only as such, even if it has entries under the commit prefix.
        var committing = ParseBranches(entries, TransactionEntries.CommitPrefix, TransactionProgress.Committing)
            .ExceptBy(inDoubtIds, each => each.Id);
        var contradicted =
            ParseBranches(entries, TransactionEntries.ContradictedPrefix, TransactionProgress.Contradicted);
        return [.. subordinates, .. open, .. committing, .. contradicted];
    }

    private static IEnumerable<TransactionInfo> ParseSubordinates(IReadOnlyList<Entry> entries, string domain)
    {
        foreach (var entry in entries)
        {
            if (SubordinateEntry.Read(entry.Key, entry.Value) is not { } subordinate) continue;
            var progress = subordinate.State switch
            {
                SubordinateState.Prepared => TransactionProgress.InDoubt,
                SubordinateState.Committed => TransactionProgress.CommittedByHand,
                SubordinateState.RolledBack => TransactionProgress.RolledBackByHand,
                _ => TransactionProgress.Contradicted,
            };
            var id = TransactionEntries.BranchPrefixOf(domain) + subordinate.Name;
            // The rest of the key is the name that the superior uses for this cluster, and then its branch name.
            var parts = entry.Key[TransactionEntries.SubordinatePrefix.Length..].Split(TransactionEntries.Separator, 2);
            var transaction = Create(id, progress, [entry with { Value = subordinate.Text }], stores: []);
            yield return transaction with { Superior = new SuperiorBranch(parts[0], parts[^1]) };
        }
    }

    /// <summary>
    /// Groups the branch entries under a prefix by transaction. After the prefix, a key has the store's name and then
    /// the transaction's id.
    /// </summary>
    private static IEnumerable<TransactionInfo> ParseBranches(
        IReadOnlyList<Entry> entries, string prefix, TransactionProgress progress) =>
        from entry in entries
        where entry.Key.StartsWith(prefix, StringComparison.Ordinal)
        let parts = entry.Key[prefix.Length..].Split(TransactionEntries.Separator, 3)
        group (Entry: entry, Store: parts[0]) by parts[1] into branches
        select Create(
            branches.Key, progress, [.. branches.Select(branch => branch.Entry)],
            [.. branches.Select(branch => branch.Store)]);

    private static TransactionInfo Create(
        string id, TransactionProgress progress, IReadOnlyList<Entry> entries, IReadOnlyList<string> stores)
    {
        var entry = entries[0];
        // The value normally comes from Describe: a timestamp, a space, and the client's name.
        var words = entry.Value.Split(' ', 2);
        var hasTimestamp = DateTimeOffset.TryParse(
            words[0], CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var began);
        DateTimeOffset? startTime = hasTimestamp ? began : null;
        var program = hasTimestamp ? words[^1] : entry.Value;
        return new TransactionInfo(id, progress, startTime, program, entry.Holder, stores)
        {
            Keys = [.. entries.Select(each => each.Key)],
        };
    }
}
