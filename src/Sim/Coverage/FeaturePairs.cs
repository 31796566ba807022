using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks which features of the swarm have occurred together in a run, because bugs tend to lie in the interaction of
/// features.
/// </summary>
internal sealed class FeaturePairs(IReadOnlyList<Feature> features)
{
    private readonly bool[,] _occurredTogether = new bool[features.Count, features.Count];
    private readonly long[] _runCounts = new long[features.Count];

    public IEnumerable<(string Name, long Runs)> RunCounts =>
        features.Select((each, index) => (each.Name, _runCounts[index]));

    /// <summary>
    /// The pairs that could occur in one run but never did, the rarer feature first. A feature that no run had is left
    /// out, because it would add a pair with every other feature.
    /// </summary>
    public IEnumerable<(string One, string Other)> UncoveredPairs
    {
        get
        {
            int[] rarestFirst =
            [
                .. Enumerable.Range(0, features.Count)
                    .Where(index => _runCounts[index] > 0)
                    .OrderBy(index => _runCounts[index]),
            ];
            return from position in Enumerable.Range(0, rarestFirst.Length)
                let rarer = rarestFirst[position]
                from commoner in rarestFirst.Skip(position + 1)
                where !_occurredTogether[rarer, commoner] && features[rarer].IsCompatibleWith(features[commoner])
                select (features[rarer].Name, features[commoner].Name);
        }
    }

    /// <summary>Records one run, given the indexes of its features.</summary>
    public void Add(IReadOnlyList<int> featureIndexes)
    {
        foreach (var first in featureIndexes)
        {
            _runCounts[first]++;
            foreach (var second in featureIndexes) _occurredTogether[first, second] = true;
        }
    }

    /// <summary>Merges the runs that another tracker of the same features has recorded.</summary>
    public void Add(FeaturePairs added)
    {
        for (var first = 0; first < features.Count; first++)
        {
            _runCounts[first] += added._runCounts[first];
            for (var second = 0; second < features.Count; second++)
                _occurredTogether[first, second] |= added._occurredTogether[first, second];
        }
    }
}
