using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Used by the test oracle, which demands that the cluster recovers within a deadline after the last fault. This class
/// extends the deadline for groups whose configured timeouts, monitor intervals or slow agents delay their recovery.
/// </summary>
internal sealed class RecoveryDeadlineExtension(ITruth truth)
{
    // Recovery may take three waits: for the next monitor, for an action that hangs, and for a retry that hangs too.
    private const int MaxWaitsPerRecovery = 3;

    // One minute after the last check that found nothing overdue, in ticks. Nothing is reported before this time.
    private long _graceDeadline;

    /// <summary>
    /// Returns a description of what has not recovered in time, or null. Groups that have time left are ignored. After
    /// a check that has found nothing overdue, nothing is reported for a minute. During an extension, a group's stop
    /// may time out and get its node fenced, and the node's other groups then need time to recover once more.
    /// </summary>
    /// <param name="sinceLastFault">The time since the last fault.</param>
    /// <param name="findMissing">Describes what the given groups lack to have recovered, or returns null.</param>
    public string? FindOverdue(TimeSpan sinceLastFault, Func<IEnumerable<ResourceGroup>, string?> findMissing)
    {
        var missing = findMissing(truth.Cluster.Groups.Where(group => !HasTimeLeft(group, sinceLastFault)).ToList());
        if (missing is null) _graceDeadline = truth.Now + TimeSpan.TicksPerMinute;
        return truth.Now < _graceDeadline ? null : missing;
    }

    /// <summary>
    /// Returns whether the group may still be waiting for slow agents, or for a long timeout or monitor interval of a
    /// resource that a fault has hit.
    /// </summary>
    private bool HasTimeLeft(ResourceGroup group, TimeSpan sinceLastFault)
    {
        // Only the simulator knows how long the agents take to restart the group.
        if (truth is IExactTruth exact)
        {
            var restartTime = RestartTime.Of(group, truth.Cluster, exact.Agents);
            if (sinceLastFault <= MaxWaitsPerRecovery * restartTime) return true;
        }

        // Related groups are this group and those that constraints join to it. A resource is disturbed if it has ever
        // failed, died or begun to migrate, or if its agent has misbehaved.
        var relatedResources = RelatedGroups.Find(group, truth.Cluster).SelectMany(each => each.Members);
        return relatedResources.Any(resource =>
            truth.Resource(resource.Index).IsDisturbed
            && sinceLastFault <= MaxWaitsPerRecovery * GetConfiguredWaits(resource).Max());
    }

    private static TimeSpan[] GetConfiguredWaits(Resource resource) =>
    [
        resource.Monitor, resource.MonitorTimeout, resource.StartTimeout, resource.StopTimeout,
        resource.AllowsMigration ? resource.MigrateTimeout : TimeSpan.Zero,
        resource.Watch.HeartbeatTimeout, .. resource.Watch.Monitors.Select(each => each.Interval + each.Timeout),
    ];
}
