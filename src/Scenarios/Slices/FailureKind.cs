namespace Ocf.Scenarios;

/// <summary>What kind of invariant a failed claim was.</summary>
public enum FailureKind
{
    /// <summary>Something happened that must not.</summary>
    Safety,

    /// <summary>Something did not happen that must.</summary>
    Liveness,
}
