using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides from the leases of arbitrated tickets which of this node's resources may start, and which must stop (paper
/// 4.2.4).
/// </summary>
/// <remarks>
/// An arbitrated ticket is one that a site holds by a lease. A "binding" says that one resource needs one such ticket,
/// either to run at all or only to be promoted. An "orphan" is a deleted resource that has not stopped yet.
/// A lease is <c>Held</c> while this site may use the ticket, <c>Draining</c> while the ticket is being revoked or
/// handed over, and <c>Pending</c> while this node has yet to learn whether its site has the ticket.
/// </remarks>
internal sealed class LocalTicketTracker(LocalResourceRegistry resources)
{
    // The numbers of the resources that may be promoted. A failed instance stays in the set until it is seen unpromoted
    // or stopped.
    private readonly SortedSet<int> _possiblyPromotedResources = [];

    // By resource number: the value of the resource's Generation when another probe was last scheduled. Generation
    // counts the changes of the resource's state, so at most one probe is scheduled for each change.
    private readonly SortedDictionary<int, long> _reprobeGenerations = [];
    private IReadOnlyList<TicketLease> _leases = [];
    private TicketBinding[] _bindings = [.. TicketBinding.ListAll(resources.Configuration)];

    // The three lists of tickets in the last TicketsIdle event.
    private string[] _reportedIdle = [];
    private string[] _reportedRunning = [];
    private string[] _reportedStopped = [];

    /// <summary>
    /// The time of the current step. Leases are compared with it, because after a pause an action may arrive before a
    /// lease's timer.
    /// </summary>
    public Instant Now { get; set; }

    /// <summary>Whether a lease of any arbitrated ticket has been reported, in whatever state.</summary>
    public bool HasArbitratedTickets => _leases.Count > 0;

    /// <summary>Whether a resource may be active on this node in a role that needs a ticket.</summary>
    public bool IsAnyTicketInUse => _bindings.Any(each => FindActiveResource(each) is not null);

    public void ApplyLeases(TicketLeasesChanged changed) => _leases = changed.Leases;

    /// <summary>
    /// Rebuilds the bindings. Those of orphans are kept, because a deleted resource needs its ticket until it has
    /// stopped.
    /// </summary>
    public void OnReconfigured() => _bindings =
    [
        .. _bindings.Where(each => resources.FindOrphan(each.Resource.Id) is not null),
        .. TicketBinding.ListAll(resources.Configuration),
    ];

    /// <summary>Whether this node holds a valid lease for every ticket that the action on the resource needs.</summary>
    public bool IsActionAllowed(LocalResource resource, AgentAction action)
    {
        foreach (var binding in _bindings)
        {
            if (binding.Resource.Id != resource.Definition.Id) continue;
            if (binding.IsPromotedOnly && action != AgentAction.Promote) continue;
            var isHeld = FindLease(binding) is { State: LeaseState.Held } lease && Now < lease.Until;
            if (!isHeld) return false;
        }
        return true;
    }

    /// <summary>
    /// Returns the resources that may still be active, and must give up the role that needs a ticket. Either their
    /// lease has ended, or the daemon is leaving and would leave them running with no process to watch the lease.
    /// </summary>
    public IEnumerable<(LocalResource Resource, bool IsPromotedOnly)> FindResourcesToStopOrDemote(bool isLeaving)
    {
        foreach (var binding in _bindings)
        {
            if (FindActiveResource(binding) is not { } resource) continue;
            var hasLeaseEnded = FindLease(binding) is { } lease && Now >= lease.Until;
            if (hasLeaseEnded || TicketBinding.MustStopWithDaemon(isLeaving, resources.IsManaged(resource)))
                yield return (resource, binding.IsPromotedOnly);
        }
    }

