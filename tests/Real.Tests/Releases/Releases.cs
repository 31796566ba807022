using Ocf.Kernel;
using Ocf.Lab;

namespace Ocf.Tests;

/// <summary>The releases whose programs and data must keep working. Each has a folder of recordings here.</summary>
public static class Releases
{
    public const string First = "9af51cc4";

    private static readonly string[] Commits =
    [
        "9af51cc461d5f3479f57e135c4dbd12e8841092d",
        "5b75f6fe403d1acacfd2104de464dc53bbd16c50",
    ];

    public static TheoryData<string> All => [.. Commits.Select(commit => commit[..8])];

    public static string Root => Path.GetFullPath(Beside.Me("../../.."));

    public static string Recording(string release, string file) => Beside.Me($"{release}/{file}");

    /// <summary>Builds the release that rolling upgrades begin with.</summary>
    public static Task<EarlierRelease> BuildEarlierAsync(string project = "Cli") =>
        BuildAsync(EarlierRelease.Of(ProtocolLevel.Newest - 1), project);

    public static Task<EarlierRelease> BuildAsync(string release) =>
        BuildAsync(new EarlierRelease(Commits.Single(commit => commit.StartsWith(release))), "Cli");

    private static async Task<EarlierRelease> BuildAsync(EarlierRelease release, string project)
    {
        Assert.Null(await release.BuildAsync(project));
        return release;
    }
}
