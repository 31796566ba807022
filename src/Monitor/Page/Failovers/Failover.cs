namespace Ocf.Monitor;

/// <summary>Downtimes that began together.</summary>
internal sealed record Failover(int Number, IReadOnlyList<Downtime> Downtimes)
{
    public DateTimeOffset From => Downtimes.Min(each => each.From);

    public bool IsOpen => Downtimes.Any(each => each.IsOpen);

    public DateTimeOffset Until => Downtimes.Max(each => each.Until);
}

/// <summary>A time in which a service ran nowhere, or had no primary.</summary>
/// <param name="Source">The node on which it ran before.</param>
/// <param name="Cause">Empty while that is unknown.</param>
/// <param name="Until">Of an open downtime, when it was last observed.</param>
internal sealed record Downtime(string Service, string Source, string Cause, DateTimeOffset From, DateTimeOffset Until)
{
    public bool IsOpen { get; init; } = true;

    /// <summary>Where it is starting or has come back; empty if it was disabled or removed instead.</summary>
    public string Target { get; init; } = "";

    /// <summary>When it was first seen starting on the target.</summary>
    public DateTimeOffset? StartingAt { get; init; }

    /// <summary>The node was silent or without quorum meanwhile, so the service may have run unseen.</summary>
    public bool IsUpperBound { get; init; }

    /// <summary>Set if it began unobserved, at some time between <see cref="From"/> and this.</summary>
    public DateTimeOffset? DiscoveredAt { get; init; }

    public TimeSpan Length => Until - From;

    public string Summary => $"down for {(IsUpperBound ? "at most " : "")}{Wording.Duration(Length)}"
        + (IsOpen ? " so far" : "");
}
