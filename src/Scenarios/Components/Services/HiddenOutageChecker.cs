using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant L8 (no-false-ok): a coordinator must not report its health as OK during an outage that it has had
/// time to notice. A resource has an outage if it is meant to run, and runs nowhere or has no primary. It does not
/// matter whether any node could run the resource.
/// </summary>
internal sealed class HiddenOutageChecker(IServiceTruth truth) : IPeriodicChecker
{
    /// <summary>The time allowed for a command or a report to arrive, in addition to the time for a new view.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(5);

    // By resource index: since when the resource has been down; null while it is up.
    private readonly long?[] _downSince = new long?[truth.ResourceCount];

    // By resource index: when the resource's agent was last faulty during an outage.
    private readonly long[] _agentFaultyAt = new long[truth.ResourceCount];

    // By resource index: the nodes on which the resource was present at its last change, with or without its storage.
    private readonly NodeSet[] _presentOn = new NodeSet[truth.ResourceCount];

    // By group index: the cached results of GetTickets.
    private readonly Dictionary<int, string[]> _ticketsByGroup = [];

    public Aspect Judges => Aspect.Resources;

    public bool IsExercised { get; private set; }

    /// <summary>
    /// Runs after each event, and clears the outage of each changed resource that is up again. <see cref="Poll"/> alone
    /// could miss a resource that is up only between two polls. Always returns null, which means no violation.
    /// </summary>
    public string? Look()
    {
        for (var i = 0; i < truth.ChangedResources.Count; i++)
        {
            var index = truth.ChangedResources[i];
            var presentOn = truth.Resource(index).PresentOn;
            var startedOn = presentOn - _presentOn[index];
            _presentOn[index] = presentOn;
            if (_downSince[index] is null) continue;

            // A start that succeeds on a node which has just been cut from its storage begins a new, hidden outage
            // (scenario a-late-fence-call-cuts-a-node-while-its-resource-starts).
            var hasStartedWithoutStorage = !(startedOn - truth.ActiveOn(index)).IsEmpty;
            var resource = truth.Cluster.Resources[index];
            var group = truth.Cluster.Groups[truth.Cluster.FindGroupWith(resource.Id)];
            if (hasStartedWithoutStorage || !IsDown(group, resource)) _downSince[index] = null;
        }

        return null;
    }

    /// <summary>Tracks each resource's outage. Returns the text of the first violation, or null if none.</summary>
    public string? Poll()
    {
        NodeSet? nodesReportingOk = null;
        string? violation = null;
        foreach (var group in truth.Cluster.Groups)
        for (var memberIndex = 0; memberIndex < group.Members.Count; memberIndex++)
        {
            var resource = group.Members[memberIndex];
            // A group starts its members in order, up to the first one whose target-role is Stopped.
            var isDown = memberIndex < group.StartedMembers && IsDown(group, resource);
            _downSince[resource.Index] = isDown ? _downSince[resource.Index] ?? truth.Now : null;
            if (_downSince[resource.Index] is not { } downSince) continue;
            if (truth.IsAgentBroken(resource.Index)) _agentFaultyAt[resource.Index] = truth.Now;
            // An outage that began before this time should have been noticed by now.
            var noticeCutoff = truth.Now - GetTimeToNotice(group, resource).Ticks;
            if (downSince > noticeCutoff || MayHaveRenewedLease(group, noticeCutoff)) continue;
            IsExercised = true;
            nodesReportingOk ??= truth.Nodes.Where(node => truth.HealthOn(node) == HealthLevel.Ok);
            foreach (var node in nodesReportingOk.Value)
                violation ??= CheckReportedHealth(node, resource, downSince, noticeCutoff);
        }

        return violation;
    }

