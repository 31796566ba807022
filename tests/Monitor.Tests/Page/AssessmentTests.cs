using Ocf.Monitor;
using Ocf.Resources;

namespace Ocf.Tests;

public sealed class AssessmentTests
{
    private static readonly Snapshot Healthy = Samples.Snapshot();

    [Theory]
    [InlineData(ResourceState.Stopped, "Critical resource down: res2")]
    [InlineData(ResourceState.StopFailed, "Critical resource down: res2")]
    [InlineData(ResourceState.Starting, "Warning starting: res2")]
    [InlineData(ResourceState.Unknown, "Unknown unknown: res2")]
    public void A_resource_that_does_not_run_is_a_finding(ResourceState state, string expected) =>
        Assert.Equal(expected, Worst(Healthy.Placing("res2", "node2", state)));

    [Fact]
    public void A_disabled_resource_is_none() => Assert.Equal(
        "Ok ", Worst(Healthy.WithResource("res2", each => each with { IsDisabled = true, Instances = [] })));

    [Fact]
    public void Replicas_without_a_primary_are_critical() => Assert.Equal(
        "Critical no primary: res2",
        Worst(Healthy.WithResource("res2", each => each with { InClone = new("res2-clone", false, true) })));

    [Fact]
    public void The_cause_comes_before_its_effects()
    {
        var lost = Healthy.Losing("node2");
        Assert.StartsWith("Critical unclean node: node2", Worst(lost));
        Assert.StartsWith(
            "Critical no quorum", Worst(lost.WithDetails(all => all with { IsQuorate = false })));
    }

    [Fact]
    public void What_is_stale_or_missing_is_unknown()
    {
        Assert.Equal("Unknown ", Worst(Healthy with { Problem = "silent" }));
        var forecast = new Assessment(Healthy with { Survival = [] }).Survival;
        Assert.Equal(3, forecast.Count(each => each.Verdict == SurvivalVerdict.Unknown));
    }

    private static string Worst(Snapshot snapshot)
    {
        var cluster = new Assessment(snapshot);
        return $"{cluster.Health} {cluster.Findings.FirstOrDefault()?.Text}";
    }
}
