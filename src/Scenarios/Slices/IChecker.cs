namespace Ocf.Scenarios;

/// <summary>Judges one invariant in one run, by the truth.</summary>
public interface IChecker
{
    /// <summary>It is asked only after an event that changed any of this.</summary>
    Aspect Judges { get; }

    /// <summary>Whether anything has happened that could have broken the invariant. Asked when the run ends.</summary>
    bool IsExercised => true;

    /// <summary>What is wrong, as a sentence, or null.</summary>
    string? Look();

    /// <summary>
    /// What has not come about yet although it must, as a sentence, once the last fault is over; or null.
    /// </summary>
    string? Missing() => null;

    /// <summary>The same without what may take longer than the time that has been waited.</summary>
    string? Overdue(TimeSpan waited) => Missing();
}

/// <summary>A checker whose invariant the passing of time alone can break.</summary>
internal interface IPeriodicChecker : IChecker
{
    /// <summary>What is wrong, as a sentence, or null. The simulator asks about once a second.</summary>
    string? Poll();
}
