using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Tracks the current size of each process group that has changed, together with the last line published about it. That
/// line cannot be read back from the topic, which drops old events.
/// </summary>
internal sealed class GroupSizes
{
    private const int MaxGroups = 50_000;

    /// <summary>
    /// An entry whose size has been published is forgotten only after this many further group changes. The reason is
    /// that a group may go from size A to B and back to A. The first line for A then matches the current size, although
    /// two more lines are still to come.
    /// </summary>
    private const int Kept = 3 * Topics.MaxEvents;

    private readonly SortedDictionary<string, Size> _sizes = new(StringComparer.Ordinal);
    private long _changes;

    public void Clear() => _sizes.Clear();

    /// <summary>Records a group's new size. A new group is ignored if too many are already tracked.</summary>
    public void OnChanged(Announcement announcement)
    {
        Invariant.That(announcement.Topic == Topics.Groups);
        _changes++;
        if (_changes % Topics.MaxEvents == 0) ForgetPublished();
        var key = Announcement.KeyOf(announcement.Text);
        if (_sizes.TryGetValue(key, out var known) || _sizes.Count < MaxGroups)
            _sizes[key] = new Size(announcement, _changes, known?.Published);
    }

    public void OnPublished(string line)
    {
        var key = Announcement.KeyOf(line);
        if (_sizes.TryGetValue(key, out var known)) _sizes[key] = known with { Published = line };
    }

    /// <summary>
    /// Returns the sizes that differ from their last published line, in the order in which they changed.
    /// </summary>
    /// <param name="lines">The newest line that the topic still has for each key.</param>
    public IEnumerable<Announcement> Unpublished(SortedDictionary<string, string> lines) =>
        from each in _sizes
        where (each.Value.Published ?? lines.GetValueOrDefault(each.Key)) != each.Value.Announcement.Text
        orderby each.Value.Change
        select each.Value.Announcement;

    private void ForgetPublished()
    {
        foreach (var (key, (announcement, change, published)) in _sizes.ToArray())
        {
            Invariant.That(change < _changes);
            if (published == announcement.Text && _changes - change > Kept) _sizes.Remove(key);
        }
    }

    /// <summary>The line with a group's current size, and the last line that was published about the group.</summary>
    /// <param name="Change">The sequence number of the change, counted over all groups.</param>
    /// <param name="Published">Null if this node has seen no line about the group since the entry was made.</param>
    private sealed record Size(Announcement Announcement, long Change, string? Published);
}
