using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Applies the result of a running resource's monitor (paper 4.4.2): the resource is healthy, degraded, or has failed.
/// </summary>
internal static class MonitorResultHandler
{
    public static void Apply(LocalResources resources, LocalResource resource, AgentReply reply, Effects effects)
    {
        Invariant.That(resource.State.IsRunning() && resource.Health is not null);
        var health = resource.Health;
        // The generation grows with each change of the resource's state. If this result leaves it unchanged, the
        // resource goes on as before, so the monitor is scheduled again.
        var generationBefore = resource.StateGeneration;
        var isRunning = AgentVerdict.IsRunning(reply);
        if (isRunning && resource.GetObservedState(reply) != resource.State)
        {
            OnWrongRole(resources, resource, reply, effects);
            if (resource.StateGeneration == generationBefore) resource.Monitors.ScheduleNextRun(effects);
            return;
        }

        var isDegraded = reply.ExitCode is AgentVerdict.Degraded or AgentVerdict.DegradedPromoted;
        // What is wrong, as text; null if the resource is fully healthy.
        var problem = isRunning && !isDegraded ? null : AgentVerdict.Describe(AgentAction.Monitor, reply);
        // If the agent could not be launched, nothing is known, and that is no reason to stop a running resource.
        var hasFailed = !isRunning && reply.Outcome != AgentOutcome.CouldNotRun;
        health.IsUnmonitored = reply.Outcome == AgentOutcome.CouldNotRun;
        // A resource may tolerate some bad results. This is true once the recent results include too many of them.
        var exceedsTolerance = health.RecordMonitorResult(resource.Monitors.CurrentMonitor, hasFailed, problem);
        var ban = AgentVerdict.BanFor(reply);
        // Two results count as a failure at once, because repeating the monitor would not change them: an exit code
        // that bans the resource, such as "not installed", and "not running" once the start-grace period is over.
        var isConclusive = ban != ResourceBan.None
            || (AgentVerdict.Exited(reply, AgentVerdict.NotRunning) && !health.IsInGrace);
        if (problem is not null && (exceedsTolerance || isConclusive))
            ApplyMonitorFailure(
                resources, resource, problem, FailedAction.FromReply(AgentAction.Monitor, reply), ban, effects);
        if (resource.StateGeneration == generationBefore) resource.Monitors.ScheduleNextRun(effects);
    }

    /// <summary>
    /// Whether a monitor may find an unexpected role without a failure. That holds with <c>on-fail=ignore</c>, and for
    /// Ocf's own database agent, whose copies get their roles from the database's record.
    /// </summary>
    public static bool AcceptsAnyRole(Resource definition) =>
        definition.IsDatabase || definition.OnFail.Monitor == OnFail.Ignore;

    public static string DescribeWrongRole(ResourceState observedState) => observedState == ResourceState.Promoted
        ? "monitor found it promoted, which the cluster has not ordered"
        : "monitor found it no longer promoted";

    /// <summary>Applies the <c>on-fail</c> policy of a failed monitor.</summary>
    /// <param name="resources">The resources of this node.</param>
    /// <param name="resource">The running resource that has failed.</param>
    /// <param name="reason">Why it has failed, as text.</param>
    /// <param name="failedAction">
    /// The failed monitor call; null if something else, such as a health report, found it.
    /// </param>
    /// <param name="ban">Where the failure forbids the resource to run.</param>
    /// <param name="effects">Receives the reports and timers.</param>
    public static void ApplyMonitorFailure(
        LocalResources resources, LocalResource resource, string reason, FailedAction? failedAction, ResourceBan ban,
        Effects effects)
    {
        Invariant.That(resource.State.IsRunning());
        Invariant.That(failedAction is null or { Action: AgentAction.Monitor });
        var onFail = resource.Definition.OnFail.Monitor;
        if (onFail == OnFail.Ignore)
        {
            resource.RecordError(reason, failedAction, ResourceBan.None, effects);
            return;
        }

        resource.RecordFailure(reason, failedAction, ban, effects);
        // With on-fail=demote the instance stays Promoted for now and only reports its failure, because the
        // coordinator must stop what depends on the promoted role before it orders the demotion.
        if (onFail == OnFail.Demote && resource.State == ResourceState.Promoted)
            resources.ReportStatus(resource, effects);
        else resources.EnterState(resource, ResourceState.Failed, effects);
        Invariant.That(resource.FailCount > 0);
    }

    /// <summary>
    /// Treats an unexpected role as a failure. A replica that has promoted itself must not compete with the primary,
    /// and a primary that keeps losing its role must reach its <c>migration-threshold</c>. An unmanaged resource is
    /// exempt, because an operator may switch it over.
    /// </summary>
    private static void OnWrongRole(LocalResources resources, LocalResource resource, AgentReply reply, Effects effects)
    {
        var observedState = resource.GetObservedState(reply);
        var definition = resource.Definition;
        if (!resources.IsManaged(resource) || resource.IsOrphan || AcceptsAnyRole(definition))
        {
            resources.EnterState(resource, observedState, effects);
            return;
        }

        var reason = DescribeWrongRole(observedState);
        effects.Raise(new FailureNoticed(definition.Index, reason));
        ApplyMonitorFailure(
            resources, resource, reason, FailedAction.FromReply(AgentAction.Monitor, reply), ResourceBan.None, effects);
    }
}
