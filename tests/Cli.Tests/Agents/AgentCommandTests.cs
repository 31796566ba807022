using System.Text.RegularExpressions;
using Ocf.Cli;

namespace Ocf.Tests;

/// <summary><c>ocf agent</c>, with an agent that a test has written.</summary>
public sealed partial class AgentCommandTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("ocf-test-").FullName;

    public AgentCommandTests() => Install("[ $1 != reload ] || exit 1");

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Theory]
    [InlineData("list", "list")]
    [InlineData("list-json", "list", "-o", "json")]
    [InlineData("info", "info", "model")]
    [InlineData("info-full", "info", "ocf:test:model", "--full")]
    [InlineData("info-json", "info", "model", "-o", "json")]
    [InlineData("validate", "validate", "model", "file=FILE")]
    [InlineData("validate-wrong", "validate", "model", "fil=FILE", "level=high", "color=blue")]
    [InlineData("validate-refused", "validate", "model", "file=")]
    [InlineData("no-agent", "info", "modell")]
    [InlineData("no-such-agent", "test", "ocf:tst:model")]
    [InlineData("no-agent-at-all", "test", "upstart:ssh")]
    [InlineData("no-parameter", "test", "model", "file")]
    [InlineData("twice", "test", "model", "file=a", "file=b")]
    [InlineData("test", "test", "model", "file=FILE")]
    public async Task It_speaks_to_people_and_programs(string name, params string[] args)
    {
        var run = await RunAsync(args);
        await Verify(Time().Replace(run.ToString().Replace(_root, "ROOT"), "(TIME)"))
            .UseFileName($"{GetType().Name}.{TestContext.Current.TestMethod?.MethodName}.{name}");
    }

    [Fact]
    public async Task An_agent_whose_software_is_missing_cannot_be_tested()
    {
        Install("[ $1 != monitor ] || exit 5");
        var run = await RunAsync("test", "model", "file=FILE");
        Assert.Equal(ExitCode.Unavailable, run.ExitCode);
        Assert.Contains("monitor: exit code 5", run.Output);
    }

    [Fact]
    public async Task A_test_leaves_a_report_for_build_servers()
    {
        var report = Path.Combine(_root, "junit.xml");
        var run = await RunAsync("test", "model", "file=FILE", "--other", "file=FILE2", "--junit", report);
        Assert.Equal(ExitCode.ClaimFailed, run.ExitCode);
        await Verify(Seconds().Replace(await File.ReadAllTextAsync(report), "time=\"TIME\""));
    }

    private void Install(string mistake) =>
        Executable.Write(Path.Combine(_root, "resource.d", "test", "model"), "#!/bin/sh\n" + ModelAgent.Body(mistake));

    private Task<ProgramRun> RunAsync(params string[] args) => ProgramRun.Of(
        ["agent", .. args.Select(each => each.Replace("FILE", Path.Combine(_root, "state"))), "--agents", _root]);

    [GeneratedRegex(@"\(([0-9]+ min )?[0-9.]+ m?s\)")]
    private static partial Regex Time();

    [GeneratedRegex(@"time=""[0-9.]+""")]
    private static partial Regex Seconds();
}
