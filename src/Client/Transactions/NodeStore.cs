using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// The transactional key-value store of the node on this machine. Values are text, and are stored only on that node's
/// disk. Committed transactions are serializable, even across the stores of several nodes.
/// </summary>
public sealed class NodeStore : ITransactionStore
{
    private readonly INodeLink _link;

    internal NodeStore(INodeLink link, string node)
    {
        _link = link;
        Name = $"node:{node}";
    }

    /// <inheritdoc/>
    public string Name { get; }

    /// <inheritdoc/>
    public async Task<ITransactionBranch> BeginAsync(string branch, CancellationToken cancellation)
    {
        // Connect now, so that an unreachable node fails here rather than in the middle of the work.
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        return new NodeStoreBranch(this, branch);
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<string>> ListPreparedAsync(CancellationToken cancellation)
    {
        var response = await SendRequestAsync<BranchesTold>(new ListBranches(), cancellation).ConfigureAwait(false);
        return response.Branches;
    }

    /// <inheritdoc/>
    public Task<bool> CommitAsync(string branch, CancellationToken cancellation) =>
        EndAsync(new EndBranch(branch, IsCommit: true), cancellation);

    /// <inheritdoc/>
    public Task<bool> RollbackAsync(string branch, CancellationToken cancellation) =>
        EndAsync(new EndBranch(branch, IsCommit: false), cancellation);

    /// <summary>Sends one request on a new connection, and returns its answer.</summary>
    internal async Task<T> SendRequestAsync<T>(ClientRequest request, CancellationToken cancellation)
        where T : ClientAnswer
    {
        using var connection = await _link.ConnectAsync(cancellation).ConfigureAwait(false);
        if (request is PrepareBranch { IsRetry: true })
            await connection.EnsureSafeRetryAsync(cancellation).ConfigureAwait(false);
        await connection.SendAsync(request, cancellation).ConfigureAwait(false);
        var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
        return response?.Answer as T ?? throw new OutcomeUnknownException(connection.WhyUnanswered);
    }

    private async Task<bool> EndAsync(EndBranch request, CancellationToken cancellation)
    {
        var response = await SendRequestAsync<BranchTold>(request, cancellation).ConfigureAwait(false);
        return response.State == BranchState.Done;
    }
}
