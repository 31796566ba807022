using Microsoft.Extensions.Time.Testing;
using Ocf.Hosting;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class HeuristicsTests : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _time = new();
    private readonly ChildRunner _children;

    public HeuristicsTests() => _children = new ChildRunner { Time = _time };

    public void Dispose() => _children.Dispose();

    [Theory]
    [InlineData("test -d /", ""), InlineData("echo no route >&2; exit 3", "'second' exited with 3: no route")]
    public async Task All_commands_must_pass(string command, string fault) =>
        Assert.Equal(fault, await RunAsync(command));

    [Fact]
    public async Task A_command_fails_at_its_timeout_and_is_killed_with_its_children()
    {
        using var folder = new TemporaryFolder();
        var file = folder.At("pid");
        var run = RunAsync($"trap '' TERM; sleep 600 & echo $! > {file}.new; mv {file}.new {file}; wait");
        await Polling.UntilAsync(() => File.Exists(file), "the command runs");
        _time.Advance(Timeout);
        Assert.EndsWith("timed out after 1 s", await run);
        _time.AutoAdvanceAmount = RunningChild.Grace;
        await Polling.UntilGoneAsync((await File.ReadAllTextAsync(file)).Trim());
    }

    private async Task<string> RunAsync(string command)
    {
        var replied = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var port = new WitnessPort(
            default, ClusterKey.FromSecret(new byte[32], "web"), _children,
            (_, reply) => replied.SetResult(((HeuristicsReply)reply).Fault)) { Time = _time };
        port.Ask(0, new HeuristicsCall(1, [new("first", "true"), new("second", command)], Timeout));
        return await replied.Task.WaitAsync(Polling.Limit);
    }
}
