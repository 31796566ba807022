using Ocf.Client;
using Ocf.Groups;

namespace Ocf.Tests;

/// <summary>A party has the nodes fenced that are late at its barrier.</summary>
[Slow]
public sealed class StragglerTests : ChangingCluster
{
    /// <summary>Both cases share one cluster, because its start takes most of the time.</summary>
    [Fact]
    public async Task The_others_pass_when_a_straggler_is_off_and_not_if_its_fencing_is_refused()
    {
        var text = Text("a b c", "web");
        await StartAsync("a b c", text.Replace("fence_test}", "fence_test, targets: [a, b]}"));
        var agent = Folder.Script("fence/next", $"""
            case $(cat) in
                *action=off*) kill -9 {Nodes["b"].Id} && touch {Folder.At("fenced")} ;;
                *action=status*) [ ! -e {Folder.At("fenced")} ] || exit 2 ;;
            esac
            """);
        File.Move(agent, Folder.At("fence/fence_test"), overwrite: true);

        var options = new BarrierOptions { Nodes = ["a", "c"], OnLoss = PartyLoss.Wait };
        var (onA, onC) = (new Cluster(Socket), new Cluster(Folder.At("c.sock")));
        await using var late = await onC.JoinBarrierAsync("refused", options);
        await using var early = await onA.JoinBarrierAsync(
            "refused", options with { Timeout = TimeSpan.Zero, OnTimeout = BarrierTimeout.Fence });
        var broken = await Assert.ThrowsAsync<BarrierBrokenException>(() => early.EnterAsync());
        Assert.Equal(
            "c is late at the barrier 'refused', and cannot be fenced: no fence device reaches that node",
            broken.Message);
        await Assert.ThrowsAsync<BarrierBrokenException>(() => late.EnterAsync());
        Assert.False(File.Exists(Folder.At("fenced")));

        await using var other = await onC.JoinBarrierAsync("fenced", options with { Nodes = ["a", "b", "c"] });
        var passing = other.EnterAsync();
        var printed = await RunAsync(
            "barrier", "fenced", "a,b,c", "--on-loss", "wait", "--timeout", "3", "--on-timeout", "fence");
        Assert.True(File.Exists(Folder.At("fenced")));
        var pass = await passing;
        Assert.Equal(pass.IsSerial ? "passed\n" : "first\n", printed);
        Assert.Equal(pass.IsSerial ? ["c", "a"] : ["a", "c"], pass.Parties.Select(party => party.Node));
    }
}
