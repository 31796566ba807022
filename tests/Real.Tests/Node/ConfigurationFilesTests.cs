using Ocf.Real;

namespace Ocf.Tests;

public sealed class ConfigurationFilesTests
{
    [Theory]
    [InlineData(4, "theirs", "ours")]
    [InlineData(5, "theirs", "ours")]
    [InlineData(5, "ours", null)]
    [InlineData(6, "theirs", null)]
    public void A_file_is_saved_before_another_history_replaces_it(ulong number, string next, string? saved)
    {
        using var folder = new TemporaryFolder();
        var data = Directory.CreateDirectory(folder.At("data")).FullName;
        File.WriteAllText(folder.At("cluster.yaml"), "first");
        var files = new ConfigurationFiles(folder.At("cluster.yaml"), data);
        var ours = new ConfigurationChange(DateTimeOffset.UnixEpoch, "root", [.. "ours"u8]);
        files.Write(5, ours.ToString(), ours.File);

        var path = files.SaveIfForked(number, System.Text.Encoding.UTF8.GetBytes(next));

        Assert.Equal(saved, path is null ? null : File.ReadAllText(path));
    }
}
