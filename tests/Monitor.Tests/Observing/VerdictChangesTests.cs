using Microsoft.Extensions.Time.Testing;
using Ocf.Alerts;
using Ocf.Configuration;
using Ocf.Monitor;
using Ocf.Monitoring;

namespace Ocf.Tests;

public sealed class VerdictChangesTests
{
    private static readonly Snapshot Healthy = Samples.Snapshot();
    private static readonly Snapshot Lost = Healthy.Losing("node2");

    private readonly FakeTimeProvider _time = new();
    private readonly VerdictChanges _changes;

    public VerdictChangesTests() => _changes = new VerdictChanges(_time);

    [Fact]
    public void A_change_is_reported_once_when_it_has_lasted()
    {
        Assert.Empty(Observe(Healthy, 10).Concat(Observe(Lost, 2)).Concat(Observe(Healthy, 1)));
        Assert.StartsWith("the cluster's health is critical: unclean node", Assert.Single(Observe(Lost, 10)).Text);
        Assert.Empty(Observe(Healthy with { Problem = "silent" }, 10));
        Assert.Equal("ok", Assert.Single(Observe(Healthy, 10)).State);
    }

    [Fact]
    public void A_risk_does_not_end_while_the_forecast_is_computed_anew()
    {
        Assert.Equal(["warning", "outage"], Observe(Healthy.HavingRisk(), 10).Select(each => each.State));
        Assert.Empty(Observe(Healthy with { Survival = [] }, 30).Concat(Observe(Healthy.HavingRisk(), 10)));
        Assert.Equal(["ok", "survives"], Observe(Healthy, 10).Select(each => each.State));
        Assert.Equal("unknown", Assert.Single(Observe(Healthy with { Survival = [] }, 70)).State);
    }

    [Fact]
    public void A_restart_repeats_nothing_and_reports_the_end()
    {
        _changes.Restore(Samples.Change(ChangeKind.HealthChanged, state: "critical"));
        Assert.Empty(Observe(Lost, 10));
        Assert.Single(Observe(Healthy, 10));
    }

    [Fact]
    public void Each_change_is_a_trap_and_an_alert()
    {
        var changes = Observe(Healthy.HavingRisk(), 10);
        var target = new AlertTarget("log", 0, "", null, Alert.DefaultKinds, [], default, "", []);
        Assert.Equal(
            ["ocfHealthChanged", "ocfForecastChanged"], changes.Select(it => NotificationType.ForChange(it)?.Name));
        Assert.Equal(
            ["health:warning", "forecast:outage"],
            changes.Select(
                it => $"{AlertVariables.ForChange(it, new("sample", "node1", 0, false, []), target)?["desc"]}"));
    }

    private List<Change> Observe(Snapshot snapshot, int seconds)
    {
        var found = new List<Change>();
        for (var i = 0; i < seconds; i++, _time.Advance(TimeSpan.FromSeconds(1)))
            found.AddRange(_changes.Observe(snapshot));
        return found;
    }
}
