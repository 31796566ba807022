using Ocf.Real;

namespace Ocf.Tests;

[Slow]
public sealed class DiskProcessTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_disk_stays_open_until_its_path_names_another()
    {
        var path = _folder.At("disk");
        File.WriteAllBytes(path, new byte[2 * DirectFile.BlockLength]);
        using var disks = new SharedDisks(OcfProgram.Tested, _folder.Path);
        var disk = disks.Add(path, isExclusive: true);
        var block = new byte[DirectFile.BlockLength];
        Assert.Equal(2 * block.Length, disk.Open());
        disk.Write([.. block.Select(_ => (byte)7)], block.Length);
        Assert.Equal((block.Length, 7), (disk.Read(block, block.Length), block[^1]));

        File.Move(path, path + ".old");
        Assert.Equal(block.Length, disk.Read(block, 0));
        Assert.Contains("No such file", Assert.Throws<IOException>(() => disk.Open()).Message);
        File.WriteAllBytes(path, block);
        Assert.Equal(block.Length, disk.Open());
    }

    /// <summary>A frozen file system holds a write as multipath does, deaf to every signal.</summary>
    [Fact]
    [Needs(Need.Namespaces)]
    public async Task A_write_that_hangs_holds_no_thread_of_the_node_and_no_later_write_overtakes_it()
    {
        var (image, lun, path) = (_folder.At("image"), _folder.At("lun"), _folder.At("lun/disk"));
        SmallDisk.Run("mkfs.ext4", "-q", image, "8M");
        SmallDisk.Run("mount", "-o", "loop", image, Directory.CreateDirectory(lun).FullName);
        try
        {
            var block = new byte[DirectFile.BlockLength];
            File.WriteAllBytes(path, block);
            using var first = new SharedDisks(OcfProgram.Tested, _folder.Path);
            using var second = new SharedDisks(OcfProgram.Tested, _folder.Path);
            var (old, next) = (first.Add(path, isExclusive: true), second.Add(path, isExclusive: true));
            old.Open();
            SmallDisk.Run("fsfreeze", "-f", lun);
            try
            {
                var write = Task.Run(() => old.Write(block, 0));
                await Polling.UntilAsync(() => HangsIn(path), "the write hangs");
                first.Dispose();
                await Assert.ThrowsAsync<IOException>(() => write.WaitAsync(Polling.Limit));
                Assert.Contains("has yet to end a request", Assert.Throws<IOException>(() => next.Open()).Message);
            }
            finally
            {
                SmallDisk.Run("fsfreeze", "-u", lun);
            }

            await Polling.UntilAsync(() => Xunit.Record.Exception(() => next.Open()) is null, "the disk is free");
        }
        finally
        {
            SmallDisk.Run("umount", "--lazy", lun);
        }
    }

    [Fact]
    [Needs(Need.Namespaces)]
    public void A_poison_pill_never_goes_through_the_page_cache()
    {
        using var cached = new SmallDisk(_folder.At("cached"), "ramfs", "mode=700");
        File.WriteAllBytes(_folder.At("cached/pill"), []);
        var pill = new PoisonPillFile(_folder.At("cached/pill"), "demo", default);
        Assert.Contains("no direct I/O", Assert.Throws<IOException>(() => pill.WritePill(default, 1)).Message);
    }

    private static bool HangsIn(string path) => Directory.GetDirectories("/proc").Any(process =>
    {
        try
        {
            return File.ReadAllText($"{process}/cmdline").Contains(path)
                && File.ReadAllText($"{process}/wchan").Contains("percpu_rwsem");
        }
        catch (IOException)
        {
            return false;
        }
    });
}