    /// <summary>Tracks which resources may be promoted, and reports changes in the use of the tickets.</summary>
    public void AfterStep(bool isLeaving, Effects effects)
    {
        var promotableResources =
            _bindings.Where(each => each.IsPromotedOnly).Select(FindResource).OfType<LocalResource>();
        foreach (var resource in promotableResources)
        {
            var isKnownUnpromoted = resource.State is ResourceState.Stopped or ResourceState.Started;
            var mayBePromoted = resource.State is ResourceState.Unknown or ResourceState.Promoting
                or ResourceState.Promoted or ResourceState.Demoting;
            // Any other state, such as Failed, says nothing new about the role, and leaves the set unchanged.
            if (isKnownUnpromoted) _possiblyPromotedResources.Remove(resource.Number);
            else if (mayBePromoted) _possiblyPromotedResources.Add(resource.Number);
        }

        ScheduleProbes(effects);
        ReportTicketUse(isLeaving, effects);
    }

    /// <summary>Raises <see cref="TicketsIdle"/> if one of its three lists of tickets has changed.</summary>
    private void ReportTicketUse(bool isLeaving, Effects effects)
    {
        // Idle: nothing is active, and nothing can start. A held ticket is never idle, because a start may be queued.
        var idle = _leases.Where(each => each.State != LeaseState.Held).Select(each => each.Ticket)
            .Where(IsTicketUnused);
        // Stopped: nothing is active, whether the ticket is held or not. This is reported only while the node leaves.
        var stopped = isLeaving ? _leases.Select(each => each.Ticket).Where(IsTicketUnused) : [];
        // Running: a resource runs although this node has yet to learn whether its site has the lease (Pending).
        var running = _leases.Where(each => each.State == LeaseState.Pending).Select(each => each.Ticket)
            .Where(ticket => _bindings.Any(each => each.Ticket == ticket && IsRunning(each)));
        if (idle.SequenceEqual(_reportedIdle) && running.SequenceEqual(_reportedRunning)
            && stopped.SequenceEqual(_reportedStopped)) return;
        _reportedIdle = [.. idle];
        _reportedRunning = [.. running];
        _reportedStopped = [.. stopped];
        effects.Raise(new TicketsIdle(_reportedIdle) { Running = _reportedRunning, Stopped = _reportedStopped });
    }

    /// <summary>
    /// Schedules another probe for each failed, unmanaged resource whose ticket is being revoked or handed over
    /// (Draining). The ticket may be released only once the resource is known to be stopped. Under maintenance nothing
    /// stops a failed resource, so only another probe can show that
    /// (scenario <c>a-failed-probe-under-maintenance-does-not-keep-a-revoked-ticket</c>).
    /// </summary>
    private void ScheduleProbes(Effects effects)
    {
        foreach (var binding in _bindings)
        {
            // A CallId of zero means that no agent call is in progress.
            if (FindResource(binding) is not { State: ResourceState.Failed, CallId: 0 } resource) continue;
            if (FindLease(binding) is not { State: LeaseState.Draining } || resources.IsManaged(resource)) continue;
            var isAlreadyScheduled = _reprobeGenerations.GetValueOrDefault(resource.Number) == resource.StateGeneration;
            if (isAlreadyScheduled) continue;
            _reprobeGenerations[resource.Number] = resource.StateGeneration;
            effects.After(Executor.TryAgainPause, new ProbeAgainDue(resource.Number, resource.StateGeneration));
        }
    }

    private bool IsTicketUnused(string ticket) =>
        _bindings.All(each => each.Ticket != ticket || FindActiveResource(each) is null);

    private bool IsRunning(TicketBinding binding) => FindResource(binding)?.State is { } state
        && (state == ResourceState.Promoted || (state == ResourceState.Started && !binding.IsPromotedOnly));

    private LocalResource? FindResource(TicketBinding binding) =>
        resources.Find(binding.Resource.Id) ?? resources.FindOrphan(binding.Resource.Id);

    /// <summary>Returns the bound resource if it may be active in the role that needs the ticket; else null.</summary>
    private LocalResource? FindActiveResource(TicketBinding binding)
    {
        if (FindResource(binding) is not { State: not ResourceState.Stopped } resource) return null;
        var mayNeedTicket = !binding.IsPromotedOnly || _possiblyPromotedResources.Contains(resource.Number);
        return mayNeedTicket ? resource : null;
    }

    private TicketLease? FindLease(TicketBinding binding) =>
        _leases.FirstOrDefault(lease => lease.Ticket == binding.Ticket);
}
