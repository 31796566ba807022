using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Real;
using Ocf.Sim;

namespace Ocf.Tests;

/// <summary>The simulated disk reads back what the real store does, from every state of the medium.</summary>
public sealed class SimulatedStoreTests : IDisposable
{
    /// <summary>Records that are replaced and deleted, and a log that is appended to, trimmed and cut short.</summary>
    private static readonly StoreChange[] Story =
    [
        Write(2, 0, 5), Write(2, 7, 8), Write(3, 1, 3), Write(3, 2, 1), Write(2, 0, 2), Write(3, 3, 7),
        StoreChange.Delete(RecordRange.Before(3, 3)), StoreChange.Delete(new RecordRange(2, 7, 7)), Write(3, 4, 4),
        StoreChange.Delete(new RecordRange(3, 4, ulong.MaxValue)), Write(3, 4, 6), Write(2, 7, 0),
    ];

    private readonly TemporaryFolder _folder = new();

    private string Log => _folder.At("store/journal");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Cut_anywhere_both_keep_the_same_records_and_cut_off_the_same_rest()
    {
        var (whole, ends) = Write();
        var torn = 0;
        for (var length = Journal.HeaderLength; length <= whole.Length; length++)
        {
            var image = new StoreImage();
            for (var i = 0; i < Story.Length; i++)
                if (ends[i] <= length) image.Append(Story[i]);
                else if ((i == 0 ? Journal.HeaderLength : ends[i - 1]) < length) image.AppendTorn(Story[i]);
            torn += AssertSame(whole[..length], image) ? 1 : 0;
        }

        Assert.Equal(whole.Length - Journal.HeaderLength - Story.Length, torn);
    }

    [Fact]
    public void Damaged_anywhere_both_refuse()
    {
        var (whole, ends) = Write();
        for (var at = 0; at < whole.Length; at++)
        {
            var damaged = whole.ToArray();
            damaged[at] ^= 0x10;
            var image = Image();
            image.Damage(at < Journal.HeaderLength ? -1 : ends.FindIndex(end => at < end));
            Assert.NotEqual("", image.Open().Fault);
            AssertSame(damaged, image);
        }
    }

    [Fact]
    public void Both_let_as_many_bytes_wait() => Assert.Equal(FileDisk.MaxWaiting, SimDisk.MaxWaitingBytes);

    [Fact]
    public void Written_to_a_wrong_place_both_refuse()
    {
        var (whole, ends) = Write();
        for (var place = 0; place < Story.Length - 1; place++)
        {
            var damaged = whole.ToArray();
            var start = place == 0 ? Journal.HeaderLength : ends[place - 1];
            var last = whole[ends[^2]..];
            Array.Clear(damaged, ends[^2], last.Length);
            last.CopyTo(damaged, start);
            var image = new StoreImage();
            for (var i = 0; i < Story.Length - 1; i++) image.Append(Story[i]);
            image.AppendMisplaced(Story[^1], place);
            Assert.NotEqual("", image.Open().Fault);
            AssertSame(damaged, image);
        }
    }

    [Fact]
    public void A_simulated_store_that_ignored_one_change_would_be_told_apart()
    {
        var (whole, _) = Write();
        var seen = new List<int>();
        for (var ignored = 0; ignored < Story.Length; ignored++)
        {
            var image = new StoreImage();
            for (var i = 0; i < Story.Length; i++)
                if (i != ignored) image.Append(Story[i]);
            if (Xunit.Record.Exception(() => AssertSame(whole, image)) is not null) seen.Add(ignored);
        }

        // What was replaced or deleted later leaves no trace.
        Assert.Equal([4, 5, 6, 10, 11], seen);
    }

    [Fact]
    public void Both_fold_at_the_same_write()
    {
        using var files = new RecordFiles(_folder.At("store"));
        var image = new StoreImage();
        var folds = 0;
        for (var i = 0; i < 150; i++)
        {
            var value = new byte[30_000];
            var before = image.JournalBytes;
            var change = i % 10 == 9
                ? StoreChange.Delete(RecordRange.Before(1, (ulong)i - 3))
                : StoreChange.Write(1, (ulong)i, value);
            image.Append(change);
            files.Append([change]);
            Assert.Equal(new FileInfo(Log).Length, image.JournalBytes);
            if (image.JournalBytes < before) folds++;
        }

        Assert.InRange(folds, 2, 10);
    }

    /// <summary>No two records of the story have the same bytes.</summary>
    private static StoreChange Write(byte tag, ulong key, int length) =>
        StoreChange.Write(tag, key, [tag, (byte)key, .. Enumerable.Repeat((byte)length, length)]);

    private static StoreImage Image()
    {
        var image = new StoreImage();
        for (var i = 0; i < Story.Length; i++) image.Append(Story[i]);
        return image;
    }

    private (byte[] Whole, List<int> Ends) Write()
    {
        var ends = new List<int>();
        using (var files = new RecordFiles(_folder.At("store")))
            for (var i = 0; i < Story.Length; i++)
            {
                files.Append([Story[i]]);
                ends.Add((int)new FileInfo(Log).Length);
            }

        return (File.ReadAllBytes(Log), ends);
    }

    /// <summary>True if a torn rest was cut off.</summary>
    private bool AssertSame(byte[] file, StoreImage image)
    {
        File.WriteAllBytes(Log, file);
        var simulated = image.Open();
        try
        {
            using var files = new RecordFiles(_folder.At("store"));
            Assert.Equal("", simulated.Fault);
            Assert.Equal(files.Records.Changes.Select(record => record.Bytes), simulated.Records);
            Assert.Equal(files.TornBytes > 0, simulated.TornCount > 0);
            return files.TornBytes > 0;
        }
        catch (StoreFault fault)
        {
            Assert.True(simulated.Fault != "", $"only the real store refuses: {fault.Message}");
            return false;
        }
    }
}
