using System.Text.RegularExpressions;
using Ocf.Cli;

namespace Ocf.Tests;

[Slow]
public sealed class JoinTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Only_an_unspent_token_of_this_invitation_gets_the_key()
    {
        using var init = Start($"cluster init web {Node("a")} {Node("b")} {Node("c")} --node a", "a");
        var (b, c) = (await JoinLineAsync(init, "b"), await JoinLineAsync(init, "c"));
        var token = JoinToken.Parse(b.Split(' ')[^1]);
        await ExpectAsync(113, "has not made this token", With(token with { Fingerprint = new byte[32] }), "b");
        await ExpectAsync(113, "wrong or spent", With(token with { Secret = new byte[16] }), "b");
        await ExpectAsync(64, "no join token", b[..^1], "b");
        await ExpectAsync(108, "ocf cluster destroy", b, "a");
        Assert.False(Directory.Exists(_folder.At("b")));
        await ExpectAsync(0, "node b of cluster web", b, "b");
        await ExpectAsync(108, "is in a cluster", b, "b");
        await ExpectAsync(113, "wrong or spent", b, "c");
        await ExpectAsync(0, "node c of cluster web", c, "c");
        Assert.Equal(0, await init.EndAsync(120));
        foreach (var file in (string[])["cluster.key", "cluster.yaml"])
        {
            Assert.Equal(File.ReadAllBytes(_folder.At($"a/{file}")), File.ReadAllBytes(_folder.At($"c/{file}")));
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_folder.At($"c/{file}")));
        }

        string With(JoinToken other) => b.Replace($"{token}", $"{other}");
    }

    [Fact]
    public async Task A_running_cluster_grows_and_is_destroyed()
    {
        await ExpectAsync(0, "ocf node run", $"cluster init web a=localhost:{FreePort.Take()}", "a");
        File.AppendAllText(_folder.At("a/cluster.yaml"), "timing: {token: 10s}\n");
        using var a = Start("node run", "a");
        await Shell.ExpectAsync(0, "true", $"wait quorate(a) --timeout 120 --socket {_folder.At("a/socket")}");
        await ExpectAsync(113, "no device could fence 'b'", $"cluster invite {Node("b")}", "a");
        using var invite = Start($"cluster invite {Node("b")} --force", "a");
        using var join = Start(await JoinLineAsync(invite, "b"), "b");
        await join.UntilLoggedAsync("waiting until b runs");
        using var b = Start("node run --node b", "b");
        Assert.True(await join.EndAsync(180) == 0, $"{join}{invite}{a}{b}");
        Assert.Contains("two-node: true", File.ReadAllText(_folder.At("a/cluster.yaml")));
        Assert.Equal(0, await invite.EndAsync(120));
        await Shell.ExpectAsync(0, "true", $"wait member(b) --timeout 120 --socket {_folder.At("a/socket")}");
        await ExpectAsync(124, "b is a member already", "node add b --node a --timeout 1", "a");

        await ExpectAsync(64, "not confirmed", "cluster destroy --node b", "b");
        await ExpectAsync(64, "not the data directory of a", "cluster destroy --yes --node a", "b");
        foreach (var (name, node) in new[] { ("b", b), ("a", a) })
        {
            await ExpectAsync(0, "destroyed", $"cluster destroy --yes --node {name}", name);
            Assert.Equal(0, await node.EndAsync(120));
            Assert.Empty(Directory.GetFiles(_folder.At(name), "*", SearchOption.AllDirectories));
        }
    }

    [Fact]
    public async Task A_fourth_node_gets_its_vote_by_a_second_change()
    {
        await ExpectAsync(0, "ocf node run", $"cluster init web {Node("a")} --node a", "a");
        File.AppendAllText(_folder.At("a/cluster.yaml"), "timing: {token: 5s}\n");
        var socket = _folder.At("a/socket");
        List<OcfProgram> nodes = [Start("node run --node a", "a")];
        try
        {
            await Shell.ExpectAsync(0, "true", $"wait quorate(a) --timeout 120 --socket {socket}");
            foreach (var (name, revision) in new[] { ("b", 1), ("c", 2), ("d", 4) })
            {
                using var invite = Start($"node add {Node(name)} --force --node a", "a");
                using var join = Start(await JoinLineAsync(invite, name), name);
                await join.UntilLoggedAsync($"waiting until {name} runs");
                nodes.Add(Start($"node run --node {name}", name));
                Assert.True(await join.EndAsync(180) == 0, $"{join}{invite}{string.Join('\n', nodes)}");
                Assert.Equal(0, await invite.EndAsync(120));
                Assert.Contains($"change {revision} is in force", invite.Output);
            }

            Assert.DoesNotContain("votes:", await Shell.OutputAsync($"ocf config show --socket {socket}"));
        }
        finally
        {
            foreach (var node in nodes) node.Dispose();
        }
    }

    private static string Node(string name) => $"{name}=127.0.0.1:{FreePort.Take()}";

    private static async Task<string> JoinLineAsync(OcfProgram inviter, string node)
    {
        var line = new Regex($"on {node}:\n  ocf (.*)\n");
        await Polling.UntilAsync(() => line.IsMatch(inviter.Output) || inviter.HasExited, "the invitation");
        Assert.False(inviter.HasExited, $"{inviter}");
        return line.Match(inviter.Output).Groups[1].Value;
    }

    private Task ExpectAsync(int code, string text, string line, string machine) =>
        Shell.ExpectAsync(code, text, On(line, _folder.At(machine)));

    private OcfProgram Start(string line, string machine) => new(On(line, _folder.At(machine)).Split(' '));

    private static string On(string line, string folder) =>
        $"{line} --config {folder}/cluster.yaml --data {folder}/data --socket {folder}/socket";
}
