using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>One row of a coverage report: how often a fault, a protocol state or a message occurred.</summary>
/// <param name="Group">What kind of thing it is: <c>fault</c>, <c>state</c> or <c>message</c>.</param>
public sealed record CoverageRow(string Group, string Name, long Count);

/// <summary>
/// Counts how often each kind of fault was actually injected and each protocol state was reached, in one run or in
/// many.
/// </summary>
public sealed class Coverage(Testbed testbed)
{
    private readonly long[] _faults = new long[testbed.Verbs.Faults.Count];
    private readonly long[] _states = new long[testbed.Probes.Count];
    private readonly long[] _messages = new long[testbed.Messages.Max(message => message.Tag) + 1];
    private FeaturePairs? _pairs;

    /// <summary>How many runs had each feature; empty unless the runs were fully generated.</summary>
    public IEnumerable<(string Name, long Runs)> Features => _pairs?.Runs ?? [];

    /// <summary>
    /// The pairs of compatible features that both occurred, but never in the same run; null unless the runs were fully
    /// generated.
    /// </summary>
    public IEnumerable<(string One, string Other)>? NeverMet => _pairs?.NeverMet;

    /// <summary>All rows in a fixed order, including those with a count of zero.</summary>
    public IEnumerable<CoverageRow> Rows
    {
        get
        {
            for (var i = 0; i < _faults.Length; i++)
                yield return new CoverageRow("fault", testbed.Verbs.Faults[i].Name, _faults[i]);
            for (var i = 0; i < _states.Length; i++)
                yield return new CoverageRow("state", testbed.Probes[i].Name, _states[i]);
            foreach (var (tag, name) in testbed.Messages)
                yield return new CoverageRow("message", name, _messages[tag]);
        }
    }

    public long this[Probe probe] => _states[testbed.PlaceOf(probe)];

    public void Add(Coverage other)
    {
        Add(_faults, other._faults);
        Add(_states, other._states);
        Add(_messages, other._messages);
        if (other._pairs is not { } pairs) return;
        _pairs ??= new(testbed.Features);
        _pairs.Add(pairs);
    }

    internal void CountFeatures(IReadOnlyList<int> places)
    {
        if (places.Count == 0) return;
        _pairs ??= new(testbed.Features);
        _pairs.Add(places);
    }

    internal void Count(Probe? probe)
    {
        if (probe is not null) _states[testbed.PlaceOf(probe)]++;
    }

    /// <summary>Counts the probes that a raised event reaches.</summary>
    /// <param name="probes">The indexes of the probes that watch the event's type.</param>
    internal void CountRaised(Kernel.Event raised, int[] probes)
    {
        foreach (var place in probes)
            if (testbed.Probes[place].IsReachedBy?.Invoke(raised) == true)
                _states[place]++;
    }

    /// <returns>False if no component of the testbed declares a message with so high a tag.</returns>
    internal bool TryCountMessage(int tag)
    {
        if (tag >= _messages.Length) return false;
        _messages[tag]++;
        return true;
    }

    internal void CountFault(Verb verb)
    {
        if (testbed.Verbs.FaultOf(verb) is >= 0 and var kind) _faults[kind]++;
    }

    private static void Add(long[] sums, long[] counts)
    {
        for (var i = 0; i < sums.Length; i++) sums[i] += counts[i];
    }
}
