using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Measures how long each failover of a run takes, in microseconds.</summary>
internal sealed class FailoverMeter(ITruth truth) : IMeter
{
    private readonly FailoverWatch _watch = new(truth.Nodes.IndexLimit, truth.ResourceCount);

    // Returns when a node lost its power, its daemon, its responsiveness or a connection; null if it has them all.
    private readonly Func<NodeId, TimeSpan?> _troubledSince = truth.TroubledSince;

    /// <summary>Samples the cluster. Called after each change of its state.</summary>
    public void Look() => _watch.Observe(new TimeSpan(truth.Now), truth, _troubledSince);

    /// <summary>Returns the duration of each completed failover, at the end of the run.</summary>
    public IReadOnlyList<long> Finish() =>
        [.. _watch.Failovers.Select(span => span.Ticks / TimeSpan.TicksPerMicrosecond)];

    /// <summary>
    /// Returns the values that a scenario's limits are checked against. Each unfinished failover adds an infinite
    /// duration, so that it exceeds any upper bound.
    /// </summary>
    IReadOnlyList<long> IMeter.FinishForLimits() =>
        [.. Finish(), .. Enumerable.Repeat(OpenOutage.Duration, _watch.CountUnfinished(truth))];
}
