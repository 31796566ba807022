using System.Data.Common;
using System.Globalization;
using System.Transactions;
using Ocf.Groups;
using Transaction = System.Transactions.Transaction;

namespace Ocf.Client;

/// <summary>
/// A distributed transaction of this client, with one branch in each store that it uses. If it is disposed, or its
/// client dies, before the outcome is decided, all stores roll back.
/// </summary>
/// <remarks>
/// A branch is the transaction's work in one store, such as a database. The commit is a two-phase commit that the
/// cluster directs: this client reports its branches, the node answers with orders such as "prepare" and "commit", and
/// the client carries them out and reports the results, until no orders are left. A transaction can itself be a branch
/// of another one. It is then called subordinate, and the other one's coordinator is its superior.
/// </remarks>
public sealed class ClusterTransaction : IClusterTransaction
{
    /// <summary>The id of the call that began the transaction and stays open until it ends.</summary>
    private const ulong BeginCallId = 1;

    private readonly Connection _connection;

    // The branches by their names. This is also the lock that orders adding a branch against ending the transaction.
    private readonly SortedDictionary<string, (string Store, ITransactionBranch Branch)> _branches =
        new(StringComparer.Ordinal);

    private ulong _lastCall = BeginCallId;

    // Set once the commit or the rollback has begun. No branch can be added after that.
    private bool _isCompleting;

    // Whether the transaction is enlisted in a TransactionScope, which then decides its outcome and ends it.
    private bool _isInScope;
    private bool _isEnded;

    // In a subordinate transaction, the prepared branches that wait for the superior's decision.
    private BranchReport[] _prepared = [];

    // Why a store could not prepare or commit, for the message of the rollback exception.
    private string? _rollbackReason;

    internal ClusterTransaction(Connection connection, string id)
    {
        _connection = connection;
        Id = id;
    }

    /// <summary>The id of the transaction, which is the prefix of its branch names.</summary>
    public string Id { get; }

    /// <summary>Whether a superior coordinator decides the outcome of this transaction and ends it.</summary>
    internal bool IsSubordinate { get; set; }

    /// <summary>Whether the branches are prepared and waiting for the superior's decision.</summary>
    internal bool IsPrepared => _prepared.Length > 0;

    /// <summary>Begins a branch in a store. The transaction later ends the branch, and disposes it.</summary>
    public async Task<ITransactionBranch> JoinAsync(ITransactionStore store, CancellationToken cancellation = default)
    {
        if (!TransactionEntries.IsParticipant(store.Name))
            throw new ArgumentException($"'{store.Name}' has a slash, or is empty", nameof(store));
        if (_isCompleting || _branches.Count == TransactionLimits.Branches)
            throw new InvalidOperationException(
                $"the transaction has ended, or has {TransactionLimits.Branches} branches already");
        var name = string.Create(
            CultureInfo.InvariantCulture, $"{Id}{TransactionEntries.Separator}{_branches.Count + 1}");
        // Suppress the ambient scope, or a database provider would automatically enlist its connection in it.
        using var suppressedScope = new TransactionScope(
            TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled);
        var branch = await store.BeginAsync(name, cancellation).ConfigureAwait(false);
        lock (_branches)
            if (!_isCompleting)
            {
                _branches.Add(name, (store.Name, branch));
                return branch;
            }

        await branch.DisposeAsync().ConfigureAwait(false);
        throw new InvalidOperationException("the transaction has ended meanwhile");
    }

    /// <summary>Begins a branch in a database. All work on the connection belongs to the transaction.</summary>
    public async Task<DbConnection> OpenAsync(DatabaseStore store, CancellationToken cancellation = default) =>
        ((DatabaseBranch)await JoinAsync(store, cancellation).ConfigureAwait(false)).Connection;

    /// <summary>Begins a branch in the store of a node.</summary>
    public async Task<NodeStoreBranch> OpenAsync(NodeStore store, CancellationToken cancellation = default) =>
        (NodeStoreBranch)await JoinAsync(store, cancellation).ConfigureAwait(false);

    /// <summary>Begins a branch in an X/Open XA resource manager.</summary>
    public async Task<XaBranch> OpenAsync(XaStore store, CancellationToken cancellation = default) =>
        (XaBranch)await JoinAsync(store, cancellation).ConfigureAwait(false);

