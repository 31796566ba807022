using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>The parsed content of a node's <c>cluster.yaml</c>.</summary>
/// <param name="KeyFile">
/// The path of the file with the nodes' shared key, exactly as written in the cluster file.
/// </param>
/// <param name="FormerKeyFile">The file with the previous key during a key rotation, and else empty.</param>
/// <param name="Access">Which users of a machine may talk to its node. The nodes need not agree on that.</param>
public sealed record ClusterFile(
    ClusterConfiguration Cluster, string KeyFile, string FormerKeyFile, AccessOptions Access);

/// <summary>
/// Reads <c>cluster.yaml</c>. It has the content of a scenario's <c>cluster:</c> section, plus addresses, a name and a
/// key file.
/// </summary>
public static class ClusterFileReader
{
    public static ReadResult<ClusterFile> Read(ReadOnlySpan<byte> bytes, string fileName) =>
        FileReader.Read(bytes, fileName, ReadFile);

    /// <summary>
    /// Returns whether a file looks like a <c>cluster.yaml</c> rather than a scenario. It need not be valid.
    /// </summary>
    public static bool IsMeant(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > SourceText.MaxBytes || SourceText.TryDecode(bytes, out _) is not { } text) return false;
        var source = new SourceText(fileName: "", text);
        // A scenario nests its nodes under 'cluster', whereas a cluster file has them at the top level.
        return YamlTree.Read(source, new Diagnostics(source)) is YamlMapping file
            && file.Find("cluster") is null
            && (file.Find("key-file") ?? file.Find("nodes")) is not null;
    }

    /// <summary>
    /// Reads the cluster that a scenario defines inline. Returns null if there is none, or if it has errors.
    /// </summary>
    public static ClusterConfiguration? ReadOfScenario(ReadOnlySpan<byte> bytes) =>
        FileReader.Read(bytes, fileName: "", ReadScenarioCluster).Value;

    /// <summary>
    /// Returns whether a top-level key is an extension key, which only holds YAML anchors, as in a Compose file.
    /// </summary>
    internal static bool IsExtension(string key) => key.StartsWith("x-", StringComparison.Ordinal);

    private static ClusterConfiguration? ReadScenarioCluster(YamlNode root, ValueReader values)
    {
        if (root is not YamlMapping file || file.Find("name") is not YamlScalar name) return null;
        if (values.Mapping(file.Find("cluster"), "'cluster'") is not { } cluster) return null;
        var reader = new ClusterReader(values, extraComponents: []);
        return reader.Read(cluster, name.Value, isRealCluster: false)?.Configuration;
    }

    private static AccessOptions ReadAccess(ValueReader values, YamlNode? node)
    {
        if (values.Mapping(node, "'access'") is not { } access) return new AccessOptions();
        var read = values.Scalar(access.Get("read"), "'read'");
        var use = values.Scalar(access.Get("use"), "'use'");
        var administer = values.Scalar(access.Get("administer"), "'administer'");
        access.Finish(); // Reports any unknown keys.
        return new AccessOptions(read?.Value ?? "", use?.Value ?? "", administer?.Value ?? "");
    }

    /// <summary>
    /// Reads the keys that are about the file and the machine, not about the cluster. A scenario accepts them too, so
    /// that it can contain a cluster file unchanged.
    /// </summary>
    internal static (string KeyFile, string FormerKeyFile, AccessOptions Access) ReadLocalKeys(
        ValueReader values, MappingReader file, bool isKeyFileRequired)
    {
        // The format version is only validated, because there is just one.
        values.Number(file.Get("ocf"), "'ocf' (the version of the format)", otherwise: 1, min: 1, max: 1);
        var keyFile = values.Scalar(isKeyFileRequired ? file.Require("key-file") : file.Get("key-file"), "'key-file'");
        var previousKeyFile = values.Scalar(file.Get("former-key-file"), "'former-key-file'");
        foreach (var key in file.Mapping.Entries.Select(each => each.Key.Value).Where(IsExtension)) file.Ignore(key);
        return (keyFile?.Value ?? "", previousKeyFile?.Value ?? "", ReadAccess(values, file.Get("access")));
    }

    private static ClusterFile? ReadFile(YamlNode root, ValueReader values)
    {
        if (values.Mapping(root, "the file") is not { } file) return null;
        var localKeys = ReadLocalKeys(values, file, isKeyFileRequired: true);
        // Only check that the name is present. ClusterReader reads its value.
        file.Require("name");
        var parts = new ClusterReader(values, extraComponents: []).Read(file, defaultName: "", isRealCluster: true);
        return parts is null
            ? null
            : new ClusterFile(parts.Configuration, localKeys.KeyFile, localKeys.FormerKeyFile, localKeys.Access);
    }
}
