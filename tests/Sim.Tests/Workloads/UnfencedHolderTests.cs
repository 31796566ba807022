using Ocf.Nodes;
using Ocf.Scenarios;
using Ocf.Tests;

namespace Ocf.Sim.Tests;

/// <summary>S7 without fencing. These scenarios are not shipped, because such a cluster gets a warning.</summary>
public sealed class UnfencedHolderTests
{
    private const string Thawed = "a-thawed-node-revokes-its-locks-without-fencing";
    private const string Swarm = "one-holder-survives-random-faults-without-fencing";

    [Theory]
    [InlineData(Thawed)]
    [InlineData(Swarm)]
    [InlineData("a-long-absence-does-not-shorten-the-wait-for-a-lock")]
    [InlineData("a-pair-without-fencing-promotes-its-survivor")]
    [Slow]
    public void One_holder_remains(string name)
    {
        var scenario = Read(name);
        Assert.Equal(Verdict.Held, SeedSweep.Run(scenario, scenario.Seeds.All()).Verdict);
    }

    [Fact]
    public void Members_that_do_not_wait_for_a_lease_are_found() => Assert.True(IsFound(
        Swarm, Planting.Hears<ClientLeaseWanted>("client-lease", wanted => wanted with { Length = TimeSpan.Zero })));

    /// <summary>The exemption of a frozen node ends after it wakes.</summary>
    [Fact]
    public void A_thawed_node_that_keeps_its_holders_is_found() => Assert.True(IsFound(
        Thawed,
        Planting.In("state", site => Planting.Lame<Kernel.Answered>(site.Sound, told => told.IsLast ? null : told))));

    private static bool IsFound(string name, RunOptions bug)
    {
        var scenario = Read(name);
        return scenario.Seeds.All().SelectMany(seed => ScenarioRunner.Run(scenario, seed, bug).Promises)
            .Any(each => each.Promise == LocksTestbed.Exclusion && each.Violation is not null);
    }

    private static Scenario Read(string name) =>
        ScenarioTexts.File(Path.Combine(MuseumSwarm.Root, "tests", "Sim.Tests", "Workloads", $"{name}.yaml"));
}
