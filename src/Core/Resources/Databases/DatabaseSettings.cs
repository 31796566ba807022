using System.Globalization;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>What a commit waits for.</summary>
internal enum ReplicationMode
{
    /// <summary>A commit waits for a standby, if there is one.</summary>
    Sync,

    /// <summary>A commit waits for a standby, even while there is none.</summary>
    Strict,

    /// <summary>A commit waits for no standby.</summary>
    Async,
}

/// <summary>The parameters of Ocf's own PostgreSQL agent that its decisions depend on (paper 4.4.4).</summary>
/// <param name="MaxLagBytes">An asynchronous standby that is further behind cannot replace a lost primary.</param>
/// <param name="NodeNames">The nodes that may hold a copy. If empty, all nodes but the remote ones may.</param>
internal sealed record DatabaseSettings(ReplicationMode Mode, ulong MaxLagBytes, IReadOnlyList<string> NodeNames)
{
    public const string Agent = ResourceOptions.DatabaseAgent;

    /// <summary>The exit code of a promotion that has left a healthy standby, and may be tried again.</summary>
    public const int DeclinedExitCode = 75;

    public const string ModeKey = "replication", MaxLagKey = "max_lag", NodesKey = "nodes";
    // The parameter 'pgbackrest' names a pgBackRest stanza, which provides both a WAL archive and base backups. Without
    // it, 'restore_command' fetches WAL and 'restore_backup_command' fetches a base backup.
    public const string NeverSyncKey = "never_sync", StanzaKey = "pgbackrest";
    public const string RestoreKey = "restore_command", BackupKey = "restore_backup_command";

    // 16 MB.
    private const ulong DefaultMaxLagBytes = 16 << 20;

    /// <summary>The nodes for whose copies no commit waits.</summary>
    public IReadOnlyList<string> NeverSyncNames { get; init; } = [];

    /// <summary>Whether the agent can fetch WAL from an archive.</summary>
    public bool HasArchive { get; init; }

    /// <summary>Whether the agent can also fetch base backups.</summary>
    public bool HasBackups { get; init; }

    public static DatabaseSettings FromResource(Resource resource) => Read(CreateParameterLookup(resource), out _);

    /// <summary>Returns a lookup of the resource's parameters, which gives null for one that is not set.</summary>
    public static Func<string, string?> CreateParameterLookup(Resource resource) =>
        key => resource.Parameters.FirstOrDefault(each => each.Key == key && each.Value != "").Value;

    /// <summary>Reads the settings from an agent's parameters.</summary>
    /// <param name="getParameter">Looks up a parameter, and returns null if it is not set.</param>
    /// <param name="fault">The first invalid parameter, whose default is used instead.</param>
    public static DatabaseSettings Read(Func<string, string?> getParameter, out (string Key, string Message)? fault)
    {
        var modeText = getParameter(ModeKey);
        var maxLagText = getParameter(MaxLagKey);
        ReplicationMode? mode = modeText switch
        {
            null or "sync" => ReplicationMode.Sync,
            "strict" => ReplicationMode.Strict,
            "async" => ReplicationMode.Async,
            _ => null,
        };
        var maxLagBytes = maxLagText is null ? DefaultMaxLagBytes : ParseSize(maxLagText);
        fault = FindFault();
        return new DatabaseSettings(
            mode ?? ReplicationMode.Sync, maxLagBytes ?? DefaultMaxLagBytes, ParseNames(NodesKey))
        {
            NeverSyncNames = ParseNames(NeverSyncKey), HasArchive = IsSet(StanzaKey) || IsSet(RestoreKey),
            HasBackups = IsSet(StanzaKey) || IsSet(BackupKey),
        };

        (string Key, string Message)? FindFault()
        {
            if (mode is null) return (ModeKey, $"'{ModeKey}' is sync, strict or async, not '{modeText}'");
            if (maxLagBytes is null)
                return (MaxLagKey, $"'{MaxLagKey}' is a size in B, kB, MB or GB, such as 16MB, not '{maxLagText}'");
            if (maxLagText is not null && mode != ReplicationMode.Async)
                return (MaxLagKey, $"'{MaxLagKey}' needs '{ModeKey}: async'");
            if (IsSet(StanzaKey) && (IsSet(RestoreKey) || IsSet(BackupKey)))
                return (
                    StanzaKey, $"'{StanzaKey}' stands for '{RestoreKey}' and '{BackupKey}'; give either it or them");
            if (IsSet(BackupKey) && !IsSet(RestoreKey))
                return (BackupKey, $"a backup needs its WAL; give '{RestoreKey}' too");
            return null;
        }

        bool IsSet(string key) => getParameter(key) is not null;

        string[] ParseNames(string key) =>
            getParameter(key)?.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries) ?? [];
    }

    /// <summary>
    /// Parses a size with PostgreSQL's units, which are powers of 1,024. Returns null if the text is not a valid size.
    /// </summary>
    public static ulong? ParseSize(string text)
    {
        var digitCount = text.TakeWhile(char.IsAsciiDigit).Count();
        // The unit is 2 to the power of this number, which is null for an unknown unit.
        int? unitShift =
            text[digitCount..].Trim() switch { "" or "B" => 0, "kB" => 10, "MB" => 20, "GB" => 30, _ => null };
        var isNumber = ulong.TryParse(text.AsSpan(0, digitCount), CultureInfo.InvariantCulture, out var number);
        if (!isNumber || unitShift is null) return null;
        var overflows = number > ulong.MaxValue >> unitShift;
        return overflows ? null : number << unitShift;
    }

    /// <summary>Whether the named node may hold a copy.</summary>
    public bool AllowsNode(string node) => NodeNames.Count == 0 || NodeNames.Any(each => NodeName.Same(each, node));

    public bool IsNeverSync(string node) => NeverSyncNames.Any(each => NodeName.Same(each, node));

    /// <summary>Whether commits wait, because the mode is strict and none of the standbys may be synchronous.</summary>
    public bool LacksRequiredStandby(ClusterConfiguration cluster, NodeSet standbys) =>
        Mode == ReplicationMode.Strict && standbys.Where(node => !IsNeverSync(cluster.NameOf(node))).IsEmpty;

    public NodeSet GetAllowedNodes(ClusterConfiguration cluster) =>
        cluster.MemberNodes.Where(node => AllowsNode(cluster.NameOf(node)));
}
