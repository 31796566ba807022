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
        "3 single-link, 5 left-switched-off, 6 fence-race, 6 missing-agent, 8 missing-agent, 9 used-twice, "
        + "9 missing-agent, 10 no-monitor, 11 banned-everywhere, 13 colocation-against-order",
        string.Join(", ", ClusterFileDoctor.Examine("cluster.yaml", File).Select(each => $"{each.Line} {each.Kind}")));

    [Fact]
    public async Task An_error_of_the_reader_fails_the_command()
    {
        var run = await ProgramRun.Of(new StringReader(File.Replace("with site", "with sight")), "doctor", "-");
        Assert.Equal(ExitCode.BadConfiguration, run.ExitCode);
        Assert.StartsWith("-:13:", run.Output);
    }
}
