using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>What a member reports about electorates when a view forms.</summary>
/// <param name="History">The attempts to put an electorate in force that the member has stored.</param>
/// <param name="Known">
/// The number of the newest view in which the member's replicated log was up to date; zero on a new disk.
/// </param>
/// <param name="Wanted">The electorate that the member's cluster file asks for.</param>
[Wire, Since(FeatureLevel.Electorates)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ElectorateReport(ElectorateHistory History, ulong Known, Electorate Wanted);

/// <summary>
/// The combination of all members' reports, from which every member reaches the same quorum decision for the view.
/// </summary>
/// <remarks>
/// An electorate is "established" when a quorate view puts it in force. A "majority-only" electorate has no rule
/// beyond the majority, such as zones or a tie-breaker.
/// </remarks>
/// <param name="History">The members' histories, merged.</param>
/// <param name="Target">The electorate that the view is to establish; null while the members' files differ.</param>
/// <param name="Configured">The nodes that are configured as members, whether or not they are in the view.</param>
/// <param name="Known">The number of the newest view in which any member's replicated log was up to date.</param>
/// <param name="Keepers">
/// The members whose logs have been up to date at least once on their present disks (unrelated to PostgreSQL keepers).
/// </param>
/// <param name="Inherits">
/// Whether the view directly follows a quorate view and has all its members, so that it needs no witness.
/// </param>
[Wire, Since(FeatureLevel.Electorates)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record ViewElectorates(
    ElectorateHistory History, Electorate? Target, NodeSet Configured, ulong Known, NodeSet Keepers, bool Inherits)
{
    /// <summary>Combines the reports of a view's members.</summary>
    /// <param name="configuration">The configuration that the members have agreed to use for this view.</param>
    /// <param name="getReport">Returns a member's report; null if it neither has nor wants an electorate.</param>
    internal static ViewElectorates Combine(
        NodeSet members, ClusterConfiguration configuration, Func<NodeId, ElectorateReport?> getReport,
        bool followsQuorateView)
    {
        var majorityOnly = Electorate.CreateMajorityOnly(configuration);
        var history = ElectorateHistory.Initial;
        var newestCaughtUpView = 0UL;
        var caughtUpMembers = NodeSet.Empty;
        var membersWithRules = NodeSet.Empty;
        foreach (var node in members)
        {
            if (getReport(node) is not { } report) continue;
            history = history.Merge(report.History);
            newestCaughtUpView = Math.Max(newestCaughtUpView, report.Known);
            if (report.Known > 0) caughtUpMembers += node;
            if (!report.History.HasMajorityOnlyElectorate) membersWithRules += node;
        }

        // A majority-only electorate stands for whatever votes are configured, so insert this view's configured votes.
        var attempts = history.Attempts
            .Select(each => each.Electorate.IsMajorityOnly ? each with { Electorate = majorityOnly } : each);

        // Informed lists the nodes that are known to have stored quorum rules beyond the majority. It stays empty while
        // a majority-only electorate may still be in force.
        var allInformed = history.HasMajorityOnlyElectorate ? NodeSet.Empty : history.Informed | membersWithRules;
        history = new ElectorateHistory([.. attempts], allInformed);

        // The view has a target only if all members want the same electorate.
        var wantedByMember = members.Select(node => getReport(node)?.Wanted ?? majorityOnly);
        var target = wantedByMember.All(each => each == wantedByMember[0])
            ? wantedByMember[0].AsSuccessorOf(history.Newest, members)
            : null;
        return new ViewElectorates(
            history, target, configuration.MemberNodes, newestCaughtUpView, caughtUpMembers, followsQuorateView);
    }

    /// <summary>
    /// Puts the zone rules in force at once in the first view of a cluster or generation, if that view has quorum under
    /// them. Otherwise a plain majority within one zone would have quorum until the members have established the zones.
    /// </summary>
    internal ViewElectorates WithInitialZones(ulong view, NodeSet members, ClusterConfiguration configuration)
    {
        var isInitialHistory = History.Attempts is [{ View: 0 }];
        if (!isInitialHistory || Target is not { Zones.Count: > 0 } target) return this;
        if (target.Decide(members, configuration).Outcome != QuorumOutcome.Won) return this;
        return this with { History = History.WithAttempt(new ElectorateAttempt(view, Number: 0, target)) };
    }
}
