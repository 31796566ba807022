using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>What a member reports about electorates when a view forms.</summary>
/// <param name="Known">
/// The newest view in which the member's log has caught up, as one number; zero on a new disk.
/// </param>
/// <param name="Wanted">The electorate that the member's cluster file asks for.</param>
[Wire, Since(FeatureLevel.Electorates)]
public sealed partial record ElectorateReport(ElectorateHistory History, ulong Known, Electorate Wanted);

/// <summary>
/// The combination of all members' reports, from which every member reaches the same quorum decision for the view.
/// </summary>
/// <param name="Target">The electorate that the view is to establish; absent while the members' files differ.</param>
/// <param name="Configured">The nodes that could be members.</param>
/// <param name="Known">The newest view in which a member has caught up, as one number.</param>
/// <param name="Keepers">The members that have caught up at least once on their present disks.</param>
/// <param name="Inherits">
/// Whether the view directly follows a quorate view and has all its members, so that it needs no witness.
/// </param>
[Wire, Since(FeatureLevel.Electorates)]
public sealed partial record ViewElectorates(
    ElectorateHistory History, Electorate? Target, NodeSet Configured, ulong Known, NodeSet Keepers, bool Inherits)
{
    /// <summary>Combines the reports of a view's members.</summary>
    /// <param name="votes">The configuration whose nodes and votes the members have promised.</param>
    /// <param name="reportOf">Returns a member's report; null if it neither has nor wants an electorate.</param>
    internal static ViewElectorates Of(
        NodeSet members, ClusterConfiguration votes, Func<NodeId, ElectorateReport?> reportOf, bool inherits)
    {
        var plain = Electorate.PlainOf(votes);
        var history = ElectorateHistory.Initial;
        var known = 0UL;
        var keepers = NodeSet.Empty;
        var informed = NodeSet.Empty;
        foreach (var node in members)
        {
            if (reportOf(node) is not { } report) continue;
            history = history.Merge(report.History);
            known = Math.Max(known, report.Known);
            if (report.Known > 0) keepers += node;
            if (!report.History.HasPlain) informed += node;
        }

        // An electorate without rules is a placeholder for the votes of the promised configuration.
        history = new ElectorateHistory(
            [.. history.Attempts.Select(each => each.Electorate.IsPlain ? each with { Electorate = plain } : each)],
            history.HasPlain ? NodeSet.Empty : history.Informed | informed);

        // The view has a target only if all members want the same electorate.
        var wanted = members.Select(node => reportOf(node)?.Wanted ?? plain);
        var target = wanted.All(each => each == wanted[0]) ? wanted[0].Succeeding(history.Newest, members) : null;
        return new ViewElectorates(history, target, votes.MemberNodes, known, keepers, inherits);
    }

    /// <summary>
    /// Applies the zone rules from the first view of a cluster or generation, if that view wins under them. Otherwise a
    /// plain majority within one zone would have quorum until the members have established the zones.
    /// </summary>
    internal ViewElectorates WithZonesFromTheStart(ulong view, NodeSet members, ClusterConfiguration votes)
    {
        // A history that holds only the attempt of view zero is the initial one.
        if (this is not { History.Attempts: [{ View: 0 }], Target: { Zones.Count: > 0 } target }) return this;
        if (target.Decide(members, votes).Outcome != QuorumOutcome.Won) return this;
        return this with { History = History.With(new ElectorateAttempt(view, Number: 0, target)) };
    }
}
