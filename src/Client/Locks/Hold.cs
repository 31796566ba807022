using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Client;

/// <summary>
/// Something that a client holds while it is alive: the leadership of an election, a semaphore permit, or an ephemeral
/// entry in the replicated state. The client releases it with <see cref="DisposeAsync"/>, and loses it if it dies.
/// </summary>
/// <remarks>
/// A hold is one call that stays open on a connection to the node. The node may first answer that the request is
/// waiting, then that it is held, and finally that it has ended. While the call is open, the replicated state has an
/// entry for it. Ending the call releases the hold, and the release is committed once that entry is gone.
/// </remarks>
public sealed class Hold : IHold
{
    /// <summary>
    /// Limits the wait for a release. Without quorum the release is not committed, and that must not block a client's
    /// exit.
    /// </summary>
    private static readonly TimeSpan ReleaseTimeout = TimeSpan.FromSeconds(5);

    private readonly HoldConnectionPool _pool;
    private readonly LockConnection _connection;
    private readonly string _key;
    private readonly CancellationTokenSource _lost;

    // Completed by the answer that grants or ends the request, or with null if the connection ends.
    private readonly TaskCompletionSource<ClientTold?> _decision =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Completed when the release has finished or timed out.
    private readonly TaskCompletionSource _releaseFinished = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // Completed when the node reports that the request waits behind other clients.
    private readonly TaskCompletionSource _queued = new(TaskCreationOptions.RunContinuationsAsynchronously);

    // The number of the open call that stands for this hold.
    private ulong _callNumber;
    private bool _isDisposed;

    // These two are set by WithLease, and only for a hold that has a lease.
    private Task _renewalLoop = Task.CompletedTask;
    private Func<Task>? _removeEntries;

    private Hold(HoldConnectionPool pool, LockConnection connection, string key)
    {
        _pool = pool;
        _connection = connection;
        _key = key;
        _lost = new(Timeout.InfiniteTimeSpan, pool.Link.Time);
    }

    /// <summary>
    /// The fencing token, which is greater than that of every earlier holder. Storage that has seen a greater token can
    /// refuse requests that carry this one.
    /// </summary>
    public ulong Token { get; private set; }

    /// <summary>
    /// Cancelled when the hold is released or lost. It is lost when the node ends or leaves the cluster, an
    /// administrator revokes it, or its lease or its node's lease expires. The client must then stop the work that
    /// depends on it.
    /// </summary>
    public CancellationToken Lost => _lost.Token;

    internal LockConnection LockConnection => _connection;

    /// <summary>When its lease runs out, as <see cref="Environment.TickCount64"/>; null without a lease.</summary>
    internal long? ValidUntil { get; private set; }

    /// <summary>Called whenever <see cref="ValidUntil"/> is set.</summary>
    internal Action? Renewed { get; set; }

    /// <summary>
    /// Releases the hold, and waits up to five seconds until no read on any node shows this client as the holder.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, true))
        {
            // The first disposal cancels Lost. The work that this stops may dispose the hold too, and that second call
            // must not return while reads still show this client as the holder.
            await _releaseFinished.Task.WaitAsync(ReleaseTimeout, ClientEnvironment.Time)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return;
        }

        // The token is zero until the hold is granted.
        var wasHeld = Token > 0 && !_lost.IsCancellationRequested;
        await ClientEnvironment.WatchCallbacks(_lost.CancelAsync())
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await EndAsync(wasHeld).WaitAsync(ReleaseTimeout, ClientEnvironment.Time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _releaseFinished.SetResult();
    }

    /// <summary>Attaches the renewal of a lease to this hold.</summary>
    /// <param name="renewalLoop">Ends when the hold is lost.</param>
    /// <param name="removeEntries">
    /// Removes the entries that would remain in the replicated state after the connection ends.
    /// </param>
    internal Hold WithLease(Task renewalLoop, Func<Task> removeEntries)
    {
        _renewalLoop = renewalLoop;
        _removeEntries = removeEntries;
        return this;
    }

