namespace Ocf.Resources.Scheduling;

/// <summary>
/// The links of one step, in one direction. Most steps have one link or none, and there may be hundreds of thousands.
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
