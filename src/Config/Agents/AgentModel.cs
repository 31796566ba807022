using Ocf.Hosting;

namespace Ocf.Scenarios;

/// <summary>How long the actions of a resource agent take in a simulated world, and how often they fail.</summary>
public sealed record AgentModel(SpanDistribution Start, SpanDistribution Stop, SpanDistribution Monitor)
{
    /// <summary>The default model, for an agent about which nothing is known.</summary>
    public static AgentModel Usual { get; } = new(
        SpanDistribution.Uniform(TimeSpan.FromMilliseconds(50), TimeSpan.FromMilliseconds(300)),
        SpanDistribution.Uniform(TimeSpan.FromMilliseconds(50), TimeSpan.FromMilliseconds(300)),
        SpanDistribution.Uniform(TimeSpan.FromMilliseconds(10), TimeSpan.FromMilliseconds(50)));

    /// <summary>Null if a promotion takes as long as a start.</summary>
    public SpanDistribution? Promote { get; init; }

    /// <summary>Null if a demotion takes as long as a stop.</summary>
    public SpanDistribution? Demote { get; init; }

    /// <summary>The probability that an action fails.</summary>
    public Probability Fails { get; init; }

    /// <summary>
    /// Whether a demotion only records the role, so that the instance keeps serving as a primary until it is stopped.
    /// </summary>
    internal bool IsPrimaryUntilStopped { get; init; }

    internal IReadOnlyList<AgentAttribute> Attributes { get; init; } = [];

    /// <summary>Returns the distribution of an action's duration.</summary>
    public SpanDistribution Of(AgentAction action) => action switch
    {
        AgentAction.Start or AgentAction.MigrateTo => Start,
        AgentAction.Stop => Stop,
        AgentAction.Promote => Promote ?? Start,
        AgentAction.Demote => Demote ?? Stop,
        _ => Monitor,
    };
}