    /// <summary>Sets the time after which the hold counts as lost, replacing any earlier limit.</summary>
    internal void SetExpiry(TimeSpan remaining)
    {
        _lost.CancelAfter(remaining);
        ValidUntil = Environment.TickCount64 + (long)remaining.TotalMilliseconds;
        Renewed?.Invoke();
    }

    /// <summary>Acquires a leadership or an ephemeral entry, retrying until it is granted or refused.</summary>
    internal static async Task<Hold> AcquireAsync(
        HoldConnectionPool pool, HoldEntry entry, CancellationToken cancellation)
    {
        TextLimit.Check(entry.Key, StateLimits.Key, entry.IsExclusive ? "the key of an election" : "a key");
        TextLimit.Check(entry.Value, StateLimits.Value, entry.IsExclusive ? "the text of a leader" : "a value");
        // An ephemeral (non-exclusive) entry is refused if its key exists. That may be a leftover of this client's
        // earlier hold, so the first refusal is not final.
        var mayBeLeftover = !entry.IsExclusive;
        for (var backoff = TimeSpan.Zero; ; backoff = NodeConnector.NextRetryDelay(backoff))
        {
            await ClientEnvironment.DelayAsync(backoff, cancellation).ConfigureAwait(false);
            var connection = await pool.ReserveAsync(cancellation).ConfigureAwait(false);
            var hold = new Hold(pool, connection, entry.Key);
            try
            {
                // If the hold is not granted, the loop tries again. That happens if the queue of candidates is full, or
                // if this client was dropped from the queue because its node left the view.
                if (await hold.TryAcquireAsync(entry, queueTimeout: default, cancellation).ConfigureAwait(false))
                    return hold;
            }
            catch (RequestRefusedException) when (mayBeLeftover)
            {
                // Retry once. After a node restart, the request can reach the log before the old entry's removal does.
                mayBeLeftover = false;
            }
        }
    }

    /// <summary>Requests a semaphore permit.</summary>
    /// <param name="pool">Provides the connection.</param>
    /// <param name="permit">The request.</param>
    /// <param name="queueTimeout">Ends the wait for other clients, but not the wait for the first answer.</param>
    /// <param name="cancellation">Ends any wait.</param>
    /// <returns>Null if the wait ended, or if the request was dropped from the queue or never entered it.</returns>
    internal static async Task<Hold?> TryAcquirePermitAsync(
        HoldConnectionPool pool, HoldPermit permit, CancellationToken queueTimeout, CancellationToken cancellation)
    {
        var connection = await pool.ReserveAsync(cancellation).ConfigureAwait(false);
        var hold = new Hold(pool, connection, permit.Key);
        return await hold.TryAcquireAsync(permit, queueTimeout, cancellation).ConfigureAwait(false) ? hold : null;
    }

    /// <summary>Returns why a request has failed permanently, or null if a retry may succeed.</summary>
    private static string? GetPermanentRefusal(ClientRequest request, StateOutcome outcome) => outcome switch
    {
        StateOutcome.Held => "it exists already",
        StateOutcome.Invalid => "a key must not be empty, local or read-only",
        StateOutcome.Full when request is HoldEntry { IsExclusive: false } => "the replicated state is full",
        _ => null,
    };

