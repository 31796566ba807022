using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Tracks which disk (store identity) each node had when it took part in a group's unresolved attempts to form a
/// primary. Nodes that all have empty disks may mistake themselves for a new cluster, so only the other nodes can tell
/// that they have forgotten an attempt.
/// </summary>
/// <remarks>One list serves all attempts of a node, because a list for each would not fit a message.</remarks>
internal static class AttemptDisks
{
    /// <summary>Whether any report has an unresolved attempt in which the given node had another disk.</summary>
    public static bool WasDiskReplaced(PrimaryKnown nodeReport, List<PrimaryKnown> reports) =>
        reports.Exists(report => GetAttemptNodes(report).Contains(nodeReport.From)
            && GetRecordedDisk(nodeReport.From, report) != nodeReport.Disk);

    /// <summary>
    /// Returns, by node index, each node's oldest disk among the unresolved attempts and a new attempt by the reporting
    /// nodes.
    /// </summary>
    public static ulong[] GetOldestDisks(List<PrimaryKnown> reports)
    {
        Invariant.That(reports.Count > 0, reports.Count);
        var disks = new ulong[NodeSet.Capacity];

        // Start with the current disks of the nodes in this vote, and then lower them to those of the attempts.
        var nodesWithDisk = reports[0].Nodes.Nodes;
        foreach (var report in reports) disks[report.From.Index] = report.Disk;
        foreach (var report in reports)
        {
            foreach (var node in GetAttemptNodes(report))
            {
                var recordedDisk = GetRecordedDisk(node, report);
                if (!nodesWithDisk.Contains(node) || recordedDisk < disks[node.Index]) disks[node.Index] = recordedDisk;
                nodesWithDisk += node;
            }
        }

        // Leave out the zeros at the end.
        return disks[..(Array.FindLastIndex(disks, disk => disk > 0) + 1)];
    }

    private static ulong GetRecordedDisk(NodeId node, PrimaryKnown report) =>
        report.Disks.ElementAtOrDefault(node.Index);

    private static NodeSet GetAttemptNodes(PrimaryKnown report) =>
        report.Tried.Aggregate(NodeSet.Empty, (nodes, attempt) => nodes | attempt.Nodes);
}
