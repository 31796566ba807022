using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Plugins;

namespace Ocf.Tests.Groups;

/// <summary>
/// S6: all nodes lose power at once, in each step of writes, snapshots and trims of the replicated state. Each disk
/// keeps any prefix of the changes that were not durable yet. The cluster boots from every combination of them.
/// </summary>
/// <remarks>A torn change counts as absent: the journal cuts it off, which <c>CrashStatesTests</c> show.</remarks>
public sealed class PowerCutTests
{
    private const int Writes = 5;

    /// <summary>The key of the entries that only a leader has which was cut off.</summary>
    private const string Unagreed = "unagreed";

    [Theory]
    [InlineData(0, 1, 2)]
    [InlineData(0, 1)]
    [InlineData(0, 2)]
    [InlineData(1, 2)]
    public void Nothing_that_was_acknowledged_is_lost_whichever_majority_comes_back(params int[] back)
    {
        var (before, cuts) = Record(back);
        // The second snapshot also deletes the pieces of the first one.
        Assert.All(before.Nodes, node => Assert.InRange(
            node.Written.Count(change => change.Key.Tag == SnapshotRecord.Wire.Tag), 2, Writes));
        Assert.InRange(cuts.Count, 30, 2000);
        Assert.Empty(cuts.Select(cut => Loss(before, cut, back)).OfType<string>());
    }

    /// <param name="length">Of the values that the node misses. Long values make it fetch a snapshot.</param>
    [Theory]
    [InlineData(StatePiece.Length, 1)]
    [InlineData(1, 2)]
    public void A_node_that_catches_up_keeps_no_entry_that_was_never_agreed_on(int length, int other)
    {
        int[] back = [0, other];
        var cluster = Formed();
        var lagging = cluster.Nodes[0];
        cluster.Isolate(0);
        // These entries reach beyond the snapshot, so a power cut can leave some of them behind it.
        for (var i = 0; i < 10; i++) lagging.Set(Unagreed, "");
        cluster.Run(TimeSpan.FromMilliseconds(50));
        lagging.Crash();
        Assert.True(HasUnagreed(lagging.Written));
        cluster.Heal();
        cluster.RunSeconds(5);
        for (var number = 1; number <= 2; number++) Write(cluster, 1, number, length);
        var cuts = Record(cluster, back, () =>
        {
            lagging.Boot();
            cluster.RunSeconds(5);
            Write(cluster, 0, 3, length);
        });
        Assert.Equal(length > 1, lagging.Raised.OfType<StateApplied>().Any(applied => applied.IsFetched));
        Assert.InRange(cuts.Count, 10, 500);
        Assert.Empty(cuts.Select(cut => Loss(cluster, cut, back)).OfType<string>());
        Assert.False(HasUnagreed(lagging.Written));
    }

    [Fact]
    public void A_log_that_is_trimmed_before_its_snapshot_is_written_loses_a_write()
    {
        int[] back = [1, 2];
        var (before, cuts) = Record(back);
        // The planted bug: the record that names a snapshot changes places with the two deletions behind it.
        foreach (var written in before.Nodes.Select(node => node.Written))
            for (var i = written.Count - 1; i >= 0; i--)
                if (written[i].Key.Tag == SnapshotRecord.Wire.Tag)
                    written.Reverse(i, 3);
        Assert.Contains(cuts, cut => Loss(before, cut, back) is not null);
    }

    private static MiniCluster Formed()
    {
        var cluster = new MiniCluster(3).BootAll();
        cluster.RunSeconds(5);
        return cluster;
    }

    /// <summary>All nodes are current, and each value fills a piece of a snapshot.</summary>
    private static (MiniCluster, List<PowerCut>) Record(int[] back)
    {
        var cluster = Formed();
        return (cluster, Record(cluster, back, () =>
        {
            for (var number = 1; number <= Writes; number++) Write(cluster, number % 3, number, StatePiece.Length);
        }));
    }

    /// <summary>Notes before each step of any node what a power cut could leave.</summary>
    private static List<PowerCut> Record(MiniCluster cluster, int[] back, Action run)
    {
        var cuts = new SortedDictionary<string, PowerCut>(StringComparer.Ordinal);
        void Note()
        {
            var done = cluster.Nodes.Sum(node => node.Answers.Count);
            IEnumerable<int[]> disks = [[]];
            foreach (var node in back.Select(index => cluster.Nodes[index]))
                disks = disks.SelectMany(
                    _ => Enumerable.Range(node.Durable, node.Written.Count - node.Durable + 1),
                    int[] (others, kept) => [.. others, kept]);
            // Of two cuts with the same disks the later one has promised more.
            foreach (var kept in disks) cuts[string.Join(' ', kept)] = new PowerCut(kept, done);
        }

        cluster.AfterStep = _ => Note();
        run();
        Note();
        return [.. cuts.Values];
    }

    private static void Write(MiniCluster cluster, int index, int number, int length)
    {
        var (node, value) = (cluster.Nodes[index], $"{number}".PadRight(length));
        var call = StateClients.Ask(node, call =>
            new ChangeState([], [new("a", value), new("b", value)], "", TimeSpan.FromSeconds(1)) { Call = call });
        cluster.Run(TimeSpan.FromMilliseconds(50));
        Assert.Equal(StateOutcome.Done, node.OutcomeOf(call));
    }

    /// <summary>Entries up to the snapshot do not count: no boot reads them, and the next fold deletes them.</summary>
    private static bool HasUnagreed(IEnumerable<StoreChange> changes)
    {
        var disk = new StoredRecords();
        foreach (var change in changes) disk.Apply(change);
        var records = disk.Bytes.Select(bytes => Composition.Codec.DecodeRecord(bytes)).ToArray();
        var folded = records.OfType<SnapshotRecord>().SingleOrDefault()?.Head.At.Position ?? 0;
        return records.OfType<LogRecord>()
            .Any(record => record.Key > folded && record.Entry.Command.Actions is [{ Key: Unagreed }]);
    }

    /// <returns>Null if the nodes go on, and all have one whole write that is the last acknowledged or later.</returns>
    private static string? Loss(MiniCluster before, PowerCut cut, int[] back)
    {
        var cluster = new MiniCluster(3);
        MiniNode[] nodes = [.. back.Select(index => cluster.Nodes[index])];
        foreach (var (node, kept) in nodes.Zip(cut.Kept))
        {
            node.ReplaceDisk(before.Nodes[node.Id.Index].Written.Take(kept));
            node.Boot();
        }

        var call = nodes[0].Set("next", "");
        for (var i = 0; i < 100 && nodes.Any(node => node.Read("next") == ""); i++)
            cluster.Run(TimeSpan.FromMilliseconds(50));
        string[] states = [.. nodes.Select(node => node.Read().Replace(" ", "")).Distinct()];
        var isWhole = Enumerable.Range(cut.Done, 2).Any(number =>
            states.SequenceEqual([number == 0 ? "next=" : $"a={number}b={number}next="]));
        if (HasUnagreed(before.Nodes[back[0]].Written.Take(cut.Kept[0]).Concat(nodes[0].Written)))
            return $"disks {string.Join(' ', cut.Kept)}: an entry that was never agreed on stays on the disk";
        return isWhole && nodes[0].OutcomeOf(call) == StateOutcome.Done
            ? null
            : $"disks {string.Join(' ', cut.Kept)} after write {cut.Done}: {string.Join(", ", states)}";
    }

    /// <param name="Kept">How many changes the disk of each node that comes back has.</param>
    /// <param name="Done">How many writes were acknowledged.</param>
    private sealed record PowerCut(int[] Kept, int Done);
}
