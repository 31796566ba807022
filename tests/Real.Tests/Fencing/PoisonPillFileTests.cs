using Ocf.Kernel;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The disk on which nodes tell each other to end.</summary>
public sealed class PoisonPillFileTests : IDisposable
{
    private static readonly NodeId Alice = new(0);
    private static readonly NodeId Bob = new(63);

    private readonly TemporaryFolder _folder = new();
    private readonly string _path;

    public PoisonPillFileTests()
    {
        _path = _folder.At("shared");
        File.WriteAllBytes(_path, []);
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_poison_pill_is_read_by_that_node_alone_and_never_taken_back()
    {
        var one = new PoisonPillFile(_path, "demo", Alice);
        var other = new PoisonPillFile(_path, "demo", Bob);
        Assert.Equal(0UL, one.ReadPill(Alice, 7).Pill);
        other.WritePill(Alice, 7);
        other.WritePill(Alice, 3);
        Assert.Equal(7UL, one.ReadPill(Alice, 8).Pill);
        Assert.Equal(0UL, one.ReadPill(Bob, 7).Pill);
    }

    [Fact]
    public void A_read_leaves_next_to_nothing_for_the_garbage_collector()
    {
        var disk = new PoisonPillFile(_path, "demo", Alice);
        disk.ReadPill(Alice, 7);
        var before = GC.GetAllocatedBytesForCurrentThread();
        disk.ReadPill(Alice, 7);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1000);
    }

    /// <summary>Both have read the disk before one of them writes: the later incarnation must still end.</summary>
    [Fact]
    public void Of_two_that_condemn_at_once_neither_undoes_the_other()
    {
        for (var incarnation = 1UL; incarnation < 400; incarnation += 2)
        {
            var (older, newer) = (incarnation, incarnation + 1);
            Parallel.Invoke(
                () => new PoisonPillFile(_path, "demo", Alice).WritePill(Bob, older),
                () => new PoisonPillFile(_path, "demo", new NodeId(1)).WritePill(Bob, newer));
            Assert.Equal(newer, new PoisonPillFile(_path, "demo", Bob).ReadPill(Bob, 0).Pill);
        }
    }

    [Fact]
    public void Of_a_node_that_was_never_seen_the_incarnation_that_it_wrote_itself_is_to_end()
    {
        var disk = new PoisonPillFile(_path, "demo", Alice);
        disk.ReadPill(Bob, 9);
        disk.WritePill(Bob, 0);
        Assert.Equal(9UL, disk.ReadPill(Bob, 0).Pill);
    }

    [Fact]
    public void A_copy_of_the_disk_does_not_show_the_incarnation_that_reads_the_original()
    {
        Assert.Equal(0UL, new PoisonPillFile(_path, "demo", Bob).WritePill(Alice, 0));
        new PoisonPillFile(_path, "demo", Alice).ReadPill(Alice, 7);
        File.Copy(_path, _folder.At("copy"));
        Assert.Equal(8UL, new PoisonPillFile(_path, "demo", Alice).ReadPill(Alice, 8).Reader);
        Assert.Equal(8UL, new PoisonPillFile(_path, "demo", Bob).WritePill(Alice, 8));
        Assert.Equal(7UL, new PoisonPillFile(_folder.At("copy"), "demo", Bob).WritePill(Alice, 8));
    }

    [Fact]
    public void What_belongs_to_others_is_not_written_to()
    {
        new PoisonPillFile(_path, "demo", Alice).WritePill(Alice, 7);
        var foreign = Assert.Throws<IOException>(() => new PoisonPillFile(_path, "other", Alice).WritePill(Alice, 8));
        Assert.Contains("belongs to another cluster than other", foreign.Message);
        File.WriteAllText(_path, new string('x', 1 << 20));
        var full = Assert.Throws<IOException>(() => new PoisonPillFile(_path, "demo", Alice).WritePill(Bob, 1));
        Assert.Contains("has other data", full.Message);
        Assert.Equal(new string('x', 1 << 20), File.ReadAllText(_path));
    }
}
