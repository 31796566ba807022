using Medallion.Threading;
using static Ocf.Client.DistributedLock.TimedAttempts;
using IHandle = Medallion.Threading.IDistributedSynchronizationHandle;

namespace Ocf.Client.DistributedLock;

/// <summary>Adapts a cluster semaphore to the interface of DistributedLock.Core.</summary>
internal sealed class NamedSemaphore : IDistributedSemaphore
{
    private readonly IClusterSemaphore _semaphore;
    private readonly ProviderOptions _options;

    public NamedSemaphore(ILockScope locks, string name, int maxCount, ProviderOptions options)
    {
        Name = NamedLock.SafeName(name, reservedCharacters: "#");
        MaxCount = maxCount;
        _options = options;
        _semaphore = locks.Semaphore(Name, maxCount);
    }

    public string Name { get; }

    public int MaxCount { get; }

    public IHandle? TryAcquire(TimeSpan timeout, CancellationToken cancellationToken) =>
        TryAcquirePermitAsync(_options.ValidateTimeout(timeout), cancellationToken).GetAwaiter().GetResult();

    public ValueTask<IHandle?> TryAcquireAsync(TimeSpan timeout, CancellationToken cancellationToken) =>
        new(TryAcquirePermitAsync(_options.ValidateTimeout(timeout), cancellationToken));

    public IHandle Acquire(TimeSpan? timeout, CancellationToken cancellationToken) =>
        AcquirePermitAsync(_options.ValidateTimeout(timeout), cancellationToken).GetAwaiter().GetResult();

    public ValueTask<IHandle> AcquireAsync(TimeSpan? timeout, CancellationToken cancellationToken) =>
        new(AcquirePermitAsync(_options.ValidateTimeout(timeout), cancellationToken));

    private async Task<IHandle> AcquirePermitAsync(TimeSpan? timeout, CancellationToken cancellation) =>
        await TryAcquirePermitAsync(timeout, cancellation).ConfigureAwait(false) ?? throw new TimeoutException(
            $"the semaphore '{Name}' had no permit within {timeout}; see 'ocf state list semaphores/'");

    private async Task<IHandle?> TryAcquirePermitAsync(TimeSpan? timeout, CancellationToken cancellation)
    {
        IHold? permit = null;
        await RunAsync(AttemptAsync, timeout, cancellation).ConfigureAwait(false);
        return permit is null ? null : new OcfDistributedLockHandle(permit, _options);

        async Task<bool> AttemptAsync(TimeSpan? remaining)
        {
            permit = remaining is { } wait
                ? await _semaphore.TryAcquireAsync(wait, cancellation).ConfigureAwait(false)
                : await _semaphore.AcquireAsync(cancellation).ConfigureAwait(false);
            return permit is not null;
        }
    }
}
