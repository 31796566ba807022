using Ocf.Hosting;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>
/// Alone, because a program that another test starts holds every open file until its exec. The blocks of the journals
/// that these tests replace within milliseconds would not be free.
/// </summary>
[Collection(typeof(AloneCollection))]
[Needs(Need.Namespaces)]
public sealed class StoreReserveTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly SmallDisk _disk;

    public StoreReserveTests() => _disk = new SmallDisk(_folder.At("disk"));

    private string Store => _folder.At("disk/store");

    public void Dispose()
    {
        _disk.Dispose();
        _folder.Dispose();
    }

    [Theory]
    [InlineData(true, false), InlineData(false, true), InlineData(true, true)]
    public void A_store_on_a_full_disk_folds_and_opens_again(bool blocks, bool inodes)
    {
        using (var files = new RecordFiles(Store))
        {
            Assert.True(files.Reserve.Measure()!.IsRoomy);
            if (blocks) _disk.FillBlocks();
            if (inodes) _disk.FillInodes();
            for (var i = 0; i < 400; i++) files.Append([Change((byte)(i % 256))]);
            var measured = files.Reserve.Measure()!;
            Assert.Equal((true, DiskLevel.Full), (measured.HasReserve, measured.GetLevel(DiskLevel.Roomy)));
        }

        using var again = new RecordFiles(Store);
        Assert.Equal(399 % 256, Assert.Single(again.Records.Bytes)[0]);
        Assert.True(again.Reserve.Measure()!.HasReserve);
    }

    [Fact]
    public void A_program_that_takes_the_lent_space_leaves_the_journal_enough_to_leave()
    {
        using var files = new RecordFiles(Store);
        using (files.Reserve.Lend(force: true)) _disk.FillBlocks();
        Assert.False(files.Reserve.Measure()!.HasReserve);
        for (var i = 0; i < 20; i++) files.Append([Change(1)]);
        _disk.Free();
        files.Append([Change(2)]);
        Assert.True(files.Reserve.Measure()!.AllowsReturn);
    }

    [Fact]
    public void A_program_that_takes_the_space_for_a_cluster_file_leaves_the_store_its_reserve()
    {
        using var files = new RecordFiles(Store);
        _disk.FillBlocks();
        using (files.Reserve.LendForConfigurationFiles())
        {
            File.WriteAllBytes(_folder.At("disk/cluster.yaml"), new byte[10_000]);
            _disk.FillBlocks();
        }

        Assert.True(files.Reserve.Measure()!.HasReserve);
    }

    private static StoreChange Change(byte value) => StoreChange.Write(1, 0, [.. Enumerable.Repeat(value, 10_000)]);
}
