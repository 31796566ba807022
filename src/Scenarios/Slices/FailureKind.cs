namespace Ocf.Scenarios;

/// <summary>Whether a violated invariant or claim is a safety property or a liveness property.</summary>
public enum FailureKind
{
    /// <summary>Something happened that must not happen.</summary>
    Safety,

    /// <summary>Something that must happen did not.</summary>
    Liveness,
}
