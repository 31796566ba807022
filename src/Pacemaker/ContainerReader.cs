using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Reads the container settings of a Pacemaker bundle. Its port and storage mappings become command-line options of
/// the container's resource agent.
/// </summary>
internal static class ContainerReader
{
    public static ContainerDefinition Read(CibElement bundle)
    {
        var engine = bundle.Children("docker", "podman", "rkt") is [var first, ..] ? first : null;
        var network = bundle.Child("network")?.IgnoreAttributes("control-port", "add-host", "id");
        // 'masters' is the older name of 'promoted-max'.
        var promoted = Number("promoted-max", Number("masters", otherwise: 0));
        var address = network?["ip-range-start"];
        var folders = bundle.Child("storage")?.Children("storage-mapping") ?? [];
        string?[] options =
        [
            engine?["network"] is { } name ? $"--net={name}" : null,
            .. (network?.Children("port-mapping") ?? []).Select(port => Port(port, address is not null)),
            .. folders.Select(folder => "-v " + Joined(':', Source(folder), folder["target-dir"], folder["options"])),
            engine?["options"],
        ];
        // The agent's 'mount_points' lists the directories that are private to a replica.
        var own = folders.Where(folder => folder["source-dir"] is null).Select(Source);
        return new ContainerDefinition(
            engine?.Name ?? "docker",
            Number("replicas", Math.Max(1, promoted)),
            Number("replicas-per-host", otherwise: 1),
            promoted, address, bundle.Child("primitive") is not null)
        {
            Parameters = Given(
                ("image", engine?["image"]), ("allow_pull", "true"), ("run_opts", Joined(' ', options)),
                ("run_cmd", engine?["run-command"]), ("mount_points", Joined(',', own))),
            Network = Given(
                ("ip-range-start", address), ("host-netmask", network?["host-netmask"]),
                ("host-interface", network?["host-interface"])),
        };

        int Number(string key, int otherwise) => engine?.Value(key, CibValue.Count) ?? otherwise;

        // With source-dir-root, each replica gets its own subdirectory.
        string? Source(CibElement folder) =>
            folder.IgnoreAttributes("id")["source-dir"] ?? $"{folder["source-dir-root"]}/{bundle.Id}-${{instance}}";
    }

    /// <summary>Formats a port mapping as the engine's option <c>-p [ADDRESS:]HOST_PORT:CONTAINER_PORT</c>.</summary>
    private static string Port(CibElement mapping, bool hasAddress)
    {
        var outer = mapping.IgnoreAttributes("id")["port"] ?? mapping["range"];
        return "-p " + Joined(':', hasAddress ? "${address}" : null, outer, mapping["internal-port"] ?? outer);
    }

    private static string Joined(char between, params IEnumerable<string?> parts) =>
        string.Join(between, parts.OfType<string>());

    private static KeyValuePair<string, string>[] Given(params (string Name, string? Value)[] all) =>
        [.. all.Where(each => each.Value?.Length > 0).Select(each => KeyValuePair.Create(each.Name, each.Value ?? ""))];
}
