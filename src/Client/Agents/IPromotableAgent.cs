namespace Ocf.Client;

/// <summary>A <see cref="ResourceAgent"/> whose instances have roles. A start leaves an instance unpromoted.</summary>
public interface IPromotableAgent
{
    /// <summary>Ends when the instance is promoted, also if it was so before.</summary>
    Task PromoteAsync(AgentContext context);

    /// <summary>Ends when the instance is unpromoted, also if it was so before.</summary>
    Task DemoteAsync(AgentContext context);

    /// <summary>
    /// How fit the running instance is for the promoted role: the highest score is promoted, and a negative one never.
    /// Asked after each action that leaves the instance running.
    /// </summary>
    Task<int> ScoreAsync(AgentContext context);
}
