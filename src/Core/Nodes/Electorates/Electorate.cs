using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The voters, and the chain of rules that decides whether a set of nodes has quorum (paper 4.2.4): majority, plug-in,
/// automatic tie-breaker, and witness. A set that wins by itself shares a node with every other set that could win,
/// even with the witness's vote. So two separate partitions never both have quorum. Members store and exchange the
/// electorate, so their decisions do not depend on which cluster file each one has.
/// </summary>
/// <param name="Votes">The number of votes of each node, by node index; empty if each voter has one.</param>
/// <param name="Zones">The nodes of each zone, the largest first.</param>
/// <param name="PlugIn">The name of the <see cref="ITieBreaker"/>; empty for none.</param>
/// <param name="TieBreaker">The node whose half wins a tie; empty without <c>auto-tie-breaker</c>.</param>
/// <param name="Shrinks">Whether the voters shrink to the members, as with <c>last-man-standing</c>.</param>
/// <param name="Witness">Which views an arbiter or a quorum disk decides.</param>
/// <param name="Identity">The identity of the witness's store; zero until a witness is enrolled.</param>
/// <param name="Address">
/// The address of that witness. A view may need its vote when the cluster file already names another witness.
/// </param>
/// <param name="HandedOverIn">
/// The view in which a handover created this electorate; otherwise zero. In a handover, members that are about to leave
/// pass the deciding vote (that of the tie-breaker or the witness) to the members that stay, so that those keep quorum.
/// </param>
[Wire, Since(FeatureLevel.Electorates), ReleasedAt(3)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record Electorate(
    NodeSet Voters,
    [Max(NodeSet.Capacity, int.MaxValue / NodeSet.Capacity)] IReadOnlyList<int> Votes,
    [Max(ZoneTree.MaxZones)] IReadOnlyList<NodeSet> Zones,
    [Max(Electorate.MaxNameBytes)] string PlugIn = "",
    NodeSet TieBreaker = default,
    bool Shrinks = false,
    WitnessScope Witness = WitnessScope.None,
    ulong Identity = 0,
    [Since(FeatureLevel.WitnessAddress), Max(WitnessAddress.MaxBytes)] string Address = "",
    [Since(FeatureLevel.Handovers)] ulong HandedOverIn = 0)
{
    internal const int MaxNameBytes = 64;

    /// <summary>
    /// Whether the electorate has no rule but the majority. Its stored votes are then only a placeholder: quorum is
    /// decided with the votes of the view's own configuration.
    /// </summary>
    internal bool IsMajorityOnly => Zones.Count == 0 && !Shrinks && !BreaksTies;

    private bool BreaksTies => PlugIn != "" || !TieBreaker.IsEmpty || Witness != WitnessScope.None;

    /// <summary>
    /// Returns the electorate that the cluster file asks for in a view of these members, before any shrinking or
    /// enrolment.
    /// </summary>
    internal static Electorate FromConfiguration(ClusterConfiguration cluster, NodeSet members)
    {
        var majorityOnly = CreateMajorityOnly(cluster);
        var options = cluster.Quorum;

        // Choose the tie-breaker among the voting members if possible, and otherwise among all configured nodes.
        var tieBreaker = options.AutoTieBreaker?.SelectNode(members & majorityOnly.Voters, cluster)
            ?? options.AutoTieBreaker?.SelectNode(cluster.MemberNodes, cluster);
        return majorityOnly with
        {
            Zones = ZoneTree.GetZoneNodeSets(cluster.Nodes),
            PlugIn = FindPlugIn(cluster)?.Name ?? "",
            TieBreaker = tieBreaker is { } node ? NodeSet.Of(node) : NodeSet.Empty,
            Shrinks = options.LastManStanding is not null,
            Witness = GetWitnessScope(cluster),
        };
    }

    /// <summary>Returns the electorate with the cluster file's votes, and no rule but the majority.</summary>
    internal static Electorate CreateMajorityOnly(ClusterConfiguration cluster)
    {
        var voters = cluster.MemberNodes.Where(node => cluster.Nodes[node.Index].Votes > 0);
        var isWeighted = cluster.Nodes.Any(node => node.Votes > 1);
        return new Electorate(voters, isWeighted ? [.. cluster.Nodes.Select(node => node.Votes)] : [], Zones: []);
    }

    /// <summary>Whether the cluster file has quorum rules beyond a plain majority or <c>two-node</c>.</summary>
    internal static bool IsNeededBy(ClusterConfiguration cluster) =>
        cluster.Quorum.HasRules || cluster.Nodes.Any(node => node.Zone != "") || FindPlugIn(cluster) is not null;

    /// <summary>Returns the sum of the votes of the voters among these nodes.</summary>
    internal int CountVotes(NodeSet nodes)
    {
        var votes = 0;
        foreach (var node in nodes & Voters) votes += node.Index < Votes.Count ? Votes[node.Index] : 1;
        return votes;
    }

    /// <summary>
    /// Returns 1 if the nodes are a strict majority, 0 for a tie, and -1 for a minority. With zones, the tree of zones
    /// decides that, instead of the plain sum of votes.
    /// </summary>
    internal int CompareToHalf(NodeSet nodes)
    {
        if (!nodes.Overlaps(Voters)) return -1;
        if (Zones.Count == 0) return Math.Sign(2 * CountVotes(nodes) - CountVotes(Voters));
        return ZoneTree.Weigh(Zones, Voters, nodes, CountVotes);
    }

    /// <summary>Runs the chain of rules for a set of nodes.</summary>
    /// <param name="cluster">Supplies the plug-in. A node that lacks it wins no tie.</param>
    internal QuorumVerdict Decide(NodeSet nodes, ClusterConfiguration cluster)
    {
        // A witness counts only once it is enrolled. With the scope All, it then decides whenever some voters are
        // absent, even against a majority.
        var lacksSomeVoters = nodes.Overlaps(Voters) && !nodes.Contains(Voters);
        var isWitnessEnrolled = Identity != 0;
        if (Witness == WitnessScope.All && isWitnessEnrolled && lacksSomeVoters)
            return new QuorumVerdict(QuorumOutcome.NeedsWitness, DecidingRule.Witness);
        var comparison = CompareToHalf(nodes);
        if (comparison != 0) return QuorumVerdict.FromResult(comparison > 0, DecidingRule.Majority);

        // The nodes have exactly half of the votes, so the remaining rules break the tie.
        var preference = PlugIn == "" ? 0 : AskPlugIn(nodes, cluster);
        if (preference != 0) return QuorumVerdict.FromResult(preference > 0, DecidingRule.PlugIn);
        if (!TieBreaker.IsEmpty)
            return QuorumVerdict.FromResult(nodes.Contains(TieBreaker), DecidingRule.AutoTieBreaker);
        if (Witness == WitnessScope.None) return QuorumVerdict.FromResult(isWon: false, DecidingRule.Majority);
        var outcome = isWitnessEnrolled ? QuorumOutcome.NeedsWitness : QuorumOutcome.Lost;
        return new QuorumVerdict(outcome, DecidingRule.Witness);
    }

    /// <summary>
    /// Adapts this electorate, which comes from the cluster file, to succeed the previous one. If voters shrink, a node
    /// that was dropped earlier votes again only if it is a member now. An enrolled witness stays enrolled.
    /// </summary>
    internal Electorate AsSuccessorOf(Electorate previous, NodeSet members)
    {
        var next = this with
        {
            Voters = Shrinks ? Voters & (previous.Voters | members) : Voters,
            Identity = Witness == WitnessScope.None ? 0 : previous.Identity,
            Address = Witness == WitnessScope.None ? "" : previous.Address,
        };

        // Suppose that n1 has handed the tie-breaker role over to n2 and left, but the cluster file still selects n1.
        // If the remaining members have exactly half of the votes, they would lose the tie under the file's electorate.
        // They could then adopt neither that electorate nor any later one. So n2 stays the tie-breaker, provided that
        // nothing else has changed.
        var withHandover = next with { TieBreaker = previous.TieBreaker, HandedOverIn = previous.HandedOverIn };
        var differsOnlyByHandover = previous.HandedOverIn != 0 && withHandover == previous;
        var isFileTieBreakerAbsent = !members.Contains(TieBreaker);
        var keepsHandover = differsOnlyByHandover && isFileTieBreakerAbsent && next.CompareToHalf(members) == 0;
        return keepsHandover ? withHandover : next;
    }

    /// <summary>
    /// Returns the electorate with its voters reduced to the members (<c>last-man-standing</c>). Without a rule that
    /// breaks ties, it never shrinks to two voters or fewer. Two voters lose quorum when either fails, with or without
    /// an absent third voter. So keeping the third costs nothing, and helps if that node returns.
    /// </summary>
    internal Electorate ShrinkTo(NodeSet members)
    {
        var remainingVoters = Voters & members;
        var mayShrink = Shrinks && (BreaksTies || remainingVoters.Count > 2);
        return mayShrink ? this with { Voters = remainingVoters } : this;
    }

    /// <summary>
    /// Returns the electorate with the deciding vote passed to the members that stay. If the witness has the scope
    /// <c>All</c> (the algorithm <c>lms</c>), those members become the only voters. Otherwise one of them becomes the
    /// tie-breaker.
    /// <para>
    /// Neither change affects which nodes must store a commit. A tie-breaker does not alter what a majority is, and
    /// under <c>lms</c> every member stores each commit, whether or not it votes.
    /// </para>
    /// </summary>
    /// <returns>Null if there is no deciding vote, or if it would not give these members quorum.</returns>
    internal Electorate? TryHandOverTo(NodeSet remainingMembers, ClusterConfiguration cluster)
    {
        var voters = remainingMembers & Voters;
        var hasDecidingVote = !TieBreaker.IsEmpty || Witness != WitnessScope.None;
        if (voters.IsEmpty || !hasDecidingVote) return null;
        var newTieBreaker = cluster.Quorum.AutoTieBreaker?.SelectNode(voters, cluster) ?? voters.Lowest;
        var next = Witness == WitnessScope.All
            ? this with { Voters = voters }
            : this with { TieBreaker = NodeSet.Of(newTieBreaker) };
        return next.Decide(remainingMembers, cluster).Outcome == QuorumOutcome.Won ? next : null;
    }

    private static WitnessScope GetWitnessScope(ClusterConfiguration cluster)
    {
        var options = cluster.Quorum;
        if (options.Witness is null) return WitnessScope.None;
        return options.Device?.Algorithm == DeviceAlgorithm.Lms ? WitnessScope.All : WitnessScope.Ties;
    }

    private static ComponentKind? FindPlugIn(ClusterConfiguration cluster) =>
        cluster.Components.OfType<ComponentKind>().FirstOrDefault(kind => kind.TieBreaker is not null);

    /// <summary>
    /// Asks the plug-in about both halves of a tie. The result is positive if it prefers these nodes, negative if it
    /// prefers the others or this node lacks the plug-in, and zero if it has no preference.
    /// </summary>
    private int AskPlugIn(NodeSet nodes, ClusterConfiguration cluster)
    {
        if (FindPlugIn(cluster) is not { TieBreaker: { } rule } kind || kind.Name != PlugIn) return -1;
        var thisHalf = nodes & Voters;
        var otherHalf = Voters - nodes;

        // The answers are enum values that are ordered from the worst to the best.
        return rule.Decide(thisHalf, otherHalf) - rule.Decide(otherHalf, thisHalf);
    }
}

/// <summary>Which views an arbiter or a quorum disk decides.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum WitnessScope
{
    /// <summary>There is no witness.</summary>
    None,

    /// <summary>Views with exactly half of the votes, if no earlier rule breaks the tie.</summary>
    Ties,

    /// <summary>Every view that lacks a voter.</summary>
    All,
}
