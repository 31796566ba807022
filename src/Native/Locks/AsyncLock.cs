using Ocf.Hosting;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// The state machine of one lock from its request to its release, with at most one pending operation. An operation
/// either throws at once or completes later. Callers must hold the monitor of the lockspace.
/// </summary>
/// <param name="space">The lockspace that the lock belongs to.</param>
/// <param name="name">The name of the lock.</param>
/// <param name="owner">The transaction, for deadlock detection; empty for none.</param>
/// <param name="blocking">Is called with the mode of a request that this lock blocks.</param>
internal sealed class AsyncLock(LockspaceClient space, string name, string owner, Action<LockMode> blocking)
{
    private LockOperation? _pending;

    // Set once the pending operation is being cancelled: the error to report if the cancellation succeeds.
    private ErrnoException? _withdrawal;
    private Timer? _timer;

    // The number of the call that acquired the lock. Later requests identify the lock by it.
    private ulong _call;
    private bool _isPersistent;

    public string Name => name;

    public string Owner => owner;

    /// <summary>The mode, token and value after the last operation; null unless the lock is granted.</summary>
    public LockTold? Grant { get; private set; }

    public bool IsPending => _pending is not null;

    /// <summary>Whether the lock's release has begun, or its request has failed.</summary>
    public bool IsEnding { get; private set; }

    /// <summary>
    /// Whether the granted mode is at least as strong as this one, so that a conversion waits for no other client. The
    /// modes are ordered by strength, except that PR does not include CW.
    /// </summary>
    public bool Covers(LockMode mode) =>
        mode <= Grant?.Mode && (mode, Grant.Mode) != (LockMode.ConcurrentWrite, LockMode.ProtectedRead);

    /// <summary>Whether a conversion to this mode may write the lock's value.</summary>
    public bool MayWrite(LockMode next) => Grant?.Mode >= LockMode.ProtectedWrite && Covers(next);

    public bool Blocks(LockMode wanted) => !IsEnding && Grant?.Mode.Allows(wanted) == false;

    public void Acquire(LockOperation operation)
    {
        space.Add(this);
        _isPersistent = operation.Flags.HasFlag(LockFlags.Persistent);
        Begin(operation);
        _call = SendAcquire(
            operation.Mode, operation.WaitTimeout, operation.Flags, response => OnAnswer(operation, response));
    }

    public void Convert(LockOperation operation)
    {
        space.ThrowIfFailed();
        CheckIdle(operation);
        var becomesPersistent = operation.Flags.HasFlag(LockFlags.Persistent) && !_isPersistent;
        if (becomesPersistent && Grant?.Mode != LockMode.Null)
            throw Fault(Errno.ENOTSUP, "only a new lock, or one in mode NL, can become persistent");
        Begin(operation);
        if (becomesPersistent)
        {
            // Acquire a second, persistent lock first. OnReplacement continues the conversion.
            SendAcquire(
                LockMode.Null, operation.WaitTimeout, LockFlags.Persistent | LockFlags.NoOrder,
                response => OnReplacement(operation, response));
        }
        else
        {
            SendConversion(operation, response => OnAnswer(operation, response));
        }
    }

    /// <summary>
    /// Releases the lock, and cancels any pending operation. If the release changes the lock's value, a pending
    /// operation makes it throw instead.
    /// </summary>
    public void Release(LockOperation operation)
    {
        if (space.Failure is not null) Abandon();
        space.ThrowIfFailed();
        if (operation.ChangesValue) CheckIdle(operation);
        IsEnding = true;
        Finish(Fault(Errno.ECANCELED, "the lock was released"));
        Begin(operation);
        if (operation.ChangesValue) SendConversion(operation, response => SendRelease(LockFaults.Of(response, name)));
        else SendRelease(writeFault: null);
    }

    /// <summary>Cancels the pending operation, which then fails with this error unless it is granted first.</summary>
    public void Cancel(Errno reason)
    {
        if (_pending is null || _withdrawal is not null || IsEnding) return;
        // Never cancel a down-conversion, because a recovery could carry it out and still report it as cancelled.
        if (Covers(_pending.Mode)) return;
        _withdrawal = Fault(reason, reason == Errno.ETIMEDOUT ? "not granted in time" : "the request was cancelled");
        space.Channel.Ask(new CancelLock(_call));
    }

    /// <summary>
    /// Handles a failure of the lockspace. The pending operation fails, but a granted lock stays until it is released.
    /// </summary>
    public void Fail(ErrnoException failure)
    {
        if (Grant is null || IsEnding) Abandon();
        else Finish(failure);
    }

