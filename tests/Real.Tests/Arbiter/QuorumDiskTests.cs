using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class QuorumDiskTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string Device => _folder.At("disk");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(0), InlineData(65600), InlineData((17 << 20) - 1), InlineData((32 << 20) - 1)]
    public void Other_data_is_never_overwritten(int at)
    {
        var disk = Create(32 << 20);
        Damage(at);
        Assert.Contains($"other data at byte {at},", FaultOf(() => disk.Initialise(overwrite: true)));
        Assert.Contains("is not initialised", FaultOf(() => Exchange(disk, 0, 1, 7)));
        Assert.Equal((32 << 20) - 1, File.ReadAllBytes(Device).AsSpan().Count((byte)0));
    }

    [Fact]
    public void A_sector_is_written_only_under_the_present_identity()
    {
        var disk = Create(QuorumDiskFile.MinBytes);
        disk.Initialise(overwrite: false);
        var first = Exchange(disk, 0, 0, 1).Identity;
        Exchange(disk, 63, first, 2);
        Assert.Equal([3, 2], ContentOf(Exchange(disk, 1, first, 3)));

        Assert.Contains("--force erases it", FaultOf(() => disk.Initialise(overwrite: false)));
        disk.Initialise(overwrite: true);
        var erased = Exchange(disk, 1, first, 4);
        Assert.NotEqual(first, erased.Identity);
        Assert.Empty(ContentOf(erased));

        Exchange(disk, 1, erased.Identity, 5);
        var erasure = new QuorumDiskCall(1, Device, first, default, TimeSpan.Zero) { Erases = true };
        Assert.Equal([5], ContentOf(disk.Exchange(default, erasure)));
        var taken = disk.Exchange(default, erasure with { Identity = erased.Identity });
        Assert.NotEqual(erased.Identity, taken.Identity);
        Assert.Empty(ContentOf(taken));
    }

    [Fact]
    public void A_disk_that_is_small_or_damaged_or_of_another_cluster_is_refused()
    {
        Assert.Contains("too small", FaultOf(() => Create(4096).Initialise(overwrite: false)));
        var disk = Create(QuorumDiskFile.MinBytes);
        disk.Initialise(overwrite: false);
        Assert.Contains("of cluster web;", FaultOf(() => Exchange(new QuorumDiskFile(Device, "mail"), 0, 0, 1)));
        Exchange(disk, 1, Exchange(disk, 1, 0, 1).Identity, 1);
        Damage(2 * DirectFile.BlockLength + 16);
        Assert.Contains("block 2 is damaged", FaultOf(() => Exchange(disk, 0, 0, 1)));
    }

    private static string FaultOf(Action action) => Assert.Throws<IOException>(action).Message;

    private static byte[] ContentOf(QuorumDiskReply reply) => [.. reply.Sectors.SelectMany(one => one.Bytes.ToArray())];

    private QuorumDiskReply Exchange(QuorumDiskFile disk, byte node, ulong identity, params byte[] content) =>
        disk.Exchange(new NodeId(node), new QuorumDiskCall(1, Device, identity, new Payload(content), Polling.Limit));

    private QuorumDiskFile Create(int length)
    {
        using (var file = File.Create(Device)) file.SetLength(length);
        return new QuorumDiskFile(Device, "web");
    }

    private void Damage(int at)
    {
        using var file = File.OpenHandle(Device, access: FileAccess.Write);
        RandomAccess.Write(file, "x"u8, at);
    }
}
