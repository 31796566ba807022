using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Extends the recovery deadline for groups whose configured timeouts, monitor intervals or slow agents delay their
/// recovery.
/// </summary>
internal sealed class RecoveryDeadlineExtension(ITruth truth)
{
    // Recovery may take three waits: for the next monitor, for an action that hangs, and for a retry that hangs too.
    private const int MaxWaitsPerRecovery = 3;

    private long _graceDeadline;

    /// <summary>
    /// Returns what is still missing, ignoring groups that have time left. A stop that times out this late gets its
    /// node fenced, so whatever had recovered until then gets another minute to recover again.
    /// </summary>
    /// <param name="sinceLastFault">The time since the last fault.</param>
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
    private bool HasTimeLeft(ResourceGroup group, TimeSpan sinceLastFault) =>
        (truth is IExactTruth exact
            && sinceLastFault <= MaxWaitsPerRecovery * RestartTime.Of(group, truth.Cluster, exact.Agents))
        || RelatedGroups.Find(group, truth.Cluster).SelectMany(each => each.Members).Any(resource =>
            truth.Resource(resource.Index).IsDisturbed
                && sinceLastFault <= MaxWaitsPerRecovery * GetConfiguredWaits(resource).Max());

    private static TimeSpan[] GetConfiguredWaits(Resource resource) =>
    [
        resource.Monitor, resource.MonitorTimeout, resource.StartTimeout, resource.StopTimeout,
        resource.AllowsMigration ? resource.MigrateTimeout : TimeSpan.Zero,
        resource.Watch.HeartbeatTimeout, .. resource.Watch.Monitors.Select(each => each.Interval + each.Timeout),
    ];
}
