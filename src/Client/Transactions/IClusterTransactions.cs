namespace Ocf.Client;

/// <inheritdoc cref="ClusterTransactions"/>
public interface IClusterTransactions
{
    /// <inheritdoc cref="ClusterTransactions.WithQuorumOf"/>
    IClusterTransactions WithQuorumOf(string group);

    /// <inheritdoc cref="ClusterTransactions.BeginAsync"/>
    Task<IClusterTransaction> BeginAsync(
        TimeSpan? patience = null, string? text = null, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterTransactions.BeginInScopeAsync"/>
    Task<IClusterTransaction> BeginInScopeAsync(
        TimeSpan? patience = null, string? text = null, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterTransactions.KeepAsync"/>
    Task KeepAsync(IReadOnlyList<ITransactionStore> stores, CancellationToken cancellation);

    /// <inheritdoc cref="ClusterTransactions.RecoverAsync"/>
    Task<int> RecoverAsync(ITransactionStore store, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterTransactions.ListAsync"/>
    Task<IReadOnlyList<TransactionInfo>> ListAsync(CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterTransactions.ResolveAsync"/>
    Task<bool> ResolveAsync(string id, CancellationToken cancellation = default);

    /// <inheritdoc cref="ClusterTransactions.ForceAsync"/>
    Task<bool> ForceAsync(string id, bool isCommit, CancellationToken cancellation = default);
}
