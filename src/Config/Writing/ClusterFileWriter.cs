using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Writes a cluster as <c>cluster.yaml</c>, as <see cref="ClusterFileReader"/> reads it.</summary>
public static class ClusterFileWriter
{
    /// <param name="keyFile">The file with the key that the nodes share.</param>
    public static string Write(ClusterConfiguration cluster, string keyFile) =>
        YamlWriter.Write(BuildTree(cluster, keyFile));

    internal static YamlMapping BuildTree(ClusterConfiguration cluster, string keyFile)
    {
        var builder = new MappingBuilder().Add("name", cluster.Name).Add("key-file", keyFile);
        // The name is already there: it comes first, so that the key file can follow it directly.
        foreach (var (key, value) in ClusterWriter.BuildTree(cluster).Entries)
            if (key.Value != "name")
                builder.Add(key.Value, value);
        return builder.Mapping;
    }
}
