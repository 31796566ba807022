namespace Ocf.Scenarios;

/// <summary>
/// Exempts a promotion that loses only writes which the configured replication mode does not protect.
/// </summary>
internal static class AsynchronousLagExemption
{
    public static Exemption Definition { get; } = new(
        "asynchronous-lag",
        "With `rep_mode: async` or `replication: async` a promotion loses the writes that had not reached a standby "
        + "which still counted as streaming, or as within `max_lag`.");

    /// <summary>
    /// Excuses, for invariant S14 (no-lost-write), a promoted copy that has kept all the writes that the replication
    /// mode protects.
    /// </summary>
    public static bool Excuses(ITruth truth, DataPromotion promotion) =>
        promotion.RetainedWrites >= promotion.ProtectedWrites && truth.Exempts(Definition);
}
