using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.PostgreSql;

/// <summary>
/// Maintains the physical replication slots, each of which makes a server keep its WAL from some position on. Each copy
/// has a slot for every node, so that the next primary has the WAL that an absent node needs.
/// </summary>
/// <remarks>
/// The primary also has a slot for its own node. That slot stays at the last checkpoint that all copies have, because
/// <c>pg_rewind</c> reads the WAL from there. The primary publishes the position of that slot, and each standby
/// advances its own slots to that position.
/// </remarks>
internal sealed class ReplicationSlots(Func<string, List<string[]>> query, NodeId self)
{
    /// <summary>The SQL clauses that select the agent's own slots.</summary>
    private const string FromOurSlots = "from pg_replication_slots where slot_name ~ '^ocf_[0-9]+$'";

    /// <summary>
    /// Ensures that exactly these nodes have a usable slot: drops the unwanted and unusable slots, and then creates the
    /// missing ones. A slot is unusable if the server has given it up at <c>max_slot_wal_keep_size</c>. On a standby
    /// that was once the primary, a slot is also unusable if it retains <c>hot_standby_feedback</c> state (an
    /// <c>xmin</c>), which would block vacuum on the new primary.
    /// </summary>
    public void EnsureSlotsFor(NodeSet nodes)
    {
        var slotNames = $"'{{{string.Join(',', nodes.Select(ServerSettings.GetSlotName))}}}'::name[]";
        query($"""
            select pg_drop_replication_slot(slot_name) {FromOurSlots} and not active and (slot_name <> all ({slotNames})
                or wal_status = 'lost' or restart_lsn is null
                or (coalesce(xmin, catalog_xmin) is not null and pg_is_in_recovery()));
            select pg_create_physical_replication_slot(name, true) from unnest({slotNames}) name
                where name not in (select slot_name {FromOurSlots})
            """);
    }

    /// <summary>
    /// Advances the primary's own slot to its last checkpoint, once all other slots have passed that checkpoint.
    /// </summary>
    /// <param name="unarchived">
    /// The position from which the next primary may have to archive WAL. The slot is not advanced beyond it.
    /// </param>
    /// <returns>The position from which the standbys are to keep WAL.</returns>
    public string AdvanceOnPrimary(ulong unarchived)
    {
        var ownSlot = ServerSettings.GetSlotName(self);
        return query($"""
            select pg_replication_slot_advance('{ownSlot}', target)
                from pg_control_checkpoint(), least(redo_lsn, '{DatabaseCopyFormatter.FormatLsn(unarchived)}') target
                where checkpoint_lsn < all (select restart_lsn {FromOurSlots} and slot_name <> '{ownSlot}')
                and target > (select restart_lsn {FromOurSlots} and slot_name = '{ownSlot}');
            select max(restart_lsn) {FromOurSlots} and slot_name = '{ownSlot}'
            """)[^1][0];
    }

    /// <summary>
    /// Advances the inactive slots to the position that the primary has published, but not past the replayed WAL.
    /// </summary>
    public void AdvanceOnStandby(ulong publishedPosition)
    {
        var target = $"least('{DatabaseCopyFormatter.FormatLsn(publishedPosition)}', pg_last_wal_replay_lsn())";
        var isBehind = $"restart_lsn < {target}";
        query($"""
            select pg_replication_slot_advance(slot_name, {target}) {FromOurSlots} and not active and {isBehind}
            """);
    }
}
