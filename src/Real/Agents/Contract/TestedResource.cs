namespace Ocf.Real;

/// <summary>The resource with which an agent is tested.</summary>
public sealed record TestedResource(IReadOnlyList<KeyValuePair<string, string>> Parameters)
{
    /// <summary>
    /// The parameter values of the second resource in the test that runs two at once. They replace those that two
    /// resources cannot share, such as a port.
    /// </summary>
    public IReadOnlyList<KeyValuePair<string, string>> Other { get; init; } = [];

    /// <summary>
    /// False to test a promotable agent as a plain resource without roles, a mode that many database agents support.
    /// </summary>
    public bool MayHaveRoles { get; init; } = true;

    /// <summary>The timeout of every action; null for the timeouts that the agent advises.</summary>
    public TimeSpan? Timeout { get; init; }
}
