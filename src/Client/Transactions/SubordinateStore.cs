using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// Lets the cluster take part in a transaction that another coordinator, the "superior", manages (paper 4.3.6). The
/// superior sees the cluster as one store, and its share of the transaction as one "branch". Inside the cluster, that
/// branch is a whole transaction, with stores that the superior does not know. The superior can be this or another
/// cluster, or any other transaction manager.
/// </summary>
public sealed class SubordinateStore : ITransactionStore
{
    private readonly ClusterState _state;

    internal SubordinateStore(ClusterState state, string name)
    {
        _state = state;
        Name = name;
    }

    /// <inheritdoc/>
    public string Name { get; }

    /// <summary>Begins a transaction that stands for a branch of the superior. It has a minute to prepare.</summary>
    /// <param name="branch">The superior's name for the branch, of 1 to 100 bytes.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public async Task<SubordinateBranch> BeginAsync(string branch, CancellationToken cancellation = default)
    {
        TextLimit.Check(branch, TransactionLimits.Branch, "the name of a branch", nameof(branch));
        ArgumentException.ThrowIfNullOrEmpty(branch);
        var transaction = await new ClusterTransactions(_state).BeginAsync(cancellation: cancellation)
            .ConfigureAwait(false);
        return new SubordinateBranch(this, branch, transaction);
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<string>> ListPreparedAsync(CancellationToken cancellation)
    {
        var answer = await SendRequestAsync(new ListSubordinates(Name), cancellation).ConfigureAwait(false);
        return ((SubordinatesListed)answer).Branches;
    }

    /// <inheritdoc/>
    public Task<bool> CommitAsync(string branch, CancellationToken cancellation) =>
        DecideAsync(branch, isCommit: true, isHeuristic: false, cancellation);

    /// <inheritdoc/>
    public Task<bool> RollbackAsync(string branch, CancellationToken cancellation) =>
        DecideAsync(branch, isCommit: false, isHeuristic: false, cancellation);

    async Task<ITransactionBranch> ITransactionStore.BeginAsync(string branch, CancellationToken cancellation) =>
        await BeginAsync(branch, cancellation).ConfigureAwait(false);

    /// <summary>Records the decision for a prepared branch. A heuristic one is forced by an administrator.</summary>
    /// <returns>Whether the cluster confirms the commit or rollback.</returns>
    internal async Task<bool> DecideAsync(
        string branch, bool isCommit, bool isHeuristic, CancellationToken cancellation)
    {
        var request = new DecideSubordinate(Name, branch, isCommit, isHeuristic);
        var answer = await SendRequestAsync(request, cancellation).ConfigureAwait(false);
        return answer is TransactionTold { Outcome: TransactionOutcome.Committed or TransactionOutcome.RolledBack };
    }

    private async Task<Message> SendRequestAsync(ClientRequest request, CancellationToken cancellation)
    {
        using var connection = await _state.Link.ConnectAsync(cancellation).ConfigureAwait(false);
        await connection.SendAsync(request, cancellation).ConfigureAwait(false);
        var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
        var answer = response?.Answer;
        if (answer is null or TransactionTold { Outcome: TransactionOutcome.Unavailable })
            throw new NodeUnavailableException(
                _state.Link.WithSocketPath("the node has no quorum, or does not answer"));
        return answer;
    }
}
