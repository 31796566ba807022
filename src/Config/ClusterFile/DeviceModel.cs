namespace Ocf.Scenarios;

/// <summary>The timing and reliability of a simulated power switch.</summary>
/// <param name="OffTakes">How long the device needs to cut the power.</param>
public sealed record DeviceModel(SpanDistribution OffTakes)
{
    /// <summary>
    /// How long the device takes to report whether a node is off. Null means that only the network latency counts.
    /// </summary>
    public SpanDistribution? StatusTakes { get; init; }

    /// <summary>The probability that the device answers with an error.</summary>
    public Probability Fails { get; init; }
}
