using Ocf.Cli;

namespace Ocf.Tests;

public sealed class PcsWaitTests
{
    [Theory]
    [InlineData("resource stop --wait web", "resource stop web")]
    [InlineData("resource enable web --wait=30", "resource enable web --timeout=30")]
    [InlineData("lock run name sleep --wait", "lock run name sleep --wait")]
    public void Only_commands_that_wait_take_it(string typed, string meant) =>
        Assert.Equal(meant.Split(' '), PcsWait.Translate(ProgramRun.Tree(), typed.Split(' ')));
}
