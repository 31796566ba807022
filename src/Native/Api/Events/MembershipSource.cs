using System.Runtime.InteropServices;
using Ocf.Client;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary>Presents membership changes as the events of the topic <c>OC_EV_MEMBERSHIP_TOPIC</c>.</summary>
internal sealed class MembershipSource(Session session) : IEventSource
{
    /// <summary>The topic's name. It cannot clash with an ordinary topic, whose name may not contain a '#'.</summary>
    public const string Name = "#membership";

    public MembershipTopic Topic { get; } = new(session);

    /// <summary>
    /// Implements the C function that sets how detailed a subscription's membership events are. The C API calls
    /// <paramref name="detail"/> "etype". <paramref name="token"/> is the subscription's handle, not a timeout.
    /// </summary>
    [UnmanagedCallersOnly(EntryPoint = "oc_member_request_events")]
    public static int Request(MembershipDetail detail, int token) => DraftMembershipExports.CallNode(() =>
    {
        ServiceArguments.Check(
            detail is >= MembershipDetail.None and <= MembershipDetail.Incremental, $"{detail} is no etype");
        var source = Handles.Get<EventSubscription>(token).Source as MembershipSource
            ?? throw new ErrnoException(Errno.EBADF, "the token is no subscription to OC_EV_MEMBERSHIP_TOPIC");
        source.Topic.Request(detail);
    });

    public IAsyncEnumerable<TopicEvent> ReadAsync(CancellationToken cancellation) => Topic.ReadAsync(cancellation)
        .Select(view => new TopicEvent(
            view.Sequence, Text: "", Missed: 0, Subject: "", Priority: 0, Publisher: "", Node: "", At: null)
        {
            Topic = Name, Binary = new Payload(view.Body),
        });
}
