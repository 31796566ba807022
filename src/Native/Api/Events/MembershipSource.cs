using Ocf.Client;
using Ocf.Kernel;

namespace Ocf.Native;

/// <summary>The events of <c>OC_EV_MEMBERSHIP_TOPIC</c>.</summary>
internal sealed class MembershipSource(Session session) : IEventSource
{
    /// <summary>No topic of the replicated state can have a '#' in its name.</summary>
    public const string Name = "#membership";

    public MembershipTopic Topic { get; } = new(session);

    public IAsyncEnumerable<TopicEvent> ReadAsync(CancellationToken cancellation) => Topic.ReadAsync(cancellation)
        .Select(view => new TopicEvent(view.Sequence, "", 0, "", 0, "", "", null)
        {
            Topic = Name, Binary = new Payload(view.Body),
        });
}
