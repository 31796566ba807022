using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Each copy has a slot for each node, so the next primary has the WAL that an absent node needs. A primary's own slot
/// stays at the last checkpoint that all have, from which <c>pg_rewind</c> reads. The standbys' slots follow that one.
/// </summary>
internal sealed class ReplicationSlots(Func<string, List<string[]>> query, NodeId self)
{
    private const string Ours = "from pg_replication_slots where slot_name ~ '^ocf_[0-9]+$'";

    /// <summary>
    /// The server gives up a slot at <c>max_slot_wal_keep_size</c>, and such a one cannot be used again. What a former
    /// primary's slots remember of <c>hot_standby_feedback</c> would hold up the vacuum of the new one.
    /// </summary>
    public void KeepFor(NodeSet nodes)
    {
        var names = $"'{{{string.Join(',', nodes.Select(ServerSettings.SlotOf))}}}'::name[]";
        query($"""
            select pg_drop_replication_slot(slot_name) {Ours} and not active and (slot_name <> all ({names})
                or wal_status = 'lost' or restart_lsn is null
                or (coalesce(xmin, catalog_xmin) is not null and pg_is_in_recovery()));
            select pg_create_physical_replication_slot(name, true) from unnest({names}) name
                where name not in (select slot_name {Ours})
            """);
    }

    /// <param name="unarchived">From here on the next primary may have to archive the WAL.</param>
    /// <returns>The position from which the standbys are to keep WAL.</returns>
    public string AdvanceOnPrimary(ulong unarchived)
    {
        var own = ServerSettings.SlotOf(self);
        return query($"""
            select pg_replication_slot_advance('{own}', target)
                from pg_control_checkpoint(), least(redo_lsn, '{CopyWords.Lsn(unarchived)}') target
                where checkpoint_lsn < all (select restart_lsn {Ours} and slot_name <> '{own}')
                and target > (select restart_lsn {Ours} and slot_name = '{own}');
            select max(restart_lsn) {Ours} and slot_name = '{own}'
            """)[^1][0];
    }

    public void AdvanceOnStandby(ulong keptFrom)
    {
        var target = $"least('{CopyWords.Lsn(keptFrom)}', pg_last_wal_replay_lsn())";
        query($"""
            select pg_replication_slot_advance(slot_name, {target}) {Ours} and not active and restart_lsn < {target}
            """);
    }
}
