using Ocf.Configuration;
using Ocf.Plugins;

namespace Ocf.Tests;

public sealed class AlertsTextTests
{
    private const string Text = """
        ocf: 1
        name: north
        steps: [{at: 1s, crash: {node: n1}}]
        expect: {sometimes: [{id: runs, that: running(db)}]}
        cluster:
          nodes: [n1, n2, n3]
          fencing: [{id: pdu, agent: "sim:power-switch"}]
          resources: [{id: db, agent: "ocf:heartbeat:Dummy"}]
          alerts:
            - id: trap
              path: /bin/trap
              select: [nodes]
              params: {trap_options: -A hunter2}
              recipients: [hunter2, {value: b, timeout: 9s, params: {url: hunter2}}]
        """;

    [Fact]
    public void No_recipient_or_parameter_is_shown()
    {
        var settings = SettingList.Of(Sample.Read(Text).Cluster).All;
        Assert.Equal(3, settings.Count(each => each.Value.Contains("hunter2")));
        Assert.DoesNotContain(settings, each => each.Shown.Contains("hunter2"));
    }

    [Fact]
    public void Alerts_change_without_a_restart_and_keep_no_node_out()
    {
        var (with, without) = (Sample.Read(Text).Cluster, Sample.Read(Text.Split("  alerts:")[0]).Cluster);
        Assert.Empty(LifeSettings.Between(without, with));
        Assert.False(SettingList.AreSame(without, with));
        Assert.True(SettingList.AgreeOnVital(SettingList.Of(without).Hash, SettingList.Of(with).Hash));
        Assert.DoesNotContain(SettingList.Of(without).All, each => each.Path.StartsWith("alerts"));
    }

    [Theory]
    [InlineData("/bin/trap", "trap.sh", "must be absolute")]
    [InlineData("[nodes]", "[node]", "Did you mean 'nodes'")]
    [InlineData("[nodes]", "[]", "enabled: false")]
    [InlineData("select:", "select-attributes:", "add 'attributes' to 'select'")]
    [InlineData("9s", "2h", "at most 3600s")]
    [InlineData("url:", "CRM_alert_kind:", "reserved")]
    [InlineData("value: b", "value: \"b\\0\"", "zero character")]
    [InlineData("value: b", "value: b, path: /bin/other", "'path'")]
    [InlineData("- id: trap", "- {id: trap, path: /a}\n    - id: trap", "already an alert")]
    public void A_mistake_is_refused(string part, string replacement, string error) =>
        Assert.Contains(error, Sample.ErrorOf(Text.Replace(part, replacement)));

    [Theory]
    [InlineData("a, ", 31, "at most 32 recipients")]
    [InlineData("ä", 8200, "at most 16384 bytes")]
    public void Recipients_are_limited(string part, int times, string error) => Assert.Contains(
        error, Sample.ErrorOf(Text.Replace("[hunter2", $"[{string.Concat(Enumerable.Repeat(part, times))}z")));
}
