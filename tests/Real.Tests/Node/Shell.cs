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

    /// <summary>The standard output of a line that begins with <c>ocf</c>, and must succeed.</summary>
    public static async Task<string> OutputAsync(string line)
    {
        using StringWriter output = new(), error = new();
        var code = await CommandLine.RunAsync(line.Split(' ')[1..], new(output, error) { Input = TextReader.Null });
        Assert.True(code == 0, $"{line}: exit {code}: {output}{error}");
        return $"{output}".TrimEnd();
    }
}
