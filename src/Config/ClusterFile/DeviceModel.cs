namespace Ocf.Scenarios;

/// <summary>A simulated power switch: how long it takes to cut the power.</summary>
public sealed record DeviceModel(SpanDistribution OffTakes)
{
    /// <summary>How long it takes to say whether a node is off; null if the answer only has to travel.</summary>
    public SpanDistribution? StatusTakes { get; init; }

    /// <summary>How often it answers with an error.</summary>
    public Probability Fails { get; init; }
}
