using System.Text.RegularExpressions;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>
/// Debian's unmodified agents under the manager, all in one cluster of two machines made of
/// namespaces. Needs root, and the packages that <c>./test</c> installs.
/// </summary>
[Collection(typeof(AloneCollection))]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Services, Need.Databases)]
[Slow]
public sealed partial class DebianClusterTests(ITestOutputHelper output) : IDisposable
{
    private const int Promised = 30;

    private static readonly string[] Agents =
    [
        .. Resource().Matches(File.ReadAllText(Beside.Me("debian-agents.sh"))).Select(each => $"ocf:{each.Groups[1]}"),
    ];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task They_start_are_monitored_fail_over_and_stop()
    {
        await RunAsync("fail-over");
        Assert.Equal(Agents.Order(), File.ReadLines(_folder.At("passed")).Order());
        Assert.InRange(Agents.Distinct().Count(), Promised, int.MaxValue);
    }

    /// <summary>With <c>OCF_FIGURES=1</c> they are measured anew, for the next build.</summary>
    [Fact]
    public async Task Their_times_are_known_to_the_simulator()
    {
        var models = AgentModels.Measured;
        if (Environment.GetEnvironmentVariable("OCF_FIGURES") == "1")
        {
            const string file = "measured-agents.yaml";
            await RunAsync("measure");
            File.Copy(_folder.At(file), Beside.Me($"../../../src/Config/Agents/{file}"), overwrite: true);
            models = AgentModels.Read(File.ReadAllText(_folder.At(file)), file).Value ?? new AgentModels();
        }

        Assert.Equal(Agents.Append("ocf:ocf:postgresql").Order(), models.All.Select(each => each.Key).Order());
    }

    [Fact]
    public void The_page_names_them()
    {
        var page = File.ReadAllText(Beside.Me("../../../docs/reference/tested-agents.md"));
        var chapter = page.Split("\n## ").Single(each => each.StartsWith("Agents that fail over"));
        Assert.All(Agents, agent => Assert.Contains($"`{agent[4..].Replace("heartbeat:", "")}`", chapter));
    }

    private async Task RunAsync(string task)
    {
        using var lab = new OcfProgram(
            "/usr/bin/unshare", new DirectoryInfo("/"), "--net", "--pid", "--mount", "--ipc", "--fork", "--kill-child",
            "--mount-proc", "--propagation", "private", Beside.Me("agents.sh"), OcfProgram.Tested, _folder.Path, task);
        Assert.True(await lab.EndAsync(900) == 0, $"{lab}{ScriptedLab.Logs(_folder.Path)}");
        output.WriteLine(lab.Output);
    }

    [GeneratedRegex(@"^resource \S+ (\S+)", RegexOptions.Multiline)]
    private static partial Regex Resource();
}
