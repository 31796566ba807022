namespace Ocf.Tests;

/// <summary>Renews the hints and the report of one table alone, with the bound that these rules are held to.</summary>
public sealed class IdentityReport
{
    private const int MostRuns = 5000;

    [Fact(Explicit = true), Trait("run", "on-request")]
    public void Each_rule_of_identity_is_found_within_5000_runs()
    {
        var table = SwarmTable.Identity;
        var found = new List<SwarmRow>();
        foreach (var row in new SwarmSearch(MostRuns).FindWithHints(table.Swarm, table.Wanted))
        {
            SwarmSearch.Hints.Keep(row.Id, row.Seed, SwarmHunt.Mutants.Select(mutant => mutant.Id));
            found.Add(row);
        }

        table.WriteReport(found);
        Assert.Empty(table.Wanted.Select(mutant => mutant.Id).Except(found.Select(row => row.Id)));
    }
}
