namespace Ocf.Scenarios;

/// <summary>The result of checking a claim, an invariant or a history.</summary>
public enum Verdict
{
    Held,
    Failed,

    /// <summary>The run did not get far enough to tell.</summary>
    Undecided,
}
