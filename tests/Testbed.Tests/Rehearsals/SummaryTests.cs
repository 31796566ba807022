using Ocf.Cli;
using Ocf.TestbedCli;

namespace Ocf.Tests;

/// <summary>A rehearsal begins with one screen of results and fixes, and its advice fits the platform.</summary>
[Slow]
public sealed class SummaryTests
{
    private const string Pair = """
        name: shop
        key-file: k
        nodes: {a: {address: 10.0.0.1}, b: {address: 10.0.0.2}}
        quorum: {two-node: true}

        """;

    private const string Unfenced = "properties: {fencing-enabled: false}\n";
    private const string Web = "resources: [{id: web, agent: 'ocf:heartbeat:Dummy', monitor: 10s}]\n";

    [Fact]
    public async Task Many_services_with_long_names_fit_one_screen_and_the_loss_of_data_comes_first()
    {
        var resources = Enumerable.Range(1, 20)
            .Select(i => $"  - {{id: the-web-service-of-the-department-number-{i}, agent: 'ocf:heartbeat:Dummy'}}\n");
        var report = await RehearseAsync($"{Unfenced}resources:\n{string.Concat(resources)}");
        var summary = report[..report.IndexOf($"\n\n{RehearsalText.DetailsSeparator}", StringComparison.Ordinal)];
        Assert.InRange(LineWrapping.CountRows(summary, 80), 20, 24);
        Assert.Matches(@"and \d+ more services, \d+ failing", summary);
        Assert.Contains("\n1. Turn fencing on", summary);
        Assert.DoesNotContain("\n4. ", summary);
    }

    [Theory]
    [InlineData("fencing: [{id: vm, agent: fence_aws, targets: all}]\n" + Unfenced + Web, "Turn fencing on")]
    [InlineData("fencing: [{id: vm, agent: fence_xvm, targets: all}]\n" + Web, "watchdogs")]
    [InlineData(Unfenced + "resources: [{id: lb, agent: 'ocf:heartbeat:azure-lb', monitor: 10s}]\n", "fence_azure_arm")]
    public async Task Virtual_machines_are_not_told_to_add_a_PDU(string rest, string advised)
    {
        var report = await RehearseAsync(rest);
        Assert.Contains(advised, report);
        Assert.DoesNotMatch("PDU|fence_apc", report);
    }

    private static async Task<string> RehearseAsync(string rest)
    {
        var run = await ProgramRun.Of(new StringReader(Pair + rest), "rehearse", "-", "--seeds", "1");
        Assert.True(run.Output != "", run.Error);
        return run.Output;
    }
}
