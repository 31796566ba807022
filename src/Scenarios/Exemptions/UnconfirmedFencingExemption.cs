namespace Ocf.Scenarios;

/// <summary>Exempts the repeated fencing of a node if no device has confirmed its earlier fencings.</summary>
internal static class UnconfirmedFencingExemption
{
    public static Exemption Definition { get; } = new(
        "unconfirmed-fencing",
        "A fence device has cut a node, but has failed each request for its status. That proves nothing, so the node "
        + "is fenced again when it has power.");

    /// <summary>
    /// Excuses repeated fencings if no more than <paramref name="allowedCount"/> of them were confirmed.
    /// </summary>
    public static bool Excuses(ITruth truth, int confirmedCount, int allowedCount) =>
        confirmedCount <= allowedCount && truth.Exempts(Definition);
}
