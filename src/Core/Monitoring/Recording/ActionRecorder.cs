using System.Globalization;
using Ocf.Events;
using Ocf.Groups;

namespace Ocf.Monitoring;

/// <summary>Records the actions that coordinators publish, and remembers why each resource was placed.</summary>
internal sealed class ActionRecorder(ChangeHistory history)
{
    private const int MaxRecent = 1000;

    private readonly Queue<ActionSummary> _recent = new();

    // By resource: the last placement among the actions that are no longer recent.
    private readonly SortedDictionary<string, ActionSummary> _placed = new(StringComparer.Ordinal);
    private long _changes;

    public ActionsVersion Version => new(history.Incarnation, _changes);

    public TopicTail Topic { get; } = new(Topics.Resources, history);

    /// <summary>Each resource's last placement before the recent actions, then those actions; oldest first.</summary>
    public IEnumerable<ActionSummary> All => _placed.Values.OrderBy(each => each.At).Concat(_recent);

    /// <summary>
    /// Records the new events of the topic. Each line of an event is one action: the time in seconds since 1970, the
    /// resource, the action, the node and the reason.
    /// </summary>
    public void OnWritten(IReadOnlyList<StateEntry> written)
    {
        foreach (var entry in Topic.NewIn(written))
            foreach (var line in entry.Value.Split('\n'))
                if (line.Split(' ', 5) is [var date, var resource, var action, var node, var reason]
                    && uint.TryParse(date, CultureInfo.InvariantCulture, out var seconds))
                    Add(new ActionSummary(seconds * 1000L, resource, action, node, reason));
    }

    /// <summary>Forgets the placements of resources that are no longer configured.</summary>
    public void OnReconfigured()
    {
        _changes++;
        foreach (var id in _placed.Keys.Where(id => history.Configuration.FindResource(id) < 0).ToArray())
            _placed.Remove(id);
    }

    private void Add(ActionSummary action)
    {
        _changes++;
        _recent.Enqueue(action);
        if (_recent.Count > MaxRecent)
        {
            var oldest = _recent.Dequeue();
            if (oldest.IsPlacement) _placed[oldest.Resource] = oldest;
        }

        if (!Topic.WasCurrent) return; // The action is older than this incarnation.
        history.Add(new(
            ChangeKind.ActionOrdered, action.Node, action.Resource, action.Action,
            $"{action.Action} of {action.Resource} on {action.Node} was ordered: {action.Reason}"));
    }
}
