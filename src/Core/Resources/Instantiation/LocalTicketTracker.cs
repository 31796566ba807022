using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Decides from the leases of arbitrated tickets which of this node's resources may start, and which must stop (paper
/// 4.2.4).
/// </summary>
internal sealed class LocalTicketTracker(LocalResourceRegistry resources)
{
    // The numbers of the resources that may be promoted. A failed instance stays in the set until it is seen unpromoted
    // or stopped.
    private readonly SortedSet<int> _mayBePromoted = [];

    // By resource number: the generation for which another probe has been scheduled.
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

    public bool AreConfigured => _leases.Count > 0;

    public bool AreInUse => _bindings.Any(each => FindActiveResource(each) is not null);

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
    public bool AllowAction(LocalResource resource, AgentAction action)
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

    /// <summary>Returns the resources that may still be active although their lease has ended.</summary>
    public IEnumerable<(LocalResource Resource, bool IsPromotedOnly)> FindExpired(bool isLeaving)
    {
        foreach (var binding in _bindings)
            if (FindActiveResource(binding) is { } resource
                && (Now >= FindLease(binding)?.Until
                    || TicketBinding.MustStopWithDaemon(isLeaving, resources.IsManaged(resource))))
                yield return (resource, binding.IsPromotedOnly);
    }

    /// <summary>Tracks which resources may be promoted, and reports changes in the use of the tickets.</summary>
    public void AfterStep(bool isLeaving, Effects effects)
    {
        foreach (var resource in _bindings.Where(each => each.IsPromotedOnly).Select(FindResource)
            .OfType<LocalResource>())
        {
            var mayBePromoted = resource.State is ResourceState.Unknown or ResourceState.Promoting
                or ResourceState.Promoted or ResourceState.Demoting;
            if (resource.State is ResourceState.Stopped or ResourceState.Started)
                _mayBePromoted.Remove(resource.Number);
            else if (mayBePromoted) _mayBePromoted.Add(resource.Number);
        }

        ScheduleProbes(effects);
        var idle = _leases.Where(each => each.State != LeaseState.Held).Select(each => each.Ticket)
            .Where(AreAllResourcesStopped);
        var stopped = isLeaving ? _leases.Select(each => each.Ticket).Where(AreAllResourcesStopped) : [];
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
    /// Under maintenance nothing stops a failed resource, so only another probe can show that its ticket may be
    /// released (a-failed-probe-under-maintenance-does-not-keep-a-revoked-ticket).
    /// </summary>
    private void ScheduleProbes(Effects effects)
    {
        foreach (var binding in _bindings)
        {
            if (FindResource(binding) is not { State: ResourceState.Failed, CallId: 0 } resource) continue;
            if (FindLease(binding) is not { State: LeaseState.Draining } || resources.IsManaged(resource)) continue;
            if (_reprobeGenerations.GetValueOrDefault(resource.Number) == resource.Generation) continue;
            _reprobeGenerations[resource.Number] = resource.Generation;
            effects.After(Executor.TryAgainPause, new ProbeAgainDue(resource.Number, resource.Generation));
        }
    }

    private bool AreAllResourcesStopped(string ticket) =>
        _bindings.All(each => each.Ticket != ticket || FindActiveResource(each) is null);

    private bool IsRunning(TicketBinding binding) => FindResource(binding)?.State is { } state
        && (state == ResourceState.Promoted || (state == ResourceState.Started && !binding.IsPromotedOnly));

    private LocalResource? FindResource(TicketBinding binding) =>
        resources.Find(binding.Resource.Id) ?? resources.FindOrphan(binding.Resource.Id);

    /// <summary>Returns the bound resource if it may be active in the role that needs the ticket; else null.</summary>
    private LocalResource? FindActiveResource(TicketBinding binding) =>
        FindResource(binding) is { State: not ResourceState.Stopped } resource
        && (!binding.IsPromotedOnly || _mayBePromoted.Contains(resource.Number))
            ? resource
            : null;

    private TicketLease? FindLease(TicketBinding binding) =>
        _leases.FirstOrDefault(lease => lease.Ticket == binding.Ticket);
}
