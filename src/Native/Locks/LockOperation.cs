using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>A request for a new lock, a conversion or a release. It completes once, under the monitor.</summary>
/// <param name="completed">Gets null on success.</param>
internal sealed class LockOperation(Action<ErrnoException?> completed)
{
    public LockMode Mode { get; init; }

    public LockFlags Flags { get; init; }

    /// <summary>Zero for a request that is not queued.</summary>
    public TimeSpan Wait { get; init; } = Timeout.InfiniteTimeSpan;

    public Payload? Value { get; init; }

    public bool ChangesValue => Value is not null || Flags.HasFlag(LockFlags.InvalidateValue);

    /// <summary>The node only learns whether to queue: its own timeouts pause in a recovery and end at a day.</summary>
    public TimeSpan WaitTimeout => Wait == TimeSpan.Zero ? Wait : Timeout.InfiniteTimeSpan;

    public void Complete(ErrnoException? fault) => completed(fault);
}
