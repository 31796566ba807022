using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Identifies one copy of a database. Data that is wiped, rewound or copied again counts as a different copy.
/// </summary>
/// <param name="Id">Random, and stored with the data.</param>
[Wire]
internal readonly partial record struct CopyName(NodeId Node, [Fixed64] ulong Id);

/// <summary>The rule for when a primary acknowledges a commit: PostgreSQL's <c>synchronous_standby_names</c>.</summary>
/// <param name="IsAlone">If true, the primary acknowledges as soon as it has flushed the commit itself.</param>
/// <param name="Awaited">
/// Otherwise it waits until one of these copies has flushed it too. If the list is empty, it never acknowledges.
/// </param>
[Wire]
internal sealed partial record SyncRule(bool IsAlone, [Max(SyncRule.MaxAwaited)] IReadOnlyList<CopyName> Awaited)
{
    /// <summary>
    /// The most standbys that a rule awaits. With two, losing one stalls no commit, but a failover needs all of them.
    /// </summary>
    public const int MaxAwaited = 2;

    /// <summary>The rule under which the primary acknowledges commits without any standby.</summary>
    public static SyncRule Alone { get; } = new(IsAlone: true, Awaited: []);

    /// <summary>The rule under which the primary acknowledges no commit.</summary>
    public static SyncRule Never { get; } = new(IsAlone: false, Awaited: []);

    /// <summary>Returns a rule that awaits the first <see cref="MaxAwaited"/> of the ranked copies.</summary>
    public static SyncRule Awaiting(IEnumerable<CopyName> ranked) =>
        new(IsAlone: false, [.. ranked.Distinct().Take(MaxAwaited).OrderBy(each => each.Node.Index)]);
}

/// <summary>
/// The replicated record of which copies of a database have its acknowledged writes (paper 4.4.5). It changes only by
/// compare-and-set.
/// </summary>
/// <param name="Generation">The cluster generation in which the record was written. It is void in any other.</param>
/// <param name="System">PostgreSQL's system identifier.</param>
/// <param name="Timeline">The highest timeline assigned so far. None is assigned twice.</param>
/// <param name="Primary">The copy that was elected last, which has every acknowledged write. Null at first.</param>
/// <param name="Rule">The synchronous replication rule that the primary must apply. It applies no other.</param>
/// <param name="Holders">
/// The standbys that together have every acknowledged write. Unless the list is empty, the primary acknowledges a write
/// only once at least one of these standbys has it.
/// </param>
/// <param name="Near">The asynchronous standbys that were within <c>max_lag</c> when the primary last checked.</param>
/// <param name="Attempt">The id of the promotion attempt that opened the last election.</param>
/// <param name="IsElecting">Whether an election of a primary has been opened, and has no winner yet.</param>
/// <param name="Term">Counts the elections.</param>
/// <param name="Forced">The node that an operator lets win the next election, even if writes may be lost.</param>
/// <param name="ResumedAt">The LSN at which a primary last continued its timeline after a clean stop.</param>
/// <param name="Procedure">The most recent restart, restore or upgrade that an operator has requested.</param>
/// <param name="Former">
/// The record from before the last upgrade. It is kept until that upgrade is undone, or another has passed its checks.
/// </param>
/// <param name="Left">The timelines that restores have abandoned.</param>
/// <param name="Restored">The last restore that has replaced the data.</param>
/// <param name="NewSystem">
/// Suspends WAL archiving while it equals <paramref name="System"/>. It is set when the cluster creates or upgrades a
/// database, or undoes an upgrade. The primary clears it after checking that the archive holds no other database.
/// </param>
[Wire, Since(FeatureLevel.Databases)]
internal sealed partial record DatabaseRecord(
    ulong Generation, [Fixed64] ulong System, int Timeline, CopyName? Primary, SyncRule Rule,
    [Max(NodeSet.Capacity)] IReadOnlyList<CopyName> Holders, [Max(NodeSet.Capacity)] IReadOnlyList<CopyName> Near,
    [Fixed64] ulong Attempt = 0, ulong Term = 0, bool IsElecting = false, NodeId? Forced = null,
    [Since(FeatureLevel.DatabaseProcedures)] ulong ResumedAt = 0,
    [Since(FeatureLevel.DatabaseProcedures)] DatabaseProcedure? Procedure = null,
    [Since(FeatureLevel.DatabaseProcedures)] FormerDatabase? Former = null,
    [Since(FeatureLevel.DatabaseProcedures)] LeftTimelines? Left = null,
    [Since(FeatureLevel.VerifiedRestores)] FinishedRestore? Restored = null,
    [Since(FeatureLevel.VerifiedRestores), Fixed64] ulong NewSystem = 0)
{
    public static DatabaseRecord None { get; } = new(
        Generation: 0, System: 0, Timeline: 0, Primary: null, SyncRule.Never, Holders: [], Near: []);

    /// <summary>
    /// A number that identifies the last election, and is only compared for equality. Neither part suffices alone:
    /// terms repeat after a restore, and one attempt may open two elections.
    /// </summary>
    public ulong Election => Attempt ^ Term;

    /// <summary>Whether no copy may write to the archive, because the archive may belong to another database.</summary>
    public bool HoldsArchiving => NewSystem != 0 && NewSystem == System;

    public DatabaseRecord WithForcedNode(NodeId node) => this with { Forced = node };

    /// <summary>Returns the record with its procedure in the given stage; unchanged if there is no procedure.</summary>
    public DatabaseRecord WithStage(DatabaseStage stage) =>
        Procedure is { } procedure ? this with { Procedure = procedure with { Stage = stage } } : this;

    /// <summary>Whether an election may count on that copy for a write, now or after the undo of an upgrade.</summary>
    public bool ReliesOn(CopyName copy) =>
        Primary == copy || Holders.Contains(copy) || Near.Contains(copy)
        || (Former is { } saved && (saved.Primary == copy || saved.Holders.Contains(copy)));

    /// <summary>Whether a copy holds a different database than the cluster's.</summary>
    public bool IsForeign(LocalCopy copy) =>
        Primary is not null && copy.Data == CopyData.Whole && copy.System != System;

    public string ToText() => DatabaseKeys.Encode(this);
}
