using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>A replicated database under Ocf's own agent.</summary>
/// <param name="Replication">The parameter of that name.</param>
/// <param name="Copies">One for each node that runs the resource, or has reported data.</param>
/// <param name="IsBlocked">The primary acknowledges no commit, because no synchronous standby streams.</param>
/// <param name="CannotFlush">The primary acknowledges no commit, because its disk takes no WAL.</param>
/// <param name="IsUnreachable">The primary listens on none of its node's addresses.</param>
[Wire]
internal sealed partial record DatabaseSummary(
    [Max(WireBounds.Id)] string Id,
    [Max(16)] string Replication,
    [Max(NodeSet.Capacity)] IReadOnlyList<CopySummary> Copies,
    bool IsBlocked = false,
    [Since(FeatureLevel.CopyConditions)] bool CannotFlush = false,
    [Since(FeatureLevel.CopyConditions)] bool IsUnreachable = false);

/// <summary>The copy of a database on one node. Of one that does not run, the last reported position.</summary>
/// <param name="Timeline">Zero if the position is unknown.</param>
/// <param name="Position">The end of its WAL, in bytes.</param>
/// <param name="Lag">The bytes of the primary's WAL that it has yet to replay; absent unless it streams.</param>
/// <param name="Percent">The progress of a rewind or a new copy.</param>
/// <param name="Fault">What its agent has failed to do; may be empty.</param>
/// <param name="IsIncomplete">A part of its data is out of reach. Earlier clients know no phase for that.</param>
[Wire]
internal sealed partial record CopySummary(
    [Max(MemberTold.MaxName)] string Node,
    CopyRole Role,
    CopyPhase Phase,
    long Timeline = 0,
    ulong Position = 0,
    ulong? Lag = null,
    int? Percent = null,
    [Max(LocalCopy.MaxFault)] string Fault = "",
    [Since(FeatureLevel.CopyConditions)] bool IsIncomplete = false)
{
    public string State => IsIncomplete ? "incomplete" : Phase.ToString().ToLowerInvariant();

    /// <summary>Such as "rewinding, 40 %".</summary>
    public string Activity => Percent is { } done ? $"{State}, {done} %" : State;
}

/// <summary>What a copy is to the clients of its database.</summary>
internal enum CopyRole
{
    None,
    Primary,

    /// <summary>A commit waits for one of the standbys with this role.</summary>
    SyncStandby,
    Standby,
}

/// <summary>What a copy does.</summary>
internal enum CopyPhase
{
    /// <summary>Its node is no member.</summary>
    Offline,
    Stopped,
    Starting,

    /// <summary>As the primary.</summary>
    Running,
    Streaming,

    /// <summary>As a standby that does not stream from the primary.</summary>
    Waiting,
    Rewinding,
    Copying,

    /// <summary>It has no usable data.</summary>
    Empty,

    /// <summary>It needs a rewind or a new copy before it can stream.</summary>
    Diverged,

    /// <summary>Its data has another system identifier.</summary>
    Foreign,
}

/// <summary>How all outputs spell the facts of a copy.</summary>
internal static class CopyWords
{
    public static string Word(this CopyRole role) =>
        role == CopyRole.SyncStandby ? "sync-standby" : role.ToString().ToLowerInvariant();

    /// <summary>As PostgreSQL writes a <c>pg_lsn</c>.</summary>
    public static string Lsn(ulong position) => $"{position >> 32:X}/{position & uint.MaxValue:X}";

    /// <summary>With the units of <c>pg_size_pretty</c>, rounded down.</summary>
    public static string Size(ulong bytes) => bytes switch
    {
        < 10UL << 10 => $"{bytes} bytes",
        < 10UL << 20 => $"{bytes >> 10} kB",
        < 10UL << 30 => $"{bytes >> 20} MB",
        _ => $"{bytes >> 30} GB",
    };
}
