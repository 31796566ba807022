using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The health level of a resource, with a short text for its most important state.</summary>
internal sealed record ResourceVerdict(ResourceSummary Resource, HealthLevel Level, string State)
{
    /// <summary>The verdict as an entry for the list of findings; null unless the level is worse than ok.</summary>
    public Finding? Problem { get; init; }
}

/// <summary>Judges the health of each resource by comparing what runs with what should run.</summary>
internal sealed class ResourceJudge(StatusTold status, HealthFacts facts)
{
    // Each kind of finding has a code, a text and a remedy. The Of method fills in its placeholders.
    public static readonly FindingKind Failed = new(
        "resource-failed", "failed", "after fixing the cause, run: ocf resource cleanup {resource}")
    { Form = FindingForm.OfCluster };

    public static readonly FindingKind Unmanaged = new(
        "resource-unmanaged", "unmanaged", "end the maintenance, or run: ocf resource manage {group}")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind Down = new("resource-down", "resource down", "run: ocf why {resource}")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind Stuck = new(
        "resource-stop-failed", "resource down", "stop it by hand, and run: ocf resource cleanup {resource}")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind MultiplyActive = new(
        "resource-multiply-active", "multiply active",
        "stop all but one by hand, and run: ocf resource refresh {resource}")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind NoPrimary = new("no-primary", "no primary", "run: ocf why {resource}")
    { Level = HealthLevel.Critical, Form = FindingForm.OfCluster };

    private static readonly FindingKind Busy = new("resource-busy", "{state}", "wait for the action of {resource}")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind NoTicket = new(
        "resource-without-ticket", "no ticket", "run: ocf why {resource}") { Form = FindingForm.OfCluster };

    private static readonly FindingKind Degraded = new(
        "resource-degraded", "degraded", "fix what the monitor of {resource} reports")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind NotStopped = new(
        "resource-not-stopped", "disabled but running", "run: ocf why {resource}") { Form = FindingForm.OfCluster };

    private static readonly FindingKind TooFew = new(
        "clone-incomplete", "{started} of {wanted} started", "run: ocf why {resource}")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind Waiting = new("resource-waiting", "waiting", "run: ocf why {resource}")
    { Form = FindingForm.OfCluster };

    private static readonly FindingKind Unknown = new(
        "resource-unknown", "unknown", "wait until {resource} is probed, and lost nodes are fenced")
    { Level = HealthLevel.Unknown, Form = FindingForm.OfCluster };

    private static readonly FindingKind PrimaryUnknown = new(
        "primary-unknown", "primary unknown", "wait until {resource} is probed, and lost nodes are fenced")
    { Level = HealthLevel.Unknown, Form = FindingForm.OfCluster };

    private readonly ILookup<string, ServiceTarget> _targets = facts.Targets.ToLookup(each => each.Group);

    // The promoted resources by clone id, because any instance of a unique clone may be the primary.
    private readonly ILookup<string?, ResourceSummary> _promoted =
        status.Resources.Where(each => Has(each, ResourceState.Promoted)).ToLookup(each => each.InClone?.Id);

    private readonly string[] _paused = [.. from node in status.Nodes where node.IsInMaintenance select node.Name];
    private readonly bool _isAllKnown = IsAllKnown(status.Nodes);

    /// <summary>
    /// Whether the reports show everything that runs. A member that has not reported, or an unclean node, may run
    /// resources that no report shows.
    /// </summary>
    public static bool IsAllKnown(IReadOnlyList<NodeSummary> nodes) =>
        nodes.Any(node => node.IsMember) && nodes.All(node => node.HasReported == node.IsMember && !node.IsUnclean);

    public ResourceVerdict Judge(ResourceSummary resource)
    {
        var target = _targets[resource.Group].FirstOrDefault();
        var runs = resource.RunsOn.Any();
        if (Has(resource, ResourceState.StopFailed)) return Fault(resource, Stuck.Of(resource.Id), "stop failed");
        if (!runs && Has(resource, ResourceState.Failed)) return Fault(resource, Down.Of(resource.Id), "failed");
        if (resource.Instances.FirstOrDefault(each => IsInTransit(each.State)) is { Node: not null } busy)
            return OfBusy(resource, target, busy.State);
        return runs ? OfRoles(resource, target) ?? OfRunning(resource, target) : OfIdle(resource, target);
    }

    /// <summary>Creates the verdict on a resource that has a problem.</summary>
    /// <param name="state">Null to use the text of the finding.</param>
    private static ResourceVerdict Fault(ResourceSummary resource, Finding problem, string? state = null) =>
        new(resource, problem.Level, state ?? problem.Text) { Problem = problem with { Subject = resource.Id } };

