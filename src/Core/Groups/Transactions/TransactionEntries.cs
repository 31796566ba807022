using System.Globalization;

namespace Ocf.Groups;

/// <summary>
/// Defines the keys of transactions in the replicated state. A transaction has one branch in each store (participant)
/// that it uses. An open transaction is an entry that is removed if its node is lost. A decision to commit replaces
/// that entry with one entry for each branch, which stays until the branch is committed. So a branch without an entry
/// must be rolled back (presumed abort), and a rollback needs no write.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class TransactionEntries
{
    /// <summary>The common prefix of the keys of all transaction entries.</summary>
    public const string Prefix = ClusterEntry.Prefix + "transactions/";

    /// <summary>
    /// The key of the domain name, which distinguishes this cluster's branches from others in the same store.
    /// </summary>
    public const string Domain = Prefix + "domain";

    /// <summary>The key prefix of transactions that are begun, and not yet decided.</summary>
    public const string OpenPrefix = Prefix + "open/";

    /// <summary>The key prefix of branches that are to be committed.</summary>
    public const string CommitPrefix = Prefix + "commit/";

    /// <summary>
    /// The key prefix of branches that ended against the decision. These entries stay until an administrator removes
    /// them.
    /// </summary>
    public const string ContradictedPrefix = Prefix + "contradicted/";

    /// <summary>
    /// The key prefix of branches whose outcome an outer ("superior") transaction decides. See
    /// <see cref="SubordinateEntry"/>.
    /// </summary>
    public const string SubordinatePrefix = Prefix + "subordinate/";

    /// <summary>The separator between the id of a transaction and the suffix that identifies a branch.</summary>
    public const char Separator = '/';

    private const string BranchPrefix = "ocf-";

    /// <summary>Whether the text is valid as the name of a store.</summary>
    public static bool IsParticipant(string name) => name != "" && !name.Contains(Separator);

    /// <summary>Whether the name has the form of an Ocf branch, of this cluster or another.</summary>
    public static bool IsBranch(string name) =>
        name.Length <= TransactionLimits.Branch && name.StartsWith(BranchPrefix, StringComparison.Ordinal);

    /// <summary>Returns the common prefix of the names of all branches of a domain.</summary>
    public static string BranchPrefixOf(string domain) => $"{BranchPrefix}{domain}-";

    /// <summary>Returns a transaction's unique name, made of its node, that node's incarnation and a number.</summary>
    internal static string FormatTransactionName(ProgramCall call) =>
        string.Create(CultureInfo.InvariantCulture, $"{call.Node.Index}.{call.Life}.{call.Number}");

    internal static string GetOpenKey(string name) => OpenPrefix + name;

    internal static string GetCommitKey(string participant, string branch) =>
        $"{CommitPrefix}{participant}{Separator}{branch}";

    internal static string GetSubordinateKey(string participant, string branch) =>
        $"{SubordinatePrefix}{participant}{Separator}{branch}";

    internal static string GetContradictedKey(string participant, string branch) =>
        $"{ContradictedPrefix}{participant}{Separator}{branch}";

    /// <summary>
    /// Extracts NAME, the transaction's name, from a branch name of the form <c>ocf-DOMAIN-NAME/SUFFIX</c>. Returns
    /// null if the branch does not belong to the domain.
    /// </summary>
    internal static string? ParseTransactionName(string branch, string domain)
    {
        var prefix = BranchPrefixOf(domain);
        var end = branch.IndexOf(Separator);
        return end > prefix.Length && branch.StartsWith(prefix, StringComparison.Ordinal)
            ? branch[prefix.Length..end]
            : null;
    }
}
