using System.Globalization;
using Ocf.Events;
using Ocf.Groups;

namespace Ocf.Monitoring;

/// <summary>
/// Records the resource actions, such as starts and stops, that coordinators have ordered. It reads them from a topic,
/// which is a stream of events in the replicated state. It also remembers why each resource was placed on its node.
/// </summary>
internal sealed class ActionRecorder(ChangeHistory history)
{
    private const int MaxRecent = 1000;

    private readonly Queue<ActionSummary> _recent = new();

    // By resource: the last action that started, promoted or migrated it, among those that have left _recent.
    private readonly SortedDictionary<string, ActionSummary> _olderPlacements = new(StringComparer.Ordinal);

    // Grows whenever the list of actions may have changed.
    private long _changeCount;

    public ActionsVersion Version => new(history.Incarnation, _changeCount);

    public TopicFollower Topic { get; } = new(Topics.Resources, history);

    /// <summary>Each resource's last placement before the recent actions, then those actions; oldest first.</summary>
    public IEnumerable<ActionSummary> All => _olderPlacements.Values.OrderBy(each => each.At).Concat(_recent);

    /// <summary>
    /// Records the new events of the topic. Each line of an event is one action: the time in seconds since 1970, the
    /// resource, the action, the node and the reason.
    /// </summary>
    public void OnEntriesWritten(IReadOnlyList<StateEntry> written)
    {
        foreach (var entry in Topic.ExtractNewEvents(written))
            foreach (var line in entry.Value.Split('\n'))
                if (line.Split(' ', 5) is [var timestamp, var resource, var action, var node, var reason]
                    && uint.TryParse(timestamp, CultureInfo.InvariantCulture, out var seconds))
                    Add(new ActionSummary(seconds * 1000L, resource, action, node, reason));
    }

    /// <summary>Forgets the placements of resources that are no longer configured.</summary>
    public void OnReconfigured()
    {
        _changeCount++;
        bool IsDeleted(string resourceId) => history.Configuration.FindResource(resourceId) < 0;
        foreach (var id in _olderPlacements.Keys.Where(IsDeleted).ToArray())
            _olderPlacements.Remove(id);
    }

    private void Add(ActionSummary action)
    {
        _changeCount++;
        _recent.Enqueue(action);
        if (_recent.Count > MaxRecent)
        {
            var oldest = _recent.Dequeue();
            if (oldest.IsPlacement) _olderPlacements[oldest.Resource] = oldest;
        }

        // While this node catches up with the topic, it reads actions from before its start. They are no new changes.
        if (!Topic.HasCaughtUp) return;
        history.Add(new(
            ChangeKind.ActionOrdered, action.Node, action.Resource, action.Action,
            $"{action.Action} of {action.Resource} on {action.Node} was ordered: {action.Reason}"));
    }
}
