using Ocf.Groups;

namespace Ocf.Client;

/// <summary>
/// The branch of a transaction in a node's store. Concurrency control is optimistic: if another transaction changes an
/// entry that this one has read before this one commits, this one is rolled back.
/// </summary>
public sealed class NodeStoreBranch : ITransactionBranch
{
    private readonly NodeStore _store;
    private readonly string _branch;

    // The branch name cannot serve as this key, because an XA transaction manager may reuse names.
    private readonly string _idempotencyKey = ClientEnvironment.NewUniqueName();
    private readonly SortedDictionary<string, StoreValue> _reads = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string?> _writes = new(StringComparer.Ordinal);

    // Set once a one-phase commit has been attempted, so that a further request is marked as a retry.
    private bool _mayBeCommitted;

    internal NodeStoreBranch(NodeStore store, string branch)
    {
        _store = store;
        _branch = branch;
    }

    /// <summary>The value of an entry, as this transaction has read or written it; null if there is none.</summary>
    public async Task<string?> GetAsync(string key, CancellationToken cancellation = default)
    {
        if (_writes.TryGetValue(key, out var written)) return written;
        if (_reads.TryGetValue(key, out var cached)) return cached.Value;
        var response =
            await _store.SendRequestAsync<StoreTold>(new ReadStore([key]), cancellation).ConfigureAwait(false);
        var entry = response.Entries[0];
        _reads[key] = entry;
        return entry.Value;
    }

    /// <summary>Changes an entry when the transaction commits.</summary>
    /// <param name="key">1 to 255 bytes.</param>
    /// <param name="value">At most 8 KiB; null removes the entry.</param>
    public void Set(string key, string? value) => _writes[key] = value;

    /// <inheritdoc/>
    public async Task<BranchVote> PrepareAsync(CancellationToken cancellation)
    {
        var state = await PrepareAsync(isOnePhase: false, cancellation).ConfigureAwait(false);
        return state == BranchState.ReadOnly ? BranchVote.ReadOnly : BranchVote.Prepared;
    }

    /// <inheritdoc/>
    /// <remarks>It can be called again after an unknown outcome: the store commits the branch at most once.</remarks>
    public Task CommitAtOnceAsync(CancellationToken cancellation) => PrepareAsync(isOnePhase: true, cancellation);

    /// <inheritdoc/>
    public Task<bool> CommitAsync(CancellationToken cancellation) => _store.CommitAsync(_branch, cancellation);

    /// <inheritdoc/>
    public Task<bool> RollbackAsync(CancellationToken cancellation) => _store.RollbackAsync(_branch, cancellation);

    /// <summary>Does nothing: the store holds no state for a branch until the branch is prepared.</summary>
    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>Sends the reads and writes to the store, which prepares them, or commits them in one phase.</summary>
    private async Task<BranchState> PrepareAsync(bool isOnePhase, CancellationToken cancellation)
    {
        StoreRead[] reads = [.. _reads.Select(read => new StoreRead(read.Key, read.Value.Version))];
        StoreWrite[] writes = [.. _writes.Select(write => new StoreWrite(write.Key, write.Value))];
        var request = new PrepareBranch(_branch, reads, writes, isOnePhase, _idempotencyKey, IsRetry: _mayBeCommitted);
        _mayBeCommitted |= isOnePhase;
        var response = await _store.SendRequestAsync<BranchTold>(request, cancellation).ConfigureAwait(false);
        if (response.State == BranchState.Unreachable) throw new OutcomeUnknownException(response.Why);
        if (response.State == BranchState.Refused) throw new TransactionRolledBackException(response.Why);
        return response.State;
    }
}
