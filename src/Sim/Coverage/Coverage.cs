using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>One row of a coverage report: how often a fault, a protocol state or a message occurred.</summary>
/// <param name="Group">What kind of thing it is: <c>fault</c>, <c>state</c> or <c>message</c>.</param>
public sealed record CoverageRow(string Group, string Name, long Count);

/// <summary>
/// Counts how often each kind of fault was actually injected and each protocol state was reached, in one run or in
/// many.
/// </summary>
/// <param name="testbed">The catalog of the faults, protocol states, messages and features that can be counted.</param>
public sealed class Coverage(Testbed testbed)
{
    private readonly long[] _faultCounts = new long[testbed.Verbs.Faults.Count];

    // Indexed like testbed.Probes. Here a probe is not a resource monitor: it recognizes one protocol state.
    private readonly long[] _stateCounts = new long[testbed.Probes.Count];

    // Indexed by the tag that identifies a message's type on the wire.
    private readonly long[] _messageCounts = new long[testbed.Messages.Max(message => message.Tag) + 1];

    // Counts the features, singly and in pairs. Null until a run with features is counted.
    private FeaturePairs? _pairs;

    /// <summary>
    /// How many runs had each feature. A feature is an option that a seed may choose when it generates the whole
    /// scenario, so this is empty for other scenarios.
    /// </summary>
    public IEnumerable<(string Name, long Runs)> Features => _pairs?.RunCounts ?? [];

    /// <summary>
    /// The pairs of compatible features that both occurred, but never in the same run. Null unless seeds generated the
    /// whole scenarios.
    /// </summary>
    public IEnumerable<(string One, string Other)>? NeverMet => _pairs?.UncoveredPairs;

    /// <summary>All rows in a fixed order, including those with a count of zero.</summary>
    public IEnumerable<CoverageRow> Rows
    {
        get
        {
            for (var i = 0; i < _faultCounts.Length; i++)
                yield return new CoverageRow("fault", testbed.Verbs.Faults[i].Name, _faultCounts[i]);
            for (var i = 0; i < _stateCounts.Length; i++)
                yield return new CoverageRow("state", testbed.Probes[i].Name, _stateCounts[i]);
            foreach (var (tag, name) in testbed.Messages)
                yield return new CoverageRow("message", name, _messageCounts[tag]);
        }
    }

    /// <summary>How often the protocol state that the probe recognizes was reached.</summary>
    public long this[Probe probe] => _stateCounts[testbed.PlaceOf(probe)];

    /// <summary>Adds the counts of other runs to these counts.</summary>
    public void Add(Coverage other)
    {
        Add(_faultCounts, other._faultCounts);
        Add(_stateCounts, other._stateCounts);
        Add(_messageCounts, other._messageCounts);
        if (other._pairs is not { } pairs) return;
        _pairs ??= new(testbed.Features);
        _pairs.Add(pairs);
    }

    internal void CountFeatures(IReadOnlyList<int> featureIndexes)
    {
        if (featureIndexes.Count == 0) return;
        _pairs ??= new(testbed.Features);
        _pairs.Add(featureIndexes);
    }

    internal void Count(Probe? probe)
    {
        if (probe is not null) _stateCounts[testbed.PlaceOf(probe)]++;
    }

    /// <summary>Counts each protocol state that the raised event shows to have been reached.</summary>
    /// <param name="probeIndexes">The indexes of the probes that watch the event's type.</param>
    internal void CountRaised(Kernel.Event raised, int[] probeIndexes)
    {
        foreach (var probeIndex in probeIndexes)
            if (testbed.Probes[probeIndex].IsReachedBy?.Invoke(raised) == true)
                _stateCounts[probeIndex]++;
    }

    /// <returns>False if no component of the testbed declares a message with so high a tag.</returns>
    internal bool TryCountMessage(int tag)
    {
        if (tag >= _messageCounts.Length) return false;
        _messageCounts[tag]++;
        return true;
    }

    internal void CountFault(Verb verb)
    {
        var faultIndex = testbed.Verbs.FaultOf(verb);

        // The index is negative if the verb is not a fault.
        if (faultIndex >= 0) _faultCounts[faultIndex]++;
    }

    private static void Add(long[] sums, long[] counts)
    {
        for (var i = 0; i < sums.Length; i++) sums[i] += counts[i];
    }
}
