using Ocf.Client;
using Ocf.Locks;

namespace Ocf.Native;

/// <summary>
/// Implements a <c>dlm_lshandle_t</c>: an open lockspace with its connection, its locks and its AST queue.
/// </summary>
internal sealed unsafe class DlmLockspace : IDisposable
{
    private readonly Dictionary<uint, DlmLock> _locks = [];
    private readonly NodeLockspace _node;

    // Start at a random id, so that a stale lock id from a closed handle does not match a lock of a new one.
    private uint _lastId = (uint)Random.Shared.Next();

    /// <summary>Connects to the node and opens the lockspace. Blocks until that is done.</summary>
    /// <param name="name">The lockspace's name; empty for the default lockspace.</param>
    /// <param name="open">Opens or creates the lockspace on the node.</param>
    public DlmLockspace(string name, Func<NodeLockspace, Task> open)
    {
        var grace = LossGuard.ReadGrace();
        var cluster = new Cluster(NodeSocket.Find());
        Client = new LockspaceClient(cluster.ConnectAsync(default).GetAwaiter().GetResult(), name);
        Guard = new LossGuard(Client, grace);
        _node = new NodeLockspace(cluster, Client);
        try
        {
            Asts = new AstQueue(Client.Gate);
            Client.Failed += OnFailed;
            Await(() => Guard.WatchLeaveAsync(cluster));
            Await(() => open(_node));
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

    public LossGuard Guard { get; }

    /// <summary>Requests a new lock or a conversion, and waits for the result if the request is synchronous.</summary>
    public void Lock(DlmRequest request, void* name, uint length)
    {
        request.CheckLock();
        Completion completion;
        lock (Client.Gate)
        {
            if (request.Has(DlmFlags.Convert))
            {
                completion = Find(request.Block->LockId).Request(request);
            }
            else
            {
                var nameBytes = Arguments.Bytes(name, Math.Min(length, int.MaxValue));
                completion = Add(LockName.Of(nameBytes), request);
            }
        }

        if (request.IsSynchronous) Await(completion, success: 0);
    }

    public void Unlock(uint id, DlmRequest request)
    {
        request.CheckUnlock();
        Completion? completion;
        lock (Client.Gate) completion = Find(id).Unlock(request);
        if (request.IsSynchronous && completion is not null) Await(completion, StatusBlock.Unlocked);
    }

    public void CancelDeadlock(uint id)
    {
        lock (Client.Gate)
        {
            Client.ThrowIfFailed();
            Find(id).Cancel(Errno.EDEADLK);
        }
    }

    /// <summary>Releases the orphan locks of a node or of one of its processes.</summary>
    public void Purge(int nodeId, int processId) => Await(() => _node.PurgeAsync(nodeId, processId));

    public void Forget(uint id)
    {
        _locks.Remove(id);
        Guard.SetHeld(id, isHeld: false);
    }

    /// <summary>Throws <c>EBUSY</c> if the lockspace has locks on this node.</summary>
    public void CheckUnused()
    {
        if (Client.Failure is null) Await(_node.CheckUnusedAsync);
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
            if (Client.Failure is null) Await(_node.ReleaseAsync);
        }
    }

    public void Dispose()
    {
        Asts.Dispose();
        Guard.Dispose();
        Client.Dispose();
    }

    private Completion Add(string name, DlmRequest request)
    {
        // Find the next unused id. Ids run from 1 to int.MaxValue, and then wrap around.
        do _lastId = _lastId % int.MaxValue + 1;
        while (_locks.ContainsKey(_lastId));
        var added = new DlmLock(this, _lastId, name, request);
        var completion = added.Request(request);
        _locks[_lastId] = added;
        return completion;
    }

    private DlmLock Find(uint id)
    {
        if (_locks.GetValueOrDefault(id) is { } found) return found;
        throw Client.Failure ?? new ErrnoException(id == 0 ? Errno.EINVAL : Errno.ENOENT, $"there is no lock {id}");
    }

    private void Await(Completion completion, int success)
    {
        Asts.RunUntil(() => completion.Status is not null);
        // The status is still null if the handle was closed during the wait.
        var status = completion.Status ?? (int)Errno.EBADF;
        if (status != 0 && status != success) throw new ErrnoException((Errno)status, "the request has failed");
    }

    private void Await(Func<Task> call)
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
        foreach (var each in _locks.Values) each.PostBast(LockMode.Exclusive);
        Asts.Fail(failure);
    }
}
