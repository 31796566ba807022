using System.Diagnostics;

namespace Ocf.Tests;

/// <summary>The program asks a real node whether a condition holds, and waits until it does.</summary>
public sealed class WaitTests : IDisposable
{
    private readonly LocalNode _local = new LocalNode().Start();

    public void Dispose() => _local.Dispose();

    [Fact]
    public async Task A_script_can_wait_for_the_cluster()
    {
        Assert.Equal((0, "true: quorate(only) is true"), await RunAsync("wait", "quorate(only)"));
        Assert.Equal((0, "true: members is [only]"), await RunAsync("query", "members == [only]"));
        Assert.Equal((1, "false: standby(only) is false"), await RunAsync("query", "standby(only)"));
        Assert.Equal((124, ""), await RunAsync("wait", "standby(only)", "--timeout", "1"));
    }

    private async Task<(int Code, string Said)> RunAsync(string verb, params string[] arguments)
    {
        var start = new ProcessStartInfo(
            OcfProgram.Tested, [verb, .. arguments, "--socket", _local.Socket])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var program = Process.Start(start);
        Assert.NotNull(program);
        var said = await program.StandardOutput.ReadToEndAsync().WaitAsync(TimeSpan.FromSeconds(60));
        await program.WaitForExitAsync();
        return (program.ExitCode, said.Trim());
    }
}
