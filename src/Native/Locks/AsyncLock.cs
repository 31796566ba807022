using Ocf.Hosting;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// The state machine of one lock from its request to its release, with at most one pending operation. An operation
/// either throws at once or completes later. Callers must hold the monitor of the lockspace.
/// </summary>
/// <remarks>
/// <para>
/// A lock is acquired once, converted to other modes any number of times, and then released. Each of these operations
/// becomes the pending one, sends a request to the node, and completes when the node answers. A cancellation or timeout
/// only asks the node to give up, so the operation may still be granted.
/// </para>
/// <para>
/// An operation's <c>MaxWait</c> is zero if the request must not be queued, positive for a time limit, or infinite,
/// which is a negative value. This class enforces a limit with its own timer. The node gets only <c>NodeTimeout</c>,
/// which is zero or infinite, and so tells it only whether to queue the request.
/// </para>
/// <para>
/// The modes, from the weakest to the strongest, are NL (null), CR and CW (concurrent read and write), PR and PW
/// (protected read and write), and EX (exclusive). A persistent lock outlives its client.
/// </para>
/// </remarks>
/// <param name="lockspace">The lockspace that the lock belongs to.</param>
/// <param name="name">The name of the lock.</param>
/// <param name="transaction">The transaction, for deadlock detection; empty for none.</param>
/// <param name="onBlocking">Is called with the mode of a request that this lock blocks.</param>
internal sealed class AsyncLock(LockspaceClient lockspace, string name, string transaction, Action<LockMode> onBlocking)
{
    // The operation in progress, or null if there is none.
    private LockOperation? _pending;

    // Set once the pending operation is being cancelled: the error to report if the cancellation succeeds.
    private ErrnoException? _cancellationError;

    // Cancels the pending operation when its wait limit expires. Null if it has no limit.
    private Timer? _timer;

    // The id of the request that acquired the lock. Later requests identify the lock by this id. A "call" is a request
    // together with its responses, and the acquiring call stays open for as long as the lock is held.
    private ulong _acquireCall;
    private bool _isPersistent;

    public string Name => name;

    public string Owner => transaction;

    /// <summary>
    /// The node's latest grant, with the mode, the fencing token and the value (a small block of data that the holders
    /// share). Null unless the lock is granted.
    /// </summary>
    public LockTold? Grant { get; private set; }

    public bool IsPending => _pending is not null;

    /// <summary>Whether the lock's release has begun, or its request has failed.</summary>
    public bool IsEnding { get; private set; }

    /// <summary>
    /// Whether the granted mode is at least as strong as <paramref name="mode"/>, so that a conversion to that mode
    /// waits for no other client. The modes are ordered by strength, except that PR does not include CW.
    /// </summary>
    public bool IsAtLeastAsStrongAs(LockMode mode)
    {
        if (Grant is not { } grant) return false;
        var isIncomparable = mode == LockMode.ConcurrentWrite && grant.Mode == LockMode.ProtectedRead;
        return mode <= grant.Mode && !isIncomparable;
    }

    /// <summary>
    /// Whether a conversion to this mode may write the lock's value: the lock must be held in PW or EX, and must not
    /// become stronger.
    /// </summary>
    public bool MayWriteValue(LockMode targetMode) =>
        Grant is { Mode: >= LockMode.ProtectedWrite } && IsAtLeastAsStrongAs(targetMode);

    /// <summary>
    /// Whether the lock is held in a mode that excludes the requested mode, and is not being released.
    /// </summary>
    public bool Blocks(LockMode requestedMode) => !IsEnding && Grant is { } grant && !grant.Mode.Allows(requestedMode);

    public void Acquire(LockOperation operation)
    {
        lockspace.Add(this);
        _isPersistent = operation.Flags.HasFlag(LockFlags.Persistent);
        BeginOperation(operation);
        _acquireCall = SendAcquire(
            operation.Mode, operation.NodeTimeout, operation.Flags, response => OnResponse(operation, response));
    }

