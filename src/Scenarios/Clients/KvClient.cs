namespace Ocf.Scenarios;

/// <summary>
/// A key-value client that has one open request at a time, and makes all choices from its own random stream.
/// </summary>
internal sealed class KvClient(long process, RandomSource random, int keys)
{
    /// <summary>By key: the last value that the client read or wrote, which its next <c>cas</c> expects.</summary>
    private readonly long?[] _lastValues = new long?[keys];

    public RandomSource RandomSource { get; } = random;

    /// <summary>
    /// By key: the revision of the value that the client last read or wrote, if the store has revisions.
    /// </summary>
    public ulong[] Revisions { get; } = new ulong[keys];

    /// <summary>
    /// The client's process number in the history. As in Jepsen, it gets a new number after an unanswered operation.
    /// </summary>
    public long Process { get; set; } = process;

    /// <summary>The request that awaits its answer; null if there is none.</summary>
    public KvRequest? PendingRequest { get; set; }

    /// <summary>Opens a request on a random key: 50% reads, 30% writes and 20% compare-and-set operations.</summary>
    public KvRequest CreateRequest(long now, long freshValue)
    {
        var key = (int)RandomSource.Below(keys);
        var function = RandomSource.Below(10) switch
        {
            < 5 => KvFunction.Read,
            < 8 => KvFunction.Write,
            _ => KvFunction.Cas,
        };
        PendingRequest = new KvRequest(this, function, key, freshValue, _lastValues[key]) { InvokedAt = now };
        return PendingRequest;
    }

    /// <summary>Remembers the value and revision that a successful request has read or written.</summary>
    public void RememberResult(KvRequest request)
    {
        Revisions[request.Key] = request.Revision;
        _lastValues[request.Key] = request.Function == KvFunction.Read ? request.Result : request.NewValue;
    }
}
