using System.Data.Common;
using System.Globalization;
using System.Transactions;
using Ocf.Groups;
using Transaction = System.Transactions.Transaction;

namespace Ocf.Client;

/// <summary>
/// A transaction of this client. If it is disposed, or its client dies, before it is decided, all stores roll back.
/// </summary>
public sealed class ClusterTransaction : IClusterTransaction
{
    /// <summary>The call that lasts as long as the transaction.</summary>
    private const ulong Place = 1;

    private readonly Connection _connection;
    private readonly SortedDictionary<string, (string Store, ITransactionBranch Branch)> _branches =
        new(StringComparer.Ordinal);

    private ulong _call = Place;
    private bool _isAsked;
    private bool _isInScope;
    private bool _isEnded;
    private BranchReport[] _prepared = [];
    private string? _refusal;

    internal ClusterTransaction(Connection connection, string id) => (_connection, Id) = (connection, id);

    /// <summary>What the names of its branches begin with.</summary>
    public string Id { get; }

    /// <summary>A superior coordinator decides about it, and ends it.</summary>
    internal bool IsSubordinate { get; set; }

    /// <summary>Its branches wait for the decision of that superior.</summary>
    internal bool IsPrepared => _prepared.Length > 0;

    /// <summary>Begins to work in a store. The transaction ends the branch, and disposes it.</summary>
    public async Task<ITransactionBranch> JoinAsync(ITransactionStore store, CancellationToken cancellation = default)
    {
        if (!TransactionEntries.IsParticipant(store.Name))
            throw new ArgumentException($"'{store.Name}' has a slash, or is empty", nameof(store));
        if (_isAsked || _branches.Count == TransactionLimits.Branches)
            throw new InvalidOperationException(
                $"the transaction has ended, or has {TransactionLimits.Branches} branches already");
        var name = string.Create(
            CultureInfo.InvariantCulture, $"{Id}{TransactionEntries.Separator}{_branches.Count + 1}");
        // The provider of a database would enlist its connection in the client's scope by itself.
        using var none = new TransactionScope(
            TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled);
        var branch = await store.BeginAsync(name, cancellation).ConfigureAwait(false);
        lock (_branches)
            if (!_isAsked)
            {
                _branches.Add(name, (store.Name, branch));
                return branch;
            }

        await branch.DisposeAsync().ConfigureAwait(false);
        throw new InvalidOperationException("the transaction has ended meanwhile");
    }

    /// <summary>Begins to work in a database. What is done on the connection belongs to the transaction.</summary>
    public async Task<DbConnection> OpenAsync(DatabaseStore store, CancellationToken cancellation = default) =>
        ((DatabaseBranch)await JoinAsync(store, cancellation).ConfigureAwait(false)).Connection;

    /// <summary>Begins to work in the store of a node.</summary>
    public async Task<NodeStoreBranch> OpenAsync(NodeStore store, CancellationToken cancellation = default) =>
        (NodeStoreBranch)await JoinAsync(store, cancellation).ConfigureAwait(false);

    /// <summary>Begins to work in a resource manager of X/Open XA.</summary>
    public async Task<XaBranch> OpenAsync(XaStore store, CancellationToken cancellation = default) =>
        (XaBranch)await JoinAsync(store, cancellation).ConfigureAwait(false);

    /// <summary>Begins a subordinate transaction, which commits or rolls back with this one.</summary>
    public async Task<ClusterTransaction> OpenAsync(SubordinateStore store, CancellationToken cancellation = default) =>
        ((SubordinateBranch)await JoinAsync(store, cancellation).ConfigureAwait(false)).Transaction;

    /// <summary>Commits in all stores. When it returns, all have committed that answer.</summary>
    /// <param name="cancellation">Ends the wait. The transaction is committed or rolled back nevertheless.</param>
    /// <exception cref="TransactionRolledBackException">No store has committed.</exception>
    /// <exception cref="TransactionMixedException">A store had ended its branch otherwise.</exception>
    /// <exception cref="OutcomeUnknownException">All stores will commit, or all will roll back.</exception>
    public Task CommitAsync(CancellationToken cancellation = default) => IsSubordinate
        ? throw new InvalidOperationException("the superior transaction decides about this one")
        : RunAsync(null, cancellation);

    /// <summary>
    /// Ends the transaction. What was not committed is rolled back. If a scope or a superior decides about it, that one
    /// ends it.
    /// </summary>
    public ValueTask DisposeAsync() => _isInScope || IsSubordinate ? ValueTask.CompletedTask : EndAsync();

