using System.Text.RegularExpressions;

namespace Ocf.Tests;

/// <summary>Programs and scripts that were written against a release keep working.</summary>
[Slow(BeginsFirst = true)]
public sealed partial class ReleasedInterfaceTests
{
    private static readonly Lazy<Task<SortedSet<string>>> Keys =
        new(() => ProgramSurface.KeysOfAsync(Releases.Root, OcfProgram.Tested));

    [Theory, MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    public void No_command_flag_or_argument_is_gone(string release) =>
        Releases.AssertKept(release, "commands.txt", ProgramSurface.CommandsOf(Releases.Root));

    [Theory, MemberData(nameof(Releases.All), MemberType = typeof(Releases))]
    [Needs(Need.ResourceAgents)]
    public async Task No_json_key_is_gone_or_has_another_type(string release) =>
        Releases.AssertKept(release, "json-keys.txt", await Keys.Value);

    [Theory, MemberData(nameof(Releases.FromLevel4), MemberType = typeof(Releases))]
    [Needs(Need.Grpc)]
    public async Task No_python_name_parameter_or_default_is_gone(string release) =>
        Releases.AssertKept(release, "python-api.txt", await ProgramSurface.PythonApiOfAsync(Releases.Root));

    [Theory, MemberData(nameof(Releases.FromLevel4), MemberType = typeof(Releases))]
    public void No_variable_of_the_ansible_role_is_gone_or_has_another_default(string release) =>
        Releases.AssertKept(release, "ansible-variables.txt", ProgramSurface.RoleVariablesOf(Releases.Root));

    /// <summary>By the source. <c>PackageTests</c> reads the built libraries, with their symbol versions.</summary>
    [Theory, MemberData(nameof(Releases.FromLevel3), MemberType = typeof(Releases))]
    public void No_c_function_is_gone(string release)
    {
        var exported = Directory.EnumerateFiles($"{Releases.Root}/src/Native", "*.cs", SearchOption.AllDirectories)
            .SelectMany(file => Export().Matches(File.ReadAllText(file))).Select(match => match.Groups[1].Value);
        var released = File.ReadAllLines(Releases.Recording(release, "c-symbols.txt"));
        Assert.NotEmpty(released);
        Assert.Empty(released.Select(line => line.Split(' ', '@')[1]).Except(exported));
    }

    [Fact]
    [Needs(Need.Git, Need.History)]
    public async Task The_packed_libraries_keep_their_api()
    {
        // These three reference all other packed libraries. The last release has passed this test for those before.
        await Releases.BuildAsync(Releases.Last, "Testing");
        await Releases.BuildAsync(Releases.Last, "Client.DistributedLock");
        var release = (await Releases.BuildAsync(Releases.Last, "Client.Hosting")).Folder;
        var packed =
            from folder in Directory.GetDirectories(Path.Combine(release, "src"))
            from project in Directory.GetFiles(folder, "*.csproj").Select(File.ReadAllText)
            where project.Contains("<IsPackable>true") && !project.Contains("<IncludeBuildOutput>false")
                && !project.Contains("<PackAsTool>")
            select Path.GetFileName(folder);
        using var check = Compare(release, Releases.Root, string.Join('+', packed));
        Assert.True(await check.EndAsync(300) == 0, check.Output);

        // The check can fail: another library in the place of Core lacks its types.
        using var other = new TemporaryFolder();
        const string Built = "bin/Release/net11.0";
        Directory.CreateDirectory(other.At($"src/Core/{Built}"));
        File.Copy($"{release}/src/Plugins/{Built}/Ocf.Plugins.dll", other.At($"src/Core/{Built}/Ocf.Core.dll"));
        using var wrong = Compare(release, other.Path, "Core");
        Assert.Equal(1, await wrong.EndAsync(300));
        Assert.Contains("CP0001", wrong.Output);
    }

    private static OcfProgram Compare(string old, string next, string libraries) => new(
        "dotnet", new DirectoryInfo(Releases.Root), "msbuild", Beside.Me("api-check.proj"), "-nologo",
        "-nodeReuse:false", $"-p:Old={old}", $"-p:New={next}", $"-p:Libraries={libraries}",
        $"-p:Runtime={Path.GetDirectoryName(typeof(object).Assembly.Location)}");

    [GeneratedRegex("UnmanagedCallersOnly\\(EntryPoint = \"(\\w+)\"")]
    private static partial Regex Export();
}
