using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Tests;

/// <summary><c>fencing-topology</c>: levels of fence devices for each node.</summary>
public sealed class TopologyReaderTests
{
    [Fact]
    public void Levels_are_tried_in_their_order_and_name_devices_that_are_all_needed()
    {
        var cluster = Sample.Read(Text("{all: [pdu], alice: [board, [pdu, spare]]}")).Cluster;
        Assert.Equal(["board", "pdu+spare"], IdsOf(cluster, 0));
        Assert.Equal(["pdu"], IdsOf(cluster, 1));
    }

    [Fact]
    public void Without_a_topology_each_device_that_reaches_a_node_is_a_level()
    {
        var cluster = Sample.Read(Text("{}")).Cluster;
        Assert.Equal(["pdu", "spare", "board"], IdsOf(cluster, 0));
        Assert.Equal(["pdu", "spare"], IdsOf(cluster, 1));
    }

    [Theory]
    [InlineData("{alice: [bord]}", "unknown fencing device 'bord'. Did you mean 'board'?")]
    [InlineData("{bob: [board]}", "'board' does not have bob among its 'targets'")]
    [InlineData("{alice: [[pdu, pdu]]}", "a level has 1 to 4 different devices")]
    [InlineData("{alice: [[]]}", "a level has 1 to 4 different devices")]
    public void A_level_that_cannot_work_is_an_error(string topology, string error) =>
        Assert.Equal(error, Sample.ErrorOf(Text(topology)));

    private static IEnumerable<string> IdsOf(ClusterConfiguration cluster, byte node) =>
        cluster.LevelsOf(new NodeId(node)).Select(level => level.Id);

    private static string Text(string topology) => Sample.Text(cluster: $"fencing-topology: {topology}").Replace(
        "targets: all}",
        """
        targets: all}
            - {id: spare, agent: "sim:power-switch", targets: all}
            - {id: board, agent: "sim:power-switch", targets: [alice]}
        """);
}
