using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// Implements libdlm's semantics for one lock, on top of <see cref="AsyncLock"/>. An AST is the client's completion
/// callback, and a BAST is its callback for when the lock blocks another request. Callers must hold the monitor of the
/// lockspace.
/// </summary>
internal sealed unsafe class DlmLock
{
    private readonly DlmLockspace _space;
    private readonly AsyncLock _lock;
    private readonly uint _id;

    // The last lock or convert request, which set the AST and BAST routines.
    private DlmRequest _last;
    private Completion? _pending;
    private bool _isUnlocking;

    public DlmLock(DlmLockspace space, uint id, string name, DlmRequest first)
    {
        _space = space;
        _id = id;
        _last = first;
        _lock = new AsyncLock(space.Client, name, first.Owner, PostBast);
    }

    /// <summary>Requests the lock, or its conversion.</summary>
    public Completion Request(DlmRequest request)
    {
        var mayWrite = _lock.MayWrite(request.Mode);
        var isDownConversion = request.Mode < _lock.Grant?.Mode;
        var readsValue = request.Has(DlmFlags.ValueBlock) && !mayWrite && !isDownConversion;
        var completion = new Completion(request, readsValue)
        {
            Ast = request.IsSynchronous ? 0 : request.Ast,
            Argument = request.Argument,
        };
        var operation = request.ToOperation(mayWrite, fault =>
        {
            // A forced unlock reuses this completion, and posts the AST itself.
            if (!_isUnlocking) PostAst(completion, fault, success: 0);
        });
        if (request.Has(DlmFlags.Convert)) Convert(request, operation);
        else _lock.Acquire(operation);
        _last = request;
        request.Block->LockId = _id;
        request.Block->Status = StatusBlock.InProgress;
        _pending = completion;
        return completion;
    }

    /// <summary>Unlocks the lock or cancels its pending request. Returns null if there is nothing to cancel.</summary>
    public Completion? Unlock(DlmRequest request)
    {
        // After the lockspace has failed, the unlock throws, but it still counts as giving up the lock.
        if (_space.Client.Failure is not null && !request.Has(DlmFlags.Cancel)) _space.Forget(_id);
        _space.Client.ThrowIfFailed();
        if (_isUnlocking) throw new ErrnoException(Errno.EINPROGRESS, "the lock is being unlocked");
        if (_lock.IsEnding) throw new ErrnoException(Errno.ENOENT, "the lock was not granted");
        if (request.Has(DlmFlags.Cancel))
        {
            _pending?.Join(request);
            Cancel(Errno.ECANCELED);
            return _pending;
        }

        if (_lock.IsPending && !request.Has(DlmFlags.ForceUnlock))
            throw new ErrnoException(Errno.EBUSY, "the lock waits; cancel its request, or force the unlock");
        var completion = _pending ?? new Completion(request, readsValue: false)
        {
            Ast = request.IsSynchronous ? 0 : _last.Ast,
            Argument = _last.Argument,
        };
        Release(request, completion);
        completion.Join(request);
        request.Block->Status = StatusBlock.InProgress;
        return completion;
    }

    public void Cancel(Errno reason) => _lock.Cancel(reason);

    /// <summary>Queues a BAST, which runs only if the lock is then still held and still blocks that mode.</summary>
    public void PostBast(LockMode wanted)
    {
        if (_last.Bast == 0) return;
        _space.Asts.Post(() =>
            _lock.Blocks(wanted) && _space.Guard.IsHeld(_id) ? (_last.Bast, _last.Argument) : default);
    }

    private void Convert(DlmRequest request, LockOperation operation)
    {
        // After the lockspace has failed, the conversion throws, but one to NL still counts as giving up the lock.
        if (_space.Client.Failure is not null && request.Mode == LockMode.Null)
            _space.Guard.SetHeld(_id, isHeld: false);
        if (request.Has(DlmFlags.QueueConversion) && _lock.Covers(request.Mode))
            throw new ErrnoException(Errno.EINVAL, "QUECVT is for a conversion to a stronger mode");
        if (request.Owner != "" && request.Owner != _lock.Owner)
            throw new ErrnoException(Errno.ENOTSUP, "a conversion cannot change the xid");
        _lock.Convert(operation);
        if (request.Mode == LockMode.Null) _space.Guard.SetHeld(_id, isHeld: false);
    }

    private void Release(DlmRequest request, Completion completion)
    {
        try
        {
            _isUnlocking = true;
            _lock.Release(request.ToOperation(
                _lock.MayWrite(LockMode.Null), fault => PostAst(completion, fault, StatusBlock.Unlocked)));
            _space.Guard.SetHeld(_id, isHeld: false);
        }
        finally
        {
            _isUnlocking = _lock.IsEnding;
        }
    }

    /// <summary>
    /// Queues the completion AST. The status is <paramref name="success"/> if there is no error, and else the errno.
    /// </summary>
    private void PostAst(Completion completion, ErrnoException? fault, int success)
    {
        _pending = null;
        var grant = _lock.Grant;
        _space.Asts.Post(() =>
        {
            // Do not report a grant if the lockspace has failed while this AST was queued, because the lock is lost.
            var error = fault;
            if (error is null && grant is not null) error = _space.Client.Failure;
            var errno = error?.Errno;
            if (grant is null) _space.Forget(_id);
            else if (_space.Client.Failure is null) _space.Guard.SetHeld(_id, grant.Mode > LockMode.Null);
            var status = errno == Errno.ECANCELED ? StatusBlock.Cancelled : (int?)errno ?? success;
            completion.Write(_id, status, grant);
            return (completion.Ast, completion.Argument);
        });
    }
}
