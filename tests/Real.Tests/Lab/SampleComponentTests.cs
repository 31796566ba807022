namespace Ocf.Tests;

/// <summary>
/// The component of <c>tests/Fixtures/ViewCount</c> has all that belongs to one: messages and a record, a promise and
/// its checker, metric, facts, workload, verb, status and story. One scenario runs it in both worlds, as a plug-in of
/// the program that is deployed.
/// </summary>
[ReleaseOnly]
public sealed class SampleComponentTests(ITestOutputHelper output)
{
    [Theory, InlineData("sim"), InlineData("real")]
    public async Task A_component_from_outside_runs_and_is_judged(string world)
    {
        if (world == "real") TestMachine.Require(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents);
        using var plugins = new SamplePlugins("ViewCount", "view-count", "sample");
        var scenario = Path.Combine(plugins.Folder, "sample.yaml");
        await File.WriteAllTextAsync(scenario, $$"""
            ocf: 1
            name: sample
            summary: Members count their views and tell each other, and begin anew when clients say so.
            limit: 5m
            cluster:
              nodes: [n1, n2, n3]
              timing: {token: 15s} # Plug-ins need the JIT, which stalls a starting node on a busy machine.
              properties: {dc-deadtime: 2m}
              plugins: {folder: "{{plugins.Folder}}", licenses: [Apache-2.0]}
              components: {view-count: sample}
              fencing:
                - {id: pdu, agent: "sim:power-switch", targets: all}
            workload:
              - {id: clients, kind: count-anew, clients: 2, think: 200ms, until: 60s}
            steps:
              - {at: 62s, id: restart, restart: n3}
              - {when: lives_of(n3) == 2 and members == all and stable, after: 3s, id: anew, count-anew: n1}
            expect:
              eventually:
                - {id: tells, that: "views_heard_by(n3) >= 2", after: restart, within: 2m}
                - {id: remembers, that: "lives_of(n3) == 2 and lives_of(n1) == 1", after: restart, within: 2m}
                - {id: begins-anew, that: "views_of(n1) == 0", after: anew, within: 1m}
                - {id: all-begin-anew, that: "members == all and views_of(n2) == 0 and views_of(n3) == 0", within: 2m}
              limits:
                - {metric: views_at_end, max: "<= 99"}
            """);
        using var run = new OcfProgram(
            OcfProgram.Managed, new DirectoryInfo(Environment.CurrentDirectory), world, "run", scenario);
        await run.EndAsync(330);
        output.WriteLine(run.ToString());
        Assert.Equal(0, await run.EndAsync(0));
        Assert.Matches(
            "n1 +has counted [1-9] views(.|\n)*n1 +is to count anew(.|\n)*n1 +has counted 0 views", run.Output);
        Assert.Matches("held +invariant +S99", run.Output);
        Assert.Matches("held +limit +views_at_end", run.Output);
    }
}
