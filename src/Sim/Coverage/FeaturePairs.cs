using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Tracks which features of the swarm have occurred together in a run, because bugs tend to lie in the interaction of
/// features.
/// </summary>
internal sealed class FeaturePairs(IReadOnlyList<Feature> features)
{
    private readonly bool[,] _haveMet = new bool[features.Count, features.Count];
    private readonly long[] _runs = new long[features.Count];

    public IEnumerable<(string Name, long Runs)> Runs => features.Select((each, place) => (each.Name, _runs[place]));

    /// <summary>
    /// The pairs that could occur in one run but never did, the rarer feature first. A feature that no run had is left
    /// out, because it would add a pair with every other feature.
    /// </summary>
    public IEnumerable<(string One, string Other)> NeverMet
    {
        get
        {
            int[] seen = [.. Enumerable.Range(0, features.Count).Where(at => _runs[at] > 0).OrderBy(at => _runs[at])];
            return from one in seen.Index()
                from other in seen.Skip(one.Index + 1)
                where !_haveMet[one.Item, other] && features[one.Item].IsCompatibleWith(features[other])
                select (features[one.Item].Name, features[other].Name);
        }
    }

    /// <param name="places">The indexes of the features of one run.</param>
    public void Add(IReadOnlyList<int> places)
    {
        foreach (var one in places)
        {
            _runs[one]++;
            foreach (var other in places) _haveMet[one, other] = true;
        }
    }

    public void Add(FeaturePairs more)
    {
        for (var one = 0; one < features.Count; one++)
        {
            _runs[one] += more._runs[one];
            for (var other = 0; other < features.Count; other++) _haveMet[one, other] |= more._haveMet[one, other];
        }
    }
}