    private string? CheckReportedHealth(NodeId node, Resource resource, long downSince, long noticeCutoff)
    {
        // A frozen node reports no status, and a node that has just resumed also needs time to notice. SoundSince is
        // the time since which the node has had no fault. It is null during a fault, which makes the comparison false.
        var hasBeenRunningLongEnough = truth.SoundSince(node) <= noticeCutoff;
        if (!hasBeenRunningLongEnough) return null;
        var knowsResource = truth.FileOn(node).FindResource(resource.Id) >= 0;
        if (!knowsResource) return null;
        if (BrokenAgentExemption.ExcusesHealth(truth, _agentFaultyAt[resource.Index], noticeCutoff)) return null;
        if (UnnoticedDeathExemption.ExcusesHealth(truth, resource)) return null;
        return $"the health on {truth.Cluster.NameOf(node)} is OK, although {resource.Id} has "
            + $"{(truth.ActiveOn(resource.Index).IsEmpty ? "run nowhere" : "had no primary")} for "
            + $"{(truth.Now - downSince) / TimeSpan.TicksPerSecond} s";
    }

    /// <summary>
    /// Whether the resource runs nowhere or lacks a primary, although it should run at this site. An <c>enable</c>
    /// command that is still pending does not count, because possibly no node knows of it.
    /// </summary>
    private bool IsDown(ResourceGroup group, Resource resource) =>
        (truth.ActiveOn(resource.Index).IsEmpty || LacksPrimary(group, resource)) && truth.IsWanted(group.Index)
        && !truth.IsEnablePending(group.Index) && !IsAtOtherSite(group);

    /// <summary>
    /// Returns whether the resource should have a primary and has none. The instances of a globally unique clone are
    /// sibling groups, and one primary among them is enough.
    /// </summary>
    private bool LacksPrimary(ResourceGroup group, Resource resource) =>
        group is { IsPromotable: true, StaysUnpromoted: false } && resource.MaxPromoted > 0
        && truth.PromotedOn(resource.Index).IsEmpty
        && group.SiblingsIn(truth.Cluster.Groups).All(each => truth.PromotedOn(each.Members[0].Index).IsEmpty);

    /// <summary>Returns whether another site holds a ticket that the group may need.</summary>
    private bool IsAtOtherSite(ResourceGroup group) =>
        truth.Tickets?.OtherSites.Any(site => site.IsActive && GetTickets(group).Contains(site.Ticket)) == true;

    /// <summary>
    /// Returns whether an arbiter may have restarted since that time, and so lets the lease of a lost site run anew
    /// (scenario <c>an-arbiter-that-restarts-reports-the-lease-of-a-lost-site</c>).
    /// </summary>
    private bool MayHaveRenewedLease(ResourceGroup group, long time) => truth.Witness.LastFaultChangeAt > time
        && truth.Cluster.ArbitratedTickets.Any(ticket => GetTickets(group).Contains(ticket.Id));

    /// <summary>Returns the tickets that the group needs, or that a group related to it by constraints needs.</summary>
    private string[] GetTickets(ResourceGroup group)
    {
        if (_ticketsByGroup.TryGetValue(group.Index, out var cached)) return cached;
        string[] tickets =
        [
            .. from relatedGroup in RelatedGroups.Find(@group, truth.Cluster)
               from constraint in truth.Cluster.Tickets
               where relatedGroup.Has(constraint.Resource)
               select constraint.Ticket,
        ];
        _ticketsByGroup[group.Index] = tickets;
        return tickets;
    }

    /// <summary>
    /// Returns how long the cluster may take to notice an outage. It includes the time for a monitor to detect a dead
    /// resource, and the time for which the arbiters keep a ticket reserved for a site that was lost.
    /// </summary>
    private TimeSpan GetTimeToNotice(ResourceGroup group, Resource resource)
    {
        var timeForNewView = 3 * truth.Configurations.Max(each => each.Timing.Token);
        var time = Slack + timeForNewView;
        var monitoring = resource.Watch;
        // Only a resource that has failed, died or migrated at some time may need a monitor to be found dead.
        if (truth.Resource(resource.Index).IsDisturbed)
        {
            var longestInterval = monitoring.Monitors.Select(each => each.Interval).Append(resource.Monitor).Max();
            time += longestInterval + monitoring.Jitter + monitoring.HeartbeatTimeout + resource.MonitorTimeout;
        }

        var longestTicketExpiry = truth.Configurations.SelectMany(each => each.ArbitratedTickets)
            .Where(each => GetTickets(group).Contains(each.Id))
            .Select(each => each.ReservationTime + each.RenewalFreq).DefaultIfEmpty().Max();
        return time + longestTicketExpiry;
    }
}
