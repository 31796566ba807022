using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// The current value of one of the cluster's internal entries. Only administrators may write or read these entries,
/// because a configuration contains passwords.
/// </summary>
/// <param name="Value">Null if the entry has been removed.</param>
/// <param name="Revision">The revision that changed it last, for the condition of a later change.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct ClusterEntry(string Key, string? Value, ulong Revision)
{
    /// <summary>The key prefix that is reserved for the cluster's internal entries.</summary>
    public const string Prefix = "cluster/";

    /// <summary>The key prefix under which the coordinator stores operators' commands.</summary>
    public const string Decisions = Prefix + "decisions/";

    /// <summary>The key prefix of the entries about replicated databases.</summary>
    internal const string DatabasePrefix = Prefix + "attributes/database/";

    /// <summary>The last key segment of the entry that records which copies of a database are current.</summary>
    internal const string DatabaseRecordName = "record";

    /// <summary>How the last key segment begins in the entry where a database copy reports its progress.</summary>
    internal const string DatabaseCopyPrefix = "copy-";

    /// <summary>The key prefix of the data that the agents of a PostgreSQL database share.</summary>
    internal const string PostgreSqlPrefix = Prefix + "postgresql/";

    /// <summary>
    /// The last key segments of the two entries under <see cref="PostgreSqlPrefix"/> that only record progress; see
    /// <see cref="IsProgressKey"/>.
    /// </summary>
    internal const string Archived = "archived", KeptFrom = "kept-from";

    /// <summary>Whether the key is that of one of the cluster's internal entries.</summary>
    public static bool IsMeant(string key) => key.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>
    /// Whether the key only records progress. An agent writes such a key every few seconds while its database is busy,
    /// and the write decides nothing.
    /// </summary>
    internal static bool IsProgressKey(string key)
    {
        var isInternalEntry = IsMeant(key);
        if (!isInternalEntry) return false;
        const char segmentSeparator = StateLimits.Below;
        var lastSegment = key.AsSpan(key.LastIndexOf(segmentSeparator) + 1);
        if (key.StartsWith(DatabasePrefix, StringComparison.Ordinal))
            return lastSegment.StartsWith(DatabaseCopyPrefix, StringComparison.Ordinal);
        return key.StartsWith(PostgreSqlPrefix, StringComparison.Ordinal) && lastSegment is Archived or KeptFrom;
    }

    /// <summary>Whether the key is that of an entry which stores an operator's command.</summary>
    internal static bool IsOperatorCommandKey(string key) => key.StartsWith(Decisions, StringComparison.Ordinal);
}

/// <summary>Notifies this node's components of changes to the cluster's internal entries.</summary>
/// <param name="IsWhole">The list is complete, and replaces all entries known before.</param>
/// <param name="IsCurrent">
/// This node has caught up with the others for the first time since it started: nothing older is missing.
/// </param>
public sealed record ClusterEntriesChanged(
    IReadOnlyList<ClusterEntry> Entries, bool IsWhole, bool IsCurrent = false) : Event;
