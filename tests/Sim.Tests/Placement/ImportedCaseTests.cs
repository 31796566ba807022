using Ocf.Configuration;
using Ocf.Pacemaker;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim.Tests;

/// <summary>
/// Runs CIBs as live clusters in which a stop fails, and judges each action by S17. <c>OCF_CIBS</c> names a folder of
/// them, such as the cases of Pacemaker's scheduler, which are not part of this project.
/// </summary>
public sealed class ImportedCaseTests(ITestOutputHelper output)
{
    private const int MutantsPerCase = 4, MaxResources = 40, MaxNodes = 6;

    [Fact, Trait("run", "on-request")]
    public void No_mutant_of_a_cib_breaks_an_order()
    {
        var folder = Environment.GetEnvironmentVariable("OCF_CIBS")
            ?? Path.Combine(ScenarioFilesTests.RootOf(AppContext.BaseDirectory), "tests/Scheduler.Tests/Mutants/Cases");
        List<string> faults = [];
        var runs = 0;
        var judged = 0;
        foreach (var file in Directory.GetFiles(folder, "*.xml").Order(StringComparer.Ordinal))
        {
            var cluster = ImportedCluster.Read((file, File.ReadAllText(file)), corosync: null).Cluster;
            var isSuitable = cluster is { Resources.Count: > 1 and <= MaxResources, AllNodes.Count: <= MaxNodes };
            for (var seed = 1; isSuitable && seed <= MutantsPerCase; seed++)
            {
                var text = WriteMutant(cluster, new Random(seed));
                if (ScenarioReader.Read(text, file).Value is not { } scenario) break;
                runs++;
                var run = ScenarioRunner.Run(scenario, (ulong)seed);
                if (run.Promises.Any(each => each.Verdict == Verdict.Held)) judged++;
                if (FindFault(run) is { } fault)
                    faults.Add($"{Path.GetFileName(file)}, seed {seed}: {fault}\n{text}");
            }
        }

        output.WriteLine($"{runs} runs, of which {judged} had an action that S17 judges");
        Assert.NotEqual(0, judged);
        Assert.True(faults.Count == 0, $"{faults.Count} of {runs} runs fail\n{string.Join('\n', faults)}");
    }

    private static string? FindFault(RunResult run) => run.Bug != ""
        ? run.Bug
        : run.Promises.FirstOrDefault(each => each.Verdict == Verdict.Failed)?.Violation?.Explanation;

    /// <summary>A third of the clones change <c>interleave</c>, and a failed stop is blocked or fenced.</summary>
    private static string WriteMutant(ClusterConfiguration cluster, Random random)
    {
        var response = random.Next(3) == 0 ? OnFail.Fence : OnFail.Block;
        var mutant = cluster with { Groups = [.. cluster.Groups.Select(group => Mutate(group, response, random))] };
        var victim = cluster.Resources[random.Next(cluster.Resources.Count)].Id;
        var nodes = cluster.AllNodes.Select(cluster.NameOf);
        var steps = nodes.OrderBy(_ => random.Next()).Take(2)
            .Select((node, turn) => $"  - {{at: {41 + 30 * turn}s, for: 15s, standby: '{node}'}}\n");
        var file = ClusterFileWriter.Write(mutant, "authkey").TrimEnd().Replace("\n", "\n  ", StringComparison.Ordinal);
        return $$"""
            ocf: 1
            name: mutant
            limit: 110s
            cluster:
              {{file}}
            steps:
              - {at: 40s, fail-resource: {id: '{{victim}}', action: stop} }
            {{string.Concat(steps)}}  - {at: 105s, stop: {} }
            expect: {invariants: [constraints-hold]}
            """;
    }

    private static ResourceGroup Mutate(ResourceGroup group, OnFail response, Random random)
    {
        if (group.Instance is not null) return group;
        var clone = group.CloneOptions is { } given && random.Next(3) == 0
            ? given with { IsInterleaved = !given.IsInterleaved }
            : group.CloneOptions;
        var members = group.Members.Select(
            member => member with { CloneOptions = clone, OnFail = member.OnFail with { Stop = response } });
        return group with { Members = [.. members] };
    }
}
