using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// Implements libdlm's semantics for one lock, on top of <see cref="AsyncLock"/>. An AST is the client's completion
/// callback, and a BAST is its callback for when the lock blocks another request. Callers must hold the monitor of the
/// lockspace.
/// </summary>
/// <remarks>
/// A <see cref="DlmCompletion"/> collects the result of a request, writes it into the client's status block, and names
/// the AST to run. The lockspace's guard tracks which locks the client believes that it holds, and terminates the
/// process if it keeps one too long after the lockspace has failed. NL is the null mode, which excludes no other lock.
/// </remarks>
internal sealed unsafe class DlmLock
{
    private readonly DlmLockspace _lockspace;
    private readonly AsyncLock _lock;
    private readonly uint _id;

    // The last lock or convert request, which set the AST and BAST routines.
    private DlmRequest _lastRequest;

    // The completion of the lock or convert request that is in progress, or null if there is none.
    private DlmCompletion? _pendingCompletion;
    private bool _isUnlocking;

    public DlmLock(DlmLockspace lockspace, uint id, string name, DlmRequest firstRequest)
    {
        _lockspace = lockspace;
        _id = id;
        _lastRequest = firstRequest;
        _lock = new AsyncLock(lockspace.Client, name, firstRequest.Owner, PostBast);
    }

    /// <summary>Requests the lock, or its conversion.</summary>
    public DlmCompletion Request(DlmRequest request)
    {
        // With the ValueBlock flag, a request also transfers the small value that is stored with the lock. It writes
        // the value if the held mode permits that. Otherwise it reads the value, unless it converts to a weaker mode.
        // The modes are ordered by strength.
        var mayWrite = _lock.MayWriteValue(request.Mode);
        var isDownConversion = _lock.Grant is { } currentGrant && request.Mode < currentGrant.Mode;
        var readsValue = request.HasAny(DlmFlags.ValueBlock) && !mayWrite && !isDownConversion;
        var completion = new DlmCompletion(request, readsValue)
        {
            // Ast is a C function pointer, and zero means that no routine is called.
            Ast = request.IsSynchronous ? 0 : request.Ast,
            Argument = request.Argument,
        };
        var operation = request.ToOperation(mayWrite, fault =>
        {
            // A forced unlock reuses this completion, and posts the AST itself.
            if (!_isUnlocking) PostAst(completion, fault, successStatus: 0);
        });
        if (request.HasAny(DlmFlags.Convert)) Convert(request, operation);
        else _lock.Acquire(operation);
        _lastRequest = request;
        request.Block->LockId = _id;
        request.Block->Status = StatusBlock.InProgress;
        _pendingCompletion = completion;
        return completion;
    }

    /// <summary>Unlocks the lock or cancels its pending request. Returns null if there is nothing to cancel.</summary>
    public DlmCompletion? Unlock(DlmRequest request)
    {
        // After the lockspace has failed, the unlock throws, but it still counts as giving up the lock.
        if (_lockspace.Client.Failure is not null && !request.HasAny(DlmFlags.Cancel)) _lockspace.RemoveLock(_id);
        _lockspace.Client.ThrowIfFailed();
        if (_isUnlocking) throw new ErrnoException(Errno.EINPROGRESS, "the lock is being unlocked");
        if (_lock.IsEnding) throw new ErrnoException(Errno.ENOENT, "the lock was not granted");
        if (request.HasAny(DlmFlags.Cancel))
        {
            _pendingCompletion?.AddOverlappingRequest(request);
            Cancel(Errno.ECANCELED);
            return _pendingCompletion;
        }

        if (_lock.IsPending && !request.HasAny(DlmFlags.ForceUnlock))
            throw new ErrnoException(Errno.EBUSY, "the lock waits; cancel its request, or force the unlock");
        // A forced unlock shares the completion of the request that it overtakes, so that the client gets one AST.
        var completion = _pendingCompletion ?? new DlmCompletion(request, readsValue: false)
        {
            Ast = request.IsSynchronous ? 0 : _lastRequest.Ast,
            Argument = _lastRequest.Argument,
        };
        Release(request, completion);
        completion.AddOverlappingRequest(request);
        request.Block->Status = StatusBlock.InProgress;
        return completion;
    }

    public void Cancel(Errno reason) => _lock.Cancel(reason);

    /// <summary>Queues a BAST, which runs only if the lock is then still held and still blocks that mode.</summary>
    public void PostBast(LockMode requestedMode)
    {
        if (_lastRequest.Bast == 0) return;
        // The function runs when the AST is due, and returns the routine to call with its argument. The default value
        // means that there is nothing to call.
        _lockspace.Asts.Post(() =>
            _lock.Blocks(requestedMode) && _lockspace.Guard.IsHeld(_id)
                ? (_lastRequest.Bast, _lastRequest.Argument)
                : default);
    }

    private void Convert(DlmRequest request, LockOperation operation)
    {
        // After the lockspace has failed, the conversion throws, but one to NL still counts as giving up the lock.
        if (_lockspace.Client.Failure is not null && request.Mode == LockMode.Null)
            _lockspace.Guard.SetHeld(_id, isHeld: false);
        if (request.HasAny(DlmFlags.QueueConversion) && _lock.IsAtLeastAsStrongAs(request.Mode))
            throw new ErrnoException(Errno.EINVAL, "QUECVT is for a conversion to a stronger mode");
        if (request.Owner != "" && request.Owner != _lock.Owner)
            throw new ErrnoException(Errno.ENOTSUP, "a conversion cannot change the xid");
        _lock.Convert(operation);
        if (request.Mode == LockMode.Null) _lockspace.Guard.SetHeld(_id, isHeld: false);
    }

    private void Release(DlmRequest request, DlmCompletion completion)
    {
        try
        {
            // Set this first: the release cancels a pending request, whose handler must then not post its own AST.
            _isUnlocking = true;
            _lock.Release(request.ToOperation(
                _lock.MayWriteValue(LockMode.Null), fault => PostAst(completion, fault, StatusBlock.Unlocked)));
            _lockspace.Guard.SetHeld(_id, isHeld: false);
        }
        finally
        {
            // If the release has thrown before it began, the lock is not being unlocked after all.
            _isUnlocking = _lock.IsEnding;
        }
    }

    /// <summary>
    /// Queues the completion AST. The status is <paramref name="successStatus"/> if there is no error, and else the
    /// errno.
    /// </summary>
    private void PostAst(DlmCompletion completion, ErrnoException? fault, int successStatus)
    {
        _pendingCompletion = null;
        var grant = _lock.Grant;
        _lockspace.Asts.Post(() =>
        {
            // Do not report a grant if the lockspace has failed while this AST was queued, because the lock is lost.
            var error = fault;
            if (error is null && grant is not null) error = _lockspace.Client.Failure;
            var errno = error?.Errno;
            if (grant is null) _lockspace.RemoveLock(_id);
            else if (_lockspace.Client.Failure is null) _lockspace.Guard.SetHeld(_id, grant.Mode > LockMode.Null);
            var status = successStatus;
            if (errno is { } code) status = code == Errno.ECANCELED ? StatusBlock.Cancelled : (int)code;
            completion.WriteResult(_id, status, grant);
            return (completion.Ast, completion.Argument);
        });
    }
}
