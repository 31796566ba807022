namespace Ocf.Client;

/// <inheritdoc cref="Hold"/>
public interface IHold : IAsyncDisposable
{
    /// <inheritdoc cref="Hold.Token"/>
    ulong Token { get; }

    /// <inheritdoc cref="Hold.Lost"/>
    CancellationToken Lost { get; }
}
