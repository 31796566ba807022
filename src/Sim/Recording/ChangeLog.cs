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

    private readonly SortedDictionary<NodeId, NodeMoment> _last =
        new(world.Nodes.ToDictionary(node => node.Id, node => MomentCamera.Capture(world, node)));

    private readonly List<RecordedChange> _changes = [];

    public IReadOnlyList<RecordedChange> Changes => _changes;

    /// <summary>Records the changes made by the event that has just finished.</summary>
    public void Note()
    {
        if (_changes.Count >= MaxChanges || recorder.Last is not { } recorded) return;
        foreach (var node in world.Nodes)
        {
            // An event of the world or the scenario may change any machine; a node's event changes only that node.
            if (recorded.Node is { } own && own != node.Id) continue;
            var now = MomentCamera.Capture(world, node);
            foreach (var change in _last[node.Id].ChangesTo(now))
                if (change.Name != MomentCamera.ClockLine)
                    _changes.Add(new RecordedChange(recorded.Number, change));
            _last[node.Id] = now;
        }
    }
}
