using System.Runtime.CompilerServices;

namespace Ocf.Client;

/// <summary>Where a <see cref="Cluster"/> finds its node, and how long it waits for it.</summary>
public sealed record ClusterOptions
{
    private static readonly TimeSpan MinTimeout = TimeSpan.FromMilliseconds(10);

    private readonly TimeSpan? _requestTimeout;

    /// <summary>
    /// The path of the node's socket. If null, <c>OCF_SOCKET</c> is used, or else the only node on this machine.
    /// </summary>
    public string? Socket { get; init; }

    /// <summary>
    /// The timeout of a change to the state, a topic or a queue, including retries. Queries and commands fail when the
    /// node has been frozen for this long. From 10 ms to an hour; 30 s by default.
    /// </summary>
    public TimeSpan RequestTimeout
    {
        get => _requestTimeout ?? TimeSpan.FromSeconds(30);
        init => _requestTimeout = Validate(value, MinTimeout);
    }

    /// <summary>
    /// A node that is frozen for this long counts as dead: locks, leads and memberships are lost, and their calls end.
    /// From 10 ms to an hour, or infinite. Null means <see cref="RequestTimeout"/>, but at least 3 s.
    /// </summary>
    public TimeSpan? SessionTimeout { get; init => field = ValidateIfFinite(value, MinTimeout); }

    /// <summary>
    /// How long calls that survive a restart of the node wait for it. From zero to an hour, or infinite. Null means
    /// <see cref="RequestTimeout"/>, except as noted in the remarks.
    /// </summary>
    /// <remarks>
    /// If this is null, acquisitions, elections, joins and watches wait without limit in two cases: if
    /// <see cref="RequestTimeout"/> is not set either, or if the node is known to exist because it has answered or is
    /// installed here.
    /// </remarks>
    public TimeSpan? ConnectTimeout { get; init => field = ValidateIfFinite(value, TimeSpan.Zero); }

    /// <summary>The timeout of a command such as standby. From 10 ms to an hour; a minute by default.</summary>
    public TimeSpan CommandTimeout { get; init => field = Validate(value, MinTimeout); } = TimeSpan.FromMinutes(1);

    /// <summary>The timeout of a request to fence. From 10 ms to an hour; two minutes by default.</summary>
    public TimeSpan FenceTimeout { get; init => field = Validate(value, MinTimeout); } = TimeSpan.FromMinutes(2);

    internal bool HasRequestTimeout => _requestTimeout is not null;

    private static TimeSpan? ValidateIfFinite(TimeSpan? value, TimeSpan minimum, [CallerMemberName] string name = "") =>
        value is { } time && time != Timeout.InfiniteTimeSpan ? Validate(time, minimum, name) : value;

    private static TimeSpan Validate(TimeSpan value, TimeSpan minimum, [CallerMemberName] string name = "") =>
        value >= minimum && value <= TimeSpan.FromHours(1)
            ? value
            : throw new ArgumentOutOfRangeException(
                name, value, $"must be from {minimum.TotalMilliseconds} ms to an hour");
}
