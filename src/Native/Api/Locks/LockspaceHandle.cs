using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// The handle that <c>ocf_lock_open</c> returns. It owns the lockspace's connection and its lock handles.
/// </summary>
internal sealed class LockspaceHandle
{
    private readonly HashSet<LockHandle> _locks = [];
    private readonly CancellationTokenRegistration _onSessionEnded;
    private readonly CancellationTokenRegistration _onSessionClosed;

    public LockspaceHandle(Session session, string name, TimeSpan timeout)
    {
        Mailbox = session.Mailbox;
        Client = session.Wait(
            cancellation => OpenOrCreateAsync(session, name, cancellation), timeout,
            "the lockspace, which needs quorum and the end of any fencing; see 'ocf status'");
        Client.Failed += failure =>
        {
            foreach (var each in _locks) each.OnLost(failure);
        };
        Id = Handles.Add(this);
        // Fail the locks as soon as the session ends, or dispatch could report that end before the lost locks.
        _onSessionEnded = session.Ended.Register(() => Client.Fail(new(Errno.ENOTCONN, "the node has ended")));
        _onSessionClosed = session.Closed.Register(() => session.DelayClose(CloseAsync()));
    }

    public int Id { get; }

    public LockspaceClient Client { get; }

    public Mailbox Mailbox { get; }

    public void Add(LockHandle added) => _locks.Add(added);

    public bool Contains(LockHandle handle) => _locks.Contains(handle);

    public void Remove(LockHandle removed)
    {
        Handles.TryRemove(removed.Id);
        _locks.Remove(removed);
    }

    public Task CloseAsync()
    {
        if (!Handles.TryRemove(Id)) return Task.CompletedTask;
        _onSessionEnded.Unregister();
        _onSessionClosed.Unregister();
        lock (Client.Gate)
            foreach (var each in _locks.ToArray())
                Remove(each);
        return Client.CloseAsync();
    }

    private static async Task<LockspaceClient> OpenOrCreateAsync(
        Session session, string name, CancellationToken cancellation)
    {
        var connection = await session.Cluster.ConnectAsync(cancellation).ConfigureAwait(false);
        var client = new LockspaceClient(connection, name);
        try
        {
            var exists = await client.TryOpenAsync().WaitAsync(cancellation).ConfigureAwait(false);
            if (!exists)
                await client.CreateAsync(isRestricted: false).WaitAsync(cancellation).ConfigureAwait(false);
            return client;
        }
        catch
        {
            client.Channel.Dispose();
            throw;
        }
    }
}
