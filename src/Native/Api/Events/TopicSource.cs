using System.Runtime.CompilerServices;
using Ocf.Client;

namespace Ocf.Native;

/// <summary>The events of a topic in the replicated state.</summary>
internal sealed class TopicSource(TopicEventStream reading) : IEventSource
{
    public async IAsyncEnumerable<TopicEvent> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        await foreach (var next in reading.Events.WithCancellation(cancellation))
            yield return next;
    }

    public Task AcknowledgeAsync(TopicEvent handledEvent, CancellationToken cancellation) =>
        reading.Acknowledge(handledEvent, cancellation);
}
