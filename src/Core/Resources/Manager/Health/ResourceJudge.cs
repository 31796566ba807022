namespace Ocf.Resources;

/// <summary>A resource with the state that matters most about it.</summary>
internal sealed record ResourceVerdict(ResourceSummary Resource, HealthLevel Level, string State)
{
    /// <summary>The same in a list of findings.</summary>
    public string Problem { get; init; } = State;
}

/// <summary>Compares what runs of each resource with what should.</summary>
internal sealed class ResourceJudge(StatusTold status, HealthFacts facts)
{
    private const string Down = "resource down";

    private readonly ILookup<string, ServiceTarget> _targets = facts.Targets.ToLookup(each => each.Group);

    // Any instance of a unique clone may be the primary.
    private readonly ILookup<string?, ResourceSummary> _promoted =
        status.Resources.Where(each => Has(each, ResourceState.Promoted)).ToLookup(each => each.InClone?.Id);

    private readonly string[] _paused = [.. from node in status.Nodes where node.IsInMaintenance select node.Name];
    private readonly bool _isAllKnown = IsAllKnown(status.Nodes);

    /// <summary>A member that has not reported, or an unclean node, may run what no report shows.</summary>
    public static bool IsAllKnown(IReadOnlyList<NodeSummary> nodes) =>
        nodes.Any(node => node.IsMember) && nodes.All(node => node.HasReported == node.IsMember && !node.IsUnclean);

    public ResourceVerdict Judge(ResourceSummary resource)
    {
        var target = _targets[resource.Group].FirstOrDefault();
        var runs = resource.RunsOn.Any();
        if (Has(resource, ResourceState.StopFailed))
            return new(resource, HealthLevel.Critical, "stop failed") { Problem = Down };
        if (!runs && Has(resource, ResourceState.Failed))
            return new(resource, HealthLevel.Critical, "failed") { Problem = Down };
        if (resource.Instances.FirstOrDefault(each => IsInTransit(each.State)) is { Node: not null } busy)
            return OfBusy(resource, target, busy.State);
        return runs ? OfRoles(resource, target) ?? OfRunning(resource, target) : OfIdle(resource, target);
    }

    private static bool Has(ResourceSummary resource, ResourceState state) =>
        resource.Instances.Any(each => each.State == state);

    private static bool IsInTransit(ResourceState state) => state.IsChanging() || state == ResourceState.Departed;

    /// <summary>Clients have no primary while instances start or are promoted, however long that takes.</summary>
    private ResourceVerdict OfBusy(ResourceSummary resource, ServiceTarget? target, ResourceState state) =>
        target is not ({ Instances: 0 } or { ToStart: not TicketLack.None })
        && OfPrimary(resource, target) is { Level: HealthLevel.Critical } missing
            ? missing
            : new(resource, HealthLevel.Warning, state.ToString().ToLowerInvariant());

    private ResourceVerdict OfIdle(ResourceSummary resource, ServiceTarget? target)
    {
        if (!_isAllKnown || Has(resource, ResourceState.Unknown)) return new(resource, HealthLevel.Unknown, "unknown");
        if (resource.IsDisabled || target?.Instances == 0) return new(resource, HealthLevel.Inactive, "disabled");
        return target?.ToStart switch
        {
            TicketLack.Elsewhere => new(resource, HealthLevel.Inactive, "ticket at another site"),
            TicketLack.NotGranted => new(resource, HealthLevel.Warning, "no ticket"),
            _ => new(resource, HealthLevel.Critical, "stopped") { Problem = Down },
        };
    }

    /// <summary>Null if no role is taken too often, or not at all.</summary>
    private ResourceVerdict? OfRoles(ResourceSummary resource, ServiceTarget? target)
    {
        // Release 0.1.0 names neither agents nor clones.
        var isCounted = target is not null || resource is { InClone: null, Agent: not "" };
        if (isCounted && resource.Rivals.Count() > Math.Max(1, target?.Promoted ?? 1))
            return new(resource, HealthLevel.Critical, "multiply active");
        return OfPrimary(resource, target);
    }

    /// <summary>Null unless a primary is missing.</summary>
    private ResourceVerdict? OfPrimary(ResourceSummary resource, ServiceTarget? target)
    {
        if (resource is not { InClone: { IsPromotable: true } clone, IsDisabled: false } || _promoted.Contains(clone.Id)
            || target is { Promoted: 0 } or { ToPromote: TicketLack.Elsewhere })
            return null;
        return !_isAllKnown ? new(resource, HealthLevel.Unknown, "primary unknown")
            : target?.ToPromote == TicketLack.NotGranted ? new(resource, HealthLevel.Warning, "no ticket")
            : new ResourceVerdict(resource, HealthLevel.Critical, "no primary");
    }

    private ResourceVerdict OfRunning(ResourceSummary resource, ServiceTarget? target)
    {
        var running = resource.RunsOn.Count();
        var state = Has(resource, ResourceState.Promoted) ? "promoted" : "started";
        var trouble = Has(resource, ResourceState.Failed) ? "failed"
            : resource.Instances.Any(each => each.IsDegraded) ? "degraded"
            : !resource.IsManaged || resource.RunsOn.Any(_paused.Contains) ? "unmanaged"
            : resource.IsDisabled ? "disabled but running"
            : target is { ToStart: not TicketLack.None } ? "no ticket"
            : _isAllKnown && running < target?.Instances ? $"{running} of {target.Instances} started"
            : null;
        if (trouble is not null) return new(resource, HealthLevel.Warning, trouble);
        if (resource.Obstacle != "") return new(resource, HealthLevel.Warning, state) { Problem = "waiting" };
        return resource.Instances.Any(each => each.FailCount > 0)
            ? new(resource, HealthLevel.Warning, $"{state}, failed earlier") { Problem = HealthVerdict.Failed }
            : new(resource, HealthLevel.Ok, state);
    }
}
