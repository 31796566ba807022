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

    [Fact]
    public void A_refused_rotation_loses_its_own_keys_and_stores_none_later()
    {
        var keys = Open();
        File.WriteAllText(_folder.At("old.key"), "old");
        var receiver = keys.Run(new KeyStep(KeyAction.Inspect, 0), []).PublicKey;
        var refused = CreateStoreStep(rotation: 7);
        var next = CreateStoreStep(rotation: 8);
        var deletion = new KeyStep(KeyAction.Delete, 3, RefusedRotation: 7);
        foreach (var step in new[] { refused, next, deletion, next })
            Assert.Equal("", keys.Run(step, ["old.key"]).Error);
        Assert.Contains("given up", keys.Run(refused, []).Error);
        Assert.Equal(["old.key", next.File], Directory.GetFiles(_folder.At(".")).Select(Path.GetFileName).Order());

        KeyStep CreateStoreStep(ulong rotation)
        {
            var made = keys.GenerateKey(new MakeKey(1, "old.key", 3, rotation, [receiver]));
            return new KeyStep(KeyAction.Store, 3, made.File, made.Envelopes[0]);
        }
    }

    private KeyFolder Open() => new(_folder.At("cluster.yaml"), "web");
}