    /// <summary>Follows the orders of the monitor until all is committed, or prepared for a superior.</summary>
    internal async Task<TransactionOutcome> RunAsync(SuperiorBranch? superior, CancellationToken cancellation)
    {
        if (_isAsked) throw new InvalidOperationException("the transaction has ended");
        _isAsked = true;
        var reports = _branches
            .Select(each => new BranchReport(each.Value.Store, each.Key, BranchState.Worked)).ToArray();
        while (true)
        {
            var answer = await ReportAsync(reports, superior, cancellation).ConfigureAwait(false);
            if (answer is null)
                throw new OutcomeUnknownException(
                    $"{_connection.WhyUnanswered}; all stores will commit, or all will roll back");
            if (answer.Outcome == TransactionOutcome.Prepared)
                _prepared = Array.FindAll(reports, each => each.State == BranchState.Prepared);
            if (answer.Orders.Count == 0) return Judge(answer.Outcome);
            reports = await Task.WhenAll(answer.Orders.Select(order => CarryOutAsync(order, cancellation)))
                .ConfigureAwait(false);
        }
    }

    /// <summary>Carries out the decision of the superior, which the cluster knows by now.</summary>
    /// <returns>False if a store has contradicted it.</returns>
    internal async Task<bool> FinishAsync(BranchAction action, CancellationToken cancellation)
    {
        var orders = Array.ConvertAll(_prepared, each => new BranchOrder(each.Participant, each.Branch, action));
        _prepared = [];
        var done = await Task.WhenAll(orders.Select(order => CarryOutAsync(order, cancellation))).ConfigureAwait(false);
        await ReportAsync(done, null, cancellation).ConfigureAwait(false);
        return done.All(each => each.State != BranchState.Contradicted);
    }

    /// <exception cref="InvalidOperationException">Something else decides about the scope.</exception>
    internal void Follow(Transaction scope)
    {
        _isInScope = scope.EnlistPromotableSinglePhase(new ScopeEnlistment(this));
        if (!_isInScope)
            throw new InvalidOperationException("a database or another transaction of the cluster is in the scope");
    }

    internal async ValueTask EndAsync()
    {
        if (Interlocked.Exchange(ref _isEnded, true)) return;
        // A scope that takes too long ends it while the client may be opening another store.
        lock (_branches) _isAsked = true;
        foreach (var (_, branch) in _branches.Values)
            try
            {
                await branch.DisposeAsync().ConfigureAwait(false);
            }
            catch (Exception)
            {
                // A store that is lost rolls back by itself. The others must not stay open for it.
            }

        _connection.Dispose();
    }

    private async Task<TransactionTold?> ReportAsync(
        BranchReport[] reports, SuperiorBranch? superior, CancellationToken cancellation)
    {
        var report = new ReportBranches(Place, reports, superior);
        await _connection.AskAsync(report, cancellation, ++_call).ConfigureAwait(false);
        return (await _connection.ReadAsync(cancellation).ConfigureAwait(false))?.Answer as TransactionTold;
    }

    private TransactionOutcome Judge(TransactionOutcome outcome)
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
                    _refusal ?? "a store could not commit, or the node was isolated");
        }
    }

    private async Task<BranchReport> CarryOutAsync(BranchOrder order, CancellationToken cancellation)
    {
        var (_, branch) = _branches[order.Branch];
        try
        {
            var state = order.Action switch
            {
                BranchAction.Prepare => StateOf(await branch.PrepareAsync(cancellation).ConfigureAwait(false)),
                BranchAction.Commit => StateOf(await branch.CommitAsync(cancellation).ConfigureAwait(false)),
                BranchAction.Rollback => StateOf(await branch.RollbackAsync(cancellation).ConfigureAwait(false)),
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
            _refusal = $"'{order.Participant}' could not commit: {refusal.Message}";
            return new BranchReport(order.Participant, order.Branch, BranchState.Refused);
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            // A lost answer and a refusal look alike here. What was prepared nevertheless is rolled back later.
            if (order.Action == BranchAction.Prepare)
                _refusal = $"'{order.Participant}' could not prepare: {fault.Message}";
            return new BranchReport(order.Participant, order.Branch, BranchState.Unreachable);
        }
    }

    private static async Task<BranchState> CommitAtOnceAsync(ITransactionBranch branch, CancellationToken cancellation)
    {
        await branch.CommitAtOnceAsync(cancellation).ConfigureAwait(false);
        return BranchState.Done;
    }

    private static BranchState StateOf(BranchVote vote) =>
        vote == BranchVote.ReadOnly ? BranchState.ReadOnly : BranchState.Prepared;

    private static BranchState StateOf(bool isMeant) => isMeant ? BranchState.Done : BranchState.Contradicted;
}
