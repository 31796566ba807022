using Ocf.Locks;

namespace Ocf.Native;

/// <summary>Implements libdlm's semantics for one lock. Callers must hold the monitor of its lockspace.</summary>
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
        var readsValue = request.Has(DlmFlags.ValueBlock) && !mayWrite && !(request.Mode < _lock.Grant?.Mode);
        var completion = new Completion(request, readsValue)
        {
            Ast = request.IsSynchronous ? 0 : request.Ast,
            Argument = request.Argument,
        };
        var operation = request.ToOperation(mayWrite, fault =>
        {
            // A forced unlock takes the completion over.
            if (!_isUnlocking) PostAst(completion, fault, success: 0);
        });
        if (request.Has(DlmFlags.Convert)) Convert(request, operation);
        else _lock.Acquire(operation);
        _last = request;
        request.Block->LockId = _id;
        request.Block->Status = StatusBlock.InProgress;
        return _pending = completion;
    }

    /// <summary>Unlocks the lock or cancels its pending request. Returns null if there is nothing to cancel.</summary>
    public Completion? Unlock(DlmRequest request)
    {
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

    public void PostBast(LockMode wanted)
    {
        if (_last.Bast == 0) return;
        _space.Asts.Post(() =>
            _lock.Blocks(wanted) && _space.Guard.IsHeld(_id) ? (_last.Bast, _last.Argument) : default);
    }

    private void Convert(DlmRequest request, LockOperation operation)
    {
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

    private void PostAst(Completion completion, ErrnoException? fault, int success)
    {
        _pending = null;
        var grant = _lock.Grant;
        _space.Asts.Post(() =>
        {
            // A grant that was lost while it waited here must not be reported.
            var errno = (fault ?? (grant is null ? null : _space.Client.Failure))?.Errno;
            if (grant is null) _space.Forget(_id);
            else if (_space.Client.Failure is null) _space.Guard.SetHeld(_id, grant.Mode > LockMode.Null);
            completion.Write(_id, errno == Errno.ECANCELED ? StatusBlock.Cancelled : (int?)errno ?? success, grant);
            return (completion.Ast, completion.Argument);
        });
    }
}
