using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks what has happened to one resource group since the cluster last settled, so that invariants L2
/// (<c>no-needless-fencing</c>) and L5 (<c>no-needless-demotion</c>) can tell whether a stop or move had a cause.
/// </summary>
/// <remarks>
/// "Recent" means that the cluster has not settled since, and so may still be reacting. A "member" here is a resource
/// of the group, not a node. A "disturbance" is a member's failure, death or migration, or a misbehaving agent.
/// </remarks>
internal sealed class GroupChangeTracker(IServiceTruth truth, int groupIndex)
{
    private readonly SettlingTracker _settling = truth.Exemptions.Settling;

    // Each of these holds the nodes on which a condition is true now, or was recently. The properties below say which.
    private readonly RecentCauseTracker _locations = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _failedOn = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _outOfScope = new(truth.Exemptions.Settling);
    private readonly RecentCauseTracker _bannedPrimaries = new(truth.Exemptions.Settling);

    // The date conditions of the group's rules, and the cluster file from which they were taken.
    private ClusterConfiguration? _datesSource;
    private List<DateCondition> _dateConditions = [];

    // The sum of the members' disturbance counts at the last check.
    private int _disturbanceCount;

    // Whether, at the last check, a member had too many instances or a missing one.
    private bool _hasWrongInstances;

    // Whether, at the last check, a member had an unexpired failure on a node that had power but no quorum. The node's
    // daemon may then be restarting, which begins the failure-timeout anew.
    private bool _mayBeRestartingDaemon;

    // A hash of the results of the date conditions at the last check.
    private int _dateResultsHash;

    // The times below are in ticks, and -1 means never.

    // The time by which the cluster must have noticed the last disturbance.
    private long _disturbanceNoticedBy = -1;

    // The time by which all failures must have expired (failure-timeout).
    private long _failuresExpiredBy = -1;

    // When the result of a date rule last changed.
    private long _dateChangedAt = -1;

    /// <summary>The nodes on which the group may have run, or has failed.</summary>
    public NodeSet RecentLocations => _locations.ActiveOrRecent | FailedOn;

    public NodeSet FailedOn => _failedOn.ActiveOrRecent;

    /// <summary>The nodes on which the group ran without the quorum of its <c>quorum-scope</c>.</summary>
    public NodeSet OutOfScope => _outOfScope.ActiveOrRecent;

    /// <summary>Whether a primary has recently run on a node from which its promotion was banned.</summary>
    public bool HadBannedPrimary => !_bannedPrimaries.ActiveOrRecent.IsEmpty;

    /// <summary>
    /// Whether a member has failed, died, migrated or had too many instances, or its agent has misbehaved.
    /// </summary>
    public bool IsDisturbed => _hasWrongInstances || _settling.IsRecent(_disturbanceNoticedBy);

    /// <summary>Whether a failure may have expired, which lets the group return to a node.</summary>
    public bool MayHaveExpiredFailure => _settling.IsRecent(_failuresExpiredBy);

    /// <summary>Whether the result of a date rule has changed, or differs between the nodes' clocks.</summary>
    public bool HasDateChanged => _settling.IsRecent(_dateChangedAt);

    /// <summary>Whether a rule uses a part of the date that the checker does not evaluate.</summary>
    public bool HasUnknownDate { get; private set; }

