using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// A request of the native lock library for a new lock, a conversion or a release. It completes once, while the caller
/// holds the lockspace's <c>Gate</c> lock.
/// </summary>
/// <param name="onCompleted">Is called with the error, or with null on success.</param>
internal sealed class LockOperation(Action<ErrnoException?> onCompleted)
{
    public LockMode Mode { get; init; }

    public LockFlags Flags { get; init; }

    /// <summary>How long the request may wait; zero if it must not be queued.</summary>
    public TimeSpan MaxWait { get; init; } = Timeout.InfiniteTimeSpan;

    /// <summary>The lock value to write, or null to write none.</summary>
    public Payload? Value { get; init; }

    public bool ChangesValue => Value is not null || Flags.HasFlag(LockFlags.InvalidateValue);

    /// <summary>
    /// The timeout sent to the node, which only says whether to queue the request. The library enforces the real
    /// timeout, because the node's timeouts pause during a recovery and are limited to a day.
    /// </summary>
    public TimeSpan NodeTimeout => MaxWait == TimeSpan.Zero ? MaxWait : Timeout.InfiniteTimeSpan;

    public void Complete(ErrnoException? fault) => onCompleted(fault);
}
