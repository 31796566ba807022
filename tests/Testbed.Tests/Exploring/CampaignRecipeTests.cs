using System.Diagnostics;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>The recipes of docs/test/campaign, run here shard by shard as their engines would run them.</summary>
[ReleaseOnly]
public sealed class CampaignRecipeTests
{
    private const string Scenario = "scenarios/two-node-split-brain.yaml";
    private const string Cluster = "samples/architectures/pair-power.yaml";
    private const int Runs = 10;
    private const int Shards = 3;

    /// <summary>The last shard runs as a lost one does, in an array of its own.</summary>
    [Theory, InlineData(""), InlineData(Cluster)]
    public Task The_Slurm_array_gives_what_one_machine_gives(string cluster) => AssertSameAsOneMachine(
        File.ReadAllText(Recipe("slurm.sh")), cluster,
        shard => shard < Shards
            ? [("SLURM_ARRAY_TASK_ID", $"{shard}"), ("SLURM_ARRAY_TASK_COUNT", $"{Shards}")]
            : [("SLURM_ARRAY_TASK_ID", $"{shard}"), ("SLURM_ARRAY_TASK_COUNT", "1"), ("SHARDS", $"{Shards}")]);

    [Theory, InlineData(""), InlineData(Cluster)]
    public Task The_Kubernetes_job_gives_what_one_machine_gives(string cluster) => AssertSameAsOneMachine(
        ScriptIn(File.ReadAllLines(Recipe("kubernetes.yaml"))), cluster,
        shard => [("JOB_COMPLETION_INDEX", $"{shard - 1}"), ("SHARDS", $"{Shards}")]);

    private static async Task AssertSameAsOneMachine(
        string script, string cluster, Func<int, (string, string)[]> environment)
    {
        var folder = Directory.CreateTempSubdirectory("ocf-campaign").FullName;
        for (var shard = 1; shard <= Shards; shard++)
            await RunAsync(script, folder, [.. environment(shard), ("CLUSTER", cluster), ("FAULTS", "1")]);
        var merged = await ProgramRun.Of("sim", "merge", folder, "-o", "json");
        var alone = cluster == ""
            ? await ProgramRun.Of("sim", "explore", Scenario, "--runs", $"{Runs}", "-o", "json")
            : await ProgramRun.Of("rehearse", cluster, "--exhaustive", "--faults", "1", "-o", "json");
        Directory.Delete(folder, recursive: true);
        Assert.Equal(alone.ExitCode, merged.ExitCode);
        Assert.Equal(ExploreCommandTests.Masked(alone.Output), ExploreCommandTests.Masked(merged.Output));
    }

    private static async Task RunAsync(string script, string folder, (string Name, string Value)[] environment)
    {
        var library = Path.Combine(AppContext.BaseDirectory, "ocf-testbed.dll");
        var start = new ProcessStartInfo("sh", ["-c", $"ocf() {{ dotnet '{library}' \"$@\"; }}\n{script}"])
        {
            WorkingDirectory = ProgramRun.Root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        (string Name, string Value)[] all =
        [
            .. environment, ("SCENARIO", Scenario), ("RUNS", $"{Runs}"), ("STRATEGY", "random"), ("RESULTS", folder),
            ("OCF", "ocf"),
        ];
        foreach (var (name, value) in all) start.Environment[name] = value;
        using var process = Process.Start(start);
        Assert.NotNull(process);
        var output = process.StandardOutput.ReadToEndAsync();
        var error = await process.StandardError.ReadToEndAsync();
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == ExitCode.Success, error + await output);
    }

    /// <summary>The block below <c>args: - |</c>.</summary>
    private static string ScriptIn(IReadOnlyList<string> lines)
    {
        var begin = lines.ToList().IndexOf("            - |") + 1;
        Assert.True(begin > 0, "the manifest has no script");
        const string indent = "              ";
        var script = lines.Skip(begin).TakeWhile(line => line.StartsWith(indent));
        return string.Join('\n', script.Select(line => line[indent.Length..]));
    }

    private static string Recipe(string name) => Path.Combine(ProgramRun.Root, "docs/test/campaign", name);
}
