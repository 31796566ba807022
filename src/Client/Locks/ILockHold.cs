using Ocf.Locks;

namespace Ocf.Client;

/// <inheritdoc cref="LockHold"/>
public interface ILockHold : IAsyncDisposable
{
    /// <inheritdoc cref="LockHold.Name"/>
    string Name { get; }

    /// <inheritdoc cref="LockHold.Mode"/>
    LockMode Mode { get; }

    /// <inheritdoc cref="LockHold.Token"/>
    ulong Token { get; }

    /// <inheritdoc cref="LockHold.Value"/>
    string Value { get; }

    /// <inheritdoc cref="LockHold.ValueBytes"/>
    ReadOnlyMemory<byte> ValueBytes { get; }

    /// <inheritdoc cref="LockHold.IsValueStale"/>
    bool IsValueStale { get; }

    /// <inheritdoc cref="LockHold.Lost"/>
    CancellationToken Lost { get; }

    /// <inheritdoc cref="LockHold.Wanted"/>
    CancellationToken Wanted { get; }

    /// <inheritdoc cref="LockHold.WasDemoted"/>
    bool WasDemoted { get; }

    /// <inheritdoc cref="LockHold.AsParent"/>
    LockOptions AsParent(LockOptions? options = null);

    /// <inheritdoc cref="LockHold.ConvertAsync"/>
    Task<bool> ConvertAsync(
        LockMode mode, string? value = null, TimeSpan? wait = null, LockFlags flags = LockFlags.None,
        CancellationToken cancellation = default);

    /// <inheritdoc cref="LockHold.LeaveValueAsync"/>
    Task LeaveValueAsync(LockMode mode, ReadOnlySpan<byte> value, CancellationToken cancellation = default);

    /// <inheritdoc cref="LockHold.ReleaseAsync(ReleaseScope)"/>
    Task ReleaseAsync(ReleaseScope scope = ReleaseScope.Alone);

    /// <inheritdoc cref="LockHold.ReleaseAsync(ReadOnlyMemory{byte})"/>
    Task ReleaseAsync(ReadOnlyMemory<byte> value);
}
