namespace Ocf.Tests;

/// <summary><c>ocf simulate</c> against running nodes, over generated clusters and events.</summary>
[ReleaseOnly]
public sealed class ForecastTests(ITestOutputHelper output)
{
    private const int Seeds = 300;

    /// <summary>
    /// In a forecast all actions take equally long. On nodes their order varies, which can break a tie between equal
    /// nodes, or cut steps short when a leaving node takes the quorum along. About 1 % of the trials are such races.
    /// </summary>
    private const int MostRaces = Seeds / 50;

    [Fact]
    public void Nodes_fence_notify_and_place_as_foreseen()
    {
        var (kinds, actions, races) = (new SortedSet<string>(), new SortedSet<string>(), 0);
        for (var seed = 1; seed <= Seeds; seed++)
        {
            var trial = new ForecastTrial(seed);
            kinds.Add(trial.Kind);
            actions.UnionWith(trial.Observed.Select(line => line.Split(' ')[0]));
            if (trial.Foreseen.ToHashSet().SetEquals(trial.Observed)) continue;
            races++;
            output.WriteLine($"{trial}");
            // Where the quorum does not allow to fence all that have lost a ticket, the slowest ones are fenced.
            if (trial.Kind == "ticket-revoke" && !trial.Foreseen.Any(IsFencing)) continue;
            Assert.Equal(Outcome(trial.Foreseen), Outcome(trial.Observed));
        }

        Assert.InRange(races, 0, MostRaces);
        Assert.Equal(["node-down", "node-fail", "node-up", "op-inject", "ticket-revoke"], kinds.Except([""]));
        Assert.Superset(new SortedSet<string> { "fence", "notify", "promote", "demote", "migrate_to" }, actions);
    }

    private static bool IsFencing(string line) => line.StartsWith("fence", StringComparison.Ordinal);

    /// <summary>What no race may change: the fenced nodes, and how many instances end in each role.</summary>
    private static string[] Outcome(List<string> lines) =>
    [
        .. lines.Where(IsFencing).Distinct().Order(),
        .. from line in lines
           let words = line.Split(' ')
           where words[0] == "ends"
           orderby words[2]
           select words[2],
    ];
}
