using System.Text;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Globally unique clones, bundles and remote nodes in a cluster file.</summary>
public sealed class UniqueCloneTests
{
    private const string Text = """
        name: a
        key-file: k
        nodes: {n1: {address: 10.0.0.1}, edge: {address: 10.0.0.2, remote: true}}
        properties: {no-quorum-policy: stop}
        resources:
          - {id: ip, agent: "ocf:heartbeat:Dummy", params: {state: "s${instance}"}, clone: {globally-unique: true}}
          - id: site
            group: [{id: web, agent: "ocf:heartbeat:Dummy", params: {listen: "${address}:80"}}]
            bundle: {replicas: 2, network: {ip-range-start: 10.0.0.255, host-netmask: 16}}
          - {id: log, agent: "ocf:heartbeat:Dummy"}
        constraints:
          - {order: log then ip}
          - {colocation: log with ip-1}

        """;

    [Fact]
    public void Each_instance_is_a_resource_with_its_own_number_and_address() => Assert.Equal(
        [
            "ip-0 state=s0", "ip-1 state=s1", "site-ip-0 ip=10.0.0.255 cidr_netmask=16", "web-0 listen=10.0.0.255:80",
            "site-ip-1 ip=10.0.1.0 cidr_netmask=16", "web-1 listen=10.0.1.0:80", "log",
        ],
        Read(Text).Value!.Cluster.Resources.Select(
            each => each.Id + string.Concat(each.Parameters.Select(one => $" {one.Key}={one.Value}"))));

    [Fact]
    public void A_constraint_of_the_clone_holds_for_each_instance() => Assert.Equal(
        ["log then ip-0", "log then ip-1"], Read(Text).Value!.Cluster.Orders.Select(order => order.Id));

    [Fact]
    public void A_role_in_a_colocation_is_that_of_the_whole_clone()
    {
        var text = Text.Replace("unique: true", "unique: true, promotable: true");
        var cluster = Read(text.Replace("with ip-1", "with promoted ip")).Value!.Cluster;
        Assert.Equal("log with promoted ip", Assert.Single(cluster.Colocations).Id);
        Assert.Contains(
            "write 'promoted ip'", string.Join('\n', Read(text.Replace("with ip", "with promoted ip")).Diagnostics));
    }

    [Fact]
    public void A_deleted_clone_takes_the_constraints_of_its_instances_with_it()
    {
        var cluster = Read(new DeleteResource("ip").Change(Text, out _)!);
        Assert.Equal("", string.Join('\n', cluster.Diagnostics.Where(each => each.Severity == Severity.Error)));
        Assert.Empty(cluster.Value!.Cluster.Colocations);
    }

    [Theory]
    [InlineData("with ip-1", "with ip", "name one, such as 'ip-0'")]
    [InlineData("unique: true", "unique: true, notify: true", "only an anonymous clone has 'notify'")]
    [InlineData("with ip-1", "with promoted ip", "has no promoted role")]
    [InlineData("globally-unique: true", "clone-node-max: 2", "write 'globally-unique: true'")]
    [InlineData("id: log", "id: web-1", "'web-1' is listed twice")]
    [InlineData("10.0.0.255", "255.255.255.255", "must be the first of 2 IP addresses")]
    [InlineData("replicas: 2", "image: httpd", "starts no container")]
    [InlineData("replicas: 2", "promoted-max: 1", "replicas have no 'promoted-max'")]
    [InlineData("remote: true", "remote: true, votes: 1", "'edge' cannot vote")]
    [InlineData("policy: stop", "policy: ignore", "works only for members with quorum")]
    public void A_mistake_is_named(string right, string wrong, string message) =>
        Assert.Contains(message, string.Join('\n', Read(Text.Replace(right, wrong)).Diagnostics));

    private static ReadResult<ClusterFile> Read(string text) =>
        ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "");
}
