namespace Ocf.Client;

/// <inheritdoc cref="Topic"/>
public interface ITopic
{
    /// <inheritdoc cref="Topic.OpenAsync"/>
    Task<ITopic> OpenAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Topic.CreateAsync"/>
    Task CreateAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Topic.UnlinkAsync"/>
    Task UnlinkAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Topic.PublishAsync(string, CancellationToken)"/>
    Task<ulong> PublishAsync(string text, CancellationToken cancellation = default);

    /// <inheritdoc cref="Topic.PublishAsync(NewEvent, CancellationToken)"/>
    Task<ulong> PublishAsync(NewEvent news, CancellationToken cancellation = default);

    /// <inheritdoc cref="Topic.ClearAsync"/>
    Task ClearAsync(ulong number, CancellationToken cancellation = default);

    /// <inheritdoc cref="Topic.ForgetAsync"/>
    Task ForgetAsync(string cursor, CancellationToken cancellation = default);

    /// <inheritdoc cref="Topic.RemoveAsync"/>
    Task RemoveAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="Topic.ReadAsync(ulong?, CancellationToken)"/>
    IAsyncEnumerable<TopicEvent> ReadAsync(ulong? after = null, CancellationToken cancellation = default);

    /// <inheritdoc cref="Topic.ReadAsync(Subscription, CancellationToken)"/>
    IAsyncEnumerable<TopicEvent> ReadAsync(Subscription wanted, CancellationToken cancellation = default);
}
