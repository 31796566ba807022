using Ocf.Kernel;
using Ocf.Lab;

namespace Ocf.Tests;

/// <summary>The releases whose programs and data must keep working. Each has a folder of recordings here.</summary>
public static class Releases
{
    public const string First = "9af51cc4";

    /// <summary>With the newest protocol level of each. The first release had none.</summary>
    private static readonly (string Commit, int Level)[] Known =
    [
        ("9af51cc461d5f3479f57e135c4dbd12e8841092d", 0),
        ("5b75f6fe403d1acacfd2104de464dc53bbd16c50", 2),
        ("331e2f17ea7b21df9416bce89c298470ec0b11b8", 3),
        ("b3af31dde846110e13dbf9bfd4d5d9089cc21e49", 4),
        ("456242c0604f6cd3e68f61055e7c849a9d27895f", 5),
    ];

    public static TheoryData<string> All => [.. NamesFrom(level: 0)];

    /// <summary>These have the .NET libraries and samples.</summary>
    public static TheoryData<string> FromLevel2 => [.. NamesFrom(level: 2)];

    /// <summary>These have backups, witnesses, a monitor, C libraries and gRPC.</summary>
    public static TheoryData<string> FromLevel3 => [.. NamesFrom(level: 3)];

    /// <summary>These have the Python package, the Ansible role and the PostgreSQL agent.</summary>
    public static TheoryData<string> FromLevel4 => [.. NamesFrom(level: 4)];

    /// <summary>
    /// Those that can be upgraded one node at a time. Each takes a minute to build, so only <c>./test --release</c>
    /// runs more than the last one.
    /// </summary>
    public static TheoryData<string> Upgradable => [.. NamesFrom(Sweep.IsRelease ? 1 : ProtocolLevel.Newest - 1)];

    public static string Last => Known[^1].Commit[..8];

    public static string Root => Path.GetFullPath(Beside.Me("../.."));

    public static string Recording(string release, string file) =>
        Path.Combine(Root, "tests", "Real.Tests", "Releases", release, file);

    public static int LevelOf(string release) => Find(release).Level;

    public static EarlierRelease Of(string release) => new(Find(release).Commit);

    /// <param name="project">A folder of <c>src</c>.</param>
    public static async Task<EarlierRelease> BuildAsync(string release, string project = "Cli")
    {
        var built = Of(release);
        Assert.Null(await built.BuildAsync(project));
        return built;
    }

    public static void AssertKept(string release, string file, SortedSet<string> present)
    {
        var released = File.ReadAllLines(Recording(release, file));
        Assert.NotEmpty(released);
        Assert.True(present.IsSupersetOf(released), $"gone:\n{string.Join('\n', released.Except(present))}");
    }

    private static (string Commit, int Level) Find(string release) =>
        Known.Single(each => each.Commit.StartsWith(release));

    private static IEnumerable<string> NamesFrom(int level) =>
        Known.Where(each => each.Level >= level).Select(each => each.Commit[..8]);
}
