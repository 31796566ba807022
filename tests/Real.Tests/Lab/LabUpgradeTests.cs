using Ocf.Kernel;
using static Ocf.Tests.LabRuns;

namespace Ocf.Tests;

/// <summary>A rolling upgrade in a lab. Needs what <see cref="LabTests"/> need.</summary>
[Slow(BeginsFirst = true)]
[Needs(Need.Namespaces, Need.NetworkTools, Need.ResourceAgents, Need.Git, Need.History)]
[ReleaseOnly]
public sealed class LabUpgradeTests(ITestOutputHelper output)
{
    [Theory, MemberData(nameof(Releases.Upgradable), MemberType = typeof(Releases))]
    public async Task Nodes_of_an_earlier_release_are_upgraded_one_by_one_while_machines_crash(string release)
    {
        await Releases.BuildAsync(release);
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(
            folder.At("upgrade.yaml"),
            File.ReadAllText(Scenario("upgrade.yaml"))
                .Replace("$old", $"{Releases.LevelOf(release)}").Replace("$new", $"{ProtocolLevel.Newest}"));
        using var run = await OcfProgram.RunAsync(300, "real", "run", folder.At("upgrade.yaml"));
        output.WriteLine(run.Output);
        Assert.Equal(0, await run.EndAsync(0));
        foreach (var node in (string[])["n1", "n2", "n3"])
        {
            var start = $"{node} +starts its cluster process";
            Assert.Matches($"{start}, release [0-9a-f]{{7}}\n(.|\n)*{start}\n", run.Output);
        }

        Assert.Empty(LeftBy(run));
    }
}
