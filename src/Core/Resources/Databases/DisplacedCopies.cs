using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The last position that a node has reported for its copy with this id.</summary>
[Wire]
internal readonly partial record struct ReportedPosition([Fixed64] ulong Id, WalPosition Position);

/// <summary>
/// The copies of a node on which the database's record relies, while that node reports other data: that of another
/// major version, or none. Such a copy may come back from a snapshot, with the same id but less WAL. Only its last
/// position reveals that (scenario <c>a-copy-that-is-rolled-back-during-an-upgrade-is-noticed</c>).
/// </summary>
[Wire, Since(FeatureLevel.DisplacedCopies)]
internal sealed partial record DisplacedCopies([Max(DisplacedCopies.Capacity)] IReadOnlyList<ReportedPosition> All)
{
    /// <summary>
    /// A record names a node's copy as the primary, a holder or a near standby, and as the primary or a holder from
    /// before an upgrade.
    /// </summary>
    public const int Capacity = 5;

    /// <summary>Returns the displaced copies for the node's next report; null if there are none.</summary>
    /// <param name="nextId">The id of the copy that the next report describes.</param>
    public static DisplacedCopies? After(CopyReport? lastReport, ulong nextId, DatabaseRecord record)
    {
        if (lastReport is null) return null;
        ReportedPosition[] displaced =
        [
            .. lastReport.Positions
                .Where(each => each.Id != nextId && record.ReliesOn(new CopyName(lastReport.Node, each.Id)))
                .Take(Capacity),
        ];
        return displaced is [] ? null : new DisplacedCopies(displaced);
    }
}
