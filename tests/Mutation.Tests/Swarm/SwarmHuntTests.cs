namespace Ocf.Tests;

/// <summary>
/// Each mutant that a swarm finds has a test that fails once the mutant is no longer shown, and that depends on no
/// single run, so that it survives a change of a protocol.
/// </summary>
public sealed class SwarmHuntTests
{
    private static readonly Lazy<SwarmHunt> Hunt = new(() => new SwarmHunt(MutatedCore.Image));

    public static TheoryData<string> Rare => [.. RareIds];

    public static TheoryData<string> Common =>
        [.. SwarmTable.All.SelectMany(table => table.Wanted).Select(mutant => mutant.Id).Except(RareIds)];

    private static IEnumerable<string> RareIds => DirectedScenarios.All.Select(scenario => scenario.Id);

    [Theory, MemberData(nameof(Common))]
    public void A_common_mutant_is_found_by_a_blind_search(string id)
    {
        var mutant = SwarmHunt.Named(id);
        BlindSearch.AssertCommon(id, seed => Hunt.Value.Try(SwarmTable.Of(mutant).Swarm, seed, [mutant]).Count > 0);
    }

    [Theory, MemberData(nameof(Rare))]
    public void A_rare_mutant_is_shown_by_its_scenario(string id)
    {
        var (mutant, directed) = (SwarmHunt.Named(id), DirectedScenarios.All.Single(each => each.Id == id));

        // Where no invariant sees a mutant, a claim at least guards the rule.
        Assert.True(mutant.Escapes || mutant.IsShownBy(directed.Breaks), $"{directed.Breaks} does not fit {id}");
        directed.Check(
            seed => Hunt.Value.Said(null, directed.File, seed), seed => Hunt.Value.Said(mutant, directed.File, seed));
    }
}
