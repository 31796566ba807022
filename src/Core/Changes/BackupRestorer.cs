using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Changes;

/// <summary>
/// Builds a node's store from a backup. The restored cluster begins a new generation. The generation's number does not
/// depend on the current time, so that nodes that are restored at different times agree on it.
/// </summary>
/// <remarks>
/// The cluster's identity (the <c>Cluster</c> field of the snapshot and of log entries) is dropped, because the
/// original cluster may still be running, for example during a drill.
/// </remarks>
/// <param name="nowSeconds">The current time, in seconds since 1970.</param>
/// <param name="knownEpoch">An epoch that the cluster is known to have reached since the backup; else zero.</param>
internal sealed class BackupRestorer(IReadOnlyList<BackupPart> backup, long nowSeconds, ulong knownEpoch = 0)
{
    private const long SecondsPerDay = 24 * 60 * 60;

    private readonly BackupHead _head = backup[0].Head;

    /// <summary>
    /// The revision number of the restored cluster file. It must exceed any revision that was committed after the
    /// backup, so it grows by one for every <see cref="EpochGaps.EpochsPerFileRevision"/> epochs that are skipped.
    /// </summary>
    public ulong Revision => _head.Revision + (GenerationEpoch - _head.Epoch) / EpochGaps.EpochsPerFileRevision;

    /// <summary>
    /// The epoch above which the restored cluster's views begin. It skips the most views that a cluster could have
    /// formed since the backup. So if one backup is restored twice, the second restore has the higher fencing tokens.
    /// </summary>
    public ulong Epoch => GenerationEpoch + EpochGaps.MaxViewsWithin(nowSeconds - _head.Date);

    /// <summary>Why the backup cannot be restored; null if it can.</summary>
    public string? RefusalReason
    {
        get
        {
            if (nowSeconds < _head.Date - SecondsPerDay)
                return "the clock of this machine is before the date of the backup; set the clock";
            if (Epoch > EpochGaps.MaxEpoch)
                return $"epoch {Epoch} is above the limit of {EpochGaps.MaxEpoch}; check the clock";
            return null;
        }
    }

    /// <summary>
    /// The epoch that gives the new generation its number: the newest known epoch, plus a fixed gap for the views since
    /// the backup.
    /// </summary>
    private ulong GenerationEpoch => Math.Max(_head.Epoch, knownEpoch) + EpochGaps.Restore;

    private IEnumerable<LogEntry> Entries => backup.SelectMany(part => part.Entries);

    /// <summary>Whether the backup's snapshot has audit records, or its log entries will create some.</summary>
    public static bool HasAuditRecords(IReadOnlyList<BackupPart> backup) => backup.Any(part =>
        part.Pieces.Any(chunk => !chunk.Audit.Bytes.IsEmpty)
        || part.Entries.Any(entry => entry is { Level: >= FeatureLevel.AuditRecords, Command.Author: not null }));

    /// <summary>
    /// Returns the records of the node's new store. A node that is not a member in the file joins later, and gets no
    /// replicated state.
    /// </summary>
    public IEnumerable<Record> CreateRecords(NodeId node, ClusterConfiguration cluster)
    {
        var generationNumber = new ViewId(GenerationEpoch, Founder: default).Packed;
        var role = cluster.MemberNodes.Contains(node) ? GenerationRole.Founder : GenerationRole.Joiner;
        var incarnation = _head.Incarnations.ElementAtOrDefault(node.Index) + 1;
        yield return StoreOwnership.CreateBootRecord(
            lastBoot: null, incarnation, FeatureLevel.Generations, node, cluster);
        yield return new GenerationRecord(
            new ClusterGeneration(generationNumber, Parent: 0, cluster.MemberNodes, NodeSet.Empty, role));
        if (role == GenerationRole.Joiner) yield break;

        // By this promise, the node joins only views above the restored epoch.
        yield return new PromiseRecord(Epoch, node, LastSeen: [], IsNew: true);
        // Record the protocol level that the backup's contents need. For example, below the level AuditRecords the node
        // would write its next snapshot without the audit records, although the snapshot's digest covers them.
        if (HasAuditRecords(backup))
            yield return new LevelRecord(FeatureLevel.AuditRecords);
        else if (_head.Snapshot.Cluster is not null || Entries.Any(entry => entry.Cluster is not null))
            yield return new LevelRecord(FeatureLevel.Identity);

        // In these records, Generation is the number of the snapshot, and unrelated to the cluster's generation.
        yield return new SnapshotRecord(Generation: 1, _head.Snapshot with { Cluster = null });
        foreach (var (index, chunk) in backup.SelectMany(part => part.Pieces).Index())
            yield return new SnapshotPieceRecord(Generation: 1, (ulong)index, chunk);
        foreach (var entry in Entries) yield return new LogRecord(entry with { Cluster = null });
    }
}
