using System.Transactions;
using Ocf.Groups;
using Transaction = System.Transactions.Transaction;

namespace Ocf.Client;

/// <summary>
/// Runs atomic transactions over several stores, such as databases (paper 4.3.6): either all commit or none does. The
/// decision is stored on a majority of nodes, so no store has to wait for a lost client or node.
/// </summary>
/// <remarks>
/// A branch is a transaction's work in one store. A prepared branch can no longer fail, and waits for the decision to
/// commit or roll back. A superior is the coordinator of an outer transaction, of which a transaction here is a branch.
/// A heuristic outcome is one that a store or an administrator chose without waiting for the decision. A transaction is
/// "contradicted" if such an outcome differs from the decision.
/// </remarks>
public sealed class ClusterTransactions : IClusterTransactions
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan RecoveryInterval = TimeSpan.FromSeconds(5);

    /// <summary>
    /// <see cref="KeepAsync"/> contacts the cluster once in this many rounds even if a store has no prepared branch.
    /// </summary>
    private const int RoundsBetweenReports = 12;

    private readonly ClusterState _state;

    // The voting group that must have quorum for a transaction to commit; empty for none.
    private readonly string _quorumGroup;

    internal ClusterTransactions(ClusterState state, string quorumGroup = "")
    {
        _state = state;
        _quorumGroup = quorumGroup;
    }

    /// <summary>
    /// Returns an instance whose transactions roll back unless a voting group has quorum at the time of the decision.
    /// </summary>
    /// <param name="group">The name of a <see cref="VotingGroup"/>.</param>
    public ClusterTransactions WithQuorumOf(string group)
    {
        TextLimit.Check(group, SessionLimits.Name, "the name of a group", nameof(group));
        if (SessionLimits.ObjectionToName(group) is { } why) throw new ArgumentException(why, nameof(group));
        return new ClusterTransactions(_state, group);
    }

    /// <summary>Returns the transactional store of the node on this machine.</summary>
    public async Task<NodeStore> OpenNodeStoreAsync(CancellationToken cancellation = default)
    {
        var membership = await MembershipCalls.GetAsync(_state.Link, cancellation).ConfigureAwait(false);
        return new NodeStore(_state.Link, membership.Node);
    }

    /// <summary>Returns this cluster as a store for the transactions of a superior coordinator.</summary>
    /// <param name="name">1 to 60 bytes without a slash. Each superior uses another name.</param>
    public SubordinateStore AsStore(string name)
    {
        TextLimit.Check(name, TransactionLimits.Participant, "the name of a store", nameof(name));
        if (!TransactionEntries.IsParticipant(name))
            throw new ArgumentException($"'{name}' has a slash, or is empty", nameof(name));
        return new SubordinateStore(_state, name);
    }

    /// <summary>Begins a transaction. Without quorum it waits until there is one.</summary>
    /// <param name="patience">
    /// The timeout after which an uncommitted transaction is rolled back; null for a minute.
    /// </param>
    /// <param name="text">A description for administrators; null for the name of this client.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public async Task<ClusterTransaction> BeginAsync(
        TimeSpan? patience = null, string? text = null, CancellationToken cancellation = default)
    {
        var client = text ?? ClientEnvironment.ProgramName;
        var request = new BeginTransaction(
            patience ?? TimeSpan.FromMinutes(1), TransactionInfo.Describe(client), _quorumGroup);
        while (true)
        {
            var connection = await _state.Link.WaitForNodeAsync(cancellation).ConfigureAwait(false);
            try
            {
                await connection.SendAsync(request, cancellation).ConfigureAwait(false);
                var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
                if (response?.Answer is TransactionTold { Outcome: TransactionOutcome.Open } begun)
                {
                    var transaction = new ClusterTransaction(connection, begun.Id);
                    connection = null; // The transaction owns the connection now.
                    return transaction;
                }

                if (response?.Answer is TransactionTold { Outcome: TransactionOutcome.Invalid })
                    throw new ArgumentOutOfRangeException(nameof(patience), patience, "it is more than 0, up to a day");
            }
            finally
            {
                connection?.Dispose();
            }

            // The node has ended, or could not begin the transaction now. Try again.
            await ClientEnvironment.DelayAsync(RetryDelay, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Begins a transaction that commits if the enclosing <c>TransactionScope</c> completes, and otherwise rolls back.
    /// The client does not commit it itself.
    /// </summary>
    /// <param name="patience">
    /// The timeout after which an uncommitted transaction is rolled back; null for a minute.
    /// </param>
    /// <param name="text">A description for administrators; null for the name of this client.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="InvalidOperationException">There is no scope, or it has another coordinator.</exception>
    public async Task<ClusterTransaction> BeginInScopeAsync(
        TimeSpan? patience = null, string? text = null, CancellationToken cancellation = default)
    {
        var scope = Transaction.Current ?? throw new InvalidOperationException("there is no TransactionScope here");
        var transaction = await BeginAsync(patience, text, cancellation).ConfigureAwait(false);
        try
        {
            transaction.EnlistIn(scope);
            return transaction;
        }
        catch
        {
            await transaction.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// Periodically recovers the branches that clients have left prepared in the given stores, until cancelled. At
    /// least one client must do this for each store, and several may.
    /// </summary>
    public async Task KeepAsync(IReadOnlyList<ITransactionStore> stores, CancellationToken cancellation)
    {
        for (var round = 0; ; round++)
        {
            foreach (var store in stores)
                try
                {
                    // Recover at once if branches are prepared. Also recover now and then if none is: a client may have
                    // died after committing a branch but before reporting that, and the cluster must learn of it.
                    var isPeriodicReportDue = round % RoundsBetweenReports == 0;
                    var needsRecovery = isPeriodicReportDue
                        || (await store.ListPreparedAsync(cancellation).ConfigureAwait(false)).Count > 0;
                    if (needsRecovery) await RecoverAsync(store, cancellation).ConfigureAwait(false);
                }
                catch (Exception fault) when (fault is not OperationCanceledException)
                {
                    // The store or the node is not responding. Retry in the next round.
                }

            await ClientEnvironment.DelayAsync(RecoveryInterval, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Commits or rolls back the branches that clients have left prepared in a store. Branches of a transaction that is
    /// still open are left alone.
    /// </summary>
    /// <returns>The number of branches that were ended.</returns>
    /// <exception cref="NodeUnavailableException">The node has no quorum, or has ended.</exception>
    public async Task<int> RecoverAsync(ITransactionStore store, CancellationToken cancellation = default)
    {
        using var connection = await _state.Link.ConnectAsync(cancellation).ConfigureAwait(false);
        // List the branches before asking the cluster. Then a branch that the cluster reports nothing about is either
        // still open or will never be committed.
        var prepared = await store.ListPreparedAsync(cancellation).ConfigureAwait(false);
        BranchReport[] reports = [.. prepared.Where(TransactionEntries.IsBranch)
            .Select(branch => new BranchReport(store.Name, branch, BranchState.Prepared))];
        var endedCount = 0;
        // Each round reports a batch of branches, and ends those that the cluster has decided. Their results are
        // reported in the next round. The first round runs even if there is nothing to report.
        for (var call = 1UL; call == 1 || reports.Length > 0; call++)
        {
            var recover = new RecoverBranches(store.Name, [.. reports.Take(TransactionLimits.Branches)]);
            await connection.SendAsync(recover, cancellation, call).ConfigureAwait(false);
            var response = await connection.ReadAsync(cancellation).ConfigureAwait(false);
            // For this request, the outcome Open means success.
            if (response?.Answer is not TransactionTold { Outcome: TransactionOutcome.Open } answer)
                throw new NodeUnavailableException(
                    _state.Link.WithSocketPath("the node has no quorum, or does not answer"));
            var results =
                await Task.WhenAll(answer.Orders.Select(order => TryEndBranchAsync(store, order, cancellation)))
                    .ConfigureAwait(false);
            // A branch that could not be ended has a null result, and is left for a later recovery.
            BranchReport[] endedBranches = [.. results.OfType<BranchReport>()];
            reports = [.. endedBranches, .. reports.Skip(TransactionLimits.Branches)];
            endedCount += endedBranches.Length;
        }

        return endedCount;
    }

    /// <summary>Lists the transactions that the cluster has not finished. Only an administrator may see them.</summary>
    public async Task<IReadOnlyList<TransactionInfo>> ListAsync(CancellationToken cancellation = default)
    {
        var entries = await _state.ListAsync(TransactionEntries.Prefix, cancellation).ConfigureAwait(false);
        return TransactionInfo.ParseEntries(entries);
    }

    /// <summary>
    /// Rolls an open transaction back, or forgets its heuristic outcome. Only an administrator may do so.
    /// </summary>
    /// <returns>False if there is no such transaction, or it is committing or waiting for its superior.</returns>
    public async Task<bool> ResolveAsync(string id, CancellationToken cancellation = default)
    {
        var transactions = await ListAsync(cancellation).ConfigureAwait(false);
        // A transaction that is committing, or is waiting for its superior, must run to its end. Any other is resolved
        // by removing its entries from the replicated state.
        var resolvable = transactions
            .Where(each => each.Id == id)
            .Where(each => each.Progress is not (TransactionProgress.Committing or TransactionProgress.InDoubt))
            .ToArray();
        foreach (var key in resolvable.SelectMany(each => each.Keys))
            await _state.RemoveAsync(key, cancellation).ConfigureAwait(false);
        return resolvable.Length > 0;
    }

    /// <summary>
    /// Forces the outcome of a transaction that is waiting for its superior (a heuristic decision). If the superior
    /// later decides differently, it is informed. Only an administrator may do this.
    /// </summary>
    /// <returns>False if it does not wait for a superior.</returns>
    public async Task<bool> ForceAsync(string id, bool isCommit, CancellationToken cancellation = default)
    {
        var transactions = await ListAsync(cancellation).ConfigureAwait(false);
        var inDoubt = transactions.FirstOrDefault(
            each => each.Id == id && each.Progress == TransactionProgress.InDoubt);
        if (inDoubt?.Superior is not { } superior) return false;
        return await AsStore(superior.Participant)
            .DecideAsync(superior.Branch, isCommit, isHeuristic: true, cancellation)
            .ConfigureAwait(false);
    }

    IClusterTransactions IClusterTransactions.WithQuorumOf(string group) => WithQuorumOf(group);

    async Task<IClusterTransaction> IClusterTransactions.BeginAsync(
        TimeSpan? timeout, string? text, CancellationToken cancellation) =>
        await BeginAsync(timeout, text, cancellation).ConfigureAwait(false);

    async Task<IClusterTransaction> IClusterTransactions.BeginInScopeAsync(
        TimeSpan? timeout, string? text, CancellationToken cancellation) =>
        await BeginInScopeAsync(timeout, text, cancellation).ConfigureAwait(false);

    /// <summary>
    /// Commits or rolls back a branch. Returns null if that must be retried later, because the branch's client may
    /// still have it open.
    /// </summary>
    private static async Task<BranchReport?> TryEndBranchAsync(
        ITransactionStore store, BranchOrder order, CancellationToken cancellation)
    {
        try
        {
            var matchesDecision = order.Action == BranchAction.Commit
                ? await store.CommitAsync(order.Branch, cancellation).ConfigureAwait(false)
                : await store.RollbackAsync(order.Branch, cancellation).ConfigureAwait(false);
            var state = matchesDecision ? BranchState.Done : BranchState.Contradicted;
            return new BranchReport(order.Participant, order.Branch, state);
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            return null;
        }
    }
}
