namespace Ocf.Tests;

/// <summary>CF8, CF10: a node that no device can fence is removed on the word of an administrator.</summary>
public sealed class NodeRemovalTests : ChangingCluster
{
    private const int Network = 200;

    [Fact]
    public async Task A_lost_node_is_removed_only_when_it_is_confirmed_off_and_an_added_one_is_fenced_by_its_name()
    {
        await StartAsync("a b c", Text("a b c", "web", Network));
        Folder.Script("fence/fence_test", $"cat >> {Folder.At("asked")}\nexit 1");
        Nodes["c"].Dispose();
        Nodes.Remove("c");
        await UntilMembersAsync("a b");
        await File.WriteAllTextAsync(Folder.At("next"), Text("a b", "web", Network));
        Assert.Contains("nothing was changed", await FailToApplyAsync("--force"));
        await RunAsync("fence", "confirm", "c");
        Assert.EndsWith("change 1 is in force\n", await RunAsync("config", "apply", "--force", Folder.At("next")));

        var next = Text("a b d", "web", Network).Replace("  d: {", "  d: {number: 3, ")
            .Replace("freeze", "freeze, dc-deadtime: 1s");
        await File.WriteAllTextAsync(Folder.At("next"), next);
        Assert.DoesNotContain("start again", await RunAsync("config", "apply", Folder.At("next")));
        await Patience.UntilAsync(
            () => File.ReadAllText(Folder.At("asked")).Contains("=d\n"), "d is to be fenced");
        Assert.Equal((1, 0), (Count("start", "web"), Count("stop", "web")));
    }
}
