using Ocf.Client;

namespace Ocf.Native;

/// <summary>The events of one subscription.</summary>
internal interface IEventSource
{
    IAsyncEnumerable<TopicEvent> ReadAsync(CancellationToken cancellation);

    /// <summary>Moves a cursor past an event that is done.</summary>
    Task AcknowledgeAsync(TopicEvent done, CancellationToken cancellation) => Task.CompletedTask;
}