    /// <summary>Gives up the lock without a clean release, as if the client had died.</summary>
    public void Abandon()
    {
        space.Channel.Abandon(_call);
        End(space.Failure ?? Fault(Errno.EBADF, "the lockspace was closed"));
    }

    private void CheckIdle(LockOperation operation)
    {
        if (IsPending || IsEnding) throw Fault(Errno.EBUSY, "an earlier request has not completed");
        if (operation.ChangesValue && !MayWrite(operation.Mode))
            throw Fault(Errno.EINVAL, "only a holder of PW or EX changes the value, with a mode that is no stronger");
    }

    private void Begin(LockOperation operation)
    {
        _pending = operation;
        _withdrawal = null;
        if (operation.Wait > TimeSpan.Zero) _timer = new(OnTimeout, operation, operation.Wait, TimeSpan.Zero);
    }

    private void OnTimeout(object? operation)
    {
        lock (space.Gate)
            if (_pending == operation)
                Cancel(Errno.ETIMEDOUT);
    }

    private ulong SendAcquire(LockMode mode, TimeSpan timeout, LockFlags flags, Action<ClientTold> answered)
    {
        var take = new TakeLock(name, mode, timeout, LockspaceClient.Program, owner, (uint)flags, space.Root);
        return space.Channel.Ask(take, response =>
        {
            if (response.Answer is LockTold { Outcome: LockOutcome.Wanted } wanted) blocking(wanted.Mode);
            else answered(response);
        });
    }

    /// <summary>
    /// Continues a conversion that makes the lock persistent. Persistence is fixed at acquisition, so the old NL lock
    /// is swapped for the new persistent NL lock, which is then converted.
    /// </summary>
    private void OnReplacement(LockOperation operation, ClientTold response)
    {
        // A final answer means that the persistent lock was not granted.
        if (response.IsLast)
        {
            OnAnswer(operation, response);
            return;
        }

        // Release the old lock if the conversion is still wanted, and otherwise the new one.
        var isWanted = _pending == operation && _withdrawal is null;
        space.Channel.Ask(new ReleaseLock(isWanted ? _call : response.Call, ReleaseScope.All));
        if (isWanted)
        {
            _call = response.Call;
            _isPersistent = true;
            SendConversion(operation, answer => OnAnswer(operation, answer));
        }
        else if (_pending == operation)
        {
            Finish(_withdrawal);
        }
    }

    private void SendConversion(LockOperation operation, Action<ClientTold> answered)
    {
        var timeout = Covers(operation.Mode) ? Timeout.InfiniteTimeSpan : operation.WaitTimeout;
        var flags = (uint)(operation.Flags & ~LockFlags.Persistent);
        space.Channel.Ask(new ConvertLock(_call, operation.Mode, timeout, operation.Value, flags), answered);
    }

    private void SendRelease(ErrnoException? writeFault)
    {
        // If the write failed, abandon the lock, because a clean release would let the next holder trust the old value.
        if (writeFault is not null) space.Channel.Abandon(_call);
        space.Channel.Ask(new ReleaseLock(_call, ReleaseScope.All), _ => End(writeFault));
    }

    private void OnAnswer(LockOperation operation, ClientTold response)
    {
        var fault = LockFaults.Of(response, name);
        if (fault?.Errno == Errno.ENOLCK) space.Fail(fault);
        if (_pending != operation) return;
        if (response.Answer is LockTold { Token: > 0 } granted) Grant = granted;
        fault = fault?.Errno switch
        {
            Errno.ECANCELED => _withdrawal ?? fault,
            // The node refuses to queue a request only while it revokes its locks, so treat that as a lost lock.
            Errno.EAGAIN when operation.Wait != TimeSpan.Zero => new(Errno.ENOLCK, fault.Message),
            _ => fault,
        };
        if (fault?.Errno == Errno.ENOLCK) space.Fail(fault);
        else if (Grant is null) End(fault);
        else Finish(fault);
    }

    /// <summary>Removes the lock from its lockspace, and completes the pending operation.</summary>
    private void End(ErrnoException? fault)
    {
        IsEnding = true;
        Grant = null;
        space.Remove(this);
        Finish(fault);
    }

    private void Finish(ErrnoException? fault)
    {
        _timer?.Dispose();
        var finished = _pending;
        _pending = null;
        _timer = null;
        finished?.Complete(fault);
    }

    private ErrnoException Fault(Errno errno, string why) => new(errno, $"'{name}': {why}");
}
