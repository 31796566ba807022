using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class KeyFolderTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Only_its_recipient_stores_a_key_and_replaces_no_other()
    {
        var (keys, other, secret) = (Open(), Open(), Guid.NewGuid().ToString("N"));
        var inspect = new KeyStep(KeyAction.Inspect, 0);
        other.Run(inspect, []);
        var envelope = KeyEnvelope.Seal(
            System.Text.Encoding.ASCII.GetBytes(secret), keys.Run(inspect, []).PublicKey.Bytes.Span);
        var store = new KeyStep(KeyAction.Store, 0, "new.key", new Payload(envelope));
        Assert.NotEqual("", other.Run(store, []).Error);
        Assert.Equal(("", ""), (keys.Run(store, []).Error, keys.Run(store, []).Error));
        Assert.Equal(secret, File.ReadAllText(_folder.At("new.key")));
        _ = ClusterKey.Load(_folder.At("new.key"), "web");
        File.WriteAllText(_folder.At("new.key"), "another");
        Assert.Contains("holds another key", keys.Run(store, []).Error);
    }

    [Fact]
    public void Only_keys_that_no_revision_can_need_are_deleted()
    {
        string[] kept = ["other.1.0000000a.key", "web.1.0000000b.key", "web.3.0000000c.key", "web.mine.key"];
        foreach (var name in kept.Concat(["old.key", "web.1.0000000d.key"])) File.WriteAllText(_folder.At(name), name);
        foreach (var name in new[] { "old.key", "old.key", $"./{kept[1]}" })
            Assert.Equal("", Open().Run(new KeyStep(KeyAction.Delete, 3, name), [kept[1]]).Error);
        Assert.Equal(kept, Directory.GetFiles(_folder.At(".")).Select(Path.GetFileName).Order());
    }

    private KeyFolder Open() => new(_folder.At("cluster.yaml"), "web");
}
