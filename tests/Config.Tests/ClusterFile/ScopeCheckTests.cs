using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Each level of fence devices takes from a node at least what each resource requires.</summary>
public sealed class ScopeCheckTests
{
    [Theory]
    [InlineData("cuts: storage", "meta: {requires: unfencing}")]
    [InlineData("cuts: network", "meta: {requires: network}")]
    [InlineData("cuts: power", "meta: {requires: fencing}")]
    [InlineData("cuts: storage", "meta: {requires: fencing}, clone: {}")]
    public void A_device_that_takes_enough_is_accepted(string device, string resource) =>
        Assert.Equal("app", Sample.Read(Text(device, resource)).Cluster.Resources[0].Id);

    [Theory]
    [InlineData("cuts: storage", "meta: {requires: network}", "needs a device that cuts the network")]
    [InlineData("cuts: network", "meta: {requires: fencing}", "needs a power switch")]
    [InlineData("cuts: storage", "meta: {requires: fencing}, clone: {promotable: true}", "needs a power switch")]
    [InlineData("cuts: storage, resources: [vip]", "meta: {}", "where 'app' would run on")]
    [InlineData("cuts: storage, resources: [ap]", "meta: {}", "names 'ap', which is no resource")]
    [InlineData("cuts: storage, resources: []", "meta: {}", "'resources' is empty")]
    public void A_device_that_takes_too_little_is_an_error(string device, string resource, string error) =>
        Assert.Contains(error, Sample.ErrorOf(Text(device, resource)));

    [Fact]
    public void A_storage_agent_that_is_said_to_cut_the_power_gets_a_warning()
    {
        var text = Text("cuts: power", "meta: {}").Replace("\"sim:power-switch\"", "fence_scsi");
        Assert.Contains(ScenarioReader.Read(text, "s.yaml").Diagnostics, each => each.Message.Contains("'cuts'"));
    }

    private static string Text(string device, string resource) => Sample.Text()
        .Replace("resources:", $"resources:\n    - {{id: app, agent: \"ocf:heartbeat:Dummy\", {resource}}}")
        .Replace("targets: all", device);
}
