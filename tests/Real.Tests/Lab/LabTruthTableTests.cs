namespace Ocf.Tests;

/// <summary>
/// Fencing on real nodes: each fault of the fence devices, on the first level or on both, with quorum or without.
/// <c>./test --release</c> runs all rows, which takes minutes.
/// </summary>
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents)]
[Slow]
public sealed class LabTruthTableTests
{
    private const string Recovered =
        "eventually: [{that: \"running(app) and owner(app) != n3 and not powered(n3)\", after: cut, within: 60s}]";

    private const string Blocked = "never: [{that: \"active_on(n1) > 0 or active_on(n2) > 0\", from: cut}]";
    private const string NoFencing = "never: [{that: fence_attempts(any) > 0, from: cut}, {that: takeover(app)}]";

    private const string StopsItself =
        "eventually: [{that: \"powered(n3) and running(app) and owner(app) != n3\", after: cut, within: 60s}]";

    public static TheoryData<string, int, bool> Rows =>
    [
        .. from fault in (string[])["", "error", "hang", "late, takes: 5s", "lie"]
           from levels in fault == "" ? [0] : (int[])[1, 2]
           from isQuorate in (bool[])[true, false]
           where Sweep.IsRelease
               || (fault, levels, isQuorate) is ("hang", 1, true) or ("error", 2, true) or ("", 0, false)
           select (fault, levels, isQuorate),
    ];

    [Theory, MemberData(nameof(Rows))]
    public async Task Only_a_confirmed_fencing_releases_recovery(string fault, int faultyLevels, bool isQuorate)
    {
        var faults = ((string[])["board", "pdu"])[..faultyLevels]
            .Select(device => $"- {{after: 0s, fail-device: {{device: {device}, how: {fault}}}}}\n  ");
        const string takenOver = "running(app) and owner(app) != n3";
        var (expected, end) = !isQuorate ? (NoFencing, "active(app) == 0")
            : fault == "lie" ? (StopsItself, takenOver)
            : faultyLevels == 2 ? (Blocked, "fence_attempts(n3) > 2")
            : (Recovered, takenOver);
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(folder.At("row.yaml"), $$$"""
            ocf: 1
            name: row
            summary: A node that runs a resource is cut off from the others.
            limit: 2m
            cluster:
              nodes: [n1, n2, n3]
              fencing:
                - {id: board, agent: "sim:power-switch", off-takes: 100ms, timeout: 2s}
                - {id: pdu, agent: "sim:power-switch", off-takes: 100ms, timeout: 2s}
              resources: [{id: app, agent: "ocf:heartbeat:Dummy", prefer: {n3: 100}}]
            steps:
              - when: owner(app) == n3 and members == all and stable
                after: 1s
                id: cut
                partition: {{{(isQuorate ? "[[n1, n2], [n3]]" : "[[n1], [n2], [n3]]")}}}
              {{{string.Concat(faults)}}}- {after: 0s, wait: {until: "{{{end}}}", within: 60s}}
              - {after: 3s, stop: {}}
            expect:
              invariants: [{{{(fault == "lie" ? "none" : "no-split-brain, fence-before-takeover")}}}]
              {{{expected}}}
            """);
        using var run = await OcfProgram.RunAsync(150, "real", "run", folder.At("row.yaml"));
        Assert.True(await run.EndAsync(0) == 0 && run.Output.Contains("the scenario ends"), $"{run}");
    }
}