    /// <summary>Begins a subordinate transaction, which commits or rolls back with this one.</summary>
    public async Task<ClusterTransaction> OpenAsync(SubordinateStore store, CancellationToken cancellation = default) =>
        ((SubordinateBranch)await JoinAsync(store, cancellation).ConfigureAwait(false)).Transaction;

    /// <summary>Commits in all stores. On return, every store that responds has committed.</summary>
    /// <param name="cancellation">Ends the wait. The transaction is committed or rolled back nevertheless.</param>
    /// <exception cref="TransactionRolledBackException">No store has committed.</exception>
    /// <exception cref="TransactionMixedException">A store ended its branch contrary to the decision.</exception>
    /// <exception cref="OutcomeUnknownException">All stores will commit, or all will roll back.</exception>
    public Task CommitAsync(CancellationToken cancellation = default)
    {
        if (IsSubordinate) throw new InvalidOperationException("the superior transaction decides about this one");
        return RunCommitProtocolAsync(superior: null, cancellation);
    }

    /// <summary>
    /// Ends the transaction, and rolls it back unless it was committed. Does nothing if a scope or a superior
    /// coordinator decides the outcome, because that one ends the transaction.
    /// </summary>
    public ValueTask DisposeAsync() => _isInScope || IsSubordinate ? ValueTask.CompletedTask : EndAsync();

