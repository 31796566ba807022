using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The health level of a resource, with a short text for its most important state.</summary>
internal sealed record ResourceVerdict(ResourceSummary Resource, HealthLevel Level, string State)
{
    /// <summary>The verdict as an entry for the list of findings; null unless the level is worse than ok.</summary>
    public Finding? Problem { get; init; }
}

/// <summary>Judges the health of each resource by comparing what runs with what should run.</summary>
/// <remarks>
/// A <see cref="ServiceTarget"/> says how many <c>Instances</c> of a group should run, and how many should be
/// <c>Promoted</c>. Its <c>ToStart</c> and <c>ToPromote</c> say whether a missing ticket prevents that. Only clones and
/// groups that lack a ticket have a target; for any other resource the target is null.
/// </remarks>
internal sealed class ResourceHealthEvaluator(StatusTold status, HealthFacts facts)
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

    private static readonly FindingKind StopFailed = new(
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

    private static readonly FindingKind TooFewInstances = new(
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
    private readonly ILookup<string?, ResourceSummary> _promotedByClone =
        status.Resources.Where(each => HasInstanceIn(each, ResourceState.Promoted)).ToLookup(each => each.InClone?.Id);

    private readonly string[] _nodesInMaintenance =
        [.. from node in status.Nodes where node.IsInMaintenance select node.Name];
    private readonly bool _areReportsComplete = AreReportsComplete(status.Nodes);

    /// <summary>
    /// Whether the reports show everything that runs. A member that has not reported, or an unclean node, may run
    /// resources that no report shows.
    /// </summary>
    public static bool AreReportsComplete(IReadOnlyList<NodeSummary> nodes) =>
        nodes.Any(node => node.IsMember) && nodes.All(node => node.HasReported == node.IsMember && !node.IsUnclean);

    public ResourceVerdict Evaluate(ResourceSummary resource)
    {
        var target = _targets[resource.Group].FirstOrDefault();
        var isRunning = resource.RunsOn.Any();
        if (HasInstanceIn(resource, ResourceState.StopFailed))
            return CreateProblemVerdict(resource, StopFailed.Of(resource.Id), "stop failed");
        if (!isRunning && HasInstanceIn(resource, ResourceState.Failed))
            return CreateProblemVerdict(resource, Down.Of(resource.Id), "failed");

        // An instance is a struct, so a null node means that none was found.
        var firstBusy = resource.Instances.FirstOrDefault(each => IsChangingOrMigrating(each.State));
        if (firstBusy is { Node: not null } busyInstance) return EvaluateBusy(resource, target, busyInstance.State);
        return isRunning
            ? FindRoleFault(resource, target) ?? EvaluateRunning(resource, target)
            : EvaluateNotRunning(resource, target);
    }

    /// <summary>Creates the verdict on a resource that has a problem.</summary>
    /// <param name="state">Null to use the text of the finding.</param>
    private static ResourceVerdict CreateProblemVerdict(
        ResourceSummary resource, Finding problem, string? state = null) =>
        new(resource, problem.Level, state ?? problem.Text) { Problem = problem with { Subject = resource.Id } };

    private static bool HasInstanceIn(ResourceSummary resource, ResourceState state) =>
        resource.Instances.Any(each => each.State == state);

    private static bool IsChangingOrMigrating(ResourceState state) =>
        state.IsChanging() || state == ResourceState.Departed;

    /// <summary>
    /// Judges a resource that is changing state. A missing primary stays critical, because clients have none while
    /// instances start or are promoted, however long that takes.
    /// </summary>
    private ResourceVerdict EvaluateBusy(ResourceSummary resource, ServiceTarget? target, ResourceState state)
    {
        var shouldStayStopped = target is { Instances: 0 } or { ToStart: not TicketLack.None };
        if (!shouldStayStopped && FindPrimaryFault(resource, target) is { Level: HealthLevel.Critical } missingPrimary)
            return missingPrimary;
        return CreateProblemVerdict(resource, Busy.Of(state.ToString().ToLowerInvariant(), resource.Id));
    }

    private ResourceVerdict EvaluateNotRunning(ResourceSummary resource, ServiceTarget? target)
    {
        if (!_areReportsComplete || HasInstanceIn(resource, ResourceState.Unknown))
            return CreateProblemVerdict(resource, Unknown.Of(resource.Id));
        if (resource.IsDisabled || target?.Instances == 0) return new(resource, HealthLevel.Inactive, "disabled");
        return target?.ToStart switch
        {
            TicketLack.Elsewhere => new(resource, HealthLevel.Inactive, "ticket at another site"),
            TicketLack.NotGranted => CreateProblemVerdict(resource, NoTicket.Of(resource.Id)),
            _ => CreateProblemVerdict(resource, Down.Of(resource.Id), "stopped"),
        };
    }

    /// <summary>
    /// Returns a fault if the resource is active or promoted on too many nodes, or lacks its primary; else null.
    /// </summary>
    private ResourceVerdict? FindRoleFault(ResourceSummary resource, ServiceTarget? target)
    {
        // A resource without a target may run only once, provided that it is known to be in no clone. A status from
        // release 0.1.0 names neither clones nor agents. So if the agent is empty, the resource may be a clone, and no
        // limit is applied.
        var hasKnownLimit = target is not null || resource is { InClone: null, Agent: not "" };
        // The competing instances are the promoted ones of an anonymous clone, and otherwise the running ones.
        var limit = Math.Max(1, target?.Promoted ?? 1);
        if (hasKnownLimit && resource.CompetingInstances.Count() > limit)
            return CreateProblemVerdict(resource, MultiplyActive.Of(resource.Id));
        return FindPrimaryFault(resource, target);
    }

    /// <summary>Returns a fault if a primary is missing; else null.</summary>
    private ResourceVerdict? FindPrimaryFault(ResourceSummary resource, ServiceTarget? target)
    {
        if (resource is not { InClone: { IsPromotable: true } clone, IsDisabled: false }) return null;
        if (_promotedByClone.Contains(clone.Id)) return null;
        var needsNoPrimaryHere = target is { Promoted: 0 } or { ToPromote: TicketLack.Elsewhere };
        if (needsNoPrimaryHere) return null;
        if (!_areReportsComplete) return CreateProblemVerdict(resource, PrimaryUnknown.Of(resource.Id));
        if (target?.ToPromote == TicketLack.NotGranted) return CreateProblemVerdict(resource, NoTicket.Of(resource.Id));
        return CreateProblemVerdict(resource, NoPrimary.Of(resource.Id));
    }

    private ResourceVerdict EvaluateRunning(ResourceSummary resource, ServiceTarget? target)
    {
        var runningCount = resource.RunsOn.Count();
        var state = HasInstanceIn(resource, ResourceState.Promoted) ? "promoted" : "started";
        var problem = FindRunningProblem(resource, target, runningCount);
        if (problem is not null) return CreateProblemVerdict(resource, problem);
        // The obstacle says what keeps the resource's group from the requested state; it is empty if nothing does.
        if (resource.Obstacle != "") return CreateProblemVerdict(resource, Waiting.Of(resource.Id), state);
        return resource.Instances.Any(each => each.FailCount > 0)
            ? CreateProblemVerdict(resource, Failed.Of(resource.Id), $"{state}, failed earlier")
            : new(resource, HealthLevel.Ok, state);
    }

    /// <summary>Returns the most important problem of a resource that runs somewhere; null if it has none.</summary>
    private Finding? FindRunningProblem(ResourceSummary resource, ServiceTarget? target, int runningCount)
    {
        if (HasInstanceIn(resource, ResourceState.Failed)) return Failed.Of(resource.Id);
        if (resource.Instances.Any(each => each.IsDegraded)) return Degraded.Of(resource.Id);
        if (!resource.IsManaged || resource.RunsOn.Any(_nodesInMaintenance.Contains))
            return Unmanaged.Of(resource.Group);
        if (resource.IsDisabled) return NotStopped.Of(resource.Id);
        if (target is { ToStart: not TicketLack.None }) return NoTicket.Of(resource.Id);
        if (_areReportsComplete && target is not null && runningCount < target.Instances)
            return TooFewInstances.Of($"{runningCount}", $"{target.Instances}", resource.Id);
        return null;
    }
}
