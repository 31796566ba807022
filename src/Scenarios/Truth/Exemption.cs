namespace Ocf.Scenarios;

/// <summary>
/// A case in which a checker reports no violation, because correct code may behave that way. Its invariant declares
/// it, and the checker asks <see cref="ExemptionLog.Grant"/>.
/// </summary>
/// <param name="Name">As reports have it, such as <c>lossy-link</c>.</param>
/// <param name="Reason">What is not demanded and why, for the table in the manual.</param>
public sealed record Exemption(string Name, string Reason)
{
    /// <summary>The cluster only waits for an operator. L1 does not grant it where one is simulated.</summary>
    internal bool AwaitsOperator { get; init; }
}
