using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// An entry that the cluster keeps for itself, as it is now. Only administrators write such entries, and only they read
/// them, for a configuration has passwords in it.
/// </summary>
/// <param name="Value">Null: there is no such entry any more.</param>
/// <param name="Revision">The revision that changed it last, for the condition of a later change.</param>
public readonly record struct ClusterEntry(string Key, string? Value, ulong Revision)
{
    /// <summary>What the keys of these entries begin with, and no other key does.</summary>
    public const string Prefix = "cluster/";

    /// <summary>What the keys begin with under which the coordinator keeps the decisions of operators.</summary>
    public const string Decisions = Prefix + "decisions/";

    /// <summary>What the keys of databases begin with, and the name of the entry that proves their copies.</summary>
    internal const string Databases = Prefix + "attributes/database/", DatabaseRecord = "record";

    /// <summary>What the name begins with under which each copy of a database reports.</summary>
    internal const string DatabaseCopy = "copy-";

    /// <summary>The prefix of what the agents of a database share, and the names of their progress.</summary>
    internal const string PostgreSql = Prefix + "postgresql/", Archived = "archived", KeptFrom = "kept-from";

    public static bool IsMeant(string key) => key.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>An agent writes such a key every few seconds while its database is busy, and decides nothing.</summary>
    internal static bool IsProgress(string key)
    {
        if (!IsMeant(key)) return false;
        var name = key.AsSpan(key.LastIndexOf(StateLimits.Below) + 1);
        return key.StartsWith(Databases, StringComparison.Ordinal)
            ? name.StartsWith(DatabaseCopy, StringComparison.Ordinal)
            : key.StartsWith(PostgreSql, StringComparison.Ordinal) && name is Archived or KeptFrom;
    }

    internal static bool IsDecision(string key) => key.StartsWith(Decisions, StringComparison.Ordinal);
}

/// <summary>Tells the components of this node what has changed of what the cluster keeps for itself.</summary>
/// <param name="IsWhole">These are all that there are: what was known before is void.</param>
/// <param name="IsCurrent">
/// This node has caught up with the others for the first time since it started: nothing older is missing.
/// </param>
public sealed record ClusterEntriesChanged(
    IReadOnlyList<ClusterEntry> Entries, bool IsWhole, bool IsCurrent = false) : Event;
