using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>Which features of the one swarm have been in a run together. The bugs are between them.</summary>
internal sealed class FeaturePairs(IReadOnlyList<Feature> features)
{
    private readonly bool[,] _haveMet = new bool[features.Count, features.Count];

    /// <summary>The pairs that a run can have, and none had.</summary>
    public IEnumerable<(string One, string Other)> NeverMet =>
        from one in Enumerable.Range(0, features.Count)
        from other in Enumerable.Range(one + 1, features.Count - one - 1)
        where !_haveMet[one, other] && features[one].CanMeet(features[other])
        select (features[one].Name, features[other].Name);

    /// <param name="places">Of the features of one run.</param>
    public void Add(IReadOnlyList<int> places)
    {
        foreach (var one in places)
        foreach (var other in places)
            _haveMet[one, other] = true;
    }

    public void Add(FeaturePairs more)
    {
        for (var one = 0; one < features.Count; one++)
        for (var other = 0; other < features.Count; other++)
            _haveMet[one, other] |= more._haveMet[one, other];
    }
}
