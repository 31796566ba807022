using Ocf.Hosting;
using Ocf.Real;

namespace Ocf.Tests;

public sealed class ConfigurationFilesTests
{
    [Theory]
    [InlineData(4, "theirs", "ours")]
    [InlineData(5, "theirs", "ours")]
    [InlineData(5, "ours", null)]
    [InlineData(6, "theirs", null)]
    [InlineData(104, "theirs", "ours")]
    public void A_file_is_saved_before_another_history_replaces_it(ulong number, string next, string? saved)
    {
        using var folder = new TemporaryFolder();
        var data = Directory.CreateDirectory(folder.At("data")).FullName;
        File.WriteAllText(folder.At("cluster.yaml"), "first");
        var files = new ConfigurationFiles(folder.At("cluster.yaml"), data);
        var ours = new ConfigurationChange(DateTimeOffset.UnixEpoch, "root", [.. "ours"u8]);
        files.Commit(new(5, ours.ToString()));
        files.Export(new(ours.File, new(5, ours.ToString())));

        var path = files.SaveIfForked(number, System.Text.Encoding.UTF8.GetBytes(next));

        Assert.Equal(saved, path is null ? null : File.ReadAllText(path));
    }

    [Fact]
    public void The_id_of_the_cluster_and_the_revision_outlive_each_other_and_the_data_directory()
    {
        using var folder = new TemporaryFolder();
        var (path, data) = (folder.At("cluster.yaml"), Directory.CreateDirectory(folder.At("data")).FullName);
        File.WriteAllText(path, "first");
        var change = new ConfigurationChange(DateTimeOffset.UnixEpoch, "root", [.. "second"u8]);
        Assert.Equal(0UL, new RevisionFile(path).Evidence.Cluster);

        new RevisionFile(path).Write(new(7));
        new ConfigurationFiles(path, data).Export(new(change.File, new(5, change.ToString())));
        Assert.Equal(7UL, new RevisionFile(path).Evidence.Cluster);
        new RevisionFile(path).Write(new(8, 0x2711));

        Assert.Equal(new(8, 0x2711), new RevisionFile(path).Evidence);
        Assert.Equal(5UL, new ConfigurationFiles(path, folder.At("lost")).FindRevision(change.File).Number);
    }

    [Theory]
    [InlineData("first", true, "Outdated")]
    [InlineData("# Managed by Puppet\r\n\r\nfirst\r\n", true, "Outdated")]
    [InlineData("second", false, "Same")]
    [InlineData("# ocf-revision: 5\nsecond", true, "Same")]
    [InlineData("edited", false, "Edited")]
    public void The_committed_revision_beats_the_file_of_an_earlier_one(string content, bool isBeaten, string state)
    {
        using var folder = new TemporaryFolder();
        var (path, data) = (folder.At("cluster.yaml"), Directory.CreateDirectory(folder.At("data")).FullName);
        var files = new ConfigurationFiles(path, data);
        var change = new ConfigurationChange(default, "x", [.. "second"u8]);
        files.Earlier.Add("first"u8.ToArray(), change.File);
        files.Commit(new(5, change.ToString()));
        files.Export(new(change.File, new(5, change.ToString())));
        File.WriteAllText(path, content);

        Assert.Equal(isBeaten ? change.File : null, files.FindReplacementFor(File.ReadAllBytes(path))?.File);
        Assert.Equal(Enum.Parse<FileState>(state), files.Compare(change.File));
        Assert.Equal(state != "Outdated", files.IsExported(new(change.File, new(5, change.ToString()))));
    }

    [Fact]
    public void A_damaged_id_is_still_evidence_of_a_cluster()
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder.At("cluster.yaml"), "first");
        File.WriteAllText(folder.At("cluster.yaml.revision"), "cluster ???");

        Assert.NotEqual(0UL, new RevisionFile(folder.At("cluster.yaml")).Evidence.Cluster);
    }
}
