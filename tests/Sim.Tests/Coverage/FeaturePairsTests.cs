using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

public sealed class FeaturePairsTests
{
    [Fact]
    public void Only_features_that_occurred_and_can_meet_are_missed_as_a_pair()
    {
        Feature[] features =
            [Named("common"), Named("rare"), Named("rival") with { Excludes = ["common"] }, Named("absent")];
        var (pairs, more) = (new FeaturePairs(features), new FeaturePairs(features));
        pairs.Add([0]);
        more.Add([0]);
        more.Add([1, 2]);
        pairs.Add(more);
        Assert.Equal([("common", 2L), ("rare", 1L), ("rival", 1L), ("absent", 0L)], pairs.RunCounts);
        Assert.Equal([("rare", "common")], pairs.UncoveredPairs);
        pairs.Add([0, 1]);
        Assert.Empty(pairs.UncoveredPairs);

        static Feature Named(string name) => new(name, 1, _ => { });
    }
}
