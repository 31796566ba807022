using Ocf.Cli;
using Ocf.Lab;
using Ocf.Resources;

namespace Ocf.TestbedCli;

/// <summary>
/// What one cluster manager (Pacemaker or Ocf) did in one phase of a scenario, so that the two can be compared. A phase
/// is the part of a recording between two points at which the cluster had settled. A call is one run of a resource
/// agent, and an instance is a resource on a particular node. Times are in seconds.
/// </summary>
/// <param name="startPoint">The settled point at which the phase begins; null for the start of the cluster.</param>
/// <param name="endPoint">The settled point at which the phase ends.</param>
internal sealed class Reaction(Recording recording, RecordedRest? startPoint, RecordedRest endPoint)
{
    /// <summary>The active instances at the start of the phase.</summary>
    public IReadOnlyList<RecordedInstance> PlacementBefore => startPoint?.Placement ?? [];

    /// <summary>The active instances at the end of the phase.</summary>
    public IReadOnlyList<RecordedInstance> PlacementAfter => endPoint.Placement;

    /// <summary>The views at the end of the phase.</summary>
    public IReadOnlyList<RecordedView> Views => endPoint.Views;

    public IReadOnlyList<RecordedCall> Calls => field ??= [.. recording.Calls.Where(call => IsInPhase(call.Begin))];

    /// <summary>The calls that change a resource.</summary>
    public IReadOnlyList<RecordedCall> Actions =>
        field ??= [.. Calls.Where(call => call.Action is not ("monitor" or "probe" or "notify"))];

    /// <summary>The fencings in the phase. The <c>Subject</c> of each is the fenced node.</summary>
    public IEnumerable<RecordedEvent> Fencings => recording.Fencings.Where(each => IsInPhase(each.At));

    /// <summary>The texts of the commands that the cluster manager refused.</summary>
    public IEnumerable<string> Refusals =>
        recording.Refusals.Where(each => IsInPhase(each.At)).Select(each => each.Subject);

    public IEnumerable<RecordedOutage> Outages =>
        recording.Outages.Where(each => IsInPhase(each.Begin) && IsInPhase(each.End));

    /// <summary>
    /// Formats a call as its action, followed by the exit code unless that is 0, such as <c>start(1)</c>.
    /// </summary>
    public static string FormatCall(RecordedCall call) =>
        call.Action + call.ExitCode switch { 0 => "", null => "(killed)", var code => $"({code})" };

    /// <summary>Returns a meta attribute from the call's environment, or an empty string if it is not set.</summary>
    public static string GetMetaAttribute(RecordedCall call, string name) =>
        call.Environment.GetValueOrDefault($"OCF_RESKEY_CRM_meta_{name}", "").Trim();

    public IEnumerable<RecordedCall> GetCalls(string resource, string node, string action) =>
        Calls.Where(call => (call.Resource, call.Node, call.Action) == (resource, node, action));

    public IEnumerable<RecordedCall> GetActions(string resource, string node) =>
        Actions.Where(call => (call.Resource, call.Node) == (resource, node));

    public bool HasFenced(string node) => Fencings.Any(each => each.Subject == node);

    public bool HasRestarted(string resource, string node) =>
        GetActions(resource, node).Select(FormatCall).SequenceEqual(["stop", "start"]);

    public bool HasActionsFor(string resource) => Actions.Any(call => call.Resource == resource);

    public int CountActiveInstances(string resource) => PlacementAfter.Count(each => each.Resource == resource);

    /// <summary>Returns whether a call for the instance failed, or a monitor found it in an unexpected role.</summary>
    public bool HasFailed(string resource, string node) =>
        Calls.Any(call => IsFailure(call, resource, node)) || MonitorFoundUnexpectedRole(resource, node);

    /// <summary>Returns whether a call for the instance failed in an earlier phase.</summary>
    public bool HasFailedBefore(string resource, string node) =>
        recording.Calls.Any(call => call.Begin < startPoint?.At && IsFailure(call, resource, node));

    /// <summary>Returns the seconds from the last agent call for an instance to the end of the phase.</summary>
    public double GetSecondsSinceLastCall(RecordedInstance instance) =>
        // The later of the two times is used because a call that never ended has no end time.
        endPoint.At - (FindLastCall(instance) is { } call ? Math.Max(call.Begin, call.End) : 0);

    /// <summary>Returns the last agent call for an instance, which may be from an earlier phase.</summary>
    public RecordedCall? FindLastCall(RecordedInstance instance) => recording.Calls.LastOrDefault(
        call => (call.Resource, call.Node) == (instance.Resource, instance.Node) && call.Begin < endPoint.At);

    /// <summary>
    /// Returns whether a monitor that ended before the instance's first action reported a state that differs from the
    /// placement in <see cref="PlacementBefore"/>. False if the instance had no action in the phase.
    /// </summary>
    private bool MonitorFoundUnexpectedRole(string resource, string node)
    {
        if (GetActions(resource, node).FirstOrDefault() is not { } firstAction) return false;
        var earlierMonitors = GetCalls(resource, node, "monitor").Where(call => call.End <= firstAction.Begin);
        return earlierMonitors.Any(call =>
            !PlacementBefore.Contains(new(resource, node, IsPromoted: call.ExitCode == AgentVerdict.RunningPromoted)));
    }

    private static bool IsFailure(RecordedCall call, string resource, string node) =>
        (call.Resource, call.Node) == (resource, node)
        && call.ExitCode is not (0 or AgentVerdict.RunningPromoted)
        && call is not { Action: "probe", ExitCode: AgentVerdict.NotRunning };

    private bool IsInPhase(double time) => time >= (startPoint?.At ?? 0) && time < endPoint.At;
}
