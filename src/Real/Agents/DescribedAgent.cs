namespace Ocf.Real;

/// <summary>An agent, and the result of asking it for its meta-data.</summary>
/// <param name="Description">The parsed meta-data; null if the agent printed none that can be parsed.</param>
/// <param name="Faults">What is wrong with its meta-data, in sentences.</param>
public sealed record DescribedAgent(AgentName Agent, AgentDescription? Description, IReadOnlyList<string> Faults);
