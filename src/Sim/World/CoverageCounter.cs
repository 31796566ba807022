using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Measures coverage: maps each event in the simulated world to the <see cref="Probe"/> that it reaches, and counts it.
/// Here a probe is a named situation that the tests should reach, except in <c>ProbeFoundRunning</c> and
/// <c>ProbeFoundStopped</c>, which are about a resource's probe.
/// </summary>
internal sealed class CoverageCounter(World world)
{
    // By fencing target: the device and the requester of the last attempt. The requester is null before the first
    // attempt, and once a device has reported the target off.
    private readonly int[] _lastDevice = new int[world.Configuration.Nodes.Count];
    private readonly NodeId?[] _lastRequester = new NodeId?[world.Configuration.Nodes.Count];

    public Coverage Coverage { get; } = new(world.Options.Testbed);

    public void OnViewInstalled(View? previous, View view, bool wasQuorate, bool isQuorate)
    {
        if (previous?.Id == view.Id)
        {
            // The view is the same, so only its quorum has changed: it was gained after the installation, or lost.
            Coverage.Count(isQuorate ? QuorumProbes.Later : QuorumProbes.Lost);
            return;
        }

        var partialView = view.Members.Count == 1 ? MembershipProbes.ViewOfOne : MembershipProbes.ViewOfMany;
        Coverage.Count(view.Nodes == world.Configuration.MemberNodes ? MembershipProbes.ViewOfAll : partialView);
        if (previous?.Nodes == view.Nodes) Coverage.Count(MembershipProbes.ViewOfSameMembers);
        if (!isQuorate) Coverage.Count(wasQuorate ? QuorumProbes.Lost : QuorumProbes.None);
        else if (!wasQuorate) Coverage.Count(QuorumProbes.Gained);
    }

    public void OnKnownOffChanged(NodeSet previous, NodeSet current, NodeSet inView)
    {
        var newlyKnownOff = current - previous;
        if (!newlyKnownOff.IsEmpty) Coverage.Count(FencingProbes.KnownOff);
        // A node normally ceases to be known off by rejoining the view. Count the cases in which it has not rejoined.
        var noLongerKnownOff = previous - current - inView;
        if (!noLongerKnownOff.IsEmpty) Coverage.Count(FencingProbes.KnownOffVoid);
    }

    public void OnFenceRequested(NodeId requester, NodeId target, int device)
    {
        Coverage.Count(FencingProbes.Asked);
        // The requester is itself the target of an unfinished attempt by the node that it now wants to fence.
        var haveAskedForEachOther = _lastRequester[requester.Index] == target;
        if (haveAskedForEachOther) Coverage.Count(FencingProbes.ByTarget);

        // If an earlier attempt on this target is unconfirmed, this one is a retry.
        if (_lastRequester[target.Index] is { } lastRequester && !world.Truth.Fencing.IsConfirmed(target))
        {
            Coverage.Count(FencingProbes.AskedAgain);
            if (_lastDevice[target.Index] != device) Coverage.Count(FencingProbes.OtherDevice);
            if (lastRequester != requester) Coverage.Count(FencingProbes.OtherMember);
        }

        _lastRequester[target.Index] = requester;
        _lastDevice[target.Index] = device;
    }

    public void OnFenceAnswered(PowerOutcome outcome)
    {
        if (outcome == PowerOutcome.Failed) Coverage.Count(FencingProbes.Failed);
        else if (outcome == PowerOutcome.Unknown) Coverage.Count(FencingProbes.Unknown);
    }

    /// <summary>Counts a device's answer to a query of the target's power state, which follows a fencing.</summary>
    public void OnPowerStateReported(NodeId target, PowerOutcome outcome)
    {
        if (outcome == PowerOutcome.On) Coverage.Count(FencingProbes.ShownOn);
        if (outcome == PowerOutcome.Off)
        {
            Coverage.Count(FencingProbes.Confirmed);
            _lastRequester[target.Index] = null;
        }
        else
        {
            OnFenceAnswered(outcome);
        }
    }

    /// <summary>
    /// Counts the end of an agent's action, and reports a success to the ground truth. <paramref name="isExpected"/>
    /// means that the result is no failure, and <paramref name="isActive"/> that the exit code says that the resource
    /// runs.
    /// </summary>
    public void OnActionEnded(NodeId node, AgentCall call, AgentOutcome outcome, bool isExpected, bool isActive)
    {
        if (isExpected) world.Truth.OnActionSucceeded(call, node);
        var timedOut = outcome == AgentOutcome.TimedOut;
        // The null arms count nothing.
        Coverage.Count((call.Action, timedOut, isExpected) switch
        {
            (AgentAction.Notify, _, _) => AgentProbes.ToldOfPeers,
            (AgentAction.Reload, _, _) => isExpected ? AgentProbes.Reloaded : AgentProbes.ReloadFailed,
            (AgentAction.Start, true, _) => AgentProbes.StartTimedOut,
            (AgentAction.Start, _, true) => AgentProbes.StartSucceeded,
            (AgentAction.Start, _, false) => AgentProbes.StartFailed,
            (AgentAction.Stop, true, _) => AgentProbes.StopTimedOut,
            (AgentAction.Stop, _, true) => AgentProbes.StopSucceeded,
            (AgentAction.Stop, _, false) => AgentProbes.StopFailed,
            (AgentAction.MigrateTo or AgentAction.MigrateFrom, _, false) => AgentProbes.MigrationFailed,
            (AgentAction.MigrateTo or AgentAction.MigrateFrom, _, true) => null,
            (AgentAction.Promote, _, true) => AgentProbes.Promoted,
            (AgentAction.Demote, _, true) => AgentProbes.Demoted,
            (AgentAction.Promote or AgentAction.Demote, _, false) => AgentProbes.RoleChangeFailed,
            // Only monitors are left. A successful recurring monitor is not counted; one without an interval is a
            // probe.
            (_, true, _) => AgentProbes.MonitorTimedOut,
            (_, _, false) => AgentProbes.MonitorFailed,
            _ when call.Interval > TimeSpan.Zero => null,
            _ => isActive ? AgentProbes.ProbeFoundRunning : AgentProbes.ProbeFoundStopped,
        });
        if (call.Action == AgentAction.Stop && !world.Truth.Beliefs.IsQuorate(node))
            Coverage.Count(AgentProbes.StopWithoutQuorum);
    }
}