    /// <summary>
    /// Sends the request, and waits for the decision. Returns false, and disposes the hold, if it was not granted but
    /// a retry may succeed. Throws if it is refused for good.
    /// </summary>
    private async Task<bool> TryAcquireAsync(
        ClientRequest request, CancellationToken queueTimeout, CancellationToken cancellation)
    {
        try
        {
            _callNumber = (await _connection.SendRequestAsync(request, OnAnswer).ConfigureAwait(false)).Number;
            var wasWithdrawn = queueTimeout.CanBeCanceled
                && await WithdrawOnTimeoutAsync(queueTimeout, cancellation).ConfigureAwait(false);
            if (wasWithdrawn) return false;
            var decision = await _decision.Task.WaitAsync(cancellation).ConfigureAwait(false);
            var answer = Connection.EnsureAccepted(decision)?.Answer;
            if (answer is HoldTold { State: HoldState.Ended } response
                && GetPermanentRefusal(request, response.Outcome) is { } refusalReason)
                throw new RequestRefusedException($"'{_key}' cannot be held: {refusalReason}");
            // Only a granted hold has a token above zero.
            if (answer is HoldTold { State: HoldState.Held } held) Token = held.Token;
            return Token > 0;
        }
        finally
        {
            if (Token == 0) await DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Waits for the decision until <paramref name="queueTimeout"/> expires. If there is none by then, it withdraws the
    /// request, and waits until the request has left the queue. A leftover request could make the next attempt fail.
    /// </summary>
    /// <returns>False if the request was decided in time.</returns>
    private async Task<bool> WithdrawOnTimeoutAsync(CancellationToken queueTimeout, CancellationToken cancellation)
    {
        // The timeout applies only after the first answer, so that even a zero wait gets a free permit.
        await Task.WhenAny(_queued.Task, _decision.Task).WaitAsync(cancellation).ConfigureAwait(false);
        using var timeoutOrCancellation = CancellationTokenSource.CreateLinkedTokenSource(queueTimeout, cancellation);
        await ((Task)_decision.Task).WaitAsync(timeoutOrCancellation.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_decision.Task.IsCompleted) return false;
        // Dispose here, and not through DisposeAsync: a queued request has an entry although it was never held, and
        // the removal of that entry must be awaited.
        _isDisposed = true;
        _releaseFinished.SetResult();
        await EndAsync(hasEntry: true).WaitAsync(cancellation).ConfigureAwait(false);
        return true;
    }

    /// <summary>Handles an answer on the hold's call. Null means that the connection has ended.</summary>
    private void OnAnswer(ClientTold? response)
    {
        if (response?.Answer is HoldTold { State: HoldState.Waiting })
        {
            _queued.TrySetResult();
            return;
        }

        // Any answer other than "waiting" and "held" means that the hold was refused or has ended.
        if (response?.Answer is not HoldTold { State: HoldState.Held })
            _ = ClientEnvironment.WatchCallbacks(_lost.CancelAsync());
        _decision.TrySetResult(response);
    }

    /// <summary>Ends the call, and returns the connection to the pool.</summary>
    /// <param name="hasEntry">Whether this hold has an entry in the replicated state, whose removal is awaited.</param>
    private async Task EndAsync(bool hasEntry)
    {
        if (hasEntry && _removeEntries is not null)
            await _removeEntries().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _connection.EndCallAsync(_callNumber).ConfigureAwait(false);
        if (hasEntry) await WaitForEntryRemovalAsync().ConfigureAwait(false);
        _pool.Return(_connection);
        await _renewalLoop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Waits until this hold's entry is gone from the local node's state, which means that the release is committed. A
    /// request that only waited for a permit has no token, and is identified by its key.
    /// </summary>
    private async Task WaitForEntryRemovalAsync()
    {
        var gone = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var request = new ReadState(_key, IsPrefix: false, IsNewest: false, IsWatch: true, After: 0);
        var watch = await _connection.SendRequestAsync(request, OnStateChanged).ConfigureAwait(false);
        await gone.Task.ConfigureAwait(false);
        await _connection.EndCallAsync(watch.Number).ConfigureAwait(false);

        void OnStateChanged(ClientTold? response)
        {
            // Any answer other than the state means that the watch has ended, so there is nothing left to wait for.
            if (response?.Answer is not StateTold state)
            {
                gone.TrySetResult();
                return;
            }

            // The token is the revision that created this hold's entry, so an entry that was created at another
            // revision belongs to a later holder.
            var wasNeverGranted = Token == 0;
            var isStillPresent = state.Entries.Any(entry => wasNeverGranted || entry.Created == Token);
            if (!isStillPresent) gone.TrySetResult();
        }
    }
}
