using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Pacemaker;

/// <summary>Writes the members, votes and timing of a cluster as a <c>corosync.conf</c> of Corosync 3.</summary>
internal static class CorosyncWriter
{
    public static string Write(ClusterConfiguration cluster)
    {
        var (token, consensus, join) = cluster.Timing;
        string[] lines =
        [
            .. FormatSection(
                "totem", "version: 2", $"cluster_name: {cluster.Name}", "transport: knet", "crypto_cipher: aes256",
                "crypto_hash: sha256", FormatMilliseconds("token", token), "token_coefficient: 0",
                FormatMilliseconds("consensus", consensus),
                FormatMilliseconds("join", join)),
            "",
            .. FormatSection(
                "nodelist", cluster.MemberNodes.Select(id => FormatNodeSection(cluster, id)).SelectMany(each => each)),
            "",
            .. FormatSection("quorum", FormatQuorumLines(cluster)),
        ];
        return string.Join('\n', lines) + "\n";
    }

    private static string[] FormatNodeSection(ClusterConfiguration cluster, NodeId id)
    {
        var node = cluster.Nodes[id.Index];
        return FormatSection("node",
        [
            $"name: {node.Name}", $"nodeid: {id.Index + 1}", $"quorum_votes: {node.Votes}",
            .. node.Addresses.DefaultIfEmpty(node.Name).Select((address, ring) => $"ring{ring}_addr: {address}"),
        ]);
    }

    private static List<string> FormatQuorumLines(ClusterConfiguration cluster)
    {
        var quorum = cluster.Quorum;
        List<string> lines = ["provider: corosync_votequorum", $"wait_for_all: {(quorum.Waits ? 1 : 0)}"];
        if (quorum.TwoNode) lines.Add("two_node: 1");
        if (quorum.AutoTieBreaker is { Nodes: var nodes })
            lines.AddRange(
                "auto_tie_breaker: 1", $"auto_tie_breaker_node: {string.Join(' ', nodes.Select(FormatNodeId))}");
        if (quorum.LastManStanding is { Window: var window })
            lines.AddRange("last_man_standing: 1", FormatMilliseconds("last_man_standing_window", window));
        if (quorum.Device is not { } device) return lines;
        var isLms = device.Algorithm == DeviceAlgorithm.Lms;
        // With the last-man-standing algorithm, any one vote plus the device's votes must make a quorum.
        var votes = isLms ? cluster.MemberNodes.Select(id => cluster.Nodes[id.Index].Votes).Sum() - 1 : 1;
        lines.AddRange(FormatSection("device",
        [
            "model: net", $"votes: {votes}", FormatMilliseconds("timeout", device.Timeout),
            FormatMilliseconds("sync_timeout", device.Timeout),
            .. FormatSection(
                "net", $"host: {device.Arbiter.Host}", $"algorithm: {(isLms ? "lms" : "ffsplit")}",
                $"tie_breaker: {FormatNodeId(device.TieBreaker)}"),
            .. FormatHeuristicsSection(device.Heuristics),
        ]));
        return lines;

        string FormatNodeId(string name) => cluster.FindNode(name) is { } id ? $"{id.Index + 1}" : name;
    }

    /// <summary>
    /// Returns the <c>heuristics</c> section. A value must fit on one line, so a multi-line script is left out.
    /// </summary>
    private static string[] FormatHeuristicsSection(HeuristicsOptions options) =>
        options.Commands.Count == 0 ? [] : FormatSection(
            "heuristics",
            [
                $"mode: {options.Mode}".ToLowerInvariant(), FormatMilliseconds("timeout", options.Timeout),
                FormatMilliseconds("interval", options.Interval),
                .. options.Commands.Where(each => !each.Value.Trim().Any(char.IsControl))
                    .Select(each => $"exec_{each.Key}: {FormatCommand(each.Value.Trim())}"),
            ]);

    /// <summary>
    /// Wraps a command in <c>/bin/sh -c</c> where needed, because Corosync starts no shell and does not search the
    /// path.
    /// </summary>
    private static string FormatCommand(string line)
    {
        var needsNoShell = line.StartsWith('/') && QuorumImport.RequoteForShell(line) == line;
        if (needsNoShell) return line;
        var escaped = line.Replace(@"\", @"\\").Replace("\"", "\\\"");
        return $"/bin/sh -c \"{escaped}\"";
    }

    private static string FormatMilliseconds(string key, TimeSpan time) => $"{key}: {(long)time.TotalMilliseconds}";

    private static string[] FormatSection(string name, params IEnumerable<string> lines) =>
        [$"{name} {{", .. lines.Select(line => "    " + line), "}"];
}
