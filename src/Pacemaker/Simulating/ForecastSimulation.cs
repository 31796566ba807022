using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Lets <c>ocf simulate</c> inject action results into a <see cref="Forecast"/>, and run it. It duplicates how a node
/// interprets the result of an action, and <c>SupposedResultTests</c> checks that the two agree.
/// </summary>
/// <remarks>A forecast runs the planner on a copy of the cluster's state, to predict what the cluster does.</remarks>
internal static class ForecastSimulation
{
    /// <summary>Runs the forecast to its end, and returns the steps that the cluster would take.</summary>
    public static Schedule Run(this Forecast forecast, bool? hasQuorum = null)
    {
        var steps = new ForecastSteps(forecast.Initial);
        return steps.ToSchedule(forecast.RunRounds(hasQuorum, steps).Last());
    }

    /// <summary>
    /// Assumes that an action has ended with this exit code. Does nothing if the node is not a member.
    /// </summary>
    public static void InjectResult(
        this Forecast forecast, int resource, NodeId node, AgentAction action, bool isProbe, int exitCode)
    {
        var current = forecast.Current;
        if (!current.Members.Contains(node)) return;
        var reply = new AgentReply(Id: 0, AgentOutcome.Exited, exitCode, Reason: "");
        var status = current.Table[node, resource];
        // A probe is recognized by the fact that the resource is not known to run.
        if (isProbe) status = status with { State = ResourceState.Unknown };
        current.Table.Set(node, resource, ComputeStatusAfter(current.Configuration, resource, status, action, reply));
    }

    /// <summary>
    /// Returns the status that a node would report after this result. A monitor's first failure already counts.
    /// </summary>
    /// <remarks>
    /// The cases are tried in this order: a success, a probe that finds the resource stopped or failed, a failure that
    /// <c>on-fail</c> ignores, and a failure that counts. A monitor that finds the wrong role is a failure. A ban says
    /// where the resource must not be started again: on this node, or on any.
    /// </remarks>
    internal static ResourceStatus ComputeStatusAfter(
        ClusterConfiguration configuration, int resourceIndex, ResourceStatus status, AgentAction action,
        AgentReply reply)
    {
        var resource = configuration.Resources[resourceIndex];
        var ban = AgentVerdict.BanFor(reply);
        var isFoundRunning = action == AgentAction.Monitor && AgentVerdict.IsRunning(reply);
        var isFoundPromoted = resource.IsPromotable && action == AgentAction.Monitor
            && (AgentVerdict.IsPromoted(reply) || AgentVerdict.Exited(reply, AgentVerdict.FailedPromoted));
        var foundState = isFoundPromoted ? ResourceState.Promoted : ResourceState.Started;

        // A success: a monitor finds the resource in an acceptable role, or another action exits with zero.
        if (isFoundRunning)
        {
            // The role is wrong only if the resource was known to run in the other role, and may not switch by itself.
            var isRoleAcceptable =
                !status.State.IsRunning() || status.State == foundState
                    || MonitorResultHandler.AcceptsAnyRole(resource);
            if (isRoleAcceptable) return status with { State = foundState };
        }
        else if (AgentVerdict.Exited(reply, AgentVerdict.Success))
            return PlanSimulator.GetStatusAfterSuccess(status, action);

        var reason =
            isFoundRunning ? MonitorResultHandler.DescribeWrongRole(foundState) : AgentVerdict.Describe(action, reply);
        status = status with { Reason = reason };
        // A monitor of a resource that is not known to run is a probe, and does not raise the fail count.
        if (action == AgentAction.Monitor && !status.State.IsRunning())
        {
            ban = AgentVerdict.BanForProbe(reply);
            var probedState = AgentVerdict.IsAbsent(reply) ? ResourceState.Stopped : ResourceState.Failed;
            return WithStateAndBan(status, probedState, ban, action, isFoundPromoted);
        }

        // A failure that on-fail ignores leaves a monitored resource as it is, and counts a start as successful.
        var onFail = AgentVerdict.After(action, resource.OnFail);
        if (onFail == OnFail.Ignore && action == AgentAction.Monitor) return status;
        if (onFail == OnFail.Ignore && action == AgentAction.Start)
            return PlanSimulator.GetStatusAfterSuccess(status, action);

        // A failure that counts.
        var isFatalStart = action == AgentAction.Start && configuration.Properties.StartFailureIsFatal;
        // A failed promotion always bans the resource from this node. So does a failed start under
        // start-failure-is-fatal, unless its exit code has implied a ban already.
        if (action == AgentAction.Promote || (isFatalStart && ban == ResourceBan.None)) ban = ResourceBan.Here;
        // Demands holds the most severe on-fail response that the failures so far require, other than a plain restart.
        // The OnFail values are ordered by severity.
        var isMoreSevere = onFail > status.Demands && onFail != OnFail.Restart;
        var nextState = StateAfterFailure(action, onFail, status.State);
        return WithStateAndBan(status, nextState, ban, action, isFoundPromoted) with
        {
            FailCount = status.FailCount + 1,
            Demands = isMoreSevere ? onFail : status.Demands,
        };
    }

    /// <summary>Returns the status in the new state, with the stronger of its earlier ban and the new one.</summary>
    private static ResourceStatus WithStateAndBan(
        ResourceStatus status, ResourceState next, ResourceBan ban, AgentAction action, bool isFoundPromoted) =>
        status with
        {
            State = next, Ban = ban > status.Ban ? ban : status.Ban,
            // An instance that may have failed in the promoted role still needs a demotion, unless that is what failed.
            IsFailedPrimary = next == ResourceState.Failed && action != AgentAction.Demote
                && (isFoundPromoted || action == AgentAction.Promote || status.State.MayBePromoted()),
        };

    private static ResourceState StateAfterFailure(AgentAction action, OnFail onFail, ResourceState before) =>
        (action, onFail, before) switch
        {
            (AgentAction.Stop, _, _) => ResourceState.StopFailed,
            (AgentAction.Monitor, OnFail.Demote, ResourceState.Promoted) => ResourceState.Promoted,
            _ => ResourceState.Failed,
        };
}
