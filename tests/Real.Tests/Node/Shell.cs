using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>Runs a command line of <c>ocf</c> in this process, which is much faster than starting one.</summary>
internal static class Shell
{
    public static async Task ExpectAsync(int exitCode, string text, string line)
    {
        using var output = new StringWriter();
        var terminal = new Terminal(output, output) { Input = TextReader.Null };
        var code = await CommandLine.RunAsync(line.Split(' '), terminal);
        Assert.True(code == exitCode && $"{output}".Contains(text), $"{line}: exit {code}: {output}");
    }
}
