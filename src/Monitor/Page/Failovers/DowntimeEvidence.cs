using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>A service as it was last seen running.</summary>
/// <param name="Service">The service at that time. It ran on at least one node.</param>
/// <param name="Since">When it was first seen running after its last downtime.</param>
/// <param name="At">When it was last seen running.</param>
internal sealed record Sighting(Service Service, DateTimeOffset Since, DateTimeOffset At);

/// <summary>Infers from a snapshot whether, when and why a service went down, for <see cref="FailoverLog"/>.</summary>
/// <remarks>
/// A service is what fails over as a whole: a group, a clone or a single resource. Its <c>Nodes</c> are those where it
/// runs completely or, if it is promotable, where it is promoted. The "source" is the first of the nodes on which it
/// was last seen.
/// </remarks>
/// <param name="snapshot">The current state of the cluster.</param>
/// <param name="hadObservationGap">
/// Whether the node failed to answer, or had an outdated view, since the services were last seen.
/// </param>
internal sealed class DowntimeEvidence(Snapshot snapshot, bool hadObservationGap)
{
    /// <summary>The resolution of the timestamps of actions and failures.</summary>
    private static readonly TimeSpan TimestampPrecision = TimeSpan.FromSeconds(1);

    private readonly ILookup<string, ActionSummary> _actions = snapshot.Actions.ToLookup(each => each.Resource);

    /// <summary>
    /// Returns the downtime that began since the service was last seen running, even if it is already over, or null.
    /// </summary>
    public Downtime? FindDowntime(Sighting last, Service service)
    {
        var source = last.Service.Nodes[0];
        // A group that gains a member is incomplete for a while, but has lost nothing.
        var hasGainedMember = service.Members.Length > last.Service.Members.Length;
        if (service.IsMigrating || hasGainedMember) return null;
        var actions = GetActionsSince(service, source, last.At - TimestampPrecision);
        var stop = Array.Find(actions, IsStop);
        if (service.Nodes.Intersect(last.Service.Nodes).Any())
        {
            // The service is still on a node where it ran before, so it was down only if it was restarted there. A
            // restart is a stop that is newer than the last known downtime, with a later action that is no stop.
            var isSingleInstance = service.Nodes.Length == 1 && last.Service.Nodes.Length == 1;
            var hasNewStop = stop is not null && TimeOf(stop) > last.Since;
            var isRestarted = isSingleInstance && hasNewStop && !IsStop(actions[^1]);
            if (!isRestarted) return null;
        }
        else if (NodeHistory.GetLastHeartbeat(snapshot, source) is { } lastHeartbeat)
        {
            // The source node is lost, so the downtime began with its last heartbeat.
            var lossText = snapshot.Status.Details.IsQuorate
                ? $"{source} was lost"
                : $"{snapshot.Status.Details.Node} lost quorum and contact with {source}";
            if (hadObservationGap) return CreateUnobservedDowntime(last, lossText);
            return new Downtime(service.Id, source, lossText, lastHeartbeat, snapshot.TakenAt);
        }
        else if (HasMigratedLive(last, service, source))
        {
            return null; // A live migration causes no downtime.
        }

        return CreateDowntime(last, service, source, stop);
    }

    /// <summary>Whether the service runs, and has been migrated from the source since its last downtime.</summary>
    private bool HasMigratedLive(Sighting last, Service service, string source) =>
        service.Nodes is not []
        && GetActionsSince(service, source, last.Since - TimestampPrecision).Any(each => each.Action == "migrate_to");

    /// <summary>
    /// Creates the downtime of a service that has failed or was stopped on the source node. <paramref name="stop"/> is
    /// the first stop or demotion on that node since the last sighting, if there is one.
    /// </summary>
    private Downtime CreateDowntime(Sighting last, Service service, string source, ActionSummary? stop)
    {
        var now = snapshot.TakenAt;
        // If the service has not failed on the source node, this is the default value, whose FailedAt is 0.
        var failure = service.Instances.FirstOrDefault(
            each => each.Node == source && each.FailedAt >= last.At.ToUnixTimeSeconds());
        var hasFailed = failure.FailedAt > 0;
        var failureText = hasFailed ? $"{service.Id} failed on {source}: {failure.Reason}" : "";
        if (hadObservationGap) return CreateUnobservedDowntime(last, failureText);
        var isFenced = NodeHistory.WasFenced(snapshot, source, last.At.UtcTicks);
        var cause = hasFailed ? failureText : DescribeNodeCause(source, isFenced, hasStopAction: stop is not null);

        // This stays null if the service already runs again, and nothing shows when it went down.
        DateTimeOffset? observedStart = null;
        if (hasFailed) observedStart = DateTimeOffset.FromUnixTimeSeconds(failure.FailedAt);
        else if (stop is not null) observedStart = TimeOf(stop);
        else if (service.Nodes is []) observedStart = now;

        // Keep the start between the last sighting and now, because the times of failures and actions are rounded down
        // and come from other nodes' clocks.
        var start = last.At;
        if (observedStart is { } observed && observed > start) start = observed;
        if (start >= now) start = now;
        return new Downtime(service.Id, source, cause, start, now) { IsUpperBound = observedStart is null };
    }

    /// <summary>Looks for the cause of a downtime that has none yet. Returns "" if it is still unknown.</summary>
    public string FindCause(Downtime downtime, Service service)
    {
        var source = downtime.Source;
        // DiscoveredAt is set only for a downtime that began unobserved. A cause cannot be later than the discovery of
        // such a downtime, or than the end of any other.
        var latestCauseTime = (downtime.DiscoveredAt ?? downtime.Until) + TimestampPrecision;
        if (NodeHistory.WasFenced(snapshot, source, downtime.From.UtcTicks, latestCauseTime.UtcTicks))
            return $"{source} was fenced";
        // If the downtime began unobserved, a stop need not be its cause: it may only have cleaned up afterwards.
        if (downtime.DiscoveredAt is not null) return "";
        var stop = GetActionsSince(service, source, downtime.From - 2 * TimestampPrecision)
            .FirstOrDefault(each => IsStop(each) && TimeOf(each) <= latestCauseTime);
        return stop?.Reason ?? "";
    }

    /// <summary>Returns the membership change that explains a downtime, or "" if there is none.</summary>
    private string DescribeNodeCause(string source, bool isFenced, bool hasStopAction)
    {
        if (isFenced) return $"{source} was fenced";
        if (!snapshot.Status.Details.IsQuorate) return "quorum was lost";
        return !hasStopAction && !snapshot.Status.HasMember(source) ? $"{source} left the cluster" : "";
    }

    /// <summary>Creates a downtime that began at an unknown time since the last sighting.</summary>
    private Downtime CreateUnobservedDowntime(Sighting last, string cause)
    {
        var now = snapshot.TakenAt;
        return new Downtime(last.Service.Id, last.Service.Nodes[0], cause, last.At < now ? last.At : now, now)
        {
            IsUpperBound = true, DiscoveredAt = now,
        };
    }

    /// <summary>Returns the actions on the service's resources on one node, oldest first.</summary>
    private ActionSummary[] GetActionsSince(Service service, string node, DateTimeOffset since) =>
    [
        .. service.Members.SelectMany(member => _actions[member.Id])
            .Where(each => each.Node == node && TimeOf(each) >= since).OrderBy(each => each.At),
    ];

    private static bool IsStop(ActionSummary action) => action.Action is "stop" or "demote";

    private static DateTimeOffset TimeOf(ActionSummary action) => DateTimeOffset.FromUnixTimeMilliseconds(action.At);
}
