using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>FE11: the disk on which nodes tell each other to end.</summary>
public sealed class SentenceFileTests : IDisposable
{
    private static readonly NodeId Alice = new(0);
    private static readonly NodeId Bob = new(63);

    private readonly TemporaryFolder _folder = new();
    private readonly string _path;

    public SentenceFileTests()
    {
        _path = _folder.At("shared");
        File.WriteAllBytes(_path, []);
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_sentence_is_read_by_that_node_alone_and_never_taken_back()
    {
        var one = new SentenceFile(_path, "demo", Alice);
        var other = new SentenceFile(_path, "demo", Bob);
        Assert.Equal(0UL, one.ReadSentence(Alice, 7).Sentence);
        other.Condemn(Alice, 7);
        other.Condemn(Alice, 3);
        Assert.Equal(7UL, one.ReadSentence(Alice, 8).Sentence);
        Assert.Equal(0UL, one.ReadSentence(Bob, 7).Sentence);
    }

    [Fact]
    public void A_read_leaves_next_to_nothing_for_the_garbage_collector()
    {
        var disk = new SentenceFile(_path, "demo", Alice);
        disk.ReadSentence(Alice, 7);
        var before = GC.GetAllocatedBytesForCurrentThread();
        disk.ReadSentence(Alice, 7);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1000);
    }

    /// <summary>Both have read the disk before one of them writes: the later life must still end.</summary>
    [Fact]
    public void Of_two_that_condemn_at_once_neither_undoes_the_other()
    {
        for (var incarnation = 1UL; incarnation < 400; incarnation += 2)
        {
            var (older, newer) = (incarnation, incarnation + 1);
            Parallel.Invoke(
                () => new SentenceFile(_path, "demo", Alice).Condemn(Bob, older),
                () => new SentenceFile(_path, "demo", new NodeId(1)).Condemn(Bob, newer));
            Assert.Equal(newer, new SentenceFile(_path, "demo", Bob).ReadSentence(Bob, 0).Sentence);
        }
    }

    [Fact]
    public void Of_a_node_that_was_never_seen_the_incarnation_that_it_wrote_itself_is_to_end()
    {
        var disk = new SentenceFile(_path, "demo", Alice);
        disk.ReadSentence(Bob, 9);
        disk.Condemn(Bob, 0);
        Assert.Equal(9UL, disk.ReadSentence(Bob, 0).Sentence);
    }

    [Fact]
    public void A_copy_of_the_disk_does_not_show_the_incarnation_that_reads_the_original()
    {
        Assert.Equal(0UL, new SentenceFile(_path, "demo", Bob).Condemn(Alice, 0));
        new SentenceFile(_path, "demo", Alice).ReadSentence(Alice, 7);
        File.Copy(_path, _folder.At("copy"));
        Assert.Equal(8UL, new SentenceFile(_path, "demo", Alice).ReadSentence(Alice, 8).Reader);
        Assert.Equal(8UL, new SentenceFile(_path, "demo", Bob).Condemn(Alice, 8));
        Assert.Equal(7UL, new SentenceFile(_folder.At("copy"), "demo", Bob).Condemn(Alice, 8));
    }

    [Fact]
    public void What_belongs_to_others_is_not_written_to()
    {
        new SentenceFile(_path, "demo", Alice).Condemn(Alice, 7);
        var foreign = Assert.Throws<IOException>(() => new SentenceFile(_path, "other", Alice).Condemn(Alice, 8));
        Assert.Contains("belongs to another cluster than other", foreign.Message);
        File.WriteAllText(_path, new string('x', 1 << 20));
        var full = Assert.Throws<IOException>(() => new SentenceFile(_path, "demo", Alice).Condemn(Bob, 1));
        Assert.Contains("has other data", full.Message);
        Assert.Equal(new string('x', 1 << 20), File.ReadAllText(_path));
    }
}