    /// <summary>
    /// Runs the commit protocol until the transaction is committed, or is prepared for a superior. In each round the
    /// client reports the states of its branches, and the node's transaction monitor answers with the next actions.
    /// </summary>
    internal async Task<TransactionOutcome> RunCommitProtocolAsync(
        SuperiorBranch? superior, CancellationToken cancellation)
    {
        if (_isCompleting) throw new InvalidOperationException("the transaction has ended");
        _isCompleting = true;
        // Worked means that the work in a branch is finished, and that the branch is not prepared yet.
        var reports = _branches
            .Select(each => new BranchReport(each.Value.Store, each.Key, BranchState.Worked)).ToArray();
        while (true)
        {
            var answer = await ReportAsync(reports, superior, cancellation).ConfigureAwait(false);
            if (answer is null)
                throw new OutcomeUnknownException(
                    $"{_connection.WhyUnanswered}; all stores will commit, or all will roll back");
            // The outcome Prepared occurs only for a subordinate. Remember its branches for ApplyDecisionAsync.
            if (answer.Outcome == TransactionOutcome.Prepared)
                _prepared = Array.FindAll(reports, each => each.State == BranchState.Prepared);
            if (answer.Orders.Count == 0) return EnsureSuccess(answer.Outcome);
            reports = await Task.WhenAll(answer.Orders.Select(order => ExecuteActionAsync(order, cancellation)))
                .ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Applies the superior's decision to the prepared branches. The cluster already knows the decision.
    /// </summary>
    /// <returns>False if a store has contradicted it.</returns>
    internal async Task<bool> ApplyDecisionAsync(BranchAction action, CancellationToken cancellation)
    {
        var orders = Array.ConvertAll(_prepared, each => new BranchOrder(each.Participant, each.Branch, action));
        _prepared = [];
        var reports =
            await Task.WhenAll(orders.Select(order => ExecuteActionAsync(order, cancellation))).ConfigureAwait(false);
        await ReportAsync(reports, superior: null, cancellation).ConfigureAwait(false);
        return reports.All(each => each.State != BranchState.Contradicted);
    }

    /// <summary>Enlists in an ambient transaction, which then decides whether this one commits.</summary>
    /// <exception cref="InvalidOperationException">Another participant already coordinates the scope.</exception>
    internal void EnlistIn(Transaction scope)
    {
        _isInScope = scope.EnlistPromotableSinglePhase(new ScopeEnlistment(this));
        if (!_isInScope)
            throw new InvalidOperationException("a database or another transaction of the cluster is in the scope");
    }

    /// <summary>Disposes the branches, which rolls back any that are not prepared, and closes the connection.</summary>
    internal async ValueTask EndAsync()
    {
        if (Interlocked.Exchange(ref _isEnded, true)) return;
        // A scope that times out ends the transaction, possibly while the client is opening another store.
        lock (_branches) _isCompleting = true;
        foreach (var (_, branch) in _branches.Values)
            try
            {
                await branch.DisposeAsync().ConfigureAwait(false);
            }
            catch (Exception)
            {
                // An unreachable store rolls back by itself. Continue, so that the other branches do not stay open.
            }

        _connection.Dispose();
    }

    /// <summary>Reports the states of branches to the node. Returns null if the node does not answer.</summary>
    private async Task<TransactionTold?> ReportAsync(
        BranchReport[] reports, SuperiorBranch? superior, CancellationToken cancellation)
    {
        var report = new ReportBranches(BeginCallId, reports, superior);
        _lastCall++;
        await _connection.SendAsync(report, cancellation, _lastCall).ConfigureAwait(false);
        var response = await _connection.ReadAsync(cancellation).ConfigureAwait(false);
        return response?.Answer as TransactionTold;
    }

    private TransactionOutcome EnsureSuccess(TransactionOutcome outcome)
    {
        switch (outcome)
        {
            case TransactionOutcome.Committed or TransactionOutcome.Prepared:
                return outcome;
            case TransactionOutcome.TimedOut:
                throw new TransactionRolledBackException("the transaction took too long, and is rolled back");
            case TransactionOutcome.NoGroupQuorum:
                throw new TransactionRolledBackException(
                    "the transaction is rolled back: its group has no quorum; 'ocf vote show' names the voters");
            case TransactionOutcome.Mixed:
                throw new TransactionMixedException(
                    "a store had ended its branch otherwise than was decided; 'ocf transaction list' names it");
            case TransactionOutcome.Unknown:
                throw new OutcomeUnknownException("all stores will commit, or all will roll back");
            default:
                throw new TransactionRolledBackException(
                    _rollbackReason ?? "a store could not commit, or the node was isolated");
        }
    }

    /// <summary>Performs one action on a branch, and converts its result or exception into a report.</summary>
    private async Task<BranchReport> ExecuteActionAsync(BranchOrder order, CancellationToken cancellation)
    {
        var (_, branch) = _branches[order.Branch];
        try
        {
            var state = order.Action switch
            {
                BranchAction.Prepare => ToBranchState(await branch.PrepareAsync(cancellation).ConfigureAwait(false)),
                BranchAction.Commit => ToBranchState(await branch.CommitAsync(cancellation).ConfigureAwait(false)),
                BranchAction.Rollback => ToBranchState(await branch.RollbackAsync(cancellation).ConfigureAwait(false)),
                // The remaining order is a one-phase commit, without a prepare.
                _ => await CommitAtOnceAsync(branch, cancellation).ConfigureAwait(false),
            };
            return new BranchReport(order.Participant, order.Branch, state);
        }
        catch (TransactionMixedException) when (order.Action != BranchAction.Prepare)
        {
            return new BranchReport(order.Participant, order.Branch, BranchState.Contradicted);
        }
        catch (TransactionRolledBackException refusal)
        {
            _rollbackReason = $"'{order.Participant}' could not commit: {refusal.Message}";
            return new BranchReport(order.Participant, order.Branch, BranchState.Refused);
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            // A store's error cannot be told from a lost response here, so the action may have been carried out. If the
            // branch was prepared after all, it is rolled back later.
            if (order.Action == BranchAction.Prepare)
                _rollbackReason = $"'{order.Participant}' could not prepare: {fault.Message}";
            return new BranchReport(order.Participant, order.Branch, BranchState.Unreachable);
        }
    }

    private static async Task<BranchState> CommitAtOnceAsync(ITransactionBranch branch, CancellationToken cancellation)
    {
        await branch.CommitAtOnceAsync(cancellation).ConfigureAwait(false);
        return BranchState.Done;
    }

    private static BranchState ToBranchState(BranchVote vote) =>
        vote == BranchVote.ReadOnly ? BranchState.ReadOnly : BranchState.Prepared;

    private static BranchState ToBranchState(bool matchesDecision) =>
        matchesDecision ? BranchState.Done : BranchState.Contradicted;
}
