using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Finds instances by their ids, and by the aliases that nodes may use instead. Nodes record most resources in the
/// order of the configuration, so a lookup first tries the entry after the one that was found last.
/// </summary>
internal sealed class InstanceIndex(int capacity)
{
    private readonly List<(string Id, Instance Instance)> _entries = new(capacity);
    private readonly SortedDictionary<string, int> _positionById = new(StringComparer.Ordinal);
    private int _nextPosition;

    /// <summary>Registers an id. If it is already registered, the first instance keeps it.</summary>
    public void Add(string id, Instance instance)
    {
        if (_positionById.TryAdd(id, _entries.Count)) _entries.Add((id, instance));
        Invariant.That(_positionById.Count == _entries.Count);
    }

    public Instance? Find(string id)
    {
        if (_nextPosition >= _entries.Count || _entries[_nextPosition].Id != id)
        {
            if (!_positionById.TryGetValue(id, out var position)) return null;
            _nextPosition = position;
        }

        Invariant.That(_entries[_nextPosition].Id == id);
        return _entries[_nextPosition++].Instance;
    }
}
