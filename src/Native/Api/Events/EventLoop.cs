namespace Ocf.Native;

/// <summary>
/// Dispatches the events of all subscriptions that have a callback. The OCF draft specifies one such loop per process.
/// </summary>
internal static class EventLoop
{
    private static readonly Lock Gate = new();
    private static readonly HashSet<int> Subscriptions = [];

    // The mailbox exists only while there are subscriptions. Disposing it ends the loop on every thread.
    private static Mailbox? _mailbox;

    public static void Add(int subscription)
    {
        lock (Gate)
        {
            _mailbox ??= new();
            Subscriptions.Add(subscription);
        }
    }

    public static void Remove(int subscription)
    {
        lock (Gate)
        {
            if (!Subscriptions.Remove(subscription) || Subscriptions.Count > 0) return;
            _mailbox?.Dispose();
            _mailbox = null;
        }
    }

    public static void Post(Action callback) => GetMailbox()?.Post(callback);

    public static void Run()
    {
        if (GetMailbox() is null)
            throw new ErrnoException(Errno.ENOENT, "no subscription has a callback; use oc_ev_get_event");
        while (GetMailbox() is { } mailbox)
            try
            {
                mailbox.Dispatch(Timeout.Infinite);
            }
            catch (ErrnoException closed) when (closed.Errno == Errno.EBADF)
            {
                // The last subscription has ended, but its callback may have made another.
            }
    }

    private static Mailbox? GetMailbox()
    {
        lock (Gate) return _mailbox;
    }
}
