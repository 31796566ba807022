namespace Ocf.Scenarios;

/// <summary>Measures one metric in one run.</summary>
public interface IMeter
{
    /// <summary>Takes a sample of the cluster's state. Called after each change of that state.</summary>
    void Look();

    /// <summary>
    /// Returns one value per measurement, in microseconds or as a count. Returns null if the metric does not apply to
    /// the run.
    /// </summary>
    IReadOnlyList<long>? Finish();

    /// <summary>
    /// Returns the values against which a scenario's limits on this metric are checked. They include the value
    /// <see cref="OpenOutage.Duration"/> for each outage that has not ended when the run ends. Returns null if the
    /// limits use the values of <see cref="Finish"/>.
    /// </summary>
    internal IReadOnlyList<long>? FinishForLimits() => null;
}
