using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// The store that a backup becomes. Its generation follows from the backup alone, so that nodes which are restored at
/// different times agree on it. It drops the identity of the cluster: the original may still run, as during a drill.
/// </summary>
/// <param name="date">Now, in seconds since 1970.</param>
/// <param name="afterEpoch">An epoch that the cluster is known to have reached since the backup; else zero.</param>
internal sealed class Restoration(IReadOnlyList<BackupPart> backup, long date, ulong afterEpoch = 0)
{
    private const long Day = 24 * 60 * 60;

    private readonly BackupHead _head = backup[0].Head;

    /// <summary>That of the cluster file.</summary>
    public ulong Revision => _head.Revision + (FirstEpoch - _head.Epoch) / EpochGaps.EpochsPerChange;

    /// <summary>
    /// The views begin above it. It grows with the age of the backup, faster than a cluster forms views, so a second
    /// restore of one backup passes the tokens of the first.
    /// </summary>
    public ulong Epoch => FirstEpoch + EpochGaps.Within(date - _head.Date);

    /// <summary>Why the backup cannot be restored; null if it can.</summary>
    public string? Objection =>
        date < _head.Date - Day ? "the clock of this machine is before the date of the backup; set the clock"
        : Epoch > EpochGaps.MaxEpoch ? $"epoch {Epoch} is above the limit of {EpochGaps.MaxEpoch}; check the clock"
        : null;

    private ulong FirstEpoch => Math.Max(_head.Epoch, afterEpoch) + EpochGaps.Restore;

    private IEnumerable<LogEntry> Entries => backup.SelectMany(part => part.Entries);

    /// <summary>Whether its snapshot has audit records, or its entries will make some.</summary>
    public static bool HasAuditRecords(IReadOnlyList<BackupPart> backup) => backup.Any(part =>
        part.Pieces.Any(piece => !piece.Audit.Bytes.IsEmpty)
        || part.Entries.Any(entry => entry is { Level: >= FeatureLevel.AuditRecords, Command.Author: not null }));

    public IEnumerable<Record> RecordsOf(NodeId node, ClusterConfiguration cluster)
    {
        var number = new ViewId(FirstEpoch, default).Packed;
        var role = cluster.MemberNodes.Contains(node) ? GenerationRole.Founder : GenerationRole.Joiner;
        var incarnation = _head.Incarnations.ElementAtOrDefault(node.Index) + 1;
        yield return StoreOwner.Note(null, incarnation, FeatureLevel.Generations, node, cluster);
        yield return new GenerationRecord(new ClusterGeneration(number, 0, cluster.MemberNodes, NodeSet.Empty, role));
        if (role == GenerationRole.Joiner) yield break;

        yield return new PromiseRecord(Epoch, node, [], IsNew: true);
        // At a lower level the next snapshot would be written without the records that its digest covers.
        if (HasAuditRecords(backup))
            yield return new LevelRecord(FeatureLevel.AuditRecords);
        else if (_head.Snapshot.Cluster is not null || Entries.Any(entry => entry.Cluster is not null))
            yield return new LevelRecord(FeatureLevel.Identity);
        yield return new SnapshotRecord(1, _head.Snapshot with { Cluster = null });
        foreach (var (index, piece) in backup.SelectMany(part => part.Pieces).Index())
            yield return new SnapshotPieceRecord(1, (ulong)index, piece);
        foreach (var entry in Entries) yield return new LogRecord(entry with { Cluster = null });
    }
}
