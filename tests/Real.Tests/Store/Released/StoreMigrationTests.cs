using System.Text;
using Ocf.Kernel;
using Ocf.Plugins;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>Stores of the first release: node a has a snapshot and a journal, node c only a journal.</summary>
[Slow]
public sealed class StoreMigrationTests : IDisposable
{
    private readonly ReleaseCluster _cluster = new("a", "b", "c");

    public StoreMigrationTests() => _cluster.Restore(Releases.First);

    public void Dispose() => _cluster.Dispose();

    [Theory]
    [InlineData("a", "journal.format-1~", "pwrite", "error=ENOSPC")]
    [InlineData("a", "snapshot~", "pwrite", "signal=KILL")]
    [InlineData("a", "snapshot~", "fsync", "error=EIO")]
    [InlineData("a", "journal~", "pwrite", "signal=KILL")]
    [InlineData("a", "journal~", "rename", "error=EIO")]
    [InlineData("c", "snapshot~", "rename", "signal=KILL")]
    [InlineData("c", "journal~", "fsync", "signal=KILL")]
    [Needs(Need.Strace)]
    public async Task An_interrupted_migration_ends_as_an_undisturbed_one(
        string node, string file, string call, string effect)
    {
        using var undisturbed = new ReleaseCluster();
        undisturbed.Restore(Releases.First);
        var journal = File.ReadAllBytes(_cluster.At($"{node}/data/journal"));
        var fault = new DiskFault(_cluster.At($"{node}/data/{file}"), call, effect);
        var code = await _cluster.Start(node, fault.Around(_cluster.CommandOf(node))).EndAsync(60);
        Assert.Equal(effect == "signal=KILL" ? 137 : NodeExitCode.Store, code);
        var expected = Open(undisturbed, node, Migration(node));
        Assert.Equal(expected, Open(_cluster, node, Migration(node)));
        Assert.Equal(expected, Open(_cluster, node, null));
        Assert.Equal(journal, File.ReadAllBytes(_cluster.At($"{node}/data/journal.format-1")));
    }

    [Fact]
    public void A_torn_last_write_is_left_out()
    {
        using (var journal = File.OpenWrite(_cluster.At("a/data/journal"))) journal.SetLength(journal.Length - 1);
        Assert.True(Decisions(Migration("a")).WordOn("batch").IsWanted);
    }

    [Fact]
    public void A_decision_about_a_resource_that_the_file_lacks_is_dropped_and_reported()
    {
        var migration = Migration("a", _cluster.Configuration.Replace("- {id: spare", "#"));
        Assert.Equal(["batch", "web"], Decisions(migration).Overrides.Select(each => each.Group).Order());
        Assert.Contains(migration.Report, line => line.Contains("resource 3 of the cluster file is dropped"));
    }

    [Fact]
    public void A_damaged_store_is_refused_and_left_as_it_is()
    {
        var journal = File.ReadAllBytes(_cluster.At("c/data/journal"));
        journal[Journal.HeaderLength + Journal.BatchHeaderLength] ^= 1;
        File.WriteAllBytes(_cluster.At("c/data/journal"), journal);
        Assert.Contains("damaged", Assert.Throws<StoreFault>(() => Open(_cluster, "c", Migration("c"))).Message);
        Assert.Equal(journal, File.ReadAllBytes(_cluster.At("c/data/journal")));
        Assert.False(File.Exists(_cluster.At("c/data/snapshot")));
    }

    private static IReadOnlyList<Record> Open(ReleaseCluster cluster, string node, StoreMigration? migration)
    {
        using var disk = new FileDisk(cluster.At($"{node}/data"), Composition.Codec, _ => { }, migration);
        return disk.Recovered;
    }

    private OperatorState Decisions(StoreMigration migration) =>
        Open(_cluster, "a", migration).OfType<OperatorRecord>().Single().State;

    private StoreMigration Migration(string node, string? file = null) => new(
        ClusterFileReader.Read(Encoding.UTF8.GetBytes(file ?? _cluster.Configuration), "cluster.yaml").Value!.Cluster,
        new NodeId((byte)(node[0] - 'a')));
}
