namespace Ocf.Real;

/// <summary>The outcome of testing one rule of the agent contract.</summary>
public enum RuleVerdict
{
    /// <summary>The agent follows the rule.</summary>
    Held,

    /// <summary>The agent breaks the rule.</summary>
    Failed,

    /// <summary>The rule does not apply to this agent, or could not be tested.</summary>
    Skipped,
}

/// <summary>The result of testing one rule of the contract between a resource agent and its manager.</summary>
/// <param name="Id">A stable name, for use by programs.</param>
/// <param name="Text">The rule.</param>
/// <param name="Detail">What the agent did instead, or why the rule was skipped.</param>
/// <param name="Took">The duration of the rule's own actions; zero if it has none.</param>
public sealed record RuleResult(string Id, string Text, RuleVerdict Verdict, string Detail, TimeSpan Took);
