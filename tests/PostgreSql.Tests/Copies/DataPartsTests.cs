using System.Diagnostics;
using Ocf.PostgreSql;

namespace Ocf.Tests;

public sealed class DataPartsTests : IDisposable
{
    private const ulong Id = 7;

    private readonly TemporaryFolder _root = new();
    private readonly DataParts _parts;

    public DataPartsTests()
    {
        _parts = new DataParts(new ServerPaths("", _root.At("data"), ""));
        string[] folders = ["data.ocf", "data/base/1", "data/pg_tblspc", "wal/archive_status", "space/PG_15_1"];
        foreach (var folder in folders) Directory.CreateDirectory(_root.At(folder));
        File.WriteAllText(_root.At("data/PG_VERSION"), "15\n");
        File.CreateSymbolicLink(_root.At("data/pg_tblspc/16400"), _root.At("space"));
        File.CreateSymbolicLink(_root.At("data/pg_wal"), _root.At("wal"));
        Assert.Null(_parts.FindMissing(Id));
    }

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData("space")]
    [InlineData("wal")]
    [InlineData("data/base")]
    public void A_disk_is_missed_until_it_is_mounted(string disk)
    {
        Directory.Move(_root.At(disk), _root.At("unmounted"));
        Assert.Contains(_root.At(disk), _parts.FindMissing(Id));
        Directory.CreateDirectory(_root.At(disk));
        Assert.Contains(_root.At(disk), _parts.FindMissing(Id));
        Directory.Delete(_root.At(disk));
        Directory.Move(_root.At("unmounted"), _root.At(disk));
        Assert.Null(_parts.FindMissing(Id));
    }

    [Fact]
    public void Stale_files_on_a_mount_point_are_not_the_tablespace()
    {
        Directory.Move(_root.At("space"), _root.At("unmounted"));
        Directory.CreateDirectory(_root.At("space/PG_15_1"));
        Assert.Contains("is not the folder that this copy has used", _parts.FindMissing(Id));
        Assert.Null(_parts.FindMissing(Id + 1));
    }

    /// <summary>As in a container whose image has the data. Each mount numbers the folders anew.</summary>
    [Fact, Needs(Need.Namespaces)]
    public void An_overlay_file_system_changes_no_folder()
    {
        var parts = new DataParts(new ServerPaths("", _root.At("merged"), ""));
        Run("mkdir merged merged.ocf top; mount -t tmpfs top top; mkdir top/upper top/work");
        const string mount = "mount -t overlay -o lowerdir=data,upperdir=top/upper,workdir=top/work,xino=off o merged";
        try
        {
            Run(mount);
            Assert.Null(parts.FindMissing(Id));
            Run($"sleep 0.1; touch merged/base/1/1259; umount merged; {mount}; mkdir merged/a merged/b");
            Assert.Null(parts.FindMissing(Id));
        }
        finally
        {
            Run("umount merged || :; umount top");
        }

        void Run(string script)
        {
            using var shell = Process.Start("sh", ["-ec", $"cd \"$0\"; {script}", _root.At("")]);
            shell.WaitForExit();
            Assert.Equal(0, shell.ExitCode);
        }
    }

    [Fact]
    public void A_dropped_tablespace_is_not_missed()
    {
        Directory.Delete(_root.At("space/PG_15_1"));
        File.Delete(_root.At("data/pg_tblspc/16400"));
        Assert.Null(_parts.FindMissing(Id));
    }
}
