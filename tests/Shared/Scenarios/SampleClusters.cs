using Ocf.Configuration;
using Ocf.Scenarios;

namespace Ocf.Tests;

/// <summary>The files in <c>samples/clusters</c>.</summary>
internal static class SampleClusters
{
    public static TheoryData<string> Examples =>
        [.. new DirectoryInfo(Path.Combine(Repository.Root, "samples/clusters")).GetFiles().Select(file => file.Name)];

    public static ClusterConfiguration Read(string example)
    {
        var path = Path.Combine(Repository.Root, "samples/clusters", example);
        var read = ClusterFileReader.Read(File.ReadAllBytes(path), path);
        Assert.Empty(read.Diagnostics);
        return read.Value!.Cluster;
    }
}
