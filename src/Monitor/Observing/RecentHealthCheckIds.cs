namespace Ocf.Monitor;

/// <summary>
/// Remembers the ids that health checks have recently asked for, so that one status request can serve them all.
/// </summary>
internal sealed class RecentHealthCheckIds(TimeProvider time)
{
    /// <summary>The most ids that fit in one status request, which lists up to three spellings of each id.</summary>
    public const int Capacity = 256;

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();

    // By id: the timestamp of the last health check that asked for it.
    private readonly Dictionary<string, long> _requestedAt = [];

    // The timestamp at which an id was last dropped because the table was full; null if that never happened.
    private long? _overflowedAt;

    public void Add(string id)
    {
        lock (_gate)
        {
            if (_requestedAt.Count < Capacity || _requestedAt.ContainsKey(id)) _requestedAt[id] = time.GetTimestamp();
            else _overflowedAt = time.GetTimestamp();
        }
    }

    /// <summary>Returns the recently requested ids, or null if there are too many to list.</summary>
    public IReadOnlySet<string>? GetRecent()
    {
        lock (_gate)
        {
            foreach (var (id, timestamp) in _requestedAt)
                if (!IsRecent(timestamp))
                    _requestedAt.Remove(id);
            return _overflowedAt is { } last && IsRecent(last) ? null : _requestedAt.Keys.ToHashSet();
        }
    }

    private bool IsRecent(long timestamp) => time.GetElapsedTime(timestamp) < Lifetime;
}
