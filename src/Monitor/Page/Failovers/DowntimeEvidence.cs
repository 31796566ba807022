using Ocf.Monitoring;

namespace Ocf.Monitor;

/// <summary>A service as it was last seen running.</summary>
/// <param name="Since">When it was first seen running after its last downtime.</param>
internal sealed record Sighting(Service Service, DateTimeOffset Since, DateTimeOffset At);

/// <summary>Infers from a snapshot whether, when and why a service went down, for <see cref="FailoverLog"/>.</summary>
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
        var now = snapshot.TakenAt;
        // A group that gains a member is incomplete for a while, but has lost nothing.
        if (service.IsMigrating || service.Members.Length > last.Service.Members.Length) return null;
        var actions = GetActionsSince(service, source, last.At - TimestampPrecision);
        var stop = Array.Find(actions, IsStop);
        if (service.Nodes.Intersect(last.Service.Nodes).Any())
        {
            // The service is still on a node where it ran before, so it was down only if it was restarted there.
            var isSingleInstance = service.Nodes.Length == 1 && last.Service.Nodes.Length == 1;
            var isRestarted = isSingleInstance && stop is not null && TimeOf(stop) > last.Since && !IsStop(actions[^1]);
            if (!isRestarted) return null;
        }
        else if (NodeHistory.GetLastHeartbeat(snapshot, source) is { } lastHeartbeat)
        {
            // The source node is lost, so the downtime began with its last heartbeat.
            var lossText = snapshot.Status.Details.IsQuorate ? $"{source} was lost"
                : $"{snapshot.Status.Details.Node} lost quorum and contact with {source}";
            return hadObservationGap ? CreateUnobservedDowntime(last, lossText) : new Downtime(
                service.Id, source, lossText, lastHeartbeat, now);
        }
        else if (service.Nodes is not []
            && GetActionsSince(service, source, last.Since - TimestampPrecision)
                .Any(each => each.Action == "migrate_to"))
        {
            return null; // A live migration causes no downtime.
        }

        // If the service has not failed on the source node, this is the default value, whose FailedAt is 0.
        var failure = service.Instances.FirstOrDefault(
            each => each.Node == source && each.FailedAt >= last.At.ToUnixTimeSeconds());
        var failureText = failure.FailedAt > 0 ? $"{service.Id} failed on {source}: {failure.Reason}" : "";
        if (hadObservationGap) return CreateUnobservedDowntime(last, failureText);
        var isFenced = NodeHistory.WasFenced(snapshot, source, last.At.UtcTicks);
        DateTimeOffset? observedStart = null;
        if (failure.FailedAt > 0) observedStart = DateTimeOffset.FromUnixTimeSeconds(failure.FailedAt);
        else if (stop is not null) observedStart = TimeOf(stop);
        else if (service.Nodes is []) observedStart = now;
        var cause =
            failureText != "" ? failureText : DescribeNodeCause(source, isFenced, hasStopAction: stop is not null);
        // Clamp the start, because the times of failures and actions are rounded down and come from other nodes'
        // clocks.
        var start = observedStart > last.At ? observedStart.Value : last.At;
        return new Downtime(
            service.Id, source, cause, start < now ? start : now, now) { IsUpperBound = observedStart is null };
    }

    /// <summary>Looks for the cause of a downtime that has none yet. Returns "" if it is still unknown.</summary>
    public string FindCause(Downtime downtime, Service service)
    {
        var source = downtime.Source;
        var latest = (downtime.DiscoveredAt ?? downtime.Until) + TimestampPrecision;
        if (NodeHistory.WasFenced(snapshot, source, downtime.From.UtcTicks, latest.UtcTicks))
            return $"{source} was fenced";
        // If the downtime began unobserved, a stop need not be its cause: it may only have cleaned up afterwards.
        if (downtime.DiscoveredAt is not null) return "";
        var stop = GetActionsSince(service, source, downtime.From - 2 * TimestampPrecision)
            .FirstOrDefault(each => IsStop(each) && TimeOf(each) <= latest);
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

    private ActionSummary[] GetActionsSince(Service service, string node, DateTimeOffset since) =>
    [
        .. service.Members.SelectMany(member => _actions[member.Id])
            .Where(each => each.Node == node && TimeOf(each) >= since).OrderBy(each => each.At),
    ];

    private static bool IsStop(ActionSummary action) => action.Action is "stop" or "demote";

    private static DateTimeOffset TimeOf(ActionSummary action) => DateTimeOffset.FromUnixTimeMilliseconds(action.At);
}
