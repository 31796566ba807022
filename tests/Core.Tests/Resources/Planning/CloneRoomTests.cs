using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Tests.Resources;

/// <summary>Clones: orders that leave together count against <c>clone-max</c> together.</summary>
public sealed class CloneRoomTests
{
    [Fact]
    public void Beside_a_lost_node_only_one_of_two_instances_starts()
    {
        var two = new CloneOptions(Max: 2, PromotedMax: 0, IsInterleaved: false, IsOrdered: false);
        var cluster = TestResources.Cluster(
            3, ClusterProperties.Default, resource => resource with { CloneOptions = two }, group => group, 1);
        Assert.Equal(["start r0 n1"], new PlannerTable(cluster, "-", ".", ".").Lost(0).Actions());
        Assert.Equal(["start r0 n1", "start r0 n2"], new PlannerTable(cluster, "-", ".", ".").Actions());
    }
}
