using Ocf.Client;
using Ocf.Resources;

namespace Ocf.Cli;

/// <summary>
/// Waits for the cluster to carry out a committed configuration change, and reports the result. The change proceeds
/// even if nobody waits.
/// </summary>
internal sealed class AppliedChange(RunningCluster cluster, ulong revision, ConfigurationDifference difference)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    /// <summary>Whether the change creates a resource, or changes or deletes one (<c>Outdated</c>).</summary>
    public bool AffectsResources => difference.Outdated.Count + difference.Created.Count > 0;

    /// <summary>Runs a command that changes the configuration.</summary>
    public static Task<int> RunAsync(RunningCluster cluster, Func<RunningCluster, Task> command) =>
        ClientCommand.RunAsync(
            async () =>
            {
                using var note = new InterruptionNote(
                    "interrupted; a change that was sent goes on: see 'ocf status' and 'ocf config history'");
                await command(cluster);
                return ExitCode.Success;
            },
            cluster.Stop);

    /// <summary>Returns when this node runs the revision, in a quorate view whose members agree on it.</summary>
    public async Task WaitUntilInForceAsync()
    {
        var progress = await cluster.Client.Configuration.WaitForAsync(revision, cluster.RemainingTime, cluster.Stop);
        if (progress.Obstacle is { } why)
            throw new CommandFailure(
                progress.HasFailed ? ExitCode.Unsatisfied : ExitCode.Timeout, $"the change is committed, but {why}");
        while (!await IsQuorateAndCompleteAsync())
        {
            if (cluster.IsOverdue)
                throw new CommandFailure(
                    ExitCode.Timeout, $"change {revision} is committed, but not all members run it; see 'ocf status'");
            await Task.Delay(PollInterval, cluster.Stop);
        }
    }

    /// <summary>Waits until the cluster has done all that it can, and fails if a changed resource has failed.</summary>
    /// <param name="subject">The resource or group that the command names; null for none.</param>
    /// <param name="before">The status before the change, if there is a subject.</param>
    /// <returns>
    /// Any other reason why the subject is not in its desired state or, without a subject, why a changed resource does
    /// not run. Null if there is none.
    /// </returns>
    public async Task<string?> WaitForOutcomeAsync(string? subject, ClusterStatus? before = null)
    {
        await AwaitSettledAsync();
        var status = await cluster.StatusWithFactsAsync();
        var changed = difference.Outdated.Concat(difference.Created).ToHashSet();
        // The affected resources are the changed ones and the parts of the subject.
        var affected = status.Resources.Where(IsAffected).ToList();

        // An orphan is a resource that is no longer configured. If the change has deleted a resource that still runs,
        // this is the message about it; otherwise it is null.
        var findings = status.ToSnapshot().Findings;
        var orphanMessage =
            findings.FirstOrDefault(
                each => each.IsOfKind(Orphan.NotStopped) && changed.Contains(each.Subject))?.Sentence;
        // If a deleted resource still runs, the cause may be the failed stop of any resource, even an unaffected one.
        // So all failed stops are reported then, except in the compatibility mode that accepts an unreached state.
        var reportsEveryFailedStop = orphanMessage is not null && !CompatibilityMode.AcceptsUnreachedState;
        var orphanStopFailures =
            from finding in findings
            where finding.IsOfKind(Orphan.StopFailed) && (changed.Contains(finding.Subject) || reportsEveryFailedStop)
            select finding.Sentence;
        var blockingStopFailures =
            from each in status.Resources
            from stuck in each.Instances
            where reportsEveryFailedStop && stuck.State == ResourceState.StopFailed
            select $"{orphanMessage}, and '{each.Id}' could not be stopped on {stuck.Node} ({stuck.Reason})";

        var runFailures = ListRunFailures(affected);
        var stopFailures = ListStopFailures(affected);
        string[] failures = [.. runFailures, .. stopFailures, .. orphanStopFailures, .. blockingStopFailures];
        var alsoStopped = DescribeNewlyStopped(status.Resources.Except(affected), before);
        if (failures.Length > 0)
            throw new CommandFailure(
                ExitCode.NotReached, $"the change is in force, but {string.Join("; ", failures)}{alsoStopped}");

        // Nothing has failed, but the result may still fall short of what the change asked for.
        if (orphanMessage is not null) return orphanMessage;
        if (subject is not null) return status.ShortfallOf(subject) is { } shortfall ? shortfall + alsoStopped : null;
        return (from each in status.Resources
                where changed.Contains(each.Id) && each.Obstacle != "" && !each.RunsOn.Any()
                select $"'{each.Id}' does not run: {each.Obstacle}").FirstOrDefault();

        bool IsAffected(ResourceSummary resource) =>
            changed.Contains(resource.Id)
            || (subject is not null && resource.IsPartOf(subject) && !HadFailedStopBefore(resource, before));
    }

    /// <summary>Describes each resource that should run, but runs nowhere and has failed on some node.</summary>
    private static IEnumerable<string> ListRunFailures(IEnumerable<ResourceSummary> resources) =>
        from each in resources
        where each is { IsDisabled: false, IsManaged: true } && !each.RunsOn.Any()
        from failed in each.Instances.Where(instance => instance.FailCount > 0).Take(1)
        select $"'{each.Id}' does not run: it has failed on {failed.Node} ({failed.Reason})";

    /// <summary>
    /// Describes each failed stop. Returns none in the compatibility mode in which a command succeeds even if its
    /// target state was not reached.
    /// </summary>
    private static IEnumerable<string> ListStopFailures(IEnumerable<ResourceSummary> resources) =>
        from each in resources
        from stuck in each.Instances
        where stuck.State == ResourceState.StopFailed && !CompatibilityMode.AcceptsUnreachedState
        select $"'{each.Id}' could not be stopped on {stuck.Node} ({stuck.Reason})";

    /// <summary>
    /// Returns a clause to append to a message for each resource that ran before the change and runs nowhere now. It is
    /// empty if the earlier status is unknown.
    /// </summary>
    private static string DescribeNewlyStopped(IEnumerable<ResourceSummary> resources, ClusterStatus? before)
    {
        var stopped = resources.Where(each => !each.RunsOn.Any() && WasRunning(each));
        return string.Concat(stopped.Select(each => $"; '{each.Id}' has stopped too"));

        bool WasRunning(ResourceSummary resource) => before is not null
            && before.Resources.Any(previous => previous.Id == resource.Id && previous.RunsOn.Any());
    }

    /// <summary>Waits until the cluster has nothing left to do.</summary>
    private async Task AwaitSettledAsync()
    {
        try
        {
            await cluster.Client.Orders.SettleAsync(cluster.RemainingTime, cluster.Stop);
        }
        catch (Exception fault) when (fault is OutcomeUnknownException or RequestRefusedException)
        {
            throw new CommandFailure(
                ExitCode.Indeterminate,
                $"the change is in force, and not known to be carried out: {fault.Message}; see 'ocf status'");
        }
    }

    /// <summary>
    /// Returns whether the resource's stop had already failed before an edit that neither enables nor disables it. Such
    /// a failure is not blamed on the edit.
    /// </summary>
    private static bool HadFailedStopBefore(ResourceSummary now, ClusterStatus? before) =>
        before?.Resources.FirstOrDefault(each => each.Id == now.Id) is { } previous
        && previous.IsDisabled == now.IsDisabled
        && previous.Instances.Any(each => each.State == ResourceState.StopFailed);

    /// <summary>
    /// Returns whether the node is quorate and has a complete status. A lost connection is not an error, because a node
    /// that unfences itself at a new device restarts once more.
    /// </summary>
    private async Task<bool> IsQuorateAndCompleteAsync()
    {
        try
        {
            return await cluster.StatusAsync() is { IsQuorate: true, IsComplete: true };
        }
        catch (CommandFailure fault) when (fault.ExitCode == ExitCode.NotConnected)
        {
            return false;
        }
    }
}
