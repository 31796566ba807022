using Ocf.PostgreSql;
using Ocf.Resources;

namespace Ocf.Tests;

public sealed class ArchivePassTests : IDisposable
{
    private const ulong Size = 1024;

    /// <summary>Timeline 2 forks in segment 4.</summary>
    private static readonly TimelineHistory History = new([new(1, 4 * Size + 8), new(2, ulong.MaxValue)]);

    private readonly TemporaryFolder _root = new();
    private readonly ServerPaths _paths;
    private readonly ArchiveQueue _queue;

    public ArchivePassTests()
    {
        _paths = new ServerPaths("/usr/bin", _root.At("the data's folder"), "");
        _queue = new ArchiveQueue(_paths);
        foreach (var folder in (string[])[_paths.AgentFolder, $"{_paths.Wal}/archive_status", _root.At("archive")])
            Directory.CreateDirectory(folder);
        for (var number = 1UL; number <= 4; number++)
        {
            Write(number, address: number * Size);
            File.WriteAllText($"{_paths.Wal}/archive_status/{Name(number)}.ready", "");
        }

        _queue.EnqueueReady();
    }

    private IEnumerable<string?> Archived => Directory.GetFiles(_root.At("archive")).Select(Path.GetFileName).Order();

    public void Dispose() => _root.Dispose();

    [Fact]
    public void Waiting_wal_outlasts_a_repair_and_is_archived_up_to_the_fork()
    {
        OwnedFiles.Wal(_paths.Wal).Delete();
        Assert.Equal(3, Run(command: "false").Count);
        Assert.Empty(Run());
        Assert.Equal([Name(1), Name(2), Name(3)], Archived);
        Assert.True(File.Exists(_paths.InAgentFolder($"set-aside/wal-unarchived/{Name(4)}")));
        Assert.True(_queue.IsEmpty);
    }

    [Fact]
    public void The_wal_that_a_restore_has_left_is_archived()
    {
        var text = WalText.WithRestoreAsReason("1\t0/1008\tno recovery target specified\n", DateTimeOffset.UnixEpoch);
        File.WriteAllText($"{_paths.Wal}/00000002.history", text);
        Assert.Empty(Run());
        Assert.Equal([Name(1), Name(2), Name(3), Name(4)], Archived);
    }

    [Fact]
    public void A_standby_archives_only_what_the_primary_lacks_and_keeps_what_that_has_yet_to_archive()
    {
        Run(new ArchivedRange(Name(2), Name(3), []));
        Assert.Equal([Name(1)], Archived);
        Assert.Equal([Name(3)], _queue.Files.Select(Path.GetFileName));
    }

    [Fact]
    public void A_former_primary_does_not_presume_that_the_archive_has_its_file()
    {
        Run(ArchivedRange.Parse($"{Name(1)} 00000002.history {Name(2)}"));
        Assert.Equal([Name(2)], Archived);
    }

    [Fact]
    public void A_refused_file_counts_as_archived_only_if_the_archive_gives_an_equal_one()
    {
        File.Copy($"{_paths.Wal}/{Name(1)}", _root.At($"archive/{Name(1)}"));
        File.WriteAllText(_root.At($"archive/{Name(2)}"), "a part");
        var options = new CopyContext(["OCF_RESKEY_restore_command=cp ../archive/%f %p"]).Options;
        var pass = new ArchivePass(_paths, History, Size, null, "false", true) { Archive = new(_paths, options) };
        Assert.Equal([Name(2), Name(3)], pass.Run(TestContext.Current.CancellationToken).Select(Path.GetFileName));
    }

    [Fact]
    public void A_file_that_is_only_presumed_archived_stays_a_fault_until_it_is_deleted()
    {
        Run();
        Write(2, address: 2 * Size);
        _queue.EnqueueInherited([Name(2)]);
        Run(ArchivedRange.Parse($"{Name(1)} 00000002.history {Name(2)}"));
        using var archive = new WalArchive(_paths);
        Assert.Contains($"has refused {_queue.RefusedFolder}/{Name(2)}", archive.Warning);
        File.Delete($"{_queue.RefusedFolder}/{Name(2)}");
        Assert.Null(archive.Warning);
    }

    [Fact]
    public void A_segment_that_was_recycled_is_not_archived()
    {
        _queue.BreakHardLinks([Name(1)]);
        Write(1, address: 8 * Size);
        Write(2, address: 9 * Size);
        Assert.Contains($"{Name(2)} was overwritten", Assert.Throws<IOException>(() => Run()).Message);
        Assert.Equal([Name(1)], Archived);
    }

    [Fact]
    public void The_wal_of_another_database_is_set_aside()
    {
        new ArchivePass(_paths, History, Size, null, "cp %p ../archive/%f", true) { System = 7 }.Run(default);
        Assert.Empty(Archived);
        Assert.Equal(4, Directory.GetFiles(_paths.InAgentFolder("set-aside/wal-unarchived")).Length);
    }

    [Fact]
    public void Without_a_command_only_a_primary_hands_the_files_to_its_server()
    {
        Assert.Equal(3, Run(command: "").Count);
        Assert.Empty(_queue.ReadyNames);
        Assert.Empty(Run(command: "", isPrimary: true));
        Assert.Equal([Name(1), Name(2), Name(3)], _queue.ReadyNames.Order());
    }

    [Fact]
    public void A_restore_needs_each_history_file_and_each_segment_on_its_last_timeline() => Assert.Equal(
        ["00000004.history", "000000020000000000000001", "00000002.history", Name(0)],
        ArchivedRange.ListFilesOfEarlierTimelines(
            new([new(1, Size + 8), new(2, 2 * Size), new(4, 2 * Size + 8), new(5, ulong.MaxValue)]), Size));

    private static string Name(ulong number) => ArchivedRange.GetSegmentName(new(1, number * Size), Size);

    private List<string> Run(
        ArchivedRange? range = null, string command = "cp %p ../archive/%f", bool isPrimary = false) =>
        new ArchivePass(_paths, History, Size, range, command, isPrimary).Run(TestContext.Current.CancellationToken);

    private void Write(ulong number, ulong address) => File.WriteAllBytes(
        $"{_paths.Wal}/{Name(number)}", [.. new byte[8], .. BitConverter.GetBytes(address), .. new byte[Size - 16]]);
}
