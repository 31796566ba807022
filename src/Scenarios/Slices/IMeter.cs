namespace Ocf.Scenarios;

/// <summary>Measures one metric in one run.</summary>
public interface IMeter
{
    /// <summary>Something has changed.</summary>
    void Look();

    /// <summary>
    /// A value for each time that it was measured, in microseconds or counts; null where the run has nothing of it.
    /// </summary>
    IReadOnlyList<long>? Finish();

    /// <summary>
    /// The values by which limits are judged, with <see cref="OpenOutage.Duration"/> for each outage that still lasts.
    /// Null if limits take the values of <see cref="Finish"/>.
    /// </summary>
    internal IReadOnlyList<long>? FinishForLimits() => null;
}
