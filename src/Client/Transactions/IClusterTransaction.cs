using System.Data.Common;

namespace Ocf.Client;

/// <inheritdoc cref="ClusterTransaction"/>
public interface IClusterTransaction : IAsyncDisposable
{
    /// <inheritdoc cref="ClusterTransaction.Id"/>
    string Id { get; }

    /// <inheritdoc cref="ClusterTransaction.JoinAsync"/>
    Task<ITransactionBranch> JoinAsync(ITransactionStore store, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterTransaction.OpenAsync(DatabaseStore, CancellationToken)"/>
    Task<DbConnection> OpenAsync(DatabaseStore store, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterTransaction.CommitAsync"/>
    Task CommitAsync(CancellationToken cancellation = default);
}
