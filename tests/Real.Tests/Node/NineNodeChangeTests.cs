using Ocf.Client;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>Live changes in a large lab. Five changes of nine nodes take minutes.</summary>
[Needs(Need.Namespaces, Need.NetworkTools)]
public sealed class NineNodeChangeTests : ChangingCluster
{
    private const string Nine = "a b c d e f g h i";

    private static readonly (string Id, char Node)[] Resources =
        [.. Enumerable.Range(0, 20).Select(i => (i == 0 ? "web" : $"r{i}", (char)('a' + i % 9)))];

    private int _changes;

    [Fact, ReleaseOnly]
    public async Task Nodes_votes_and_the_key_change_and_no_resource_or_client_notices()
    {
        Lab = new NodeNamespaces();
        await StartAsync(Nine, TextOf(Nine));
        await UntilAllRunAsync();
        // A resource may have begun elsewhere while its node was not there yet.
        var before = Counts();
        var logged = Nine.Split(' ').ToDictionary(node => node, node => Nodes[node].Error.Length);
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(10));
        var (a, i, stop) = (new Cluster(Folder.At("a.sock")), new Cluster(Folder.At("i.sock")), limit.Token);
        await using var held = await i.Locks.AcquireAsync("database", cancellation: stop);
        await using var heard = await i.JoinAsync("counting", cancellation: stop);
        await heard.ReadAsync(stop).FirstAsync(stop);
        await using var said = await a.JoinAsync("counting", cancellation: stop);

        var changes = ChangeAsync();
        await CountAsync(said, heard, changes, stop);
        await changes;

        Assert.False(held.Lost.IsCancellationRequested);
        Assert.Equal(before, Counts());
        Assert.All(logged, log => Assert.DoesNotContain("has no quorum", Nodes[log.Key].Error[log.Value..]));
        Assert.False(File.Exists(Folder.At("fenced")));
    }

    private async Task ChangeAsync()
    {
        await StartNodeAsync("j", TextOf($"{Nine} j"));
        await ApplyAsync(TextOf($"{Nine} j"), $"{Nine} j");

        await LeaveAsync("j");
        await ApplyAsync(TextOf(Nine), Nine);

        var text = TextOf(Nine).Replace("  b: {", "  b: {votes: 2, ");
        await ApplyAsync(text, Nine);

        ClusterKey.Create(Folder.At("key2"));
        text = text.Replace("../key\n", "../key2\n");
        await ApplyAsync(text + "former-key-file: ../key\n", Nine);
        await ApplyAsync(text, Nine);
    }

    /// <summary>All nine have resources, and the default policy stops these where quorum is lost.</summary>
    private string TextOf(string nodes) => Resources.Aggregate(
        NodeNamespaces.Readdress(Text(nodes, string.Join(' ', Resources.Select(resource => resource.Id))))
            .Replace("properties: {no-quorum-policy: freeze}\n", ""),
        (text, resource) => text.Replace(
            $"{{a: 100}}, params: {{state: {resource.Id}}}",
            $"{{{resource.Node}: 100}}, params: {{state: {resource.Id}}}"));

    private (int Starts, int Stops)[] Counts() =>
        [.. Resources.Select(resource => (Count("start", resource.Id), Count("stop", resource.Id)))];

    private async Task ApplyAsync(string text, string members)
    {
        await File.WriteAllTextAsync(Folder.At("next"), text);
        Assert.EndsWith($"change {++_changes} is in force\n", await RunAsync("config", "apply", Folder.At("next")));
        await UntilMembersAsync(members);
        await UntilAllRunAsync();
    }

    private Task UntilAllRunAsync() => UntilStatusSaysAsync(string.Concat(
        Resources.Select(resource => $"  * {resource.Id}\t(ocf:test:still):\t Started {resource.Node}\n")));
}
