using Ocf.Kernel;

namespace Ocf.Sim;

/// <summary>
/// Records how each event changed the state of the nodes. It reads the state of all components of a node after each of
/// that node's events. That is far slower than the run itself, so it is used only for a run under investigation.
/// </summary>
internal sealed class ChangeLog(World world, Recorder recorder)
{
    /// <summary>The limit on recorded changes, which is more than a page can show.</summary>
    private const int MaxChanges = 500_000;

    private readonly SortedDictionary<NodeId, NodeMoment> _lastSnapshots =
        new(world.Nodes.ToDictionary(node => node.Id, node => WorldSnapshotter.Capture(world, node)));

    private readonly List<RecordedChange> _changes = [];

    public IReadOnlyList<RecordedChange> Changes => _changes;

    /// <summary>Records the changes made by the event that has just finished.</summary>
    public void RecordLastEvent()
    {
        if (_changes.Count >= MaxChanges || recorder.LastEvent is not { } recorded) return;
        foreach (var node in world.Nodes)
        {
            // An event of the world or the scenario may change any machine; a node's event changes only that node.
            if (recorded.Node is { } eventNode && eventNode != node.Id) continue;
            var snapshot = WorldSnapshotter.Capture(world, node);
            foreach (var change in _lastSnapshots[node.Id].ChangesTo(snapshot))
                if (change.Name != WorldSnapshotter.ClockOffsetLineName)
                    _changes.Add(new RecordedChange(recorded.Number, change));
            _lastSnapshots[node.Id] = snapshot;
        }
    }
}
