using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// Implements a <c>dlm_lshandle_t</c>: an open lockspace with its connection, its locks and its AST queue.
/// </summary>
/// <remarks>
/// An AST is libdlm's callback that a request has completed. A BAST (blocking AST) is its callback that asks the holder
/// of a lock to give it up.
/// </remarks>
internal sealed unsafe class DlmLockspace : IDisposable
{
    private readonly Dictionary<uint, DlmLock> _locks = [];
    private readonly NodeLockspace _nodeLockspace;

    // Start at a random id, so that a stale lock id from a closed handle does not match a lock of a new one.
    private uint _lastId = (uint)Random.Shared.Next();

    /// <summary>Connects to the node and opens the lockspace. Blocks until that is done.</summary>
    /// <param name="name">The lockspace's name; empty for the default lockspace.</param>
    /// <param name="open">Opens or creates the lockspace on the node.</param>
    public DlmLockspace(string name, Func<NodeLockspace, Task> open)
    {
        var grace = LostLockGuard.ReadGracePeriod();
        var cluster = new Cluster(NodeSocket.Find());
        Client = new LockspaceClient(cluster.ConnectAsync(default).GetAwaiter().GetResult(), name);
        Guard = new LostLockGuard(Client, grace);
        _nodeLockspace = new NodeLockspace(cluster, Client);
        try
        {
            Asts = new AstQueue(Client.Gate);
            Client.Failed += OnFailed;
            WaitFor(() => Guard.WatchLeaveAsync(cluster));
            WaitFor(() => open(_nodeLockspace));
        }
        catch
        {
            Asts?.Dispose();
            Guard.Dispose();
            Client.Dispose();
            throw;
        }
    }

    public LockspaceClient Client { get; }

    public AstQueue Asts { get; }

    /// <summary>Terminates the process if it keeps a lost lock beyond a grace period.</summary>
    public LostLockGuard Guard { get; }

    /// <summary>Requests a new lock or a conversion, and waits for the result if the request is synchronous.</summary>
    public void Lock(DlmRequest request, void* name, uint length)
    {
        request.CheckLock();
        DlmCompletion completion;
        lock (Client.Gate)
        {
            if (request.HasAny(DlmFlags.Convert))
            {
                completion = GetLock(request.Block->LockId).Request(request);
            }
            else
            {
                var nameBytes = Arguments.ReadBytes(name, Math.Min(length, int.MaxValue));
                completion = RequestNewLock(LockName.Of(nameBytes), request);
            }
        }

        if (request.IsSynchronous) WaitFor(completion, successStatus: 0);
    }

    public void Unlock(uint id, DlmRequest request)
    {
        request.CheckUnlock();
        DlmCompletion? completion;
        lock (Client.Gate) completion = GetLock(id).Unlock(request);
        if (request.IsSynchronous && completion is not null) WaitFor(completion, StatusBlock.Unlocked);
    }

    public void CancelDeadlock(uint id)
    {
        lock (Client.Gate)
        {
            Client.ThrowIfFailed();
            GetLock(id).Cancel(Errno.EDEADLK);
        }
    }

    /// <summary>Releases the orphan locks of a node or of one of its processes.</summary>
    public void Purge(int nodeId, int processId) => WaitFor(() => _nodeLockspace.PurgeAsync(nodeId, processId));

    public void RemoveLock(uint id)
    {
        _locks.Remove(id);
        Guard.SetHeld(id, isHeld: false);
    }

    /// <summary>Throws <c>EBUSY</c> if the lockspace has locks on this node.</summary>
    public void ThrowIfInUse()
    {
        if (Client.Failure is null) WaitFor(_nodeLockspace.ThrowIfInUseAsync);
    }

    /// <summary>
    /// Closes the handle and removes the lockspace from this node, unless a failure has already removed it.
    /// </summary>
    public void Release()
    {
        using (Client)
        {
            Asts.Dispose();
            Guard.Dispose();
            Client.AbandonLocks();
            if (Client.Failure is null) WaitFor(_nodeLockspace.ReleaseAsync);
        }
    }

    public void Dispose()
    {
        Asts.Dispose();
        Guard.Dispose();
        Client.Dispose();
    }

    private DlmCompletion RequestNewLock(string name, DlmRequest request)
    {
        // Find the next unused id. Ids run from 1 to int.MaxValue, and then wrap around.
        do _lastId = _lastId % int.MaxValue + 1;
        while (_locks.ContainsKey(_lastId));
        var added = new DlmLock(this, _lastId, name, request);
        var completion = added.Request(request);
        _locks[_lastId] = added;
        return completion;
    }

    private DlmLock GetLock(uint id)
    {
        if (_locks.GetValueOrDefault(id) is { } found) return found;
        throw Client.Failure ?? new ErrnoException(id == 0 ? Errno.EINVAL : Errno.ENOENT, $"there is no lock {id}");
    }

    /// <summary>Runs callbacks until the request completes. Throws unless its status is zero or as given.</summary>
    private void WaitFor(DlmCompletion completion, int successStatus)
    {
        Asts.RunUntil(() => completion.Status is not null);
        // The status is still null if the handle was closed during the wait.
        var status = completion.Status ?? (int)Errno.EBADF;
        if (status != 0 && status != successStatus) throw new ErrnoException((Errno)status, "the request has failed");
    }

    private void WaitFor(Func<Task> call)
    {
        Client.ThrowIfFailed();
        var task = call();
        // WaitAny does not throw the task's exception, so a failure of the whole lockspace is reported first.
        Task.WaitAny(task);
        Client.ThrowIfFailed();
        task.GetAwaiter().GetResult();
    }

    /// <summary>
    /// Sends a BAST for each lock after a failure, because that is the only way to ask a client to give up a lock.
    /// </summary>
    private void OnFailed(ErrnoException failure)
    {
        Guard.OnFailed(failure);
        foreach (var dlmLock in _locks.Values) dlmLock.PostBast(LockMode.Exclusive);
        Asts.Fail(failure);
    }
}
