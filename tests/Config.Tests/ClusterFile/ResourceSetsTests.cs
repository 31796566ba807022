using System.Text;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Templates, tags, and constraints between sets.</summary>
public sealed class ResourceSetsTests
{
    private const string Text = """
        name: a
        key-file: k
        nodes: {n1: {address: 10.0.0.1}}
        templates:
          - {id: vm, agent: "ocf:heartbeat:Dummy", monitor: 3s, params: {size: 1, kind: kvm}}
        resources:
          - {id: system, agent: "ocf:heartbeat:Dummy"}
          - {id: data, agent: "ocf:heartbeat:Dummy"}
          - {id: mail, template: vm, params: {size: 2}}
          - {id: wiki, template: vm}
        tags: {disks: [system, data]}
        constraints:
          - {order: disks then vm}
          - {colocation: vm with vm, score: -100}

        """;

    [Fact]
    public void A_resource_has_the_settings_of_its_template_unless_it_has_its_own()
    {
        var mail = Read(Text).Value!.Cluster.Resources[2];
        Assert.Equal(TimeSpan.FromSeconds(3), mail.Monitor);
        Assert.Equal(["kind=kvm", "size=2"], mail.Parameters.Select(each => $"{each.Key}={each.Value}").Order());
    }

    [Fact]
    public void A_constraint_holds_for_each_resource_of_a_set()
    {
        var cluster = Read(Text).Value!.Cluster;
        Assert.Equal(
            ["system then mail", "system then wiki", "data then mail", "data then wiki"],
            cluster.Orders.Select(order => order.Id));
        Assert.Equal("wiki with mail", Assert.Single(cluster.Colocations).Id);
    }

    [Fact]
    public void A_deleted_resource_leaves_the_other_choices_of_an_order()
    {
        var text = new DeleteResource("system").Change(Text.Replace("disks then", "system or data then"), out _)!;
        Assert.Equal(["data then mail", "data then wiki"], Read(text).Value!.Cluster.Orders.Select(each => each.Id));
    }

    [Theory]
    [InlineData("system", "stop data then mail")]
    [InlineData("data", "stop system then mail")]
    public void A_deleted_resource_leaves_the_other_choices_with_their_action(string deleted, string remaining)
    {
        var before = Text.Replace("disks then vm", "stop system or stop data then mail");
        var after = new DeleteResource(deleted).Change(before, out _);
        Assert.Contains($"order: \"{remaining}\"", after);
    }

    [Fact]
    public void A_deleted_resource_leaves_its_tags()
    {
        var text = new DeleteResource("data").Change(Text, out _)!;
        Assert.Equal(2, Read(text).Value!.Cluster.Orders.Count);
        Assert.Empty(Read(new DeleteResource("system").Change(text, out _)!).Value!.Cluster.Orders);
    }

    [Theory]
    [InlineData("template: vm}", "template: vn}", "unknown template 'vn'")]
    [InlineData("system, data]", "system, date]", "unknown resource 'date'")]
    [InlineData("{disks:", "{mail:", "'mail' is the id of a resource already")]
    [InlineData("{disks:", "{vm:", "'vm' is a template already")]
    [InlineData("disks then vm", "vm then vm", "part of a cycle")]
    [InlineData("vm with vm", "with", "name one resource")]
    public void A_mistake_is_named(string right, string wrong, string message) =>
        Assert.Contains(message, string.Join('\n', Read(Text.Replace(right, wrong)).Diagnostics));

    private static ReadResult<ClusterFile> Read(string text) =>
        ClusterFileReader.Read(Encoding.UTF8.GetBytes(text), "");
}
