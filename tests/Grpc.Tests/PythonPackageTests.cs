using System.Diagnostics;
using System.Runtime.CompilerServices;
using Ocf.Tests;

namespace Ocf.Grpc.Tests;

/// <summary>The tests in the folder <c>python</c>, which also cover each method of <c>ocf_v1.proto</c>.</summary>
[Slow, Needs(Need.Grpc, Need.Wheel, Need.Mypy)]
public sealed class PythonPackageTests
{
    private static readonly string Python = Environment.GetEnvironmentVariable("OCF_PYTHON") ?? "/usr/bin/python3";

    [Fact]
    public Task The_installed_wheel_is_typed_and_passes_its_tests() => AssertPassesAsync(Python);

    [Fact, ReleaseOnly]
    public Task It_passes_them_through_the_relay_of_a_forked_child() => AssertPassesAsync(Python, isRelayed: true);

    [Theory, ReleaseOnly, Needs(Need.OtherPythons)]
    [InlineData("oldest"), InlineData("newest")]
    public Task It_passes_them_with_other_releases_of_Python_and_grpcio(string release) =>
        AssertPassesAsync($"{TestMachine.OtherPythons}/{release}/bin/python3");

    private static async Task AssertPassesAsync(string python, bool isRelayed = false)
    {
        using var run = Process.Start(new ProcessStartInfo("sh", ["-c", "exec \"$0\" 2>&1", Script()])
        {
            RedirectStandardOutput = true,
            Environment =
            {
                ["OCF_PROGRAMS"] = AppContext.BaseDirectory,
                ["OCF_PYTHON"] = python,
                ["GRPC_ENABLE_FORK_SUPPORT"] = isRelayed ? "1" : null,
            },
        });
        Assert.NotNull(run);
        var output = await run.StandardOutput.ReadToEndAsync();
        await run.WaitForExitAsync();
        Assert.True(run.ExitCode == 0, output);
    }

    private static string Script([CallerFilePath] string source = "") => Path.GetFullPath($"{source}/../python/run");
}
