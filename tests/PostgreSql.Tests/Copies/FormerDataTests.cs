using Ocf.PostgreSql;

namespace Ocf.Tests;

public sealed class FormerDataTests : IDisposable
{
    private readonly TemporaryFolder _root = new();
    private readonly ServerPaths _paths;
    private readonly FormerData _former;

    public FormerDataTests()
    {
        _paths = new ServerPaths("", _root.At("data"), "");
        _former = new FormerData(_paths, new ServerPrograms(_paths));
        Put("data.ocf/PG_VERSION", "data/PG_VERSION", "data/global/pg_control", "data/base/rows", "wal/rows");
        Put("space/PG_15_1/rows");
        Directory.CreateDirectory(_root.At("data/pg_tblspc"));
        File.CreateSymbolicLink(_root.At("data/pg_tblspc/16400"), _root.At("space"));
        File.CreateSymbolicLink(_paths.Wal, _root.At("wal"));
    }

    private int Saved => Directory.GetFiles(_paths.Home, "rows", SearchOption.AllDirectories).Length;

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData(false, 3)]
    [InlineData(true, 0)]
    public void Data_outlasts_the_copy_unless_the_source_has_all_of_it(bool isOnlyBehind, int left)
    {
        _former.Clear(isOnlyBehind);
        // After a power loss the keeper no longer knows why it has begun.
        Assert.Equal(_root.At("wal"), _former.Clear(isOnlyBehind: false).WalLink);
        Assert.All(["data", "wal", "space"], each => Assert.Empty(Directory.GetFileSystemEntries(_root.At(each))));
        Assert.Equal(3, Saved);
        _former.Release();
        Assert.Equal(left, Saved);
    }

    [Theory]
    [InlineData("data/backup_label", 3)]
    [InlineData("data/global/pg_control", 4)]
    public void Half_a_copy_is_deleted_but_a_restored_backup_is_not(string file, int saved)
    {
        (_former.Clear(isOnlyBehind: false) with { Stage = RebuildStage.Copying }).Write(_paths);
        Put("data/base/rows", file);
        _former.Clear(isOnlyBehind: false);
        Assert.Equal(saved, Saved);
    }

    [Fact]
    public void The_operators_files_return_and_the_servers_do_not()
    {
        Put("data/pg_hba.conf", "data/conf.d/own.conf", "data/postmaster.pid");
        _former.SaveOwnFiles();
        _former.Clear(isOnlyBehind: true);
        _former.RestoreOwnFiles();
        Assert.Equal(
            ["conf.d", "pg_hba.conf"], Directory.GetFileSystemEntries(_paths.Data).Select(Path.GetFileName).Order());
    }

    private void Put(params string[] names)
    {
        foreach (var name in names)
        {
            new FileInfo(_root.At(name)).Directory?.Create();
            File.WriteAllText(_root.At(name), "15");
        }
    }
}
