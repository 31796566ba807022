using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Changes;

/// <summary>An administrator reads this node's copy of the replicated state, one part after the other.</summary>
/// <param name="Next">
/// Zero to begin a backup, which aborts an unfinished one; afterwards <see cref="BackupTold.Next"/> of the previous
/// answer.
/// </param>
[Wire(40, 15), Since(3)]
internal sealed partial record GetBackup(ulong Next) : HostedRequest
{
    public override ClientAccess Needs => ClientAccess.Administer;

    internal override string? AuditText => Next == 0 ? "cluster backup" : null;
}

/// <summary>The answer to a <see cref="GetBackup"/>.</summary>
/// <param name="Refusal">Why the request is refused; empty if it is not.</param>
/// <param name="Part">Null if the request is refused.</param>
/// <param name="Next">The value to send in the next request; zero after the last part.</param>
[Wire(40, 16), Since(3)]
internal sealed partial record BackupTold([Max(2000)] string Refusal, BackupPart? Part = null, ulong Next = 0)
    : ClientAnswer;

/// <summary>One part of a backup: pieces of the snapshot, or log entries that follow the snapshot.</summary>
[Wire, Since(3)]
internal sealed partial record BackupPart(
    BackupHead Head,
    [Max(BackupPart.MaxItems)] IReadOnlyList<StatePiece> Pieces,
    [Max(BackupPart.MaxItems)] IReadOnlyList<LogEntry> Entries)
{
    public const int MaxItems = 4096;
}

/// <summary>Describes a backup: when it was made, and which revision and snapshot it holds.</summary>
/// <param name="Date">The time of the backup, in seconds since 1970.</param>
/// <param name="Revision">The revision of the cluster file.</param>
/// <param name="Incarnations">The last incarnation of each node, by node index.</param>
[Wire, Since(3)]
internal sealed partial record BackupHead(
    long Date,
    ulong Epoch,
    ulong Revision,
    [Max(NodeSet.Capacity)] IReadOnlyList<ulong> Incarnations,
    SnapshotHead Snapshot);
