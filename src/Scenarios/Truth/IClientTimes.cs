namespace Ocf.Scenarios;

/// <summary>How long the clients of a workload waited, in microseconds.</summary>
public interface IClientTimes
{
    /// <summary>Of each operation that was answered; only if a metric asks for them.</summary>
    IReadOnlyList<long> Latencies { get; }

    /// <summary>How long clients got no answer, each time; a stretch that lasts is counted until now.</summary>
    IReadOnlyList<long> Outages();

    /// <summary>Whether the last of the <see cref="Outages"/> still lasts.</summary>
    internal bool IsOutageOpen => false;
}
