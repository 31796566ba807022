using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Tracks what has happened to one group since the cluster last settled, so that invariants L2 and L5 can tell whether
/// a stop or move had a cause.
/// </summary>
internal sealed class GroupCauses(IServiceTruth truth, int index)
{
    private readonly Settling _settling = truth.Exemptions.Settling;
    private readonly RecentNodes _places = new(truth.Exemptions.Settling);
    private readonly RecentNodes _failedOn = new(truth.Exemptions.Settling);
    private readonly RecentNodes _outOfScope = new(truth.Exemptions.Settling);
    private readonly RecentNodes _bannedPrimaries = new(truth.Exemptions.Settling);

    // The date conditions of the group's rules, and the cluster file from which they were taken.
    private ClusterConfiguration? _file;
    private List<DateCondition> _dates = [];

    // The values at the last check, to detect changes. The group is broken if a member has too many instances, or is
    // missing on a node where it may count as running.
    private int _disturbances;
    private bool _isBroken;
    private bool _isExpiryPaused;
    private int _dateAnswers;

    // Times in ticks; -1 for never.
    private long _disturbedUntil = -1;
    private long _expiringUntil = -1;
    private long _dateChangedAt = -1;

    /// <summary>The nodes on which the group may have run, or has failed.</summary>
    public NodeSet Places => _places.Nodes | FailedOn;

    public NodeSet FailedOn => _failedOn.Nodes;

    /// <summary>The nodes on which the group ran without the quorum of its <c>quorum-scope</c>.</summary>
    public NodeSet OutOfScope => _outOfScope.Nodes;

    public bool HadBannedPrimary => !_bannedPrimaries.Nodes.IsEmpty;

    /// <summary>
    /// Whether a member has failed, died, migrated or had too many instances, or its agent has misbehaved.
    /// </summary>
    public bool IsDisturbed => _isBroken || _settling.IsRecent(_disturbedUntil);

    /// <summary>Whether a failure may have expired, which lets the group return to a node.</summary>
    public bool MayHaveExpiredFailure => _settling.IsRecent(_expiringUntil);

    /// <summary>Whether the result of a date rule has changed, or differs between the nodes' clocks.</summary>
    public bool HasDateChanged => _settling.IsRecent(_dateChangedAt);

    /// <summary>Whether a rule uses a part of the date that the checker does not evaluate.</summary>
    public bool HasUnknownDate { get; private set; }

    public void Check(NodeCauses nodes)
    {
        var group = truth.Cluster.Groups[index];
        var places = NodeSet.Empty;
        var disturbances = 0;
        var isBroken = false;
        var banned = NodeSet.Empty;
        for (var i = 0; i < group.Members.Count; i++)
        {
            var member = group.Members[i];
            var known = truth.Resource(group.Members[i].Index);
            places |= known.MayRunOn | known.PresentOn;
            disturbances += known.Disturbances;
            isBroken |= known.PresentOn.Count > member.MaxActive
                || (known.IsDisturbed && !known.PresentOn.Contains(known.MayRunOn));
            if (member.IsPromotable)
                banned |= truth.BannedFromPromotion(member.Index) & truth.Promotion(member.Index).MayRunOn;
            if (known.NewlyFailedOn.IsEmpty) continue;
            _failedOn.Mark(known.NewlyFailedOn);
            _expiringUntil = Math.Max(_expiringUntil, truth.Now + member.FailureTimeout.Ticks);
            if (member.OnFail.Has(OnFail.Standby)) nodes.MarkArrival(known.NewlyFailedOn, member.FailureTimeout);
        }

        // If an agent has reported a false result, the cluster only finds out at the next monitor.
        if (disturbances != _disturbances || (_isBroken && !isBroken))
            _disturbedUntil = truth.Now + group.Members.Max(each => LongestInterval(each).Ticks);
        _disturbances = disturbances;
        _isBroken = isBroken;
        _places.Set(places);
        _bannedPrimaries.Set(banned);
        _outOfScope.Set(group.IsScoped ? FindOutOfScope(group, places) : NodeSet.Empty);
        CheckDates(group);
        CheckExpiry(group);
    }

    /// <summary>
    /// Extends the time in which a failure may expire. A restarted daemon waits for the whole <c>failure-timeout</c>
    /// again, because it cannot trust any date.
    /// </summary>
    private void CheckExpiry(ResourceGroup group)
    {
        if (_isExpiryPaused) _expiringUntil = truth.Now + group.Members.Max(each => each.FailureTimeout.Ticks);
        _isExpiryPaused = truth.Now < _expiringUntil && group.Members.Any(
            each => !truth.Resource(each.Index).FailedOn.Where(node => truth.HasPower(node) && !truth.Quorate(node))
                .IsEmpty);
    }

    private static TimeSpan LongestInterval(Resource resource) =>
        resource.Watch.Monitors.Select(each => each.Interval).Append(resource.Monitor).Max();

    private NodeSet FindOutOfScope(ResourceGroup group, NodeSet places) => places.Where(node =>
        truth.ViewOf(node) is { } view
        && !ZoneVotes.Admitted(group, view.Nodes, truth.Quorate(node), truth.FileOn(node)).Contains(node));

    private void CheckDates(ResourceGroup group)
    {
        if (!ReferenceEquals(_file, truth.Cluster))
        {
            _file = truth.Cluster;
            _dates = DatesOf(group, truth.Cluster);
        }
        var answers = 0;
        foreach (var date in _dates)
        {
            var fits = NodeSet.Empty;
            foreach (var node in truth.Cluster.MemberNodes)
            {
                var isMet = truth.DateOn(node) is { } now ? AttributeRules.Fits(date, now) : null;
                if (isMet is null) HasUnknownDate = true;
                else if (isMet == true) fits += node;
            }

            var doNodesDisagree = !fits.IsEmpty && fits != truth.Cluster.MemberNodes;
            if (doNodesDisagree) _dateChangedAt = truth.Now;

            // Each condition adds a base-3 digit: 0 if it holds on no node, 1 if on all, and 2 if on some.
            var digit = fits.IsEmpty ? 0 : 1;
            if (doNodesDisagree) digit = 2;
            answers = unchecked(answers * 3 + digit);
        }

        if (answers != _dateAnswers)
        {
            _dateAnswers = answers;
            _dateChangedAt = truth.Now;
        }
    }

    private static List<DateCondition> DatesOf(ResourceGroup group, ClusterConfiguration cluster) =>
    [
        .. cluster.Locations.Where(each => each.Resources.Any(group.Has)).SelectMany(each => each.Rules)
            .SelectMany(AttributeRules.ConditionsOf).OfType<DateCondition>(),
    ];
}
