using System.CommandLine;
using System.Text;
using Ocf.Cli;

namespace Ocf.Tests;

public sealed class CommandLineTests
{
    [Fact]
    public async Task A_socket_path_beyond_the_kernels_limit_is_refused_with_that_limit()
    {
        var run = await ProgramRun.Of(["status", "--socket", "/" + new string('ä', 54)]);
        Assert.Equal(ExitCode.Unsatisfied, run.ExitCode);
        Assert.Contains("1 to 107 bytes", run.Error);
    }

    [Fact]
    public async Task Every_command_explains_itself()
    {
        var text = new StringBuilder();
        foreach (var path in Paths(ProgramRun.Tree(), []))
        {
            var help = await ProgramRun.Of([.. path, "--help"]);
            Assert.Equal(ExitCode.Success, help.ExitCode);
            Assert.Equal("", help.Error);
            text.AppendLine($"$ {string.Join(' ', ["ocf", .. path, "--help"])}").AppendLine(help.Output.TrimEnd());
            text.AppendLine();
        }

        await Verify(text.ToString());
    }

    [Theory]
    [InlineData("no-command")]
    [InlineData("unknown-command", "foretell")]
    [InlineData("unknown-command-before-known-one", "pcs", "status")]
    [InlineData("file-without-its-option", "node", "run", "cluster.yaml")]
    [InlineData("misspelt-command", "sim", "valdate")]
    [InlineData("word-of-pcs-for-delete", "resource", "remove", "web")]
    [InlineData("word-of-pcs-for-status", "resource", "status")]
    [InlineData("word-of-pcs-for-init", "cluster", "setup", "web")]
    [InlineData("no-file", "sim", "run")]
    [InlineData("misspelt-option", "sim", "run", "x.yaml", "--seeed", "4")]
    [InlineData("not-a-seed", "sim", "run", "x.yaml", "--seed", "-4")]
    [InlineData("seeds-backwards", "sim", "run", "x.yaml", "--seeds", "9..1")]
    [InlineData("seed-and-seeds", "sim", "run", "x.yaml", "--seed", "1", "--seeds", "1..2")]
    [InlineData("unknown-format", "sim", "run", "x.yaml", "-o", "yaml")]
    [InlineData("no-jobs", "sim", "run", "x.yaml", "--jobs", "0")]
    [InlineData("endless-timeout", "resource", "enable", "web", "--timeout", "2147483647")]
    [InlineData("negative-timeout", "node", "run", "--config", "cluster.yaml", "--stop-timeout", "-4")]
    [InlineData("empty-option", "node", "run", "--config", "cluster.yaml", "--data", "")]
    [InlineData("empty-argument", "node", "standby", "")]
    [InlineData("empty-value", "status", "--socket=")]
    [InlineData("dry-run-before-a-command", "fence", "--dry-run", "confirm", "n2")]
    [InlineData("node-before-a-command", "fence", "n1", "confirm", "n2")]
    [InlineData("missing-file", "sim", "run", "nowhere/x.yaml")]
    [InlineData("folder-without-scenarios", "sim", "validate", "src/Core/Kernel")]
    public async Task Wrong_arguments_end_with_64_and_say_what_would_be_right(string name, params string[] args)
    {
        var run = await ProgramRun.Of(args);
        Assert.Equal(ExitCode.Usage, run.ExitCode);
        Assert.Equal("", run.Output);
        Assert.DoesNotContain("   at ", run.Error);
        await Verify(run.ToString())
            .UseFileName($"{GetType().Name}.{TestContext.Current.TestMethod?.MethodName}.{name}");
    }

    [Fact]
    public async Task The_version_is_one_line_with_the_commit()
    {
        var run = await ProgramRun.Of("--version");
        Assert.Equal(ExitCode.Success, run.ExitCode);
        var commit = Path.Exists(Path.Combine(ProgramRun.Root, ".git")) ? "[0-9a-f]{40}" : @"\w+";
        Assert.Matches($@"^ocf \d+\.\d+\.\d+ \(commit {commit}\)\n$", run.Output);
    }

    private static IEnumerable<string[]> Paths(Command command, string[] path)
    {
        yield return path;
        foreach (var inner in command.Subcommands)
            foreach (var found in Paths(inner, [.. path, inner.Name]))
                yield return found;
    }
}
