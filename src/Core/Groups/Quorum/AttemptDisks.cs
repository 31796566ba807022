using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Detects nodes whose disks were replaced during the dynamic voting of a group (<c>DynamicVoting</c>).
/// </summary>
/// <remarks>
/// <para>
/// In that voting, nodes attempt to form a primary: a set of nodes that has the group's quorum. An attempt is
/// unresolved while nobody knows whether it succeeded. Suppose that n1 and n2 make an attempt, and n2 then gets a new
/// disk. n2 has forgotten the attempt, and may not notice, because nodes with empty disks look like a new cluster. So
/// each disk has a number, which is higher for a later disk, and n1 records n2's number with the attempt. When n2
/// reports another number, its disk was replaced.
/// </para>
/// <para>
/// In a vote, each node sends a report (<see cref="PrimaryKnown"/>). It has the sender's unresolved attempts
/// (<c>Tried</c>), the disk numbers recorded for the nodes of these attempts (<c>Disks</c>), and the sender's current
/// disk number (<c>Disk</c>). One list of disks serves all attempts, because a list for each would not fit a message.
/// </para>
/// </remarks>
internal static class AttemptDisks
{
    /// <summary>
    /// Whether any report has an unresolved attempt in which the sender of <paramref name="nodeReport"/> had another
    /// disk than it has now.
    /// </summary>
    public static bool WasDiskReplaced(PrimaryKnown nodeReport, List<PrimaryKnown> reports) =>
        reports.Exists(report => GetAttemptNodes(report).Contains(nodeReport.From)
            && GetRecordedDisk(nodeReport.From, report) != nodeReport.Disk);

    /// <summary>
    /// Returns the list of disks to record with a new attempt by the reporting nodes. By node index, it has the lowest
    /// disk number that the node has now, or had in any unresolved attempt.
    /// </summary>
    public static ulong[] GetOldestDisks(List<PrimaryKnown> reports)
    {
        Invariant.That(reports.Count > 0, reports.Count);
        var disks = new ulong[NodeSet.Capacity];

        // Start with the current disks of the nodes in this vote, and then lower them to those of the attempts.
        var currentVote = reports[0].Nodes;
        var nodesWithEntry = currentVote.Nodes; // The nodes whose entry in 'disks' is set.
        foreach (var report in reports) disks[report.From.Index] = report.Disk;
        foreach (var report in reports)
        {
            foreach (var node in GetAttemptNodes(report))
            {
                var recordedDisk = GetRecordedDisk(node, report);
                if (!nodesWithEntry.Contains(node) || recordedDisk < disks[node.Index])
                    disks[node.Index] = recordedDisk;
                nodesWithEntry += node;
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
