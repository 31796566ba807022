using System.Runtime.InteropServices;
using Ocf.Client;

namespace Ocf.Native;

/// <summary>The functions of <c>ocf/event.h</c> and <c>ocf/oc_event.h</c>.</summary>
internal static unsafe class EventExports
{
    /// <summary>The timeout for <c>oc_ev_subscribe</c>, which has no timeout parameter in the OCF draft.</summary>
    private static readonly TimeSpan SubscribeTimeout = TimeSpan.FromSeconds(30);

    [UnmanagedCallersOnly(EntryPoint = "ocf_event_publish")]
    public static int Publish(
        int handle, byte* topic, byte* data, nuint length, CEventProperties* properties, ulong* number, int timeout) =>
        Posix.Do(() =>
        {
            var session = Handles.Get<Session>(handle);
            var target = session.Cluster.Topic(Arguments.Text(topic));
            var (text, bytes) = ServiceArguments.Data(data, length);
            var newEvent = new NewEvent(text ?? "") { Publisher = Path.GetFileName(Environment.ProcessPath) ?? "" };
            if (bytes is not null) newEvent = newEvent with { Bytes = bytes };
            if (properties is not null) newEvent = ServiceArguments.Sized(properties).ApplyTo(newEvent);
            var published = session.Change(stop => target.PublishAsync(newEvent, stop), Arguments.Timeout(timeout));
            if (number is not null) *number = published;
        });

    [UnmanagedCallersOnly(EntryPoint = "ocf_event_subscribe")]
    public static int SubscribeInSession(
        int handle, byte* topic, CEventFilter* filter, delegate* unmanaged<nint, void> fn, nint context, int timeout) =>
        Posix.Call(() =>
        {
            var session = Handles.Get<Session>(handle);
            var wanted = filter is null ? null : ServiceArguments.Sized(filter).Read();
            var source = OpenSource(session, Arguments.Text(topic), wanted, Arguments.Timeout(timeout));
            return new EventSubscription(session, ownsSession: false, source, Wrap(fn), context).Open();
        });

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_subscribe")]
    public static int Subscribe(byte* topic, delegate* unmanaged<nint, void> fn) => DraftCall(() =>
    {
        var name = Arguments.Text(topic);
        var session = new Session(socket: null);
        try
        {
            var source = OpenSource(session, name, wanted: null, SubscribeTimeout);
            return new EventSubscription(session, ownsSession: true, source, Wrap(fn), context: 0).Open();
        }
        catch
        {
            session.Dispose();
            throw;
        }
    });

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_unsubscribe")]
    public static int Unsubscribe(int ed) => DraftDo(() => Handles.Remove<EventSubscription>(ed).Unsubscribe());

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_get_fd")]
    public static int GetFd(int ed) => DraftCall(() => Handles.Get<EventSubscription>(ed).Fd);

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_handle_events")]
    public static int HandleEvents() => DraftDo(EventLoop.Run);

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_get_event")]
    public static nint GetEvent(int ed, int timeout)
    {
        nint next = 0;
        DraftDo(() => next = Handles.Get<EventSubscription>(ed).Get(Math.Max(timeout, -1)));
        return next;
    }

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_event_done")]
    public static int EventDone(nint given) => Posix.Do(() => EventSubscription.Complete(given));

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_get_version")]
    public static int GetVersion(int* ver) => Posix.Do(() =>
    {
        Arguments.Require(ver);
        // The major and minor version of the draft API.
        ver[0] = 0;
        ver[1] = 4;
    });

    private static IEventSource OpenSource(Session session, string topic, Subscription? wanted, TimeSpan timeout)
    {
        if (topic == MembershipSource.Name)
        {
            ServiceArguments.Check(wanted is null, "the membership topic takes no filter");
            if (session.Ended.IsCancellationRequested) throw session.EndedFault();
            return new MembershipSource(session);
        }

        var named = session.Cluster.Topic(topic);
        var reading = session.Wait(stop => named.BeginAsync(wanted ?? new(), stop), timeout);
        return new TopicSource(reading);
    }

    private static Action<nint>? Wrap(delegate* unmanaged<nint, void> fn) => fn is null ? null : given => fn(given);

    /// <summary>Runs a call of the OCF draft API, which reports EBADF as EINVAL and EACCES as EPERM.</summary>
    private static int DraftCall(Func<int> call) => Posix.Call(() =>
    {
        try
        {
            return call();
        }
        catch (Exception fault) when (Posix.Report(fault) is (Errno.EBADF or Errno.EACCES) and var errno)
        {
            throw new ErrnoException(errno == Errno.EBADF ? Errno.EINVAL : Errno.EPERM, fault.Message);
        }
    });

    private static int DraftDo(Action call) => DraftCall(() =>
    {
        call();
        return 0;
    });
}
