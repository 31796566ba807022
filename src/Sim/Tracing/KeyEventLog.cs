using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The log of a run's key events, in order.</summary>
internal sealed class KeyEventLog
{
    private const int MaxEvents = 10_000;

    private readonly List<KeyEvent> _events = [];

    public IReadOnlyList<KeyEvent> Events => _events;

    /// <summary>The number of events that were dropped because the log was full.</summary>
    public long DroppedCount { get; private set; }

    public event Action<KeyEvent>? EventAdded;

    public void Add(KeyEvent keyEvent)
    {
        EventAdded?.Invoke(keyEvent);
        if (_events.Count < MaxEvents) _events.Add(keyEvent);
        else DroppedCount++;
    }
}
