using Ocf.Monitor;
using Ocf.Monitoring;

namespace Ocf.Tests;

/// <summary>Every loss between the node and a reader is a gap, and no number is used twice.</summary>
public sealed class FeedTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ocf-feed").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(2, 5)]
    [InlineData(long.MaxValue, 0)]
    public async Task A_reader_that_is_too_far_behind_or_ahead_gets_a_gap(long after, long missed)
    {
        var feed = new ChangeFeed();
        foreach (var entry in Entries(1, ChangeFeed.Capacity + 7)) feed.Add(entry);
        var read = await feed.FollowAsync(after, default).Take(2).ToListAsync();
        Assert.Equal((7, ChangeKind.Gap, missed), (read[0].Sequence, read[0].Change.Kind, read[0].Change.Count));
        Assert.Equal(Entries(8, 1)[0], read[1]);
    }

    [Theory]
    [InlineData(true, 1UL, false)]
    [InlineData(true, 2UL, true)]
    [InlineData(false, 1UL, true)]
    public void A_restart_is_a_gap_unless_the_end_of_the_last_incarnation_was_seen(
        bool hasStopped, ulong previous, bool isGap)
    {
        var position = new HistoryPosition(TimeProvider.System);
        position.Advance(Samples.Change(hasStopped ? ChangeKind.DaemonStopped : ChangeKind.NodeJoined));
        var batch = new ChangeBatch("node1", 0, 3, previous, 0, 0, []);
        Assert.Equal(isGap, position.OnBatch(batch) is [{ Kind: ChangeKind.Gap }]);
        Assert.Empty(position.OnBatch(batch));
    }

    [Fact]
    public async Task The_journal_keeps_the_last_entries_in_bounded_space()
    {
        const int part = ChangeFeed.Capacity / 2;
        await WriteAsync([.. Enumerable.Range(0, 9).Select(i => Entries(i * part + 1, part))]);
        using var journal = new FeedJournal(_folder, TextWriter.Null);
        Assert.Equal(Entries(7 * part + 1, 2 * part), journal.Entries);
        Assert.False(journal.IsDamaged);
        var record = 12 + Hosting.ClientFrames.Encode(journal.Entries.Last().Change).Length;
        Assert.InRange(new FileInfo(Path.Combine(_folder, "events")).Length, 1, 2 * ChangeFeed.Capacity * record);
        Assert.Contains("of its own", Assert.Throws<MonitorFailure>(() => new FeedJournal(_folder, TextWriter.Null))
            .Message);
    }

    [Fact]
    public async Task Damage_anywhere_is_noticed_and_keeps_the_entries_before_it()
    {
        await WriteAsync(Entries(1, 1), Entries(2, 2));
        var path = Path.Combine(_folder, "events");
        var whole = File.ReadAllBytes(path);
        for (var at = 0; at < whole.Length; at++)
        {
            File.WriteAllBytes(path, [.. whole[..at], (byte)(whole[at] ^ 255), .. whole[(at + 1)..]]);
            using var damaged = new FeedJournal(_folder, TextWriter.Null);
            Assert.True(damaged.IsDamaged);
            Assert.Equal(Entries(1, 3 * at / whole.Length), damaged.Entries);
        }

        await WriteAsync(Entries(3, 1));
        Assert.Equal(whole, File.ReadAllBytes(path));
    }

    [Fact]
    public async Task A_failed_write_is_logged_and_stops_nothing()
    {
        Directory.CreateDirectory(Path.Combine(_folder, ".events.ocf-0-0"));
        var log = new StringWriter();
        using (var journal = new FeedJournal(_folder, log)) await journal.AppendAsync(Entries(1, 1));
        Assert.Contains("a restart would repeat events", log.ToString());
    }

    private static FeedEntry[] Entries(int first, int count) =>
    [
        .. from number in Enumerable.Range(first, count)
           select new FeedEntry(number, Samples.Change(ChangeKind.NodeJoined) with { NodeSequence = number }),
    ];

    private async Task WriteAsync(params FeedEntry[][] batches)
    {
        using var journal = new FeedJournal(_folder, TextWriter.Null);
        foreach (var batch in batches) await journal.AppendAsync(batch);
    }
}
