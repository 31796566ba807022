using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// A request by a component of this node to publish an event that must not be lost. The event is published once the log
/// has a leader, even if the replicated state is full.
/// </summary>
/// <param name="Id">
/// Used as the event's publisher. The event is not added again while the topic has one with the same id.
/// </param>
public sealed record LastingEvent(string Topic, string Subject, string Id, string Text) : Event
{
    /// <summary>The number of such events that a topic keeps, however full the state is.</summary>
    public const int Kept = 64;
}

/// <summary>Confirms to the requesting component that its <see cref="LastingEvent"/> is stored in the topic.</summary>
public sealed record LastingEventKept : Event;
