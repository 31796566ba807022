using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>Builds the OCF-MIB tables of the cluster, its nodes, links, views and zones from a snapshot.</summary>
/// <remarks>
/// A builder is created with the table's number in the MIB, its name, its rows and its description. Each further call
/// adds a column with a name, a function that reads the value from a row, and a description. The method gives the
/// column's type: <c>Truth</c> is SNMP's Boolean, <c>Choice</c> an enumeration, and <c>Key</c> and <c>Index</c> are a
/// text and a number that identify the row.
/// </remarks>
internal static class MembershipTables
{
    public static MibTable[] Build(Snapshot snapshot) =>
        [BuildClusterTable(snapshot, snapshot.EvaluateHealth()), BuildNodeTable(snapshot), BuildLinkTable(snapshot),
            BuildViewTable(snapshot), BuildZoneTable(snapshot)];

    private static MibTable BuildClusterTable(Snapshot snapshot, HealthVerdict verdict) => MibTable
        .CreateBuilder<StatusDetails>(
            number: 3, "Cluster", snapshot.IsAnswering ? [snapshot.Status.Details] : [], "The whole cluster.")
        .Text("View", _ => snapshot.Status.ViewName, "The id of the view, as in ocf status; empty without one.")
        .Truth("Quorate", row => row.IsQuorate, "Whether the partition of this node has quorum.")
        .Text("Coordinator", _ => snapshot.Status.Coordinator, "The oldest member; empty without a view.")
        .Truth("Complete", _ => snapshot.Status.IsComplete,
            "Whether every member has reported its resources. If not, instances may be missing.")
        .Number("NodesConfigured", _ => snapshot.Status.Nodes.Count, "The nodes, including remote ones.")
        .Number("NodesOnline", _ => snapshot.Status.Nodes.Count(node => node.IsMember), "The nodes in the view.")
        .Choice<SurvivalVerdict>("NextFailure", _ => snapshot.Forecast,
            "Whether all running services would survive the failure of any one node.")
        .Number("Revision", row => (long)row.Revision, "The revision of the configuration that this node runs.")
        .Text("Version", row => row.Version, "The release that this node runs.")
        .Time("DaemonStartTime", _ => snapshot.Inventory?.StartedAt, "When this node started, and its counters too.")
        .Text("QuorumRule", _ => snapshot.Quorum?.Rule, "What has decided on quorum, such as majority or two-node.")
        .Number("VotesExpected", _ => snapshot.Quorum?.ExpectedVotes, "The votes of all nodes.")
        .Number("VotesPresent", _ => snapshot.Quorum?.PresentVotes, "The votes of the members.")
        .Truth("WitnessReachable", _ => snapshot.Quorum?.Witness?.IsReached,
            "Whether this node reaches the arbiter or quorum disk; absent without one.")
        .Choice<HealthLevel>("Health", _ => verdict.Level, "The verdict, as in ocf status. It is never inactive.")
        .Text("HealthText", _ => verdict.Summary, "The findings behind ocfHealth, worst first; empty if it is ok.")
        .Build();

    private static MibTable BuildNodeTable(Snapshot snapshot)
    {
        NodeSurvival ForecastFor(NodeSummary node) => snapshot.Survival.FirstOrDefault(each => each.Node == node.Name)
            ?? NodeSurvival.Unknown(node.Name, node.IsMember ? "it has not been reported" : "it is not a member");

        return MibTable.CreateBuilder(number: 4, "Node", snapshot.Status.Nodes, "The configured nodes.")
            .Key("Name", row => row.Name, "The name of the node.")
            .Choice<NodeCondition>("State", row => row.Condition, "An unclean node is lost and not yet fenced.")
            .Truth("Remote", row => row.IsRemote, "Whether it is a remote node.")
            .Number("Votes", row => snapshot.Quorum?.Nodes.Where(each => each.Name == row.Name).Sum(each => each.Votes),
                "Its votes.")
            .Choice<SurvivalVerdict>("Survival", row => ForecastFor(row).Verdict,
                "Whether all running services would survive if it failed now. See ocfOutageTable.")
            .Number("ServicesAtRisk",
                row => ForecastFor(row) is { Verdict: not SurvivalVerdict.Unknown } known ? known.Services : null,
                "The services that would stay down or without a primary if it failed now.")
            .Text("SurvivalReason",
                row => ForecastFor(row).WhyUnknown
                    + string.Join("; ", ForecastFor(row).Outages.Select(each => each.Reason)),
                "Why ocfNodeSurvival is outage or unknown.")
            .Build();
    }

