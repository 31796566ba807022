namespace Ocf.Tests;

/// <summary>The program that users install does its main job.</summary>
[Needs(Need.ResourceAgents)]
public sealed class FailoverTests
{
    [Fact]
    public void An_address_moves_once_its_frozen_node_is_fenced()
    {
        const string Address = "10.78.0.100";
        using var cluster = new Cluster(fencing: true, yaml: $$$"""
            resources:
              - {id: vip, agent: "ocf:heartbeat:IPaddr2", params: {ip: {{{Address}}}}, prefer: {n3: 100, n2: 50}}
            """);
        cluster.Await(1, "owner(vip) == n3 and stable");
        Assert.Contains(Address, cluster[3].Run("ip address"));

        cluster.FreezeNode(3);
        cluster[2].Await("ip address", Address);
        Assert.EndsWith("off n3", Assert.Single(cluster.Fencings));
        Assert.DoesNotContain(Address, cluster[1].Run("ip address"));
    }
}
