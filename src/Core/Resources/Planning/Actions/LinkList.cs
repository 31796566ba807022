namespace Ocf.Resources.Scheduling;

/// <summary>
/// The predecessors or successors of one <see cref="ClusterAction"/>. This struct replaces a list to save allocations:
/// most steps have one link or none, and a plan may have hundreds of thousands of steps.
/// </summary>
internal struct LinkList
{
    private (ClusterAction Action, Link Link)[]? _links;
    private int _count;

    public readonly ReadOnlySpan<(ClusterAction Action, Link Link)> All => _links.AsSpan(0, _count);

    public void Add(ClusterAction action, Link link)
    {
        _links ??= new (ClusterAction, Link)[1];
        if (_count == _links.Length) Array.Resize(ref _links, 2 * _count);
        _links[_count++] = (action, link);
    }
}
