using Ocf.PostgreSql;

namespace Ocf.Tests;

public sealed class ArchiveReaderTests : IDisposable
{
    private readonly TemporaryFolder _root = new();

    public ArchiveReaderTests()
    {
        Directory.CreateDirectory(_root.At("archive"));
        File.WriteAllText(_root.At("archive/00000003.history"), "third");
        File.WriteAllText(_root.At("archive/00000024.history"), "after a forced promotion");
    }

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData("cp archive/%f %p")]
    [InlineData("date; echo $$; cp archive/%f %p")]
    [InlineData("mktemp -u; cp archive/%f %p")]
    public void Timelines_are_found_across_gaps(string command) =>
        Assert.Equal([3, 0x24], ReaderFor(command).FetchHistoriesAbove(1).Keys);

    [Theory]
    [InlineData("echo Permission denied; exit 1"), InlineData("exit 2"), InlineData("kill -9 $$")]
    public void A_file_that_cannot_be_fetched_does_not_count_as_absent(string failure)
    {
        var reader = ReaderFor($"if [ %f = 00000005.history ]; then {failure}; fi; cp archive/%f %p");
        Assert.StartsWith(
            "00000005.history cannot be fetched",
            Assert.Throws<IOException>(() => reader.FetchHistoriesAbove(1)).Message);
    }

    [Fact]
    public void A_segment_does_not_count_as_absent_while_a_repository_of_pgbackrest_fails()
    {
        var refusal = new ArchiveRefusal(
            "000000010000000000000007", 1, "WARN: repo1: [PathOpenError] unable to list file info");
        Assert.Throws<IOException>(() => ReaderFor("main", "pgbackrest").CheckAreAbsent([refusal, refusal, refusal]));
    }

    /// <summary>A new cluster knows no position, so only the history files show which restores came later.</summary>
    [Theory]
    [InlineData(-1, 2), InlineData(1, 3)]
    public void A_new_cluster_follows_the_timeline_that_was_current_at_the_target_time(int hours, int timeline)
    {
        const string failover = "1\t0/300000\tno recovery target specified\n";
        var restoredAt = DateTimeOffset.UnixEpoch.AddYears(57);
        File.Delete(_root.At("archive/00000024.history"));
        File.WriteAllText(_root.At("archive/00000002.history"), failover);
        File.WriteAllText(
            _root.At("archive/00000003.history"), WalText.WithRestoreAsReason($"{failover}2\t0/400000\t", restoredAt));
        var target = (restoredAt.AddHours(hours) - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
        var control = new ControlFile(new() { ["Bytes per WAL segment"] = "1048576" });

        var history = RestoreHistory.Find(
            ReaderFor("cp archive/%f %p"), control, knownPosition: default, isAbandoned: false,
            backupStart: new(1, 0x100028),
            target,
            readLocal: _ => null);

        Assert.Equal(timeline, history.Timeline);
    }

    private ArchiveReader ReaderFor(string value, string parameter = "restore_command") => new(
        new ServerPaths("/usr/bin", _root.Path, _root.At("postgresql.conf")),
        new CopyContext([$"OCF_RESKEY_{parameter}={value}"]).Options, _root.Path, _root.At("fetched"),
        TestContext.Current.CancellationToken);
}
