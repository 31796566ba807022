using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>What every component with the part <c>events</c> can be asked for the status of its node.</summary>
public interface IEvents : IComponent
{
    /// <summary>What this node's copy of a topic keeps, oldest first.</summary>
    IReadOnlyList<EventTold> EventsOf(string topic);

    /// <summary>The same, but only the newest so many.</summary>
    IReadOnlyList<EventTold> LastEventsOf(string topic, int count) => [.. EventsOf(topic).TakeLast(count)];
}
