using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Monitoring;

/// <summary>
/// Records the states of the resources on this node, and the results of their agents. It wraps the real agent runner,
/// so that it sees every call.
/// </summary>
internal sealed class InstanceRecorder(ChangeHistory history, IAgentRunner agents, IClock clock) : IAgentRunner
{
    // By call id: the agent calls in progress, each with its start time and its expected exit code.
    private readonly SortedDictionary<long, (AgentCall Call, Instant At, int Expected)> _runningCalls = [];

    // Stopped resources are omitted, because most resources are stopped on any one node.
    private readonly SortedDictionary<string, ResourceState> _states = new(StringComparer.Ordinal);

    // By resource, and then by monitor interval: the last outcome and exit code of each recurring monitor since the
    // resource last changed its state.
    private readonly SortedDictionary<string, SortedDictionary<TimeSpan, (AgentOutcome Outcome, int ExitCode)>>
        _lastMonitorResults = new(StringComparer.Ordinal);

    /// <summary>Passes a call on to the real agent runner, and remembers it until its reply arrives.</summary>
    public void Ask(int component, AgentCall call)
    {
        var expectedExitCode = GetExpectedExitCode(call);
        _runningCalls[call.Id] = (call, clock.Now, expectedExitCode);
        agents.Ask(component, call);
    }

    /// <summary>
    /// Returns the exit code that means that all is well. A monitor is expected to confirm the resource's last known
    /// state, and any other action to succeed.
    /// </summary>
    private int GetExpectedExitCode(AgentCall call)
    {
        if (call.Action != AgentAction.Monitor) return AgentVerdict.Success;
        return GetState(call.Definition.Id) switch
        {
            ResourceState.Started => AgentVerdict.Success,
            ResourceState.Promoted => AgentVerdict.RunningPromoted,
            _ => AgentVerdict.NotRunning,
        };
    }

    public void OnReply(AgentReply reply)
    {
        if (!_runningCalls.Remove(reply.Id, out var runningCall)) return;
        var (call, startedAt, expectedExitCode) = runningCall;
        var shouldRecord = ShouldRecordResult(call, reply, expectedExitCode);
        if (!shouldRecord) return;
        var id = call.Definition.Id;

        // A probe is a monitor without an interval. It only finds out the state, so finding the resource running is no
        // failure, whatever was expected.
        var isProbe = call is { Action: AgentAction.Monitor, Interval.Ticks: 0 };
        var isExpectedResult =
            AgentVerdict.Exited(reply, expectedExitCode) || (isProbe && AgentVerdict.IsRunning(reply));
        var result = DescribeResult(call.Action, reply, isExpectedResult, isProbe);
        history.Add(new(
            ChangeKind.OperationEnded, history.SelfName, id, isExpectedResult ? "ok" : "failed",
            $"{id} on {history.SelfName}: {result}",
            Operation: new OperationResult(
                call.Action, call.Interval, reply.Outcome, reply.ExitCode, expectedExitCode, clock.Now - startedAt,
                reply.Reason)));
    }

    /// <summary>
    /// Records a resource's new state. A probe that confirms the last state does not count as a change.
    /// </summary>
    public void OnInstanceChanged(InstanceChanged changed)
    {
        var (id, state, failures, reason) = changed;
        if (state == ResourceState.Unknown || state == GetState(id)) return;
        var hasFinishedDemoting = state == ResourceState.Started && GetState(id) == ResourceState.Demoting;
        if (state == ResourceState.Stopped) _states.Remove(id);
        else _states[id] = state;
        _lastMonitorResults.Remove(id);
        var stateName = state == ResourceState.StopFailed ? "stop-failed" : state.ToString().ToLowerInvariant();
        var text = state is ResourceState.Failed or ResourceState.StopFailed
            ? $"{id} has failed on {history.SelfName}: {reason}"
            : $"{id} is {(hasFinishedDemoting ? "demoted" : stateName)} on {history.SelfName}";
        history.Add(new(ChangeKind.ResourceChanged, history.SelfName, id, stateName, text, Count: failures));
    }

    /// <summary>Forgets the monitor results of the resources that are no longer configured.</summary>
    public void OnReconfigured()
    {
        foreach (var id in _lastMonitorResults.Keys.Where(id => history.Configuration.FindResource(id) < 0).ToArray())
            _lastMonitorResults.Remove(id);
    }

    private static string DescribeResult(AgentAction action, AgentReply reply, bool isExpectedResult, bool isProbe)
    {
        if (isExpectedResult && !isProbe) return $"{action.Word()} succeeded";

        // Either a probe has found the resource running, or a monitor has reported "running" (the exit code for
        // success) where another state was expected.
        if (isExpectedResult || AgentVerdict.Exited(reply, AgentVerdict.Success)) return "monitor found it running";
        return AgentVerdict.Describe(action, reply);
    }

    private ResourceState GetState(string id) => _states.GetValueOrDefault(id, ResourceState.Stopped);

    /// <summary>
    /// Returns whether a result is worth recording, and remembers the result of a recurring monitor. A recurring
    /// monitor is recorded only if its result has changed, and a probe or notification only if its result is
    /// unexpected.
    /// </summary>
    private bool ShouldRecordResult(AgentCall call, AgentReply reply, int expectedExitCode)
    {
        // Only a reload carries the resource's previous definition. If its result is "unimplemented", the node has
        // refused the reload without running the agent, so there is nothing to record.
        var isReload = call.Former is not null;
        if (isReload) return !AgentVerdict.Exited(reply, AgentVerdict.Unimplemented);
        if (call.Action is not (AgentAction.Monitor or AgentAction.Notify)) return true;
        var isRecurring = call.Interval != TimeSpan.Zero;
        if (!isRecurring) return !AgentVerdict.Exited(reply, expectedExitCode);
        if (!_lastMonitorResults.TryGetValue(call.Definition.Id, out var results))
        {
            results = [];
            _lastMonitorResults[call.Definition.Id] = results;
        }

        if (results.TryGetValue(call.Interval, out var last) && last == (reply.Outcome, reply.ExitCode)) return false;
        results[call.Interval] = (reply.Outcome, reply.ExitCode);
        return true;
    }
}
