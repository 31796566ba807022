namespace Ocf.TestbedCli;

/// <summary>
/// Keeps the vector clocks of a set of hosts (Fidge, Mattern). One event happened before another exactly if no
/// component of its clock is larger, and at least one is smaller.
/// </summary>
internal sealed class VectorClocks
{
    private readonly Dictionary<string, SortedDictionary<string, long>> _clocks = [];
    private readonly Dictionary<(string Host, long Sending), IReadOnlyDictionary<string, long>> _sendTimestamps = [];

    /// <summary>Advances the host's clock for a local event, and returns a copy of the clock.</summary>
    public IReadOnlyDictionary<string, long> Tick(string host)
    {
        var clock = GetOrCreateClock(host);
        clock[host] = clock.GetValueOrDefault(host) + 1;
        return Copy(clock);
    }

    /// <summary>
    /// Records the host's current clock as the timestamp of the messages that it sends in the given event.
    /// </summary>
    public void RecordSend(string host, long sendEventNumber) =>
        _sendTimestamps[(host, sendEventNumber)] = Copy(GetOrCreateClock(host));

    /// <summary>
    /// Merges the timestamp of a received message into the host's clock. Ignores a message sent before the log began,
    /// which has no timestamp.
    /// </summary>
    public void Receive(string host, string from, long sendEventNumber)
    {
        if (!_sendTimestamps.TryGetValue((from, sendEventNumber), out var sent)) return;
        var clock = GetOrCreateClock(host);
        foreach (var (other, time) in sent) clock[other] = Math.Max(time, clock.GetValueOrDefault(other));
    }

    private SortedDictionary<string, long> GetOrCreateClock(string host)
    {
        if (!_clocks.TryGetValue(host, out var clock))
        {
            clock = new SortedDictionary<string, long>(StringComparer.Ordinal);
            _clocks.Add(host, clock);
        }

        return clock;
    }

    private static SortedDictionary<string, long> Copy(SortedDictionary<string, long> clock) =>
        new(clock, StringComparer.Ordinal);
}
