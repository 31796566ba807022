using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// A component of this node has an event that must not be lost. It is published when the log has a leader, also in a
/// full state.
/// </summary>
/// <param name="Id">Its publisher. The event is not added again while the topic has one with the same id.</param>
public sealed record LastingEvent(string Topic, string Subject, string Id, string Text) : Event
{
    /// <summary>So many of them a topic keeps, however full the state is.</summary>
    public const int Kept = 64;
}

/// <summary>The topic has the <see cref="LastingEvent"/>.</summary>
public sealed record LastingEventKept : Event;
