using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Finds instances by their ids, and by the aliases that nodes may use instead. Nodes record most resources in the
/// order of the configuration, so a lookup first tries the entry after the one that was found last.
/// </summary>
internal sealed class InstanceIndex(int capacity)
{
    private readonly List<(string Id, Instance Instance)> _all = new(capacity);
    private readonly SortedDictionary<string, int> _places = new(StringComparer.Ordinal);
    private int _next;

    /// <summary>Registers an id. If it is already registered, the first instance keeps it.</summary>
    public void Add(string id, Instance instance)
    {
        if (_places.TryAdd(id, _all.Count)) _all.Add((id, instance));
        Invariant.That(_places.Count == _all.Count);
    }

    public Instance? Find(string id)
    {
        if (_next >= _all.Count || _all[_next].Id != id)
        {
            if (!_places.TryGetValue(id, out var place)) return null;
            _next = place;
        }

        Invariant.That(_all[_next].Id == id);
        return _all[_next++].Instance;
    }
}
