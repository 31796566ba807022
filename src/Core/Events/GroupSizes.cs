using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// Tracks the current size of each process group that has changed, and the last line that was published about the
/// group. <c>CoordinatorAnnouncer</c> compares the two to find the sizes that it must still publish.
/// </summary>
/// <remarks>
/// Each size is published as a line of text in the event topic <c>Topics.Groups</c>. The topic drops its old events, so
/// the last published line is remembered here. A line's key is the part that names the group, without the size.
/// </remarks>
internal sealed class GroupSizes
{
    private const int MaxGroups = 50_000;

    /// <summary>
    /// A group whose size has been published is forgotten only after this many further changes of any group. Suppose a
    /// group's size goes 2, 3, 2. Once the first line is published, it matches the current size, although the lines for
    /// the other two changes are still on their way. The group must still be tracked when they arrive.
    /// </summary>
    private const int RetainedChanges = 3 * Topics.MaxEvents;

    private readonly SortedDictionary<string, Size> _sizes = new(StringComparer.Ordinal);
    private long _changeCount;

    public void Clear() => _sizes.Clear();

    /// <summary>Records a group's new size. A new group is ignored if too many are already tracked.</summary>
    public void OnSizeChanged(Announcement announcement)
    {
        Invariant.That(announcement.Topic == Topics.Groups);
        _changeCount++;
        if (_changeCount % Topics.MaxEvents == 0) ForgetPublished();
        var key = Announcement.KeyOf(announcement.Text);
        if (_sizes.TryGetValue(key, out var existing) || _sizes.Count < MaxGroups)
            _sizes[key] = new Size(announcement, _changeCount, existing?.PublishedLine);
    }

    public void OnPublished(string line)
    {
        var key = Announcement.KeyOf(line);
        if (_sizes.TryGetValue(key, out var existing)) _sizes[key] = existing with { PublishedLine = line };
    }

    /// <summary>
    /// Returns the sizes that differ from their last published line, in the order in which they changed.
    /// </summary>
    /// <param name="linesInTopic">The newest line that the topic still has for each key.</param>
    public IEnumerable<Announcement> GetUnpublished(SortedDictionary<string, string> linesInTopic) =>
        from pair in _sizes
        where (pair.Value.PublishedLine ?? linesInTopic.GetValueOrDefault(pair.Key)) != pair.Value.Announcement.Text
        orderby pair.Value.ChangeNumber
        select pair.Value.Announcement;

    private void ForgetPublished()
    {
        foreach (var (key, (announcement, changeNumber, publishedLine)) in _sizes.ToArray())
        {
            Invariant.That(changeNumber < _changeCount);
            if (publishedLine == announcement.Text && _changeCount - changeNumber > RetainedChanges) _sizes.Remove(key);
        }
    }

    /// <summary>The line with a group's current size, and the last line that was published about the group.</summary>
    /// <param name="ChangeNumber">The sequence number of the change, counted over all groups.</param>
    /// <param name="PublishedLine">Null if this node has seen no line about the group since the entry was made.</param>
    private sealed record Size(Announcement Announcement, long ChangeNumber, string? PublishedLine);
}
