using Ocf.Kernel;

namespace Ocf.Events;

/// <summary>
/// The present size of each group that has changed, beside the last line that was published about the group. The topic
/// cannot tell that line, because it drops its events.
/// </summary>
internal sealed class GroupSizes
{
    private const int MaxGroups = 50_000;

    /// <summary>
    /// A published size is kept for so many changes of groups. The line may have been that of an earlier change to the
    /// same size, and the lines of the changes between are then still to come.
    /// </summary>
    private const int Kept = 3 * Topics.MaxEvents;

    private readonly SortedDictionary<string, Size> _sizes = new(StringComparer.Ordinal);
    private long _changes;

    public void Clear() => _sizes.Clear();

    public void OnChanged(Announcement news)
    {
        Invariant.That(news.Topic == Topics.Groups);
        if (++_changes % Topics.MaxEvents == 0) ForgetPublished();
        var key = Announcement.KeyOf(news.Text);
        if (_sizes.TryGetValue(key, out var known) || _sizes.Count < MaxGroups)
            _sizes[key] = new Size(news, _changes, known?.Published);
    }

    public void OnPublished(string line)
    {
        var key = Announcement.KeyOf(line);
        if (_sizes.TryGetValue(key, out var known)) _sizes[key] = known with { Published = line };
    }

    /// <summary>The sizes that differ from their last line, in the order of their changes.</summary>
    /// <param name="lines">By their keys: the last lines that the topic still has.</param>
    public IEnumerable<Announcement> Unpublished(SortedDictionary<string, string> lines) =>
        from each in _sizes
        where (each.Value.Published ?? lines.GetValueOrDefault(each.Key)) != each.Value.News.Text
        orderby each.Value.Change
        select each.Value.News;

    private void ForgetPublished()
    {
        foreach (var (key, (news, change, published)) in _sizes.ToArray())
        {
            Invariant.That(change < _changes);
            if (published == news.Text && _changes - change > Kept) _sizes.Remove(key);
        }
    }

    /// <param name="Change">Counts the changes of all groups.</param>
    /// <param name="Published">Null if this node has seen no line about the group since the entry was made.</param>
    private sealed record Size(Announcement News, long Change, string? Published);
}
