using Ocf.PostgreSql;

namespace Ocf.Tests;

public sealed class FormerDataTests : IDisposable
{
    /// <summary>Passes for a relation, and for a segment.</summary>
    private const string Rows = "000000010000000000000001";

    private static readonly string[] Operators =
    [
        "data/pg_hba.conf", "data/pg_log/mine", "data/base/5/16384.mine", "data/global/mine", "wal/archive/mine",
        $"wal/archive/{Rows}", $"wal/{Rows}.mine", "space/lost+found/mine", "space/PG_14_1/5/1", "space/PG_15_1.mine/1",
    ];

    private static readonly EnumerationOptions WithoutLinks =
        new() { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };

    private readonly TemporaryFolder _root = new();
    private readonly ServerPaths _paths;
    private readonly PreviousDataMover _former;

    public FormerDataTests()
    {
        _paths = new ServerPaths("", _root.At("data"), "");
        _former = new PreviousDataMover(_paths, new ServerPrograms(_paths));
        Put("data.ocf/PG_VERSION", "data/PG_VERSION", "data/global/pg_control");
        Put($"data/base/5/{Rows}", $"wal/{Rows}", $"space/PG_15_1/5/{Rows}");
        Directory.CreateDirectory(_root.At("data/pg_tblspc"));
        File.CreateSymbolicLink(_root.At("data/pg_tblspc/16400"), _root.At("space"));
        File.CreateSymbolicLink(_paths.Wal, _root.At("wal"));
    }

    private int Saved => Directory.GetFiles(_paths.AgentFolder, Rows, WithoutLinks).Length;

    private string[] Files =>
    [
        .. Directory.GetFiles(_root.At(""), "*", WithoutLinks).Select(each => Path.GetRelativePath(_root.At(""), each))
            .Order(),
    ];

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData(false, 3)]
    [InlineData(true, 0)]
    public void Data_outlasts_the_copy_unless_the_source_has_all_of_it(bool isOnlyBehind, int left)
    {
        _former.MoveDataAway(isOnlyBehind);
        // After a power loss the keeper no longer knows why it has begun.
        Assert.Equal(_root.At("wal"), _former.MoveDataAway(isMerelyOutdated: false).WalLink);
        Assert.Equal([_paths.Wal], Directory.GetFileSystemEntries(_paths.Data));
        Assert.All(["wal", "space"], each => Assert.Empty(Directory.GetFileSystemEntries(_root.At(each))));
        Assert.Equal(3, Saved);
        _former.FinishRebuild();
        Assert.Equal(left, Saved);
    }

    [Theory]
    [InlineData("data/backup_label", 3)]
    [InlineData("data/global/pg_control", 4)]
    public void Half_a_copy_is_deleted_but_a_restored_backup_is_not(string file, int saved)
    {
        (_former.MoveDataAway(isMerelyOutdated: false) with { Stage = RebuildStage.Copying }).Write(_paths);
        Put($"data/base/5/{Rows}", file);
        _former.MoveDataAway(isMerelyOutdated: false);
        Assert.Equal(saved, Saved);
    }

    [Fact]
    public void A_new_copy_leaves_the_operators_files_in_place()
    {
        Put(Operators);
        _former.MoveDataAway(isMerelyOutdated: true);
        _former.FinishRebuild();
        Assert.Equal(Operators.Append("data.ocf/PG_VERSION").Order(), Files);
    }

    [Fact]
    public void A_rewind_sees_none_of_the_operators_files_and_brings_none()
    {
        Put(Operators);
        var before = Files;
        var (staged, mark) = Stage();
        Assert.Empty(Directory.GetFiles(staged.Data, "*mine*", SearchOption.AllDirectories));
        Assert.True(File.Exists($"{staged.Data}/pg_tblspc/16400/PG_15_1/5/{Rows}"));
        File.WriteAllText($"{staged.Data}/theirs.conf", "");
        staged.Install(mark);
        Assert.Equal(RebuildStage.Repairing, RebuildMark.Read(_paths)?.Stage);
        _former.FinishRebuild();
        Assert.Equal(before, Files);
        Assert.Equal(_root.At("space"), OwnedFiles.TablespacesOf(_paths.Data)["16400"]);
    }

    [Fact]
    public void An_interrupted_rewind_leaves_only_the_operators_files()
    {
        Put(Operators);
        Stage();
        _former.MoveDataAway(isMerelyOutdated: false);
        _former.FinishRebuild();
        Assert.Equal(Operators.Append("data.ocf/PG_VERSION").Order(), Files);
    }

    [Fact]
    public void A_copy_that_an_earlier_release_has_begun_gets_its_files_and_its_wal_folder_back()
    {
        Put("data.ocf/own-files/pg_hba.conf", "data.ocf/outdated/1/note", "data/pg_log/mine");
        Directory.Move(_paths.Data, _paths.InAgentFolder("outdated/1/data"));
        File.WriteAllText(_paths.InAgentFolder("unfinished"), $"Copying\n0\n\n{_root.At("wal")}\n{_root.At("space")}");
        _former.RestoreOperatorFiles();
        _former.MoveDataAway(isMerelyOutdated: false);
        Put($"data/pg_wal/{Rows}");
        _former.FinishRebuild();
        Assert.Equal(0, Saved);
        Assert.Subset(
            Files.ToHashSet(),
            new HashSet<string> { "data/pg_hba.conf", $"wal/{Rows}", "data.ocf/outdated/1/data/pg_log/mine" });
    }

    [Theory]
    [InlineData("before the data has moved")]
    [InlineData("with half of the new data")]
    [InlineData("while the former data returns")]
    public void A_restore_that_is_given_up_leaves_each_file_where_it_was(string moment)
    {
        Put(Operators);
        var (before, aside) = (Files, _former.NewSetAsidePath);
        var note = $"1\n0\n0\n0\n{aside}\n";
        File.WriteAllText(_paths.InAgentFolder("replacement"), note + "on");
        if (moment != "before the data has moved")
            (_former.MoveDataAway(isMerelyOutdated: false, aside) with { Stage = RebuildStage.Copying }).Write(_paths);
        if (moment == "with half of the new data")
            Put("data/base/7/1", "wal/000000090000000000000001", "space/PG_15_1/7/1");
        if (moment == "while the former data returns")
        {
            File.WriteAllText(_paths.InAgentFolder("replacement"), note + "back");
            File.Move($"{aside}/data/global/pg_control", _paths.InData("global/pg_control"));
        }

        Assert.IsType<ReplacementMark>(ReplacementMark.Read(_paths)).RollBack(_paths);
        Assert.Equal(before, Files);
    }

    private (StagedData, RebuildMark) Stage()
    {
        var staged = new StagedData(_paths, OwnedFiles.TablespacesOf(_paths.Data));
        var mark = new RebuildMark(RebuildStage.Repairing, "", _former.WalLink, _former.Tablespaces);
        mark.Write(_paths);
        staged.StageCurrentData();
        return (staged, mark);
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