    public void Convert(LockOperation operation)
    {
        lockspace.ThrowIfFailed();
        ThrowUnlessAllowed(operation);
        var becomesPersistent = operation.Flags.HasFlag(LockFlags.Persistent) && !_isPersistent;
        if (becomesPersistent && Grant?.Mode != LockMode.Null)
            throw CreateError(Errno.ENOTSUP, "only a new lock, or one in mode NL, can become persistent");
        BeginOperation(operation);
        if (becomesPersistent)
        {
            // Persistence is fixed at acquisition, so acquire a second, persistent NL lock to replace the current one.
            // OnReplacementResponse then continues the conversion. NoOrder lets the new lock be granted without waiting
            // behind queued requests.
            SendAcquire(
                LockMode.Null, operation.NodeTimeout, LockFlags.Persistent | LockFlags.NoOrder,
                response => OnReplacementResponse(operation, response));
        }
        else
        {
            SendConversion(operation, response => OnResponse(operation, response));
        }
    }

    /// <summary>
    /// Releases the lock, and cancels any pending operation. If the release changes the lock's value, a pending
    /// operation makes it throw instead.
    /// </summary>
    public void Release(LockOperation operation)
    {
        if (lockspace.Failure is not null) Abandon();
        lockspace.ThrowIfFailed();
        if (operation.ChangesValue) ThrowUnlessAllowed(operation);
        IsEnding = true;
        CompleteOperation(CreateError(Errno.ECANCELED, "the lock was released"));
        BeginOperation(operation);
        // The value is written by a conversion, so such a release takes two steps: convert, and then release.
        if (operation.ChangesValue)
            SendConversion(operation, response => SendRelease(LockFaults.FromResponse(response, name)));
        else SendRelease(valueWriteError: null);
    }

    /// <summary>Cancels the pending operation, which then fails with this error unless it is granted first.</summary>
    public void Cancel(Errno reason)
    {
        if (_pending is null || _cancellationError is not null || IsEnding) return;
        // Never cancel a conversion to a mode that is no stronger. If the cluster recovered its locks just then, it
        // could carry the conversion out and still report it as cancelled.
        if (IsAtLeastAsStrongAs(_pending.Mode)) return;
        _cancellationError =
            CreateError(reason, reason == Errno.ETIMEDOUT ? "not granted in time" : "the request was cancelled");
        lockspace.Channel.SendRequest(new CancelLock(_acquireCall));
    }

    /// <summary>
    /// Handles a failure of the lockspace. The pending operation fails, but a granted lock stays until it is released.
    /// </summary>
    public void Fail(ErrnoException failure)
    {
        if (Grant is null || IsEnding) Abandon();
        else CompleteOperation(failure);
    }

    /// <summary>Gives up the lock without a clean release, as if the client had died.</summary>
    public void Abandon()
    {
        lockspace.Channel.Abandon(_acquireCall);
        EndLock(lockspace.Failure ?? CreateError(Errno.EBADF, "the lockspace was closed"));
    }

    /// <summary>Throws if the lock is busy, or if the operation would change the value without permission.</summary>
    private void ThrowUnlessAllowed(LockOperation operation)
    {
        if (IsPending || IsEnding) throw CreateError(Errno.EBUSY, "an earlier request has not completed");
        if (operation.ChangesValue && !MayWriteValue(operation.Mode))
            throw CreateError(
                Errno.EINVAL, "only a holder of PW or EX changes the value, with a mode that is no stronger");
    }

    private void BeginOperation(LockOperation operation)
    {
        _pending = operation;
        _cancellationError = null;
        // Only a time limit needs a timer. An infinite MaxWait is negative.
        if (operation.MaxWait > TimeSpan.Zero) _timer = new(OnTimeout, operation, operation.MaxWait, TimeSpan.Zero);
    }

    private void OnTimeout(object? operation)
    {
        lock (lockspace.Gate)
            if (_pending == operation)
                Cancel(Errno.ETIMEDOUT);
    }

    private ulong SendAcquire(LockMode mode, TimeSpan timeout, LockFlags flags, Action<ClientTold> onResponse)
    {
        var request =
            new TakeLock(name, mode, timeout, LockspaceClient.ClientLabel, transaction, (uint)flags,
                lockspace.OpeningCallNumber);
        return lockspace.Channel.SendRequest(request, response =>
        {
            // The node also uses this call to notify the holder that another request wants the lock.
            if (response.Answer is LockTold { Outcome: LockOutcome.Wanted } blockedRequest)
                onBlocking(blockedRequest.Mode);
            else onResponse(response);
        });
    }

