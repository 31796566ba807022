using System.Text;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>A cluster names its networks, and each node has an address in each of them.</summary>
public sealed class NetworksTextTests
{
    private const string Good = """
        name: web
        key-file: /etc/ocf/key
        networks: [lan, backup]
        nodes:
          alice: {address: [10.0.0.1, "fd00::1"]}
          bob: {address: [10.0.0.2, "fd00::2"]}
          carol: {address: [10.0.0.3, "fd00::3"]}
        fencing: [{id: pdu, agent: fence_dummy}]
        """;

    [Fact]
    public void The_addresses_are_read_by_network_and_written_again()
    {
        var written = ClusterFileWriter.Write(Read(Good).Value!.Cluster, "/etc/ocf/key");
        var cluster = Read(written).Value!.Cluster;
        Assert.Equal(["lan", "backup"], cluster.Networks);
        Assert.Equal(["10.0.0.2", "fd00::2"], cluster.Nodes[1].Addresses);
    }

    [Theory]
    [InlineData("[10.0.0.2, \"fd00::2\"]", "10.0.0.2", "6:18", "one address in each network")]
    [InlineData("networks: [lan, backup]", "", "5:20", "unless the cluster names several networks")]
    [InlineData("[lan, backup]", "[lan, lan]", "3:17", "network 'lan' is listed twice")]
    [InlineData("[lan, backup]", "[a, b, c, d, e]", "3:11", "names 2 to 4 networks")]
    [InlineData("\"fd00::2\"", "bob..backup", "6:29", "is not an IP address")]
    [InlineData("\"fd00::2\"", "10.0.1", "6:29", "is not an IP address")]
    [InlineData("\"fd00::2\"", "10.0.1.010", "6:29", "is not an IP address")]
    [InlineData("\"fd00::2\"", "10.0.0.2", "6:3", "the same address in two networks")]
    [InlineData("\"fd00::2\"", "\"fd00:0::1\"", "6:3", "the address and port of another node")]
    public void A_mistake_is_named_with_its_place(string right, string wrong, string place, string message)
    {
        var first = Read(Good.Replace(right, wrong)).Diagnostics[0].ToString();
        Assert.StartsWith($"cluster.yaml:{place}: error", first);
        Assert.Contains(message, first);
    }

    private static ReadResult<Scenarios.ClusterFile> Read(string text) =>
        ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "cluster.yaml");
}
