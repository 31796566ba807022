using Ocf.Cli;

namespace Ocf.Tests;

public sealed class PcsWordsTests
{
    [Theory]
    [InlineData("resource stop --wait web", "resource stop web")]
    [InlineData("resource enable web --wait=30", "resource enable web --timeout=30")]
    [InlineData("lock run name sleep --wait", "lock run name sleep --wait")]
    [InlineData("resource meta web target-role=Stopped --wait", "resource disable web")]
    [InlineData("resource meta web set target-role Started", "resource enable web")]
    [InlineData("resource meta web priority=1", "resource meta web priority=1")]
    public void Words_of_pcs_and_crm_are_understood(string typed, string meant) =>
        Assert.Equal(meant.Split(' '), PcsSyntaxTranslator.Translate(ProgramRun.Tree(), typed.Split(' ')));
}
