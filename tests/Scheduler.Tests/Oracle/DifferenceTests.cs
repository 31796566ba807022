namespace Ocf.Tests;

/// <summary>A sample of what <c>compare</c> does for thousands of clusters.</summary>
public sealed class DifferenceTests
{
    private const int Clusters = 30;

    [Fact]
    [Needs(Need.Pacemaker)]
    public void Random_clusters_end_up_as_with_crm_simulate()
    {
        var (different, _) = Differences.Among(Enumerable.Range(1, Clusters));
        Assert.True(different.Count <= Clusters / 10, $"differ: {string.Join(' ', different)}");
    }

    [Fact]
    public void Every_random_cluster_has_a_plan()
    {
        foreach (var seed in Enumerable.Range(1, 300))
            Assert.NotNull(Ocf.Resources.Scheduling.Scheduler.Plan(
                Pacemaker.CibReader.Read(RandomCib.Write(seed), 1_000_000).Input));
    }
}
