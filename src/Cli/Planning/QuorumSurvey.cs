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

    /// <summary>
    /// The longest time that arbiters may delay the first grant of a ticket. That is the reservation time: how long an
    /// arbiter refuses the other sites after one site has renewed the ticket.
    /// </summary>
    public TimeSpan LongestReservation =>
        cluster.ArbitratedTickets.Select(each => each.ReservationTime).DefaultIfEmpty().Max();

    /// <summary>The devices of the quorum disk; empty if the cluster has none.</summary>
    public IReadOnlyList<string> Disks => cluster.Quorum.Disk?.Devices ?? [];

    /// <summary>Whether the cluster can split into two equal halves with no rule to break the tie.</summary>
    public bool HasUndecidedTie => !HasTieBreakingRule && CanTie;

    /// <summary>The members without which the others have no quorum.</summary>
    public string[] CriticalNodes => cluster.MemberNodes.Count < 2
        ? []
        : cluster.MemberNodes.Where(node => !SurvivesLossOf(NodeSet.Of(node))).Select(cluster.NameOf);

    /// <summary>Advice on how to make the cluster survive a tie, or the loss of a critical node or site.</summary>
    public string Remedy
    {
        get
        {
            if (!CanTie || cluster.Quorum.Witness is not null) return "spread the 'votes' evenly over the nodes";
            // From here on, a tie is possible and there is no witness. If a quorum rule is set nevertheless, it is
            // auto-tie-breaker or last-man-standing, and a witness would have to replace it.
            if (cluster.Quorum.HasRules) return $"{AddWitnessAdvice} in place of the other quorum rules";
            if (Sites.Count > 0) return "add an arbiter ('device' under 'quorum') at another site";
            if (cluster.MemberNodes.Count > 2) return $"{AddWitnessAdvice}, or write 'auto-tie-breaker: true' there";
            // Do not advise 'two-node' with a watchdog: both halves would keep quorum, so neither would reset itself.
            if (cluster.Fencing.Any(device => device.Agent == FencingDevice.WatchdogAgent)) return AddWitnessAdvice;
            return $"{AddWitnessAdvice}, or write 'two-node: true' there";
        }
    }

    /// <summary>Whether two-node, auto-tie-breaker, a witness or a tie-breaker plug-in is configured.</summary>
    private bool HasTieBreakingRule =>
        cluster.Quorum is not { TwoNode: false, AutoTieBreaker: null, Witness: null } || _electorate.PlugIn != "";

    /// <summary>
    /// Whether the votes can split into equal halves. With zones, only splits between whole sites are considered.
    /// </summary>
    private bool CanTie
    {
        get
        {
            // Sites tie if the number of those that have votes is even.
            if (Sites.Count > 0) return Sites.Count(site => _electorate.CountVotes(site.Nodes) > 0) % 2 == 0;
            // A tie is possible if some subset of the nodes has exactly half of the votes. Collect the votes of every
            // subset, doubled so that they can be compared with the total without a division.
            var doubledSubsetVotes = new HashSet<int> { 0 };
            foreach (var node in cluster.Nodes)
                doubledSubsetVotes.UnionWith([.. doubledSubsetVotes.Select(sum => sum + 2 * node.Votes)]);
            return doubledSubsetVotes.Contains(_electorate.CountVotes(cluster.MemberNodes));
        }
    }

    /// <summary>
    /// Whether the remaining members keep quorum when these nodes are lost. The default forecast assumes that the
    /// witness, if there is one, can be reached.
    /// </summary>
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
        var witnessDecidesOnlyTies = _electorate.Witness == WitnessScope.Ties;
        if (witnessDecidesOnlyTies && Sites.Count == 0 && !CanTie)
            yield return ("quorum", "idle-witness", $"{sizeText} never tie, so the witness decides nothing",
                "remove it, or use an arbiter with 'algorithm: lms'");
        // A vote needs a majority of the quorum disks, so two disks are less available than one.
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
