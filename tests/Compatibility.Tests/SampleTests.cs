using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>The samples of each release, and the commands that its manual runs on them.</summary>
[Slow, ReleaseOnly, Needs(Need.Git, Need.History, Need.Namespaces, Need.NetworkTools)]
public sealed partial class SampleTests
{
    /// <summary>These show a mistake, and say so by their exit code.</summary>
    private static readonly string[] Failing =
    [
        "rehearse samples/clusters/nfs-pair.yaml",
        "rehearse samples/pacemaker/drbd-pair.xml samples/pacemaker/drbd-pair.conf",
    ];

    /// <summary>The packages stay out of the user's cache, where they would pass for those of a release.</summary>
    [Theory, MemberData(nameof(Releases.FromLevel2), MemberType = typeof(Releases))]
    public void Each_project_passes_its_tests_with_the_new_packages(string release)
    {
        var tree = ReleasedTree.Of(release);
        Assert.NotEmpty(tree.Files("samples", "*.csproj"));
        foreach (var project in tree.Files("samples", "*.csproj"))
            Assert.Matches(@"Total: [1-9]\d*, Errors: 0, Failed: 0", tree.Run($"""
                mkdir -p artifacts/packages
                cp "$OCF_PACKAGES"/*.nupkg artifacts/packages
                sed -i '/Include="Ocf\./ s/Version="[^"]*"/Version="{typeof(Releases).Assembly.GetName().Version}"/' \
                    {project}
                build {project} -p:RestorePackagesPath="$PWD/artifacts/cache" -o {project}.out
                {project}.out/{Path.GetFileNameWithoutExtension(project)} -noColor
                """));
    }

    [Theory, MemberData(nameof(Releases.FromLevel2), MemberType = typeof(Releases))]
    public void Each_cluster_file_loads_and_starts_resources(string release)
    {
        var tree = ReleasedTree.Of(release);
        var files = tree.Files("samples/clusters", "*.yaml");
        Assert.NotEmpty(files);
        Assert.All(files, file => Assert.Contains("Started", tree.Run($"isolated \"$OCF\" simulate {file}")));
    }

    /// <summary>The tutorial plants a bug in the source, so its commands need the release's own program.</summary>
    [Theory, MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    [Needs(Need.ResourceAgents)]
    public void The_commands_of_the_manual_end_as_they_did(string release)
    {
        var tree = ReleasedTree.Of(release);
        var commands = tree.Files("docs", "*.md").Append("README.md")
            .Where(page => !page.EndsWith("/tutorial.md", StringComparison.OrdinalIgnoreCase))
            .SelectMany(page => DocumentedPage.CommandsOf($"{tree.Folder}/{page}"))
            .Where(command => OfflineCommand().IsMatch(command)).Select(command => command["./ocf ".Length..])
            .Distinct().ToList();
        Assert.NotEmpty(commands);
        Assert.All(commands, command =>
        {
            var seeds = command.StartsWith("rehearse ") && !command.Contains("--seeds") ? "--seeds 1..2" : "";
            tree.Run($"isolated \"$OCF\" {command} {seeds}", exitCode: Failing.Contains(command) ? 1 : 0);
        });
    }

    /// <summary><see cref="ClientTests"/> runs the commands that need a cluster.</summary>
    [GeneratedRegex(@"^\./ocf (?!real ).* (samples|scenarios)/")]
    private static partial Regex OfflineCommand();
}
