using Ocf.Locks;

namespace Ocf.Client;

/// <inheritdoc cref="Lockspace"/>
public interface ILockspace : ILockScope, IAsyncDisposable
{
    /// <inheritdoc cref="Lockspace.Name"/>
    string Name { get; }

    /// <inheritdoc cref="Lockspace.Lost"/>
    CancellationToken Lost { get; }

    /// <inheritdoc cref="Lockspace.ReleaseAsync"/>
    Task ReleaseAsync(ReleaseScope scope = ReleaseScope.Alone);
}
