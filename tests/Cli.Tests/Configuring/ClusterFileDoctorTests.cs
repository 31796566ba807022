using Ocf.Cli;

namespace Ocf.Tests;

public sealed class ClusterFileDoctorTests
{
    private const string File = """
        name: web
        key-file: key
        nodes: {alice: {address: 10.0.0.1}, bob: {address: bob.example}}
        quorum: {two-node: true}
        properties: {maintenance-mode: true}
        fencing: [{id: pdu, agent: fence_absent}]
        resources:
          - {id: vip, agent: "ocf:absent:IPaddr2", params: {ip: 10.0.0.9}}
          - {id: again, agent: "ocf:absent:IPaddr2", params: {ip: 10.0.0.9}}
          - {id: site, agent: "systemd:nginx", monitor: 0s}
          - {id: never, agent: "systemd:cron", avoid: {alice: INFINITY, bob: INFINITY}}
        constraints:
          - {colocation: vip with site}
          - {order: vip then site}
        """;

    [Fact]
    public void Each_mistake_has_its_line_in_the_cluster_file() => Assert.Equal(
        "3 single-link, 5 left-switched-off, 6 missing-agent, 8 missing-agent, 9 used-twice, "
        + "9 missing-agent, 10 short-timeout, 10 no-monitor, 11 short-timeout, 11 banned-everywhere, "
        + "13 colocation-against-order",
        string.Join(", ", ClusterFileDoctor.Examine("cluster.yaml", File).Select(each => $"{each.Line} {each.Kind}")));

    [Theory]
    [InlineData("1 1", "", "even-cluster", "two-node")]
    [InlineData("1 1 1 1", "", "even-cluster", "auto-tie-breaker")]
    [InlineData("2 2 2", "", "", "")]
    [InlineData("3 1 1", "", "critical-voter", "spread the 'votes'")]
    [InlineData("1 1", "auto-tie-breaker: true", "critical-voter", "add an arbiter")]
    [InlineData("1 1 1 1", "auto-tie-breaker: true", "", "")]
    [InlineData("1 1", "disk: {device: /a}", "", "")]
    [InlineData("1 1 1", "disk: {device: [/a, /b]}", "idle-witness two-quorum-disks", "one or three")]
    [InlineData("1 1", "device: {host: n1, fingerprint: ZEROS}", "unknown-arbiter arbiter-on-node", "outside")]
    [InlineData("a a b", "", "even-cluster", "at another site")]
    [InlineData("a a b c", "", "", "")]
    public void The_advice_fits_the_quorum_rules(string votesOrZones, string quorum, string kinds, string remedy)
    {
        var nodes = votesOrZones.Split(' ').Select((word, i) =>
            $"n{i}: {{address: 10.0.0.{i + 1}, {(char.IsDigit(word[0]) ? "votes" : "zone")}: {word}}}");
        var text = $"name: web\nkey-file: key\nnodes: {{{string.Join(", ", nodes)}}}\nquorum: {{{quorum}}}\n"
            + "fencing: [{id: pdu, agent: fence_absent}]";
        var findings = ClusterFileDoctor.Examine("cluster.yaml", text.Replace("ZEROS", new string('0', 64)))
            .Where(each => each.Kind is not ("single-link" or "missing-agent")).ToList();
        Assert.Equal(kinds, string.Join(' ', findings.Select(each => each.Kind)));
        Assert.Contains(remedy, string.Concat(findings.Select(each => each.Cure)));
    }

    [Fact]
    public void A_primary_of_paf_needs_no_policy_for_its_failure()
    {
        var text = File.Replace("systemd:nginx", "ocf:absent:pgsqlms")
            .Replace("monitor: 0s", "clone: {promotable: true}");
        var findings = ClusterFileDoctor.Examine("cluster.yaml", text);
        Assert.DoesNotContain(findings, each => each.Kind == "stop-without-demote");
    }

    [Theory]
    [InlineData("0s", "0s, watch: {monitors: [{interval: 29s}]}", "no-monitor", 0)]
    [InlineData("fence_absent", "fence_poison_pill, params: {disk: /absent}", "missing-device", 1)]
    [InlineData("0s", "0s, meta: {target-role: started}", "no-monitor", 1)]
    public void A_valid_setting_gets_the_finding_that_fits(string usual, string odd, string kind, int count)
    {
        var findings = ClusterFileDoctor.Examine("cluster.yaml", File.Replace(usual, odd));
        Assert.Contains(findings, each => each.Kind == "used-twice");
        Assert.Equal(count, findings.Count(each => each.Kind == kind));
    }

    [Fact]
    public void The_instances_of_a_unique_clone_have_a_mistake_once()
    {
        var text = File.Replace(
            "params: {ip: 10.0.0.9}}\n  - {id: site",
            "params: {ip: 10.0.0.8}, monitor: 0s, clone: {globally-unique: true, clone-max: 3}}\n  - {id: site");
        var findings = ClusterFileDoctor.Examine("cluster.yaml", text).Where(each => each.Line == 9);
        Assert.Equal(["no-monitor"], findings.Select(each => each.Kind).Where(kind => kind != "missing-agent"));
    }

    [Fact]
    public async Task A_file_and_a_socket_exclude_each_other() =>
        Assert.Equal(ExitCode.Usage, (await ProgramRun.Of("doctor", "-", "--socket", "/absent")).ExitCode);

    [Fact]
    public async Task An_error_of_the_reader_fails_the_command()
    {
        var run = await ProgramRun.Of(new StringReader(File.Replace("with site", "with sight")), "doctor", "-");
        Assert.Equal(ExitCode.BadConfiguration, run.ExitCode);
        Assert.StartsWith("-:13:", run.Output);
    }
}
