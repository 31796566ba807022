using System.CommandLine;
using System.Diagnostics;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>The process <c>ocf</c>, with <c>ocf-testbed</c> beside it and without.</summary>
public sealed class HandoverTests : IDisposable
{
    private const string Cluster = "samples/clusters/nfs-pair.yaml";
    private const string Scenario = "scenarios/two-node-split-brain.yaml";

    private readonly DirectoryInfo _alone = Directory.CreateTempSubdirectory("ocf-alone-");

    public void Dispose() => _alone.Delete(recursive: true);

    [Fact]
    public void Both_programs_list_the_same_commands() =>
        AssertSame(CommandLine.BuildTree(new Terminal(TextWriter.Null, TextWriter.Null)), ProgramRun.Tree());

    [Theory]
    [InlineData("--no-color", "sim", "run", "no such file: \u00e4.yaml")]
    [InlineData("sim", "validate", "a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m", "n", "o", "p")]
    [InlineData("group", "bench", "--help")]
    [InlineData("completion", "--of", "ocf sim sh")]
    [InlineData("config", "check", Scenario)]
    [InlineData("simulate", Cluster, "--over-time")]
    public async Task The_testbed_answers_in_the_place_of_ocf(params string[] args) =>
        Assert.Equal(await ProgramRun.Of(args), await RunAsync(AppContext.BaseDirectory, args));

    [Theory]
    [InlineData("sim", "run", Scenario)]
    [InlineData("simulate", Cluster, "--over-time")]
    public async Task A_missing_testbed_is_named_with_the_remedy(params string[] args)
    {
        var run = await RunAsync(InstallAlone(), args);
        Assert.Equal((ExitCode.Unavailable, ""), (run.ExitCode, run.Output));
        Assert.Contains($"{_alone.FullName}/ocf-testbed is not installed", run.Error);
        Assert.Contains("Install the package or the tarball ocf-testbed", run.Error);
    }

    [Theory]
    [InlineData("completion", "--of", "ocf reh")]
    [InlineData("config", "check", Cluster)]
    [InlineData("simulate", Scenario)]
    public async Task Administration_needs_no_testbed(params string[] args) =>
        Assert.Equal(await ProgramRun.Of(args), await RunAsync(InstallAlone(), args));

    [Fact]
    public async Task The_monitor_gets_its_own_options()
    {
        var run = await RunAsync(AppContext.BaseDirectory, ["monitor", "--no-color", "--insecure", "--listen", "a=b"]);
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.EndsWith("not 'a=b'\n", run.Error);
    }

    [Fact]
    public async Task A_missing_monitor_is_named_with_the_remedy()
    {
        var run = await RunAsync(InstallAlone(), ["monitor"]);
        Assert.Equal(ExitCode.Unavailable, run.ExitCode);
        Assert.Matches("/ocf-monitor.*part of the package", run.Error);
    }

    private static void AssertSame(Command listed, Command whole)
    {
        Assert.Equal((whole.Name, whole.Description), (listed.Name, listed.Description));
        if (listed is TestbedCommand) return;
        Assert.Equal(whole.Subcommands.Count, listed.Subcommands.Count);
        foreach (var (one, other) in listed.Subcommands.Zip(whole.Subcommands)) AssertSame(one, other);
    }

    private string InstallAlone()
    {
        var output = Path.GetRelativePath($"{ProgramRun.Root}/tests/Cli.Tests", AppContext.BaseDirectory);
        foreach (var file in new DirectoryInfo($"{ProgramRun.Root}/src/Cli/{output}").GetFiles())
            file.CopyTo(Path.Combine(_alone.FullName, file.Name));
        return _alone.FullName;
    }

    private static async Task<ProgramRun> RunAsync(string folder, string[] args)
    {
        using var process = Process.Start(new ProcessStartInfo(Path.Combine(folder, "ocf"), args)
        {
            WorkingDirectory = ProgramRun.Root,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        }) ?? throw new InvalidOperationException("ocf does not start");
        var (output, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        return new ProgramRun(process.ExitCode, await output, await error);
    }
}
