using Ocf.Hosting;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Agents that a node has to survive, and what it makes of each.</summary>
[Slow]
public sealed class BadAgentTests : IDisposable
{
    /// <summary>
    /// Lives as long as the folder of the test, so a runner that waited for it would time out.
    /// </summary>
    private const string Daemon = "sh -c 'while [ -e $OCF_ROOT ]; do sleep 1; done'";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private readonly TemporaryFolder _folder = new();
    private readonly AgentBench _bench;

    public BadAgentTests() => _bench = new AgentBench(_folder.Path);

    public void Dispose()
    {
        _bench.Dispose();
        _folder.Dispose();
    }

    /// <summary>All at once, as on a node: no one of them may hold up the others.</summary>
    [Fact]
    public async Task Each_of_them_has_the_right_outcome()
    {
        BadAgent[] agents =
        [
            new("hangs", "sleep 600", AgentOutcome.TimedOut),
            new("ignores-sigterm", "trap '' TERM; sleep 600", AgentOutcome.TimedOut),
            new("stops-itself", "kill -STOP $$", AgentOutcome.TimedOut),
            new("hangs-with-closed-output", "exec > /dev/null 2>&1; sleep 600", AgentOutcome.TimedOut),
            new("ends-by-a-signal", "kill -SEGV $$", AgentOutcome.Broken),
            new("leaves-its-output-open", $"{Daemon} & exit 0", AgentOutcome.Exited, 0),
            new("leaves-a-daemon-in-another-session", $"setsid {Daemon} & exit 0", AgentOutcome.Exited, 0),
            new("prints-a-gigabyte", "head -c 1000000000 /dev/zero; exit 1", AgentOutcome.Exited, 1),
            new("complains-for-100-mb", "head -c 100000000 /dev/zero >&2; exit 1", AgentOutcome.Exited, 1),
            new("hangs-with-100-children", "for i in $(seq 100); do sleep 600 & done; wait", AgentOutcome.TimedOut),
            new("kills-its-process-group", "kill -KILL 0", AgentOutcome.Broken),
            new("removes-itself", "rm $0", AgentOutcome.Exited, 0),
            new("gives-no-text-as-its-reason", @"printf 'ocf-exit-reason:\377\0' >&2; exit 6", AgentOutcome.Exited, 6),
            new("reads-its-input", "cat; exit 0", AgentOutcome.Exited, 0),
            new("exits-with-102", "exit 102", AgentOutcome.Exited, 102),
            new("exits-with-255", "exit 255", AgentOutcome.Exited, 255),
            new("has-a-syntax-error", "if then", AgentOutcome.Exited, 2),
            new("has-an-endless-reason",
                "{ printf ocf-exit-reason:; head -c 50000 /dev/zero | tr '\\0' x; } >&2; exit 1",
                AgentOutcome.Exited, 1),
            new("has-no-interpreter", "", AgentOutcome.CouldNotRun)
            {
                Make = path => File.WriteAllText(path, "#!/nowhere/sh\n"),
            },
            new("is-not-executable", "", AgentOutcome.CouldNotRun)
            {
                Make = path => File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite),
            },
            new("is-empty", "", AgentOutcome.CouldNotRun) { Make = path => File.WriteAllText(path, "") },
            new("is-a-folder", "", AgentOutcome.Exited, 5)
            {
                Make = path => ReplaceBy(path, Directory.CreateDirectory),
            },
            new("is-missing", "", AgentOutcome.Exited, 5) { Make = File.Delete },
            new("is-a-dangling-link", "", AgentOutcome.CouldNotRun)
            {
                Make = path => ReplaceBy(path, link => File.CreateSymbolicLink(link, "/nowhere/agent")),
            },
        ];
        foreach (var agent in agents)
        {
            var path = _folder.Script($"resource.d/test/{agent.Name}", agent.Body);
            agent.Make?.Invoke(path);
        }

        var runs = await Task.WhenAll(agents.Select(agent => _bench.RunAsync(new AgentInvocation(
            new AgentName("test", agent.Name), "r", "start", TimeSpan.FromSeconds(agent.Seconds)))));
        Assert.Equal(
            agents.Select(agent => (agent.Name, agent.Outcome, agent.ExitCode)),
            agents.Zip(runs, (agent, run) => (agent.Name, run.Outcome, run.ExitCode)));
        Assert.All(runs, run => Assert.InRange(run.Reason.Length, 0, 400));
    }

    [Theory]
    [InlineData("is-huge", "head -c 10000000 /dev/zero | tr '\\0' x", "its meta-data is longer than 1 MiB")]
    [InlineData("is-silent", "exit 0", "it prints nothing")]
    [InlineData("is-no-xml", "echo usage: start, stop", "it prints no XML")]
    [InlineData("is-cut", "echo '<resource-agent><version>'", "it prints no XML")]
    [InlineData("is-refused", "exit 3", "meta-data: exit code 3")]
    [InlineData("hangs", "sleep 600", "meta-data: out of time, killed")]
    [InlineData("is-of-a-fence-agent", "echo '<fence-agent/>'", "it begins with <fence-agent>")]
    [InlineData("is-a-bomb", "echo '<!DOCTYPE r [<!ENTITY a \"&b;&b;\">]><r>&a;</r>'", "it prints no XML")]
    public async Task Meta_data_that_cannot_be_read_is_explained(string name, string body, string fault)
    {
        _folder.Script($"resource.d/test/{name}", body);
        var agent = await _bench.DescribeAsync(new AgentName("test", name), name == "hangs" ? Timeout : null);
        Assert.Null(agent.Description);
        Assert.StartsWith(fault, Assert.Single(agent.Faults));
    }

    [Fact]
    public async Task The_test_of_an_agent_that_hangs_ends()
    {
        _folder.Script("resource.d/test/hangs", "sleep 600");
        var agent = await _bench.DescribeAsync(new AgentName("test", "hangs"), Timeout);
        var rules = await ContractTest.RunAsync(
            _bench, agent, new TestedResource([]) { Timeout = Timeout }, _ => { }, default);
        Assert.Equal("monitor: out of time, killed, expected 7", rules[^1].Detail);
    }

    [Fact]
    public async Task An_agent_inherits_no_file_and_no_secret()
    {
        Environment.SetEnvironmentVariable("DOTNET_TEST_SECRET", "1");
        _folder.Script("resource.d/test/looks", "ls -l /proc/$$/fd; env; exit 0");
        var run = await _bench.RunAsync(
            new AgentInvocation(new AgentName("test", "looks"), "r", "start", Polling.Limit));
        var lines = run.Output.Split('\n');
        var files = lines.Where(line => line.Contains(" -> ") && !line.Contains("pipe:")).ToArray();
        Assert.All(files, file => Assert.EndsWith("/looks", file));
        // The place of the runtime is passed on purpose, for agents in .NET.
        Assert.DoesNotContain(lines, line => line.StartsWith("DOTNET") && !line.StartsWith("DOTNET_ROOT="));
    }

    private static void ReplaceBy(string path, Func<string, object> make)
    {
        File.Delete(path);
        make(path);
    }

    private sealed record BadAgent(string Name, string Body, AgentOutcome Outcome, int ExitCode = 0)
    {
        /// <summary>A busy machine must not turn another outcome into a timeout.</summary>
        public int Seconds => Outcome == AgentOutcome.TimedOut ? 1 : 120;

        /// <summary>Spoils the file of the agent.</summary>
        public Action<string>? Make { get; init; }
    }
}
