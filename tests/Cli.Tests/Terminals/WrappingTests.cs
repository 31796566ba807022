using Ocf.Cli;

namespace Ocf.Tests;

/// <summary>A terminal gets prose wrapped at words. Pipes, commands to copy and data stay whole.</summary>
public sealed class WrappingTests
{
    [Theory]
    [InlineData("one two three four five six seven", "one two three four five six\n  seven")]
    [InlineData("  * one two three four five six seven", "  * one two three four five\n    six seven")]
    [InlineData("1. one two three four five six seven", "1. one two three four five six\n   seven")]
    [InlineData("  name  one two three four five six", "  name  one two three four\n        five six")]
    [InlineData("fix it, then run 'ocf resource cleanup web'.", "fix it, then run\n  'ocf resource cleanup web'.")]
    [InlineData("if it is off: ocf fence confirm alice", "if it is off:\n  ocf fence confirm alice")]
    [InlineData("\e[31mone two three four five six se\e[0m", "\e[31mone two three four five six se\e[0m")]
    public void A_line_is_broken_at_words_with_a_hanging_indent(string line, string expected) =>
        Assert.Equal(expected, string.Join('\n', LineWrapping.Wrap(line, 30)));

    [Theory]
    [InlineData("  * vip\t(ocf:heartbeat:IPaddr2):\t Started bob")]
    [InlineData("    pcs resource update web op stop timeout=120s")]
    [InlineData("     4 | nodes: {alice: {address: 10.0.0.1}}")]
    [InlineData("a wide table with a last column  that is far right")]
    public void Some_lines_keep_their_form(string line) => Assert.Equal([line], LineWrapping.Wrap(line, 30));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_a_terminal_gets_wrapped_lines(bool isLive)
    {
        var (output, _) = await RunAsync(isLive, "--help");
        Assert.Equal(isLive, output.Split('\n').All(line => line.Length <= 40));
        var (_, error) = await RunAsync(isLive, "resource", "a-command-that-does-not-exist");
        Assert.Equal(isLive, error.Split('\n').All(line => line.Length <= 40));
    }

    [Theory]
    [InlineData("completion")]
    [InlineData("import", "samples/pacemaker/drbd-pair.xml")]
    [InlineData("doctor", "samples/pacemaker/drbd-pair.xml", "-o", "json")]
    public async Task Data_is_the_same_on_a_terminal(params string[] words)
    {
        string[] args = [.. words.Select(word => word.Contains('/') ? Path.Combine(ProgramRun.Root, word) : word)];
        var piped = await RunAsync(false, args);
        Assert.NotEmpty(piped.Output);
        Assert.Equal(piped.Output, (await RunAsync(true, args)).Output);
    }

    private static async Task<(string Output, string Error)> RunAsync(bool isLive, params string[] args)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        await CommandLine.RunAsync(
            args, new Terminal(
                output, error) { IsOutputInteractive = isLive, IsErrorInteractive = isLive, Columns = () => 40 });
        return (output.ToString(), error.ToString());
    }
}
