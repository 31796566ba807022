using System.Runtime.InteropServices;
using Ocf.Client;

namespace Ocf.Native;

/// <summary>
/// Exports the C functions for publishing and receiving events: Ocf's own (<c>ocf_event_*</c>, in <c>ocf/event.h</c>),
/// and those of the Open Cluster Framework's draft standard, the "draft API" (<c>oc_ev_*</c>, <c>ocf/oc_event.h</c>).
/// </summary>
internal static unsafe class EventExports
{
    /// <summary>The timeout for <c>oc_ev_subscribe</c>, which has no timeout parameter in the OCF draft.</summary>
    private static readonly TimeSpan SubscribeTimeout = TimeSpan.FromSeconds(30);

    [UnmanagedCallersOnly(EntryPoint = "ocf_event_publish")]
    public static int Publish(
        int handle, byte* topic, byte* data, nuint length, CEventProperties* properties, ulong* number, int timeout) =>
        Posix.Run(() =>
        {
            var session = Handles.Get<Session>(handle);
            var target = session.Cluster.Topic(Arguments.ReadText(topic));
            var (text, bytes) = ServiceArguments.ReadData(data, length);
            var newEvent = new NewEvent(text ?? "") { Publisher = Path.GetFileName(Environment.ProcessPath) ?? "" };
            if (bytes is not null) newEvent = newEvent with { Bytes = bytes };
            if (properties is not null) newEvent = ServiceArguments.ReadSizedStruct(properties).ApplyTo(newEvent);
            var eventNumber =
                session.ChangeWithRetry(stop => target.PublishAsync(newEvent, stop), Arguments.ReadTimeout(timeout));
            if (number is not null) *number = eventNumber;
        });

    [UnmanagedCallersOnly(EntryPoint = "ocf_event_subscribe")]
    public static int SubscribeInSession(
        int handle, byte* topic, CEventFilter* filter, delegate* unmanaged<nint, void> callback, nint context,
        int timeout) =>
        Posix.Call(() =>
        {
            var session = Handles.Get<Session>(handle);
            var subscription = filter is null ? null : ServiceArguments.ReadSizedStruct(filter).ToSubscription();
            var source = OpenSource(session, Arguments.ReadText(topic), subscription, Arguments.ReadTimeout(timeout));
            return new EventSubscription(session, ownsSession: false, source, ToDelegate(callback), context).Open();
        });

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_subscribe")]
    public static int Subscribe(byte* topic, delegate* unmanaged<nint, void> callback) => CallDraftApi(() =>
    {
        var name = Arguments.ReadText(topic);
        var session = new Session(socket: null);
        try
        {
            var source = OpenSource(session, name, subscription: null, SubscribeTimeout);
            return new EventSubscription(session, ownsSession: true, source, ToDelegate(callback), context: 0).Open();
        }
        catch
        {
            session.Dispose();
            throw;
        }
    });

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_unsubscribe")]
    public static int Unsubscribe(int eventDescriptor) =>
        RunDraftApi(() => Handles.Remove<EventSubscription>(eventDescriptor).Unsubscribe());

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_get_fd")]
    public static int GetFd(int eventDescriptor) =>
        CallDraftApi(() => Handles.Get<EventSubscription>(eventDescriptor).Fd);

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_handle_events")]
    public static int HandleEvents() => RunDraftApi(EventLoop.Run);

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_get_event")]
    public static nint GetEvent(int eventDescriptor, int timeout)
    {
        nint next = 0;
        // Any negative timeout is treated as -1. After an error, the result stays a null pointer.
        RunDraftApi(() => next = Handles.Get<EventSubscription>(eventDescriptor).GetNextEvent(Math.Max(timeout, -1)));
        return next;
    }

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_event_done")]
    public static int EventDone(nint eventPointer) => Posix.Run(() => EventSubscription.Complete(eventPointer));

    [UnmanagedCallersOnly(EntryPoint = "oc_ev_get_version")]
    public static int GetVersion(int* version) => Posix.Run(() =>
    {
        Arguments.RequireNotNull(version);
        // The major and minor version of the draft API.
        version[0] = 0;
        version[1] = 4;
    });

    private static IEventSource OpenSource(Session session, string topic, Subscription? subscription, TimeSpan timeout)
    {
        if (topic == MembershipSource.Name)
        {
            ServiceArguments.Check(subscription is null, "the membership topic takes no filter");
            if (session.Ended.IsCancellationRequested) throw session.CreateEndedError();
            return new MembershipSource(session);
        }

        var clusterTopic = session.Cluster.Topic(topic);
        var reading = session.Wait(stop => clusterTopic.SubscribeAsync(subscription ?? new(), stop), timeout);
        return new TopicSource(reading);
    }

    private static Action<nint>? ToDelegate(delegate* unmanaged<nint, void> callback) =>
        callback is null ? null : eventPointer => callback(eventPointer);

    /// <summary>Runs a call of the OCF draft API, which reports EBADF as EINVAL and EACCES as EPERM.</summary>
    private static int CallDraftApi(Func<int> call) => Posix.Call(() =>
    {
        try
        {
            return call();
        }
        catch (Exception fault) when (Posix.RecordError(fault) is (Errno.EBADF or Errno.EACCES) and var errno)
        {
            throw new ErrnoException(errno == Errno.EBADF ? Errno.EINVAL : Errno.EPERM, fault.Message);
        }
    });

    private static int RunDraftApi(Action call) => CallDraftApi(() =>
    {
        call();
        return 0;
    });
}
