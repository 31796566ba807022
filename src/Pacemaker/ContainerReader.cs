using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Reads the container settings of a Pacemaker bundle. Its port and storage mappings become command-line options of
/// the container's resource agent.
/// </summary>
/// <remarks>
/// A bundle runs several replicas of a container. <c>${instance}</c> and <c>${address}</c> in the options are
/// placeholders for the number and the IP address of a replica.
/// </remarks>
internal static class ContainerReader
{
    public static ContainerDefinition Read(CibElement bundle)
    {
        // The element that is named after the container engine holds the image and the numbers of replicas.
        var engine = bundle.ReadChildren("docker", "podman", "rkt") is [var first, ..] ? first : null;
        var network = bundle.ReadChild("network")?.IgnoreAttributes("control-port", "add-host", "id");
        // 'masters' is the older name of 'promoted-max'.
        var promotedMax = ReadCount("promoted-max", ReadCount("masters", defaultValue: 0));
        var firstAddress = network?["ip-range-start"];
        var storageMappings = bundle.ReadChild("storage")?.ReadChildren("storage-mapping") ?? [];
        string?[] options =
        [
            engine?["network"] is { } networkName ? $"--net={networkName}" : null,
            .. (network?.ReadChildren("port-mapping") ?? [])
                .Select(port => FormatPortOption(port, firstAddress is not null)),
            .. storageMappings.Select(storageMapping => "-v " + JoinNonNull(
                ':', GetHostDirectory(storageMapping), storageMapping["target-dir"], storageMapping["options"])),
            engine?["options"],
        ];
        // The agent's 'mount_points' lists the directories that are private to a replica.
        var replicaDirectories =
            storageMappings.Where(storageMapping => storageMapping["source-dir"] is null).Select(GetHostDirectory);
        var engineName = engine?.Name ?? "docker";
        var replicas = ReadCount("replicas", defaultValue: Math.Max(1, promotedMax));
        var replicasPerHost = ReadCount("replicas-per-host", defaultValue: 1);
        var hasPrimitive = bundle.ReadChild("primitive") is not null;
        return new ContainerDefinition(engineName, replicas, replicasPerHost, promotedMax, firstAddress, hasPrimitive)
        {
            Parameters = ToNonEmptyPairs(
                ("image", engine?["image"]), ("allow_pull", "true"), ("run_opts", JoinNonNull(' ', options)),
                ("run_cmd", engine?["run-command"]), ("mount_points", JoinNonNull(',', replicaDirectories))),
            Network = ToNonEmptyPairs(
                ("ip-range-start", firstAddress), ("host-netmask", network?["host-netmask"]),
                ("host-interface", network?["host-interface"])),
        };

        int ReadCount(string key, int defaultValue) => engine?.ParseAttribute(key, CibValue.ParseCount) ?? defaultValue;

        // With source-dir, all replicas share that directory. With source-dir-root, each gets its own subdirectory.
        string? GetHostDirectory(CibElement storageMapping) =>
            storageMapping.IgnoreAttributes("id")["source-dir"]
                ?? $"{storageMapping["source-dir-root"]}/{bundle.Id}-${{instance}}";
    }

    /// <summary>Formats a port mapping as the engine's option <c>-p [ADDRESS:]HOST_PORT:CONTAINER_PORT</c>.</summary>
    private static string FormatPortOption(CibElement mapping, bool hasAddress)
    {
        var hostPort = mapping.IgnoreAttributes("id")["port"] ?? mapping["range"];
        return "-p "
            + JoinNonNull(':', hasAddress ? "${address}" : null, hostPort, mapping["internal-port"] ?? hostPort);
    }

    private static string JoinNonNull(char separator, params IEnumerable<string?> parts) =>
        string.Join(separator, parts.OfType<string>());

    private static KeyValuePair<string, string>[] ToNonEmptyPairs(params (string Name, string? Value)[] pairs) =>
        [.. pairs.Where(each => each.Value?.Length > 0)
            .Select(each => KeyValuePair.Create(each.Name, each.Value ?? ""))];
}
