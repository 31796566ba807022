using System.Diagnostics;
using System.Runtime.CompilerServices;
using Ocf.Tests;

namespace Ocf.Grpc.Tests;

/// <summary>The tests in the folder <c>python</c>, which also cover each method of <c>ocf_v1.proto</c>.</summary>
[Slow, Needs(Need.Grpc, Need.Wheel, Need.Mypy)]
public sealed class PythonPackageTests
{
    [Fact]
    public async Task The_installed_wheel_is_typed_and_passes_its_tests()
    {
        using var run = Process.Start(new ProcessStartInfo("sh", ["-c", "exec \"$0\" 2>&1", Script()])
        {
            RedirectStandardOutput = true,
            Environment = { ["OCF_PROGRAMS"] = AppContext.BaseDirectory },
        });
        Assert.NotNull(run);
        var output = await run.StandardOutput.ReadToEndAsync();
        await run.WaitForExitAsync();
        Assert.True(run.ExitCode == 0, output);
    }

    private static string Script([CallerFilePath] string source = "") => Path.GetFullPath($"{source}/../python/run");
}