    private static bool Has(ResourceSummary resource, ResourceState state) =>
        resource.Instances.Any(each => each.State == state);

    private static bool IsInTransit(ResourceState state) => state.IsChanging() || state == ResourceState.Departed;

    /// <summary>
    /// Judges a resource that is changing state. A missing primary stays critical, because clients have none while
    /// instances start or are promoted, however long that takes.
    /// </summary>
    private ResourceVerdict OfBusy(ResourceSummary resource, ServiceTarget? target, ResourceState state)
    {
        var shouldRun = target is not ({ Instances: 0 } or { ToStart: not TicketLack.None });
        if (shouldRun && OfPrimary(resource, target) is { Level: HealthLevel.Critical } missing) return missing;
        return Fault(resource, Busy.Of(state.ToString().ToLowerInvariant(), resource.Id));
    }

    private ResourceVerdict OfIdle(ResourceSummary resource, ServiceTarget? target)
    {
        if (!_isAllKnown || Has(resource, ResourceState.Unknown)) return Fault(resource, Unknown.Of(resource.Id));
        if (resource.IsDisabled || target?.Instances == 0) return new(resource, HealthLevel.Inactive, "disabled");
        return target?.ToStart switch
        {
            TicketLack.Elsewhere => new(resource, HealthLevel.Inactive, "ticket at another site"),
            TicketLack.NotGranted => Fault(resource, NoTicket.Of(resource.Id)),
            _ => Fault(resource, Down.Of(resource.Id), "stopped"),
        };
    }

    /// <summary>
    /// Returns a fault if the resource is active or promoted on too many nodes, or lacks its primary; else null.
    /// </summary>
    private ResourceVerdict? OfRoles(ResourceSummary resource, ServiceTarget? target)
    {
        // The status of release 0.1.0 names neither agents nor clones, so a clone would look multiply active there.
        var isCounted = target is not null || resource is { InClone: null, Agent: not "" };
        if (isCounted && resource.CompetingInstances.Count() > Math.Max(1, target?.Promoted ?? 1))
            return Fault(resource, MultiplyActive.Of(resource.Id));
        return OfPrimary(resource, target);
    }

    /// <summary>Returns a fault if a primary is missing; else null.</summary>
    private ResourceVerdict? OfPrimary(ResourceSummary resource, ServiceTarget? target)
    {
        if (resource is not { InClone: { IsPromotable: true } clone, IsDisabled: false }) return null;
        if (_promoted.Contains(clone.Id)) return null;
        var needsNoPrimaryHere = target is { Promoted: 0 } or { ToPromote: TicketLack.Elsewhere };
        if (needsNoPrimaryHere) return null;
        if (!_isAllKnown) return Fault(resource, PrimaryUnknown.Of(resource.Id));
        if (target?.ToPromote == TicketLack.NotGranted) return Fault(resource, NoTicket.Of(resource.Id));
        return Fault(resource, NoPrimary.Of(resource.Id));
    }

    private ResourceVerdict OfRunning(ResourceSummary resource, ServiceTarget? target)
    {
        var running = resource.RunsOn.Count();
        var state = Has(resource, ResourceState.Promoted) ? "promoted" : "started";
        var trouble = FindRunningProblem(resource, target, running);
        if (trouble is not null) return Fault(resource, trouble);
        if (resource.Obstacle != "") return Fault(resource, Waiting.Of(resource.Id), state);
        return resource.Instances.Any(each => each.FailCount > 0)
            ? Fault(resource, Failed.Of(resource.Id), $"{state}, failed earlier")
            : new(resource, HealthLevel.Ok, state);
    }

    /// <summary>Returns the most important problem of a resource that runs somewhere; null if it has none.</summary>
    private Finding? FindRunningProblem(ResourceSummary resource, ServiceTarget? target, int running)
    {
        if (Has(resource, ResourceState.Failed)) return Failed.Of(resource.Id);
        if (resource.Instances.Any(each => each.IsDegraded)) return Degraded.Of(resource.Id);
        if (!resource.IsManaged || resource.RunsOn.Any(_paused.Contains)) return Unmanaged.Of(resource.Group);
        if (resource.IsDisabled) return NotStopped.Of(resource.Id);
        if (target is { ToStart: not TicketLack.None }) return NoTicket.Of(resource.Id);
        if (_isAllKnown && running < target?.Instances)
            return TooFew.Of($"{running}", $"{target.Instances}", resource.Id);
        return null;
    }
}
