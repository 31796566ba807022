using Ocf.Changes;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Nodes;

namespace Ocf.Tests;

/// <summary>Where the epochs of a restored cluster begin.</summary>
public sealed class RestorationTests
{
    private const long Day = 86_400;
    private const long Made = 20_000 * Day;

    private static readonly BackupPart[] Backup = [new(new(Made, 7, 3, [], StateSnapshot.Empty.Head), [], [])];

    [Theory]
    [InlineData(0, 1)]
    [InlineData(400 * Day, 60)]
    public void A_later_restore_of_one_backup_has_later_epochs_in_the_same_generation(long age, long later)
    {
        var (first, second) = (new BackupRestorer(Backup, Made + age), new BackupRestorer(Backup, Made + age + later));
        Assert.True(second.Epoch > first.Epoch);
        Assert.Equal((GenerationOf(first), first.Revision), (GenerationOf(second), second.Revision));
        Assert.Null(second.RefusalReason);
    }

    [Fact]
    public void A_known_epoch_is_passed_by_the_whole_gap() =>
        Assert.Equal(500_000 + EpochGaps.Restore, new BackupRestorer(Backup, Made, knownEpoch: 500_000).Epoch);

    [Theory]
    [InlineData(0)]
    [InlineData(2 * Made)]
    public void A_wrong_clock_is_refused(long date) =>
        Assert.Contains("clock", new BackupRestorer(Backup, date).RefusalReason);

    private static GenerationRecord GenerationOf(BackupRestorer restoration) =>
        restoration.CreateRecords(default, ChangingCluster.WithVotes(1, 1, 1)).OfType<GenerationRecord>().Single();
}
