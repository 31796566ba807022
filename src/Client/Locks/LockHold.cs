using System.Text;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Locks;

namespace Ocf.Client;

/// <summary>
/// A lock that this client holds, until it releases it with <see cref="DisposeAsync"/>, dies, or loses its node.
/// </summary>
/// <remarks>
/// The request for the lock is a call that stays open while the lock is held. On it the node reports the grant, other
/// clients that are waiting, and the loss of the lock. A conversion changes the lock's mode, and is a call of its own,
/// as is a release. A master is the node that decides about a lock. An orphan is a persistent lock whose client has
/// ended. A child is a lock that was requested with this one as its parent.
/// </remarks>
public sealed class LockHold : ILockHold
{
    private static readonly LockTold NotGranted = new(LockOutcome.Lost, LockMode.Null, Token: 0, LockValue.None);

    /// <summary>
    /// How long a cancelled request waits for its withdrawal, so that it no longer blocks requests on other nodes.
    /// </summary>
    private static readonly TimeSpan WithdrawalTimeout = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Limits the wait for a release to be confirmed. If the master is lost, the node answers only in the next view,
    /// which a stalled disk can prevent.
    /// </summary>
    private static readonly TimeSpan ReleaseTimeout = TimeSpan.FromSeconds(30);

    private readonly LockOptions _options;
    private readonly CancellationTokenSource _lost = new();

    // Cancelled when another client waits for the lock. See Wanted.
    private volatile CancellationTokenSource _wanted = new();

    // The node's latest statement of the lock's mode, token and value.
    private volatile LockTold _grant = NotGranted;

    // The call of the latest conversion; null if there has been none.
    private volatile LockCall? _conversion;

    // Completes when the first disposal has released the lock. Null until that disposal begins.
    private Task? _released;

    internal LockHold(LockConnection connection, string name, LockOptions options)
    {
        LockConnection = connection;
        Name = name;
        _options = options;
        OnBlocking = options.OnBlocking;
    }

    /// <summary>The name of the lock.</summary>
    public string Name { get; }

    /// <summary>The granted mode.</summary>
    public LockMode Mode => _grant.Mode;

    /// <summary>
    /// The fencing token, which is greater than that of every earlier holder. Storage that has seen a greater token can
    /// refuse requests that carry this one.
    /// </summary>
    public ulong Token => _grant.Token;

    /// <summary>The short text that the last writer stored in the lock, as of when the lock was granted.</summary>
    public string Value => _grant.Value.Text;

    /// <summary>The value as bytes, for a value that is not text.</summary>
    public ReadOnlyMemory<byte> ValueBytes => _grant.Value.Content.Bytes;

    /// <summary>
    /// Whether a client that held a write mode ended without leaving a value. If so, the protected data may be half
    /// changed.
    /// </summary>
    public bool IsValueStale => _grant.Value.IsStale;

    /// <summary>
    /// Cancelled when the lock is released or lost. It is lost when the node ends, leaves the cluster or loses its
    /// lease. The client must then stop the work that depends on it.
    /// </summary>
    public CancellationToken Lost => _lost.Token;

    /// <summary>
    /// Cancelled as soon as another client waits for the lock. The holder is not obliged to release it. A conversion
    /// replaces a cancelled token with a new one.
    /// </summary>
    public CancellationToken Wanted => _wanted.Token;

    /// <summary>
    /// Whether the lock was in a weaker mode during its last conversion, so that data the client has read may be stale.
    /// </summary>
    public bool WasDemoted => _grant.WasDemoted;

    /// <summary>
    /// See <see cref="LockOptions.OnBlocking"/>. A client sets another callback, or none, before it converts the lock.
    /// </summary>
    public Action<LockHold, LockMode>? OnBlocking { get; set; }

    internal LockConnection LockConnection { get; }

    /// <summary>The number of the call that requested the lock. It stays open, and identifies the lock.</summary>
    internal ulong Call { get; private set; }

    /// <summary>Whether a child of this lock was ever requested.</summary>
    internal bool MayHaveChildren { get; set; }

    private bool IsConverting => _conversion is { FirstAnswer.IsCompleted: false };

    /// <summary>Returns the options with this lock as their <see cref="LockOptions.Parent"/>.</summary>
    public LockOptions AsParent(LockOptions? options = null) => (options ?? LockOptions.Default) with { Parent = this };