    /// <summary>
    /// Continues a conversion that makes the lock persistent. Persistence is fixed at acquisition, so the old NL lock
    /// is swapped for the new persistent NL lock, which is then converted.
    /// </summary>
    private void OnReplacementResponse(LockOperation operation, ClientTold response)
    {
        // The call of a granted lock stays open, so a final answer means that the persistent lock was not granted.
        if (response.IsLast)
        {
            OnResponse(operation, response);
            return;
        }

        // Release the old lock if the conversion is still wanted, and otherwise the new one.
        var isStillWanted = _pending == operation && _cancellationError is null;
        lockspace.Channel.SendRequest(new ReleaseLock(isStillWanted ? _acquireCall : response.Call, ReleaseScope.All));
        if (isStillWanted)
        {
            _acquireCall = response.Call;
            _isPersistent = true;
            SendConversion(operation, answer => OnResponse(operation, answer));
        }
        else if (_pending == operation)
        {
            CompleteOperation(_cancellationError);
        }
    }

    private void SendConversion(LockOperation operation, Action<ClientTold> onResponse)
    {
        // A conversion to a mode that is no stronger waits for no other client, so it must not fail on a timeout.
        var timeout = IsAtLeastAsStrongAs(operation.Mode) ? Timeout.InfiniteTimeSpan : operation.NodeTimeout;
        var flags = (uint)(operation.Flags & ~LockFlags.Persistent);
        lockspace.Channel
            .SendRequest(new ConvertLock(_acquireCall, operation.Mode, timeout, operation.Value, flags), onResponse);
    }

    private void SendRelease(ErrnoException? valueWriteError)
    {
        // If the write failed, abandon the lock, because a clean release would let the next holder trust the old value.
        if (valueWriteError is not null) lockspace.Channel.Abandon(_acquireCall);
        lockspace.Channel.SendRequest(new ReleaseLock(_acquireCall, ReleaseScope.All), _ => EndLock(valueWriteError));
    }

    private void OnResponse(LockOperation operation, ClientTold response)
    {
        var fault = LockFaults.FromResponse(response, name);
        // ENOLCK means that the locks are lost, which fails the whole lockspace even if this operation is over.
        if (fault?.Errno == Errno.ENOLCK) lockspace.Fail(fault);
        if (_pending != operation) return;
        // Only a grant carries a fencing token.
        if (response.Answer is LockTold { Token: > 0 } granted) Grant = granted;
        fault = fault?.Errno switch
        {
            // Report why this class asked for the cancellation, such as a timeout.
            Errno.ECANCELED => _cancellationError ?? fault,
            // EAGAIN means that the node refused to queue the request. That is normal if MaxWait is zero. Any other
            // request is willing to wait, and is refused only when the node is revoking its locks. So report the lock
            // as lost.
            Errno.EAGAIN when operation.MaxWait != TimeSpan.Zero => new(Errno.ENOLCK, fault.Message),
            _ => fault,
        };
        // Test for ENOLCK again, because the switch may have just turned EAGAIN into it. After any other error, a lock
        // without a grant ends, because its first request has failed. A failed conversion leaves the lock held.
        if (fault?.Errno == Errno.ENOLCK) lockspace.Fail(fault);
        else if (Grant is null) EndLock(fault);
        else CompleteOperation(fault);
    }

    /// <summary>Removes the lock from its lockspace, and completes the pending operation.</summary>
    private void EndLock(ErrnoException? fault)
    {
        IsEnding = true;
        Grant = null;
        lockspace.Remove(this);
        CompleteOperation(fault);
    }

    private void CompleteOperation(ErrnoException? fault)
    {
        _timer?.Dispose();
        var finished = _pending;
        _pending = null;
        _timer = null;
        finished?.Complete(fault);
    }

    private ErrnoException CreateError(Errno errno, string reason) => new(errno, $"'{name}': {reason}");
}
