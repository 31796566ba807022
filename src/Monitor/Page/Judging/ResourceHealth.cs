using Ocf.Resources;

namespace Ocf.Monitor;

/// <summary>A resource with the state that matters most about it.</summary>
internal sealed record ResourceHealth(ResourceSummary Resource, Severity Severity, string State)
{
    /// <summary>Worst first, and otherwise in the order of the configuration.</summary>
    public static ResourceHealth[] AllOf(Snapshot snapshot)
    {
        var (status, services) = (snapshot.Status, Service.AllOf(snapshot));
        var isComplete = status.IsComplete;
        var clones = (snapshot.Inventory?.Clones ?? []).ToLookup(each => each.Group, each => each.Instances);
        var paused = status.Nodes.Where(node => node.IsInMaintenance).Select(node => node.Name).ToHashSet();
        return [.. status.Resources.Select(Judge).OrderByDescending(each => each.Severity)];

        ResourceHealth Judge(ResourceSummary resource)
        {
            var (running, wanted) = (resource.RunsOn.Count(), clones[resource.Group].FirstOrDefault());
            var state = Has(ResourceState.Promoted) ? "promoted" : running > 0 ? "started" : "stopped";
            if (Has(ResourceState.StopFailed)) return Is(Severity.Critical, "stop failed");
            if (Has(ResourceState.Failed)) return Is(running > 0 ? Severity.Warning : Severity.Critical, "failed");
            if (resource.Instances.FirstOrDefault(each => each.State.IsChanging()) is { Node: not null } busy)
                return Is(Severity.Warning, Wording.Spelled(busy.State));
            if (running == 0)
                return !isComplete || Has(ResourceState.Unknown) ? Is(Severity.Unknown, "unknown")
                    : resource.IsDisabled ? Is(Severity.Inactive, "disabled")
                    : Is(Severity.Critical, status.Details.IsQuorate ? state : "not in this partition");
            if (running > 1 && resource.InClone is null && !status.IsOfEarlierRelease)
                return Is(Severity.Critical, "multiply active");
            if (services.GetValueOrDefault(Service.IdOf(resource)) is { NeedsPrimary: true, Nodes: [] })
                return isComplete ? Is(Severity.Critical, "no primary") : Is(Severity.Unknown, "primary unknown");
            if (resource.Instances.Any(each => each.IsDegraded)) return Is(Severity.Warning, "degraded");
            if (!resource.IsManaged || resource.RunsOn.Any(paused.Contains)) return Is(Severity.Warning, "unmanaged");
            if (resource.IsDisabled) return Is(Severity.Warning, "disabled, still running");
            if (isComplete && running < wanted) return Is(Severity.Warning, $"{running} of {wanted} started");
            if (resource.Instances.Any(each => each.FailCount > 0))
                return Is(Severity.Warning, $"{state}, failed earlier");
            return Is(resource.Obstacle == "" ? Severity.Ok : Severity.Warning, state);

            bool Has(ResourceState one) => resource.Instances.Any(each => each.State == one);

            ResourceHealth Is(Severity severity, string text) => new(resource, severity, text);
        }
    }
}
