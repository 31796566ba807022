using System.Globalization;
using Ocf.Groups;

namespace Ocf.Client;

/// <summary>How far a transaction has come.</summary>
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
/// <param name="Id">The id of the transaction, which is the prefix of its branch names.</param>
/// <param name="Progress">How far it has come.</param>
/// <param name="Began">The start time by the clock of the client's node; null if the client did not report it.</param>
/// <param name="Program">The name of the client, and its process.</param>
/// <param name="Node">The node of the client, while it is open.</param>
/// <param name="Stores">The stores involved; empty while the transaction is open.</param>
public sealed record TransactionInfo(
    string Id,
    TransactionProgress Progress,
    DateTimeOffset? Began,
    string Program,
    string Node,
    IReadOnlyList<string> Stores)
{
    /// <summary>The branch of a superior transaction for which it stands; null if it waits for none.</summary>
    public SuperiorBranch? Superior { get; init; }

    /// <summary>The keys of the entries in the replicated state that record this transaction.</summary>
    internal IReadOnlyList<string> Keys { get; private init; } = [];

    /// <summary>
    /// Returns the description that is stored with a transaction: the current time and the client's name.
    /// </summary>
    internal static string Describe(string client) => $"{ClientEnvironment.Time.GetUtcNow():s}Z {client}";

    /// <summary>Builds the list of unfinished transactions from their entries in the replicated state.</summary>
    internal static IReadOnlyList<TransactionInfo> Read(IReadOnlyList<Entry> entries)
    {
        var domain = entries.FirstOrDefault(entry => entry.Key == TransactionEntries.Domain)?.Value ?? "";
        TransactionInfo[] subordinates = [.. ReadSubordinates(entries, domain)];
        var inDoubt = subordinates.Where(each => each.Progress == TransactionProgress.InDoubt).Select(each => each.Id);
        return
        [
            .. subordinates,
            .. from entry in entries
               where entry.Key.StartsWith(TransactionEntries.OpenPrefix, StringComparison.Ordinal)
               let id = TransactionEntries.BranchPrefixOf(domain) + entry.Key[TransactionEntries.OpenPrefix.Length..]
               select Of(id, TransactionProgress.Open, [entry], stores: []),
            .. ReadBranches(entries, TransactionEntries.CommitPrefix, TransactionProgress.Committing)
                .ExceptBy(inDoubt, each => each.Id),
            .. ReadBranches(entries, TransactionEntries.ContradictedPrefix, TransactionProgress.Contradicted),
        ];
    }

    private static IEnumerable<TransactionInfo> ReadSubordinates(IReadOnlyList<Entry> entries, string domain)
    {
        foreach (var entry in entries)
        {
            if (SubordinateEntry.Read(entry.Key, entry.Value) is not { } known) continue;
            var progress = known.State switch
            {
                SubordinateState.Prepared => TransactionProgress.InDoubt,
                SubordinateState.Committed => TransactionProgress.CommittedByHand,
                SubordinateState.RolledBack => TransactionProgress.RolledBackByHand,
                _ => TransactionProgress.Contradicted,
            };
            var id = TransactionEntries.BranchPrefixOf(domain) + known.Name;
            var parts = entry.Key[TransactionEntries.SubordinatePrefix.Length..].Split(TransactionEntries.Separator, 2);
            yield return Of(id, progress, [entry with { Value = known.Text }], stores: []) with
            {
                Superior = new SuperiorBranch(parts[0], parts[^1]),
            };
        }
    }

    private static IEnumerable<TransactionInfo> ReadBranches(
        IReadOnlyList<Entry> entries, string prefix, TransactionProgress progress) =>
        from entry in entries
        where entry.Key.StartsWith(prefix, StringComparison.Ordinal)
        let parts = entry.Key[prefix.Length..].Split(TransactionEntries.Separator, 3)
        group (Entry: entry, Store: parts[0]) by parts[1] into branches
        select Of(
            branches.Key, progress, [.. branches.Select(branch => branch.Entry)],
            [.. branches.Select(branch => branch.Store)]);

    private static TransactionInfo Of(
        string id, TransactionProgress progress, IReadOnlyList<Entry> entries, IReadOnlyList<string> stores)
    {
        var entry = entries[0];
        var words = entry.Value.Split(' ', 2);
        var isDated = DateTimeOffset.TryParse(
            words[0], CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var began);
        return new TransactionInfo(
            id, progress, isDated ? began : null, isDated ? words[^1] : entry.Value, entry.Holder, stores)
        {
            Keys = [.. entries.Select(each => each.Key)],
        };
    }
}
