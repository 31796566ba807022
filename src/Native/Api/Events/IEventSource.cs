using Ocf.Client;

namespace Ocf.Native;

/// <summary>Supplies the events that an <see cref="EventSubscription"/> delivers to a C client.</summary>
internal interface IEventSource
{
    IAsyncEnumerable<TopicEvent> ReadAsync(CancellationToken cancellation);

    /// <summary>Advances the subscription's cursor, if it has one, past an event that the client has handled.</summary>
    Task AcknowledgeAsync(TopicEvent handledEvent, CancellationToken cancellation) => Task.CompletedTask;
}
