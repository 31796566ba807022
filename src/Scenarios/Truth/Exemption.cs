namespace Ocf.Scenarios;

/// <summary>
/// A case in which a checker reports no violation, because correct code may behave that way. The invariant declares the
/// exemption, and the checker requests it with <see cref="ExemptionLog.Grant"/>.
/// </summary>
/// <param name="Name">The name in reports, such as <c>lossy-link</c>.</param>
/// <param name="Reason">What is not demanded and why, for the table in the manual.</param>
public sealed record Exemption(string Name, string Reason)
{
    /// <summary>
    /// Whether the cluster is only waiting for an operator. Invariant L1 (<c>converges</c>) does not get such an
    /// exemption if an operator is simulated.
    /// </summary>
    internal bool AwaitsOperator { get; init; }
}
