using Ocf.Charts;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>The last conditions of each node, as bands of a timeline. Immutable.</summary>
/// <remarks>
/// A band is a period, in UTC ticks, in which a node's condition stayed the same. Its style selects how the page draws
/// it, and its text is its label. Each node's bands are ordered oldest first, and the last one has no end yet.
/// </remarks>
internal sealed class NodeHistory(Dictionary<string, Band[]> bands)
{
    private const int MaxBands = 200;

    /// <summary>Returns when a lost node's last heartbeat arrived, or null if the node is not lost.</summary>
    public static DateTimeOffset? GetLastHeartbeat(Snapshot snapshot, string node)
    {
        if (snapshot.Status.HasMember(node)) return null;
        var deadPeer = snapshot.Peers.FirstOrDefault(peer => peer.Node == node && peer.Condition == PeerCondition.Dead);
        // Silence is the time since the last heartbeat. Without a dead peer of this name, the result is null.
        return snapshot.TakenAt - deadPeer?.Silence;
    }

    /// <summary>Whether a fencing of the node was confirmed between two times, given in UTC ticks.</summary>
    public static bool WasFenced(Snapshot snapshot, string node, long afterTicks, long untilTicks = long.MaxValue) =>
        snapshot.Status.Details.Fencing
            .Where(line => line.Target == node && line.Outcome == FenceLine.Confirmed)
            .Select(line => DateTimeOffset.FromUnixTimeMilliseconds(line.At).UtcTicks)
            .Any(at => at > afterTicks && at <= untilTicks);

    public Band[] GetBands(string node) => bands.GetValueOrDefault(node, []);

    /// <summary>Returns a new history that includes the conditions in <paramref name="snapshot"/>.</summary>
    public NodeHistory WithSnapshot(Snapshot snapshot) =>
        new(snapshot.Status.Nodes.ToDictionary(node => node.Name, node => WithSnapshot(snapshot, node)));

    private Band[] WithSnapshot(Snapshot snapshot, NodeSummary node)
    {
        var nodeBands = GetBands(node.Name);
        var now = snapshot.TakenAt.UtcTicks;
        var isUnreliable = !snapshot.IsAnswering || snapshot.Status.Details.View is null || snapshot.MayBeOutdated();
        // The snapshot may be stale, so add its age to get the present time.
        if (isUnreliable) return Append(nodeBands, now + snapshot.Age.Ticks, "unobserved", "not observed");
        // A member that is now lost has been silent since its last heartbeat.
        if (nodeBands is [.., { Style: "member" }] && GetLastHeartbeat(snapshot, node.Name) is { } lastHeartbeat)
            nodeBands = Append(nodeBands, lastHeartbeat.UtcTicks, "silent", "silent");
        // Only a fencing since the node was last a member explains why it is off now.
        var memberSince = nodeBands.LastOrDefault(band => band.Style == "member")?.From ?? 0;
        var isFenced = !node.IsMember && WasFenced(snapshot, node.Name, memberSince);
        var (style, text) = node switch
        {
            { IsMember: true } when !snapshot.Status.Details.IsQuorate => ("powerless", "no quorum"),
            { IsMember: true } => ("member", Wording.ToWords(node.Condition)),
            { Condition: NodeCondition.Unclean } => ("unclean", "unclean"),
            { Condition: NodeCondition.Offline } when isFenced => ("fenced", "off (fenced)"),
            _ => ("off", Wording.ToWords(node.Condition)),
        };
        // The fencing history is committed only after the node counts as off, so a fenced node may first have been
        // recorded as merely offline. Relabel that band, instead of adding a new one.
        if (style == "fenced" && nodeBands is [.. var earlier, { Text: "offline" } off])
            return [.. earlier, off with { Style = style, Text = text }];
        return Append(nodeBands, now, style, text);
    }

    /// <summary>Ends the last band and starts an open-ended one, unless the condition is unchanged.</summary>
    private static Band[] Append(Band[] nodeBands, long at, string style, string text)
    {
        if (nodeBands is not [.., var last]) return [new Band(at, long.MaxValue, style, text)];
        if (last.Text == text) return nodeBands;
        at = Math.Max(at, last.From);
        // Leave room for the band that ends and the one that begins.
        var olderBands = nodeBands[..^1].TakeLast(MaxBands - 2);
        return [.. olderBands, last with { Until = at }, new Band(at, long.MaxValue, style, text)];
    }
}
