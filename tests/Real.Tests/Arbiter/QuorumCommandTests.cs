using System.Text.Json.Nodes;

namespace Ocf.Tests;

/// <summary><c>ocf quorum</c> on a running pair.</summary>
[Slow]
public sealed class QuorumCommandTests : ChangingCluster
{
    [Fact]
    public async Task Rules_are_added_and_removed_while_the_service_runs()
    {
        var text = Text("a b", "web")
            .Replace("properties: {no-quorum-policy: freeze}", "timing: {token: 10s}");
        await StartAsync("a b", text + "quorum: {two-node: true}\n");
        Assert.Equal("needs-fencing needs-fencing", await LossesAsync());

        var disk = Folder.At("disk");
        await File.WriteAllBytesAsync(disk, new byte[1 << 20]);
        await Shell.ExpectAsync(0, "initialised", $"quorum disk init {disk} --config {Folder.At("a/cluster.yaml")}");
        await QuorumAsync(0, "done", $"disk add {disk}");
        await QuorumAsync(0, "b     1      member  the others keep quorum by the quorum disk", "-o text");
        await QuorumAsync(Cli.ExitCode.Usage, "could each choose another half", "update auto-tie-breaker=true");
        await QuorumAsync(0, "quorum.two-node: false -> true", "disk remove");

        await QuorumAsync(Cli.ExitCode.Unsatisfied, "cannot use the quorum disk", $"disk add {disk}-absent");
        await QuorumAsync(0, "done", "update disk= auto-tie-breaker=true auto-tie-breaker-node=b");
        Assert.Equal("keeps-quorum loses-quorum", await LossesAsync());
        Assert.Equal((1, 0), (Count("start", "web"), Count("stop", "web")));
        Assert.Contains("the voters are a, b; the quorum disk is enrolled", Nodes["a"].Error);
        Assert.Contains("this node cannot use the quorum disk", Nodes["a"].Error);
    }

    private Task QuorumAsync(int exitCode, string text, string words) =>
        Shell.ExpectAsync(exitCode, text, $"quorum {words} --socket {Socket}");

    private async Task<string> LossesAsync()
    {
        var nodes = Assert.IsType<JsonArray>(JsonNode.Parse(await RunAsync("quorum", "-o", "json"))?["nodes"]);
        return string.Join(' ', nodes.Select(node => node?["ifLost"]));
    }
}