    public void Update(NodeChangeTracker nodes)
    {
        var group = truth.Cluster.Groups[groupIndex];
        var locations = NodeSet.Empty;
        var disturbances = 0;
        var hasWrongInstances = false;
        var banned = NodeSet.Empty;
        for (var i = 0; i < group.Members.Count; i++)
        {
            var member = group.Members[i];
            var resource = truth.Resource(member.Index);
            locations |= resource.MayRunOn | resource.PresentOn;
            disturbances += resource.DisturbanceCount;
            var hasTooManyInstances = resource.PresentOn.Count > member.MaxActive;

            // An instance is missing if a node has started it (MayRunOn), but it does not really run (PresentOn).
            var hasMissingInstance = resource.IsDisturbed && !resource.PresentOn.Contains(resource.MayRunOn);
            hasWrongInstances |= hasTooManyInstances || hasMissingInstance;
            if (member.IsPromotable)
                banned |= truth.BannedFromPromotion(member.Index) & truth.Promotion(member.Index).MayRunOn;
            if (resource.NewlyFailedOn.IsEmpty) continue;
            _failedOn.RecordCauseEnded(resource.NewlyFailedOn);
            _failuresExpiredBy = Math.Max(_failuresExpiredBy, truth.Now + member.FailureTimeout.Ticks);
            // With on-fail=standby, the node is in standby until the failure expires. It then becomes available to
            // resources again, which NodeChangeTracker calls an arrival.
            if (member.OnFail.Has(OnFail.Standby)) nodes.MarkArrival(resource.NewlyFailedOn, member.FailureTimeout);
        }

        // The cluster may notice a change only at the next monitor, as when an agent has reported a false result.
        var hasNewDisturbance = disturbances != _disturbanceCount;
        var hasJustRecovered = _hasWrongInstances && !hasWrongInstances;
        if (hasNewDisturbance || hasJustRecovered)
            _disturbanceNoticedBy = truth.Now + group.Members.Max(each => GetLongestMonitorInterval(each).Ticks);
        _disturbanceCount = disturbances;
        _hasWrongInstances = hasWrongInstances;
        _locations.SetActive(locations);
        _bannedPrimaries.SetActive(banned);
        _outOfScope.SetActive(group.IsScoped ? FindOutOfScope(group, locations) : NodeSet.Empty);
        UpdateDateRules(group);
        UpdateExpiry(group);
    }

    /// <summary>
    /// Extends the time in which a failure may expire. A restarted daemon waits for the whole <c>failure-timeout</c>
    /// again, because it cannot trust any date.
    /// </summary>
    private void UpdateExpiry(ResourceGroup group)
    {
        if (_mayBeRestartingDaemon)
            _failuresExpiredBy = truth.Now + group.Members.Max(each => each.FailureTimeout.Ticks);
        _mayBeRestartingDaemon = truth.Now < _failuresExpiredBy && group.Members.Any(HasFailedOnNodeWithoutQuorum);
    }

    private bool HasFailedOnNodeWithoutQuorum(Resource member) =>
        !truth.Resource(member.Index).FailedOn.Where(node => truth.HasPower(node) && !truth.Quorate(node)).IsEmpty;

    private static TimeSpan GetLongestMonitorInterval(Resource resource) =>
        resource.Watch.Monitors.Select(each => each.Interval).Append(resource.Monitor).Max();

    private NodeSet FindOutOfScope(ResourceGroup group, NodeSet locations) => locations.Where(node =>
        truth.ViewOf(node) is { } view
        && !ZoneVotes.FindAllowedNodes(group, view.Nodes, truth.Quorate(node), truth.FileOn(node)).Contains(node));

    /// <summary>Evaluates the group's date conditions by each node's clock, and notes when a result changes.</summary>
    private void UpdateDateRules(ResourceGroup group)
    {
        if (!ReferenceEquals(_datesSource, truth.Cluster))
        {
            _datesSource = truth.Cluster;
            _dateConditions = FindDateConditions(group, truth.Cluster);
        }
        var resultsHash = 0;
        foreach (var date in _dateConditions)
        {
            var matchingNodes = NodeSet.Empty;
            foreach (var node in truth.Cluster.MemberNodes)
            {
                var isMet = truth.DateOn(node) is { } now ? PlacementRuleEvaluator.Evaluate(date, now) : null;
                if (isMet is null) HasUnknownDate = true;
                else if (isMet == true) matchingNodes += node;
            }

            var doNodesDisagree = !matchingNodes.IsEmpty && matchingNodes != truth.Cluster.MemberNodes;
            if (doNodesDisagree) _dateChangedAt = truth.Now;

            // Each condition adds a base-3 digit: 0 if it holds on no node, 1 if on all, and 2 if on some.
            var digit = matchingNodes.IsEmpty ? 0 : 1;
            if (doNodesDisagree) digit = 2;
            resultsHash = unchecked(resultsHash * 3 + digit);
        }

        if (resultsHash != _dateResultsHash)
        {
            _dateResultsHash = resultsHash;
            _dateChangedAt = truth.Now;
        }
    }

    private static List<DateCondition> FindDateConditions(ResourceGroup group, ClusterConfiguration cluster) =>
    [
        .. cluster.Locations.Where(each => each.Resources.Any(group.Has)).SelectMany(each => each.Rules)
            .SelectMany(PlacementRuleEvaluator.FlattenConditions).OfType<DateCondition>(),
    ];
}
