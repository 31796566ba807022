namespace Ocf.Monitor;

/// <summary>The ids that health checks have named lately, so that one reading serves them all.</summary>
internal sealed class CheckedIds(TimeProvider time)
{
    /// <summary>With three spellings each, so many fit one request.</summary>
    public const int Capacity = 256;

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();
    private readonly Dictionary<string, long> _askedAt = [];
    private long? _overflowedAt;

    public void Add(string id)
    {
        lock (_gate)
        {
            if (_askedAt.Count < Capacity || _askedAt.ContainsKey(id)) _askedAt[id] = time.GetTimestamp();
            else _overflowedAt = time.GetTimestamp();
        }
    }

    /// <summary>Null if there are too many to list.</summary>
    public IReadOnlySet<string>? Recent()
    {
        lock (_gate)
        {
            foreach (var (id, at) in _askedAt)
                if (!IsRecent(at))
                    _askedAt.Remove(id);
            return _overflowedAt is { } last && IsRecent(last) ? null : _askedAt.Keys.ToHashSet();
        }
    }

    private bool IsRecent(long at) => time.GetElapsedTime(at) < Lifetime;
}
