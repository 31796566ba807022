namespace Ocf.PostgreSql;

/// <summary>
/// Reads and cleans up the logical replication slots of a server. From version 17 on, a standby keeps a synchronized
/// copy of each slot that has the option <c>failover</c>. That copy is usable once it is no longer temporary.
/// </summary>
internal sealed class LogicalSlots(Func<string, List<string[]>> query, bool isPrimary)
{
    private const int NameColumn = 0, FailoverColumn = 1, SyncedColumn = 2, ActiveColumn = 3, ValidColumn = 4;

    /// <summary>
    /// One row for each slot. Some columns are read through JSON, because earlier versions lack them; those show
    /// <c>true</c> where the others show <c>t</c>.
    /// </summary>
    private readonly List<string[]> _rows = query("""
        select slot_name, to_jsonb(slot) ->> 'failover', to_jsonb(slot) ->> 'synced', active,
            not temporary and wal_status <> 'lost' and to_jsonb(slot) ->> 'invalidation_reason' is null
        from pg_get_replication_slots() slot where slot_type = 'logical' order by 1
        """);

    /// <summary>The slots that consumers would find if this server were the primary.</summary>
    public IEnumerable<string> Usable =>
        from row in _rows
        where row[ValidColumn] == "t" && (isPrimary || row[SyncedColumn] == "true")
        select row[NameColumn];

    public bool HasFailoverSlots => _rows.Exists(row => row[FailoverColumn] == "true");

    /// <summary>
    /// Drops a former primary's own failover slots, because a standby does not synchronize a slot while it has its own
    /// of the same name.
    /// </summary>
    /// <param name="primarySlots">The slots of the present primary.</param>
    public void DropOutdated(IReadOnlyList<string> primarySlots)
    {
        foreach (var row in _rows)
        {
            var name = row[NameColumn];
            var isOwnFailoverSlot = row[FailoverColumn] == "true" && row[SyncedColumn] == "false";
            if (isOwnFailoverSlot && row[ActiveColumn] == "f" && primarySlots.Contains(name))
                query($"select pg_drop_replication_slot('{name}')");
        }
    }
}
