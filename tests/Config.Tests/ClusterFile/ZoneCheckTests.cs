namespace Ocf.Tests;

/// <summary>Zones that form no tree, and scopes that cannot be obeyed, are refused with the reason.</summary>
public sealed class ZoneCheckTests
{
    private const string Nodes = "{alice: {zone: east/a}, bob: {zone: east/b}, carol: {zone: west}}";

    [Theory]
    [InlineData("{zone: west}", "{}", "node 'carol' lacks a 'zone'")]
    [InlineData("zone: west", "zone: east", "the zone east has both nodes and zones")]
    [InlineData("zone: west", "zone: west/", "write a path such as")]
    [InlineData("zone: west", "zone: we+st", "write a path such as")]
    [InlineData("zone: west", "zone: west, remote: true", "remove its 'zone'")]
    [InlineData("zone: west", "zone: a/b/c/d/e/f/g/h/i/j/k/l/m/n/o/p/q/r/s/t/u/v/w/x/y/z/0/1/2/3", "more than the 32")]
    [InlineData("{zone: west}}", "{remote: true}}\n  quorum: {two-node: true}", "'two-node' counts nodes")]
    [InlineData("scope: east", "scope: eest", "unknown zone 'eest'")]
    [InlineData(Nodes, "[alice, bob, carol]", "needs zones")]
    [InlineData("\"sim:power-switch\"", "fence_watchdog", "'pdu' resets alice")]
    public void A_mistake_is_an_error(string right, string wrong, string error) =>
        Assert.Contains(error, Sample.ErrorOf(Text("").Replace(right, wrong)));

    [Theory]
    [InlineData("properties: {no-quorum-policy: ignore}", "stop, freeze or demote")]
    [InlineData("properties: {no-quorum-policy: fence}", "stop, freeze or demote")]
    [InlineData("constraints: [{ticket: vip needs site}]", "after the ticket site is revoked")]
    [InlineData("constraints: [{colocation: vip with web}]", "without 'web'")]
    [InlineData("constraints: [{order: store then vip}]", "without 'store'")]
    [InlineData("constraints: [{order: stop vip then stop web}]", "without 'web'")]
    public void A_setting_that_contradicts_a_scope_is_an_error(string setting, string error) =>
        Assert.Contains(error, Sample.ErrorOf(Text(setting)));

    [Fact]
    public void A_resource_without_a_scope_may_need_one_with_a_scope() =>
        Assert.Single(Sample.Read(Text("constraints: [{order: vip then web}]")).Cluster.Orders);

    private static string Text(string setting) => Sample.Text(cluster: setting)
        .Replace("[alice, bob, carol]", Nodes).Replace("id: vip,", "id: vip, meta: {quorum-scope: east},");
}
