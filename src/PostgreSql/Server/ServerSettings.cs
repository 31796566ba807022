using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Generates the configuration file that the server starts with: first the agent's defaults, then an include of the
/// operator's unchanged <c>postgresql.conf</c>, then the settings that replication depends on.
/// </summary>
/// <param name="SlotSize">The value of <c>max_slot_wal_keep_size</c>.</param>
/// <param name="IncludedFile">
/// The operator's configuration file to include; see <see cref="OperatorSettings.UsableFile"/>.
/// </param>
/// <param name="Upstream">The connection string for the copy to stream from; empty for none.</param>
/// <param name="SyncRule">
/// The synchronous replication rule, which says which standbys a commit waits for. On a standby it names no real
/// standby, so that no commit is acknowledged if somebody promotes the server by hand.
/// </param>
/// <param name="MayRecycle">
/// False turns <c>wal_recycle</c> off. That is needed while <see cref="ArchiveQueue"/> holds links to WAL segments,
/// because recycling a segment would overwrite the linked file too.
/// </param>
internal sealed partial record ServerSettings(
    NodeId Self, string Port, string SlotSize, string IncludedFile, string Upstream, SyncRule SyncRule,
    bool MayRecycle = true)
{
    /// <summary>
    /// The name of a setting that gets a new value each time the file is written. Its value in the server shows which
    /// version of the file has been loaded.
    /// </summary>
    public const string Stamp = "ocf.stamp";

    public const string Defaults = """
        listen_addresses = '*'
        max_wal_senders = 32
        max_replication_slots = 80
        wal_sender_timeout = 10s
        wal_receiver_timeout = 10s
        wal_retrieve_retry_interval = 1s
        """;

    /// <summary>
    /// Settings that the agent clears. A primary ignores them, so they are often left over from a restore. But the
    /// agent starts each server as a standby, and they would make it stop short of its acknowledged WAL, promote
    /// itself, or clean up the archive.
    /// </summary>
    private static readonly string[] ClearedSettings =
    [
        "recovery_target", "recovery_target_lsn", "recovery_target_name", "recovery_target_time", "recovery_target_xid",
        "restore_command", "archive_cleanup_command",
    ];

    /// <summary>
    /// Settings whose values the agent chooses. <see cref="Write"/> overrides these and <see cref="ClearedSettings"/>.
    /// </summary>
    private static readonly string[] ManagedSettings =
    [
        "data_directory", "port", "hot_standby", "wal_log_hints", "fsync", "full_page_writes", "restart_after_crash",
        "max_slot_wal_keep_size", "ignore_invalid_pages", "recovery_min_apply_delay", "recovery_target_timeline",
        "primary_conninfo", "primary_slot_name", "synchronous_standby_names", "wal_receiver_status_interval",
        "promote_trigger_file", Stamp,
    ];

    /// <summary>
    /// The text of <see cref="OperatorSettings.CommonLines"/>, so that a change of it causes a reload.
    /// </summary>
    public string CommonSettings { get; init; } = "";

    /// <summary>
    /// The nodes that could become the next primary; null unless the database has logical replication slots that
    /// survive a failover. A consumer of such a slot gets WAL only after the standbys on these nodes have it.
    /// Otherwise the consumer could be ahead of the next primary, and would skip the WAL that the next primary writes
    /// at the same positions.
    /// </summary>
    public NodeSet? Successors { get; init; }

    /// <summary>
    /// Whether archiving is suspended; see <see cref="DatabaseRecord.HoldsArchiving"/>. The server keeps its WAL
    /// meanwhile.
    /// </summary>
    public bool HoldsArchiving { get; init; }

    /// <summary>
    /// The value of <c>synchronous_standby_names</c>. No standby is named <c>ocf_nobody</c>, so that name makes all
    /// commits wait.
    /// </summary>
    public string StandbyNames => SyncRule.IsAlone ? ""
        : $"ANY 1 ({string.Join(", ", SyncRule.Awaited.Select(GetApplicationName).DefaultIfEmpty("ocf_nobody"))})";

    public static string GetFilePath(ServerPaths paths) => paths.InAgentFolder("postgresql.conf");

    /// <summary>Whether the agent controls that setting, so that the operator may not set it.</summary>
    public static bool IsOwned(string name) => ManagedSettings.Contains(name) || ClearedSettings.Contains(name);

    /// <summary>The names that the lines of a configuration file set, in lower case.</summary>
    public static IEnumerable<string> ParseSettingNames(string text) =>
        SettingNamePattern().Matches(text).Select(line => line.Groups[1].Value.ToLowerInvariant());

    public static string GetSlotName(NodeId node) => $"ocf_{node.Index}";

    /// <summary>The <c>application_name</c> of a standby.</summary>
    public static string GetApplicationName(CopyName copy) => $"ocf_{copy.Node.Index}_{copy.Id:x16}";

    /// <summary>The inverse of <see cref="GetApplicationName"/>. Returns null for any other name.</summary>
    public static CopyName? ParseApplicationName(string name)
    {
        if (name.Split('_') is not ["ocf", var node, var id]) return null;
        if (ServerOptions.ParseNumber(node) is not { } index || index >= NodeSet.Capacity) return null;
        return ulong.TryParse(id, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var number)
            ? new CopyName(new NodeId((byte)index), number)
            : null;
    }

    /// <summary>Writes the file. It need not be durable, as each start writes it again.</summary>
    public void Write(ServerPaths paths, string stamp)
    {
        var ownedSettings = ListOwnedSettings(paths, stamp);
        CommentOutOverrides(paths, ownedSettings.Select(each => each.Name));
        // Failover slots exist from PostgreSQL 17 on.
        var failoverSlotLines = Successors is { } nodes && ServerPaths.ReadVersionFile(paths.Data) >= 17
            ? "sync_replication_slots = on\nhot_standby_feedback = on\n"
                + $"synchronized_standby_slots = '{string.Join(',', nodes.Select(GetSlotName))}'"
            : "";
        string[] lines =
        [
            "# Ocf rewrites this file. Put your settings into the one that it includes.",
            Defaults,
            failoverSlotLines,
            $"include {Quote(IncludedFile)}",
            .. ownedSettings.Select(each => $"{each.Name} = {Quote(each.Value)}"),
            HoldsArchiving ? "archive_command = ''\narchive_library = ''" : "",
            // Without an upstream, an election may be waiting for the replay, so no query may delay the replay.
            Upstream == "" ? "max_standby_streaming_delay = 0\nmax_standby_archive_delay = 0\n" : "",
        ];
        TemporaryFile.Replace(GetFilePath(paths), file => file.Write(Encoding.UTF8.GetBytes(string.Join('\n', lines))));
    }

    /// <summary>Returns the settings that override the operator's, with their values.</summary>
    private List<(string Name, string Value)> ListOwnedSettings(ServerPaths paths, string stamp)
    {
        List<(string Name, string Value)> ownedSettings =
        [
            ("data_directory", paths.Data), ("port", Port), ("hot_standby", "on"), ("wal_log_hints", "on"),
            ("fsync", "on"), ("full_page_writes", "on"), ("restart_after_crash", "off"),
            ("max_slot_wal_keep_size", SlotSize), ("ignore_invalid_pages", "off"), ("recovery_min_apply_delay", "0"),
            ("recovery_target_timeline", "latest"), ("primary_conninfo", Upstream),
            ("primary_slot_name", GetSlotName(Self)),
            ("synchronous_standby_names", StandbyNames), ("wal_receiver_status_interval", "1s"), (Stamp, stamp),
        ];
        ownedSettings.AddRange(ClearedSettings.Select(name => (name, "")));
        // PostgreSQL 16 removed this setting.
        if (ServerPaths.ReadVersionFile(paths.Data) < 16) ownedSettings.Add(("promote_trigger_file", ""));
        if (!MayRecycle) ownedSettings.Add(("wal_recycle", "off"));
        return ownedSettings;
    }

    /// <summary>
    /// Comments out the named settings in the file of <c>ALTER SYSTEM</c>. The server reads that file last, so its
    /// lines would override the agent's values.
    /// </summary>
    private static void CommentOutOverrides(ServerPaths paths, IEnumerable<string> names)
    {
        ServerFiles.Edit(paths.AutoConfig, text => SettingNamePattern().Replace(text, CommentOutIfOwned));

        string CommentOutIfOwned(Match line) => names.Contains(line.Groups[1].Value, StringComparer.OrdinalIgnoreCase)
            ? $"# Ocf sets this: {line}"
            : line.Value;
    }

    /// <summary>Quotes a value for a configuration file or a connection string.</summary>
    public static string Quote(string value) => $"'{value.Replace(@"\", @"\\").Replace("'", @"\'")}'";

    /// <summary>Captures the name of the setting at the start of each line.</summary>
    [GeneratedRegex(@"^[ \t]*([\w.]+)", RegexOptions.Multiline)]
    private static partial Regex SettingNamePattern();
}
