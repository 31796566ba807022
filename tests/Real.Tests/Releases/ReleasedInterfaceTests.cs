namespace Ocf.Tests;

/// <summary>Programs and scripts that were written against a release keep working.</summary>
[Slow(BeginsFirst = true)]
public sealed class ReleasedInterfaceTests
{
    private static readonly Lazy<Task<SortedSet<string>>> Keys =
        new(() => ProgramSurface.KeysOfAsync(Releases.Root, OcfProgram.Tested));

    [Theory, MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    public void No_command_flag_or_argument_is_gone(string release) =>
        AssertKept(release, "commands.txt", ProgramSurface.CommandsOf(Releases.Root));

    [Theory, MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    [Needs(Need.ResourceAgents)]
    public async Task No_json_key_is_gone_or_has_another_type(string release) =>
        AssertKept(release, "json-keys.txt", await Keys.Value);

    [Fact]
    [Needs(Need.Git, Need.History)]
    public async Task The_packed_libraries_keep_their_api()
    {
        // These two reference all other packed libraries.
        await Releases.BuildEarlierAsync("Testing");
        var release = (await Releases.BuildEarlierAsync("Client.Hosting")).Folder;
        var packed =
            from folder in Directory.GetDirectories(Path.Combine(release, "src"))
            let project = File.ReadAllText(Directory.GetFiles(folder, "*.csproj").Single())
            where project.Contains("<IsPackable>true") && !project.Contains("<IncludeBuildOutput>false")
            select Path.GetFileName(folder);
        using var check = Compare(release, Releases.Root, string.Join('+', packed));
        Assert.True(await check.EndAsync(300) == 0, check.Output);

        // The check can fail: the release lacks the types that came after it.
        using var reverse = Compare(Releases.Root, release, "Core");
        Assert.Equal(1, await reverse.EndAsync(300));
        Assert.Contains("CP0001", reverse.Output);
    }

    private static OcfProgram Compare(string old, string next, string libraries) => new(
        "dotnet", new DirectoryInfo(Releases.Root), "msbuild", Beside.Me("api-check.proj"), "-nologo",
        "-nodeReuse:false", $"-p:Old={old}", $"-p:New={next}", $"-p:Libraries={libraries}",
        $"-p:Runtime={Path.GetDirectoryName(typeof(object).Assembly.Location)}");

    private static void AssertKept(string release, string file, SortedSet<string> present)
    {
        var released = File.ReadAllLines(Releases.Recording(release, file));
        Assert.NotEmpty(released);
        Assert.True(present.IsSupersetOf(released), $"gone:\n{string.Join('\n', released.Except(present))}");
    }
}