    private static MibTable BuildLinkTable(Snapshot snapshot) => MibTable
        .CreateBuilder(
            number: 5,
            "Link",
            snapshot.Peers.SelectMany(GetLinkRows),
            "The links from this node to other nodes and to routers.")
        .Key("Peer", row => row.Peer.Node, "The name of the node, or the address of the router.")
        .Key("Network", row => row.Network,
            "Empty for all networks together. Each of several networks also has a row while the peer is reachable.")
        .Choice<NetworkCondition>("State", row => row.State, "Down if no heartbeats arrive. One-way is lossy.")
        .Choice<PeerCondition>("PeerState", row => row.Peer.Condition, "A peer is suspect after half a token.")
        .Gauge("MissedHeartbeats", row => row.Missed, "How many of the last twenty were lost or late.")
        .Gauge("RoundTripMicroseconds", row => (long?)row.Peer.RoundTrip?.TotalMicroseconds,
            "The last round trip to the peer, over any network.")
        .Build();

    /// <summary>Returns one row for the peer as a whole, and one for each network that leads to it.</summary>
    private static IEnumerable<Link> GetLinkRows(PeerEvidence peer)
    {
        var stateIfHeard = peer.IsImpaired ? NetworkCondition.Lossy : NetworkCondition.Up;
        var state = peer.IsHeard ? stateIfHeard : NetworkCondition.Down;
        yield return new(peer, Network: "", state, peer.Missed);
        foreach (var each in peer.Networks)
        {
            // A network that is up for the peer's packets counts as lossy if the peer reports problems with ours.
            var isImpaired = each is { Condition: NetworkCondition.Up, IsImpairedThere: true };
            yield return new(peer, each.Network, isImpaired ? NetworkCondition.Lossy : each.Condition, each.Missed);
        }
    }

    private static MibTable BuildViewTable(Snapshot snapshot) => MibTable
        .CreateBuilder(
            number: 6, "View", snapshot.Inventory?.Views, "The last views of this node since ocfDaemonStartTime.")
        .Index("Epoch", row => (long)ViewId.FromPacked(row.Id).Epoch, "The epoch of the view.")
        .Index("Founder", row => ViewId.FromPacked(row.Id).Founder.Index, "The number of the node that proposed it.")
        .Time("Time", row => row.At, "When this node installed it.")
        .Truth("Quorate", row => row.IsQuorate, "Whether it had quorum.")
        .Number("Size", row => row.Members.Count, "The number of its nodes.")
        .Text("Members", row => string.Join(' ', row.Members), "Its nodes, oldest first and separated by spaces.")
        .Build();

    private static MibTable BuildZoneTable(Snapshot snapshot) => MibTable
        .CreateBuilder(
            number: 7,
            "Zone",
            snapshot.Quorum?.Zones,
            "Quorum by zone. The other scopes are ocfQuorate and ocfGroupQuorate.")
        .Key("Name", row => row.Name, "The name of the zone.")
        .Truth("Quorate", row => row.IsQuorate, "Whether the partition of this node has the quorum of the zone.")
        .Choice<LossEffect>("Loss", row => row.Loss, "What the loss of the whole zone would mean for the other nodes.")
        .Build();

    /// <summary>
    /// A row of the link table. <paramref name="Network"/> is empty for all networks together, and
    /// <paramref name="Missed"/> counts the recent heartbeats that were lost or late.
    /// </summary>
    private sealed record Link(PeerEvidence Peer, string Network, NetworkCondition State, int Missed);
}
