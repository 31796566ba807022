namespace Ocf.Tests;

/// <summary>A second implementation, written from the manual's page on encryption, talks to a real node.</summary>
[Needs(Need.Namespaces, Need.NetworkTools, Need.Cryptography)]
public sealed class DocumentedPeerTests
{
    [Fact]
    public async Task A_peer_that_follows_the_manual_exchanges_heartbeats_with_a_node()
    {
        using var folder = new TemporaryFolder();
        using var peer = new OcfProgram(
            "unshare", new DirectoryInfo(folder.Path), "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
            "/usr/bin/python3", Beside.Me("documented-peer.py"), OcfProgram.Tested,
            Beside.Me("../../../docs/reference/encryption.md"));
        Assert.True(await peer.EndAsync(180) == 0 && peer.Output.Contains("kind 4: the node hears"), $"{peer}");
    }
}
