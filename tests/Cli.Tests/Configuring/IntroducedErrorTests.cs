using System.Text;
using Ocf.Cli;
using Ocf.Configuration;

namespace Ocf.Tests;

public sealed class IntroducedErrorTests
{
    private const string Redis = "{id: cache, agent: 'ocf:heartbeat:redis', clone: {promotable: true}}";
    private const string Banned = "{id: web, agent: 'ocf:t:A', avoid: {ash: INFINITY, elm: INFINITY}}";

    [Theory]
    [InlineData("IPaddr2", "ip: 10.0.0.1", true)]
    [InlineData("IPaddr2", "ip: 10.0.0.1/24", true)]
    [InlineData("IPv6addr", "ipv6addr: '2001:DB8:0::2'", true)]
    [InlineData("IPaddr2", "ip: 10.0.0.10", false)]
    [InlineData("portblock", "ip: 10.0.0.1", false)]
    public void The_address_of_a_node_is_refused_as_a_floating_address(string agent, string setting, bool isRefused)
    {
        var next = ClusterWith($"{{id: vip, agent: 'ocf:heartbeat:{agent}', params: {{{setting}}}}}");
        Assert.Equal(
            isRefused ? [true] : [], IntroducedError.FindIntroduced(ClusterWith(), next).Select(it => it.IsRefused));
    }

    [Fact]
    public void Only_the_errors_that_are_new_are_reported()
    {
        var error = Assert.Single(IntroducedError.FindIntroduced(ClusterWith(Banned), ClusterWith(Redis, Banned)));
        Assert.EndsWith("; write 'notify: true' under 'clone' [missing-notify]", error.Text);
        Assert.False(error.IsRefused);
    }

    [Fact]
    public void A_warning_of_the_doctor_is_not_reported() =>
        Assert.Empty(
            IntroducedError.FindIntroduced(ClusterWith(), ClusterWith("{id: web, agent: 'ocf:t:A', monitor: 0s}")));

    [Fact]
    public void Many_errors_are_counted_and_hide_no_refusal()
    {
        const string own = "{id: vip, agent: 'ocf:heartbeat:IPaddr2', params: {ip: 10.0.0.1}}";
        var next = ClusterWith([.. Enumerable.Range(0, 30).Select(i => Banned.Replace("web", $"web{i}")), own]);
        var errors = IntroducedError.FindIntroduced(ClusterWith(), next);
        Assert.Equal(12, errors.Count);
        Assert.True(errors[0].IsRefused);
        Assert.Contains("20 more errors", errors[^1].Text);
    }

    private static ClusterConfiguration ClusterWith(params string[] resources) => ConfigurationApplier.ParseClusterFile(
        Encoding.UTF8.GetBytes($$$"""
            name: shop
            key-file: key
            networks: [lan, backup]
            nodes:
              ash: {address: [10.0.0.1, '2001:db8::1']}
              elm: {address: [10.0.0.2, '2001:db8::2']}
            fencing: [{id: pdu, agent: fence_apc}]
            resources: [{{{string.Join(", ", resources)}}}]
            """),
        "cluster.yaml").Cluster;
}
