using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Cli;

/// <summary>
/// Analyses which losses the quorum rules of a cluster file survive, assuming that everything else is healthy. The
/// doctor and rehearsals use it.
/// </summary>
internal sealed class QuorumSurvey(ClusterConfiguration cluster)
{
    private const string AddWitnessAdvice = "add an arbiter ('device' under 'quorum') or a quorum 'disk'";

    private readonly Electorate _electorate = Electorate.FromConfiguration(cluster, cluster.MemberNodes);

    /// <summary>The outermost zones that are not the whole cluster.</summary>
    public IReadOnlyList<(string Name, NodeSet Nodes)> Sites
    {
        get
        {
            var zones =
                ZoneTree.GetZonePaths(cluster.Nodes).Where(zone => NodesIn(zone) != cluster.MemberNodes).ToList();
            // Every zone is within itself, so an outermost zone is within exactly one zone.
            var outermost = zones.Where(zone => zones.Count(outer => ZoneTree.IsWithin(zone, outer)) == 1);
            return [.. outermost.Select(zone => (zone, NodesIn(zone)))];
        }
    }

    /// <summary>The hosts of all arbiters, including those that lease tickets.</summary>
    public IEnumerable<string> Arbiters => cluster.ArbitratedTickets.SelectMany(each => each.Arbiters)
        .Prepend(cluster.Quorum.Device?.Arbiter).OfType<ArbiterAddress>().Select(each => each.Host).Distinct();

    /// <summary>The longest time that a service may keep running after its ticket's arbiters are lost.</summary>
    public TimeSpan LongestLease => cluster.ArbitratedTickets.Select(each => each.Expire).DefaultIfEmpty().Max();

    /// <summary>The longest time that arbiters may delay the first grant of a ticket.</summary>
    public TimeSpan LongestReservation =>
        cluster.ArbitratedTickets.Select(each => each.ReservationTime).DefaultIfEmpty().Max();

    public IReadOnlyList<string> Disks => cluster.Quorum.Disk?.Devices ?? [];

    /// <summary>Whether the cluster can split into two equal halves with no rule to break the tie.</summary>
    public bool HasUndecidedTie => cluster.Quorum is { TwoNode: false, AutoTieBreaker: null, Witness: null }
        && _electorate.PlugIn == "" && CanTie;

    /// <summary>The members without which the others have no quorum.</summary>
    public string[] CriticalNodes => cluster.MemberNodes.Count < 2 ? [] :
        [.. cluster.MemberNodes.Select(node => node).Where(node => !SurvivesLossOf(NodeSet.Of(node)))
            .Select(cluster.NameOf)];

    /// <summary>Advice on how to make the cluster survive a tie, or the loss of a critical node or site.</summary>
    public string Remedy
    {
        get
        {
            if (!CanTie || cluster.Quorum.Witness is not null) return "spread the 'votes' evenly over the nodes";
            if (cluster.Quorum.HasRules) return $"{AddWitnessAdvice} in place of the other quorum rules";
            if (Sites.Count > 0) return "add an arbiter ('device' under 'quorum') at another site";
            if (cluster.MemberNodes.Count > 2) return $"{AddWitnessAdvice}, or write 'auto-tie-breaker: true' there";
            if (cluster.Fencing.Any(device => device.Agent == FencingDevice.WatchdogAgent)) return AddWitnessAdvice;
            return $"{AddWitnessAdvice}, or write 'two-node: true' there";
        }
    }

    /// <summary>
    /// Whether the votes can split into equal halves. With zones, only splits between whole sites are considered.
    /// </summary>
    private bool CanTie
    {
        get
        {
            if (Sites.Count > 0) return Sites.Count(site => _electorate.CountVotes(site.Nodes) > 0) % 2 == 0;
            // Collect twice the votes of every subset of the nodes. A tie is possible if one of these equals the total.
            var doubledSubsetVotes = new HashSet<int> { 0 };
            foreach (var node in cluster.Nodes)
                doubledSubsetVotes.UnionWith([.. doubledSubsetVotes.Select(sum => sum + 2 * node.Votes)]);
            return doubledSubsetVotes.Contains(_electorate.CountVotes(cluster.MemberNodes));
        }
    }

    /// <summary>Whether the remaining members keep quorum when these nodes are lost.</summary>
    public bool SurvivesLossOf(NodeSet lost) =>
        default(QuorumForecast).WouldHaveQuorum(cluster, cluster.MemberNodes - lost);

    /// <summary>
    /// Returns the problems of the quorum rules, each with the key in the cluster file at which it is reported.
    /// </summary>
    public IEnumerable<(string Key, string Kind, string Problem, string Remedy)> FindProblems()
    {
        var sizeText =
            Sites.Count > 0 ? $"{Sites.Count} sites" : $"{_electorate.CountVotes(cluster.MemberNodes)} votes";
        var firstCriticalVoter =
            Sites.Where(site => !SurvivesLossOf(site.Nodes)).Select(site => $"the site {site.Name}")
                .Concat(CriticalNodes).FirstOrDefault();
        if (HasUndecidedTie)
            yield return ("nodes", "even-cluster", $"{sizeText} can split into halves, and neither has quorum", Remedy);
        else if (firstCriticalVoter is not null)
            yield return ("nodes", "critical-voter", $"without {firstCriticalVoter} the other nodes have no quorum",
                Remedy);
        if (_electorate.Witness == WitnessScope.Ties && Sites.Count == 0 && !CanTie)
            yield return ("quorum", "idle-witness", $"{sizeText} never tie, so the witness decides nothing",
                "remove it, or use an arbiter with 'algorithm: lms'");
        if (Disks.Count == 2)
            yield return ("quorum", "two-quorum-disks", "a vote needs both quorum disks", "list one or three");
        if (cluster.Quorum.Device?.Arbiter is not { } arbiter) yield break;
        if (arbiter.Fingerprint.All(digit => digit == '0'))
            yield return ("quorum", "unknown-arbiter", "the arbiter's 'fingerprint' is a placeholder",
                "write the one that 'ocf arbiter status' prints on the arbiter");
        foreach (var node in cluster.Nodes.Where(each => each.Addresses.Append(each.Name).Contains(arbiter.Host)))
            yield return ("quorum", "arbiter-on-node", $"the arbiter is lost together with {node.Name}",
                "run it on a machine outside the cluster");
    }

    private NodeSet NodesIn(string zone) => ZoneTree.NodesIn(zone, cluster.Nodes);
}