    /// <summary>
    /// Changes the mode, and optionally stores a value for later holders. While this waits, the client may rely only on
    /// what both modes allow.
    /// </summary>
    /// <param name="mode">The new mode.</param>
    /// <param name="value">
    /// A short text for later holders. Only a sole writer may set one, and only when converting to a mode that is not
    /// stronger.
    /// </param>
    /// <param name="wait">How long to wait for others; null for ever.</param>
    /// <param name="flags">How the conversion deviates from the usual rules.</param>
    /// <param name="cancellation">Ends the wait, unless the conversion is granted first.</param>
    /// <returns>False if others did not allow it in time. <see cref="Mode"/> says what the client has then.</returns>
    /// <exception cref="DeadlockException">Another reader wants to write too. One of them has to release.</exception>
    /// <exception cref="RequestRefusedException">The request is invalid, or another one is in progress.</exception>
    /// <exception cref="NodeUnavailableException">The lock is lost.</exception>
    public Task<bool> ConvertAsync(
        LockMode mode, string? value = null, TimeSpan? wait = null, LockFlags flags = LockFlags.None,
        CancellationToken cancellation = default) =>
        ConvertCoreAsync(
            mode, value is null ? null : new Payload(Encoding.UTF8.GetBytes(value)), wait, flags, cancellation);

    /// <summary>Sets the lock's value to arbitrary bytes, and converts to a mode that is not stronger.</summary>
    /// <exception cref="RequestRefusedException">
    /// The client is not the sole writer, or the mode is stronger.
    /// </exception>
    /// <exception cref="NodeUnavailableException">The lock is lost.</exception>
    public Task LeaveValueAsync(LockMode mode, ReadOnlySpan<byte> value, CancellationToken cancellation = default) =>
        ConvertCoreAsync(mode, new Payload(value.ToArray()), wait: null, LockFlags.None, cancellation);

    private async Task<bool> ConvertCoreAsync(
        LockMode mode, Payload? value, TimeSpan? wait, LockFlags flags, CancellationToken cancellation)
    {
        if (value?.Bytes.Length > LockLimits.Value)
            throw new ArgumentException($"a value has at most {LockLimits.Value} bytes", nameof(value));
        ValidateModeAndFlags(mode, flags);
        var convert = new ConvertLock(Call, mode, wait ?? Timeout.InfiniteTimeSpan, value, (uint)flags);
        var call = await LockConnection.SendRequestAsync(convert, OnConverted).ConfigureAwait(false);
        _conversion = call;
        // Wait for the answer or the cancellation, without throwing.
        await ((Task)call.FirstAnswer).WaitAsync(cancellation).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // If the caller has cancelled, ask the node to withdraw the conversion. Its answer says which came first.
        if (!call.FirstAnswer.IsCompleted)
            await LockConnection.SendRequestAsync(new CancelLock(Call)).ConfigureAwait(false);
        var outcome = LockCall.GetOutcomeOrThrow(await call.FirstAnswer.ConfigureAwait(false), Name);
        if (outcome == LockOutcome.Cancelled) throw new OperationCanceledException(cancellation);
        var isLost = outcome is LockOutcome.Lost or LockOutcome.Released or LockOutcome.NotFound;
        if (!isLost) return outcome == LockOutcome.Granted;
        // Release the lock: if only the answer was lost, the client cannot know which mode it holds.
        await DisposeAsync().ConfigureAwait(false);
        throw new NodeUnavailableException(LockConnection.FrozenError ?? $"'{Name}' is lost");
    }

    /// <summary>Releases the lock, or the locks below it, or both.</summary>
    /// <exception cref="RequestRefusedException">
    /// The scope is this lock alone, but the lock has children or is waiting.
    /// </exception>
    public async Task ReleaseAsync(ReleaseScope scope = ReleaseScope.Alone)
    {
        if (!Enum.IsDefined(scope)) throw new ArgumentOutOfRangeException(nameof(scope));
        LockCall.GetOutcomeOrThrow(await SendReleaseAsync(scope).ConfigureAwait(false), Name);
    }

    /// <summary>
    /// Sets the lock's value, and then releases the lock. The value stays even if the release is refused.
    /// </summary>
    /// <exception cref="RequestRefusedException">The client is not the sole writer, or has child locks.</exception>
    /// <exception cref="NodeUnavailableException">The lock is lost.</exception>
    public async Task ReleaseAsync(ReadOnlyMemory<byte> value)
    {
        await LeaveValueAsync(Mode, value.Span).ConfigureAwait(false);
        await ReleaseAsync().ConfigureAwait(false);
    }

    /// <summary>
    /// Releases the lock and its children. Persistent children become orphans instead, and keep this lock with them.
    /// When the task ends, a request on any node finds them released.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        var released = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (Interlocked.CompareExchange(ref _released, released.Task, null) is { } firstDisposal)
        {
            // The first disposal cancels Lost. The work that this stops may dispose the lock too, and that second call
            // must not return while the lock is still held.
            await firstDisposal.ConfigureAwait(false);
            return;
        }

