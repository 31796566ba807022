namespace Ocf.Scenarios;

/// <summary>
/// Grants and counts exemptions on behalf of the predicates in this folder. Checkers do not call it directly.
/// </summary>
internal static class ExemptionGrants
{
    /// <summary>
    /// Grants the exemption, and returns false if it is null or not allowed. Call this last, once the predicate holds,
    /// because a grant is counted.
    /// </summary>
    /// <param name="invariant">The id of the invariant; by default that of the running checker.</param>
    public static bool Exempts(this ITruth truth, Exemption? exemption, string? invariant = null) =>
        exemption is not null && truth.Exemptions.GrantTo(invariant ?? truth.Exemptions.CurrentInvariant, exemption);
}
