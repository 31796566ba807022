namespace Ocf.Scenarios;

/// <summary>
/// An outage that has not ended when the run does. A metric counts it until then, but nothing shows that it would ever
/// end, so for a limit it is longer than any bound.
/// </summary>
internal static class OpenOutage
{
    /// <summary>The value by which a limit judges it.</summary>
    public const long Duration = long.MaxValue;

    public const string Description = "an outage that the cluster did not end within the run";
}