        var lostCallbacks = Task.CompletedTask;
        try
        {
            // The lock is already lost or released, so there is nothing to send.
            if (_lost.IsCancellationRequested) return;
            lostCallbacks = ClientEnvironment.WatchCallbacks(_lost.CancelAsync());
            await ReleaseAndConfirmAsync().WaitAsync(ReleaseTimeout, ClientEnvironment.Time)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            released.SetResult();
        }

        await lostCallbacks.ConfigureAwait(false);
    }

    /// <summary>
    /// Validates the mode and flags. The node cannot decode a request with unknown values, and so could not say which
    /// call it refuses.
    /// </summary>
    internal static void ValidateModeAndFlags(LockMode mode, LockFlags flags)
    {
        if (!Enum.IsDefined(mode)) throw new ArgumentOutOfRangeException(nameof(mode));
        ArgumentOutOfRangeException.ThrowIfGreaterThan((uint)flags, LockLimits.Flags);
    }

    /// <summary>Asks for the lock, and waits for the first answer.</summary>
    internal async ValueTask<LockOutcome> AcquireAsync(
        LockRequest request, CancellationToken cancellation, TimeSpan? limit = null)
    {
        var call = await LockConnection.SendRequestAsync(request, OnAnswer).ConfigureAwait(false);
        Call = call.Number;
        try
        {
            if (limit is { } timeout)
                await ((Task)call.FirstAnswer).WaitAsync(timeout, ClientEnvironment.Time, cancellation)
                    .ConfigureAwait(false);
            return LockCall.GetOutcomeOrThrow(
                await call.FirstAnswer.WaitAsync(cancellation).ConfigureAwait(false), Name);
        }
        catch (TimeoutException)
        {
            // Ending the call also releases a grant in flight. Do not wait for a confirmation, as the node is not
            // answering.
            await LockConnection.EndCallAsync(Call).ConfigureAwait(false);
            return LockOutcome.TimedOut;
        }
        catch (OperationCanceledException)
        {
            // Release the lock, which may have been granted just now.
            await DisposeAsync().AsTask().WaitAsync(WithdrawalTimeout, ClientEnvironment.Time, CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }
    }

    /// <summary>
    /// Releases the lock and waits for the confirmation. A single release request suffices unless the lock is waiting
    /// or has children. In those cases its call must be ended, which withdraws the wait and orphans persistent
    /// children. The node's answer decides, because another thread may just have requested a conversion or a child.
    /// </summary>
    private async Task ReleaseAndConfirmAsync()
    {
        var isGranted = Token > 0;
        var canReleaseDirectly = isGranted && !MayHaveChildren && !IsConverting;
        if (canReleaseDirectly)
        {
            var response = await SendReleaseAsync(ReleaseScope.Alone).ConfigureAwait(false);
            if (response is { Answer: LockTold { Outcome: LockOutcome.Done } }) return;
        }

        await LockConnection.EndCallAsync(Call).ConfigureAwait(false);
        // Ending a call has no answer, so send a release, which finds no lock, to get a confirmation.
        await SendReleaseAsync(ReleaseScope.Alone).ConfigureAwait(false);
    }

    /// <summary>Sends a release. The answer arrives once the masters have received all releases of this node.</summary>
    private async Task<ClientTold?> SendReleaseAsync(ReleaseScope scope)
    {
        var call = await LockConnection.SendRequestAsync(new ReleaseLock(Call, scope)).ConfigureAwait(false);
        return await call.FirstAnswer.ConfigureAwait(false);
    }

    /// <summary>Handles an answer on the lock's own call: a grant, a notice of a waiter, or the lock's end.</summary>
    private void OnAnswer(ClientTold? response)
    {
        switch (response?.Answer)
        {
            case LockTold { Outcome: LockOutcome.Granted } granted:
                Call = response.Call;
                _grant = granted;
                break;
            case LockTold { Outcome: LockOutcome.Wanted } wanted:
                _ = ClientEnvironment.WatchCallbacks(_wanted.CancelAsync());
                if (OnBlocking is { } onBlocking) _ = Task.Run(() => onBlocking(this, wanted.Mode));
                if (_options.OnWaiter is { } onWaiter) _ = Task.Run(() => onWaiter(this, wanted.Mode, wanted.Signal));
                break;
            default:
                _ = ClientEnvironment.WatchCallbacks(_lost.CancelAsync());
                break;
        }
    }

    /// <summary>
    /// Records the lock's state from the answer to a conversion. The answer has a token, and the resulting mode, as
    /// long as the client holds the lock, even if the conversion has failed.
    /// </summary>
    private void OnConverted(ClientTold? response)
    {
        if (response?.Answer is not LockTold { Token: > 0 } answer) return;
        _grant = answer;
        if (answer.Outcome == LockOutcome.Granted && _wanted.IsCancellationRequested) _wanted = new();
    }
}
