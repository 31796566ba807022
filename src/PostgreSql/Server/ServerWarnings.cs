using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Finds conditions that harm clients now or at the next failover, although the server runs and replicates. Each check
/// returns the text of its warning, or null if there is nothing to report.
/// </summary>
/// <param name="query">Runs SQL on the local server, and returns the rows with each column as text.</param>
internal sealed class ServerWarnings(Func<string, List<string[]>> query, CopyContext context, bool isPrimary)
{
    /// <summary>
    /// SQL lists of values: the spellings of "on", and the <c>synchronous_commit</c> values that lose no commit.
    /// </summary>
    private const string OnValues = "'on', 'true', 'yes', '1'", SafeCommitValues = $"({OnValues}, 'remote_apply')";

    /// <summary>Joins all warnings, so that one that an operator tolerates does not hide the next.</summary>
    public static string Join(params string?[] warnings) =>
        string.Join("; ", warnings.Where(each => !string.IsNullOrEmpty(each)));

    public string Find() => Join(
        CheckHbaRules(), CheckReadOnly(), CheckConnections(), CheckIdleSlots(), CheckWalSenders(),
        CheckSynchronousCommit(), CheckCollation());

    /// <summary>
    /// Builds a subquery for a setting's value in the configuration files. The agent cannot use the session's value,
    /// because its own session overrides the setting.
    /// </summary>
    private static string BuildFileValueSubquery(string name) =>
        $"(select lower(setting) as value from pg_file_settings where lower(name) = '{name}' order by seqno desc "
        + "limit 1) last";

    private string? CheckReadOnly()
    {
        var rows =
            query($"select from {BuildFileValueSubquery("default_transaction_read_only")} where value in ({OnValues})");
        if (rows is not [_]) return null;
        return "default_transaction_read_only is on, so as the primary it refuses writes: turn that off";
    }

    /// <summary>
    /// Warns of a <c>synchronous_commit</c> that can lose commits. The settings of databases and roles are the same on
    /// all copies, so only the primary reports those.
    /// </summary>
    private string? CheckSynchronousCommit()
    {
        if (context.Settings.Mode == ReplicationMode.Async) return null;
        // A row has the unsafe value and its scope, which is empty for a value from the configuration files.
        var rows =
            query(
                $"select value, '' from {BuildFileValueSubquery("synchronous_commit")} where value not in "
                + $"{SafeCommitValues}");
        if (rows is [] && isPrimary)
            rows = query($"""
                select lower(option_value), concat(' for the role ' || rolname, ' in the database ' || datname)
                from pg_db_role_setting cross join pg_options_to_table(setconfig)
                    left join pg_authid role on role.oid = setrole left join pg_database db on db.oid = setdatabase
                where lower(option_name) = 'synchronous_commit' and lower(option_value) not in {SafeCommitValues}
                    and rolname is distinct from '{ReplicationLogin.Role}'
                order by 2 limit 1
                """);
        return rows is [[var value, var scope]]
            ? $"synchronous_commit is {value}{scope}, so a failover can lose commits: set it to on, or use "
                + "'replication: async'"
            : null;
    }

    /// <summary>
    /// Warns of a changed collation version. Another version of ICU or the C library may sort text differently than the
    /// indexes do.
    /// </summary>
    private string? CheckCollation()
    {
        if (!isPrimary) return null;
        var rows = query("""
            select datname, datcollversion, actual from pg_database, pg_database_collation_actual_version(oid) actual
            where datallowconn and datcollversion <> actual order by 1 limit 1
            """);
        if (rows is not [[var name, var createdVersion, var actual]]) return null;
        return
            $"the database {name} was made with collation version {createdVersion}, and this node has {actual}: "
            + $"reindex it, and "
            + "run ALTER DATABASE with REFRESH COLLATION VERSION";
    }

    private string? CheckHbaRules()
    {
        var rows =
            query("select line_number, error from pg_hba_file_rules where type is null and error is not null limit 1");
        if (rows is not [[var line, var error]]) return null;
        return $"pg_hba.conf does not load, so the next start would fail: fix line {line}, {error}";
    }

    /// <summary>
    /// Warns of an idle slot that retains WAL on a standby. A former primary keeps the slots of consumers that have
    /// moved to the new one.
    /// </summary>
    private string? CheckIdleSlots()
    {
        if (isPrimary) return null;
        // The slots named ocf_N are the agent's own, and a synced slot mirrors one on the primary.
        var rows = query("""
            select slot_name from pg_get_replication_slots() slot
            where not active and slot_name !~ '^ocf_[0-9]+$' and wal_status = 'extended'
                and to_jsonb(slot) ->> 'synced' is distinct from 'true' order by 1 limit 1
            """);
        if (rows is not [[var slot]]) return null;
        return $"the idle slot {slot} keeps WAL here: call pg_drop_replication_slot on this copy if nothing needs it";
    }

    /// <summary>
    /// Warns of WAL sender settings that do not suit the cluster. Making a new copy needs two WAL senders.
    /// </summary>
    private string? CheckWalSenders()
    {
        // Every other node may be making a new copy at the same time.
        var neededSenders = 2 * (context.Nodes.Length - 1);
        var row = query("select current_setting('max_wal_senders'), current_setting('wal_sender_timeout')")[0];
        var maxSenders = row[0];
        var senderTimeout = row[1];
        if (ServerOptions.ParseNumber(maxSenders) < neededSenders)
            return $"max_wal_senders is {maxSenders}, too few for the other copies: raise it to "
                + $"{neededSenders}, and restart";
        var isTimeoutDisabled = senderTimeout == "0";
        return isTimeoutDisabled && context.Settings.Mode == ReplicationMode.Sync && neededSenders > 0
            ? "wal_sender_timeout is 0, so a standby that hangs can hold up all commits: give it a limit"
            : null;
    }

    private string? CheckConnections() => ServerSessions.AreConnectionsExhausted(query, margin: 0)
        ? "all connections are in use, so it refuses clients: end sessions, or raise max_connections"
        : null;
}
