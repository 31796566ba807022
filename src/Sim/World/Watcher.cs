using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Measures coverage: maps each event in the simulated world to the <see cref="Probe"/> that it reaches, and counts it.
/// </summary>
internal sealed class Watcher(World world)
{
    // By fencing target: the device and the requester of the last attempt.
    private readonly int[] _lastDevice = new int[world.Configuration.Nodes.Count];
    private readonly NodeId?[] _lastAsker = new NodeId?[world.Configuration.Nodes.Count];

    public Coverage Coverage { get; } = new(world.Options.Testbed);

    public void Installed(View? before, View view, bool wasQuorate, bool quorate)
    {
        if (before?.Id == view.Id)
        {
            Coverage.Count(quorate ? QuorumProbes.Later : QuorumProbes.Lost);
            return;
        }

        var partialView = view.Members.Count == 1 ? MembershipProbes.ViewOfOne : MembershipProbes.ViewOfMany;
        Coverage.Count(view.Nodes == world.Configuration.MemberNodes ? MembershipProbes.ViewOfAll : partialView);
        if (before?.Nodes == view.Nodes) Coverage.Count(MembershipProbes.ViewOfSameMembers);
        if (!quorate) Coverage.Count(wasQuorate ? QuorumProbes.Lost : QuorumProbes.None);
        else if (!wasQuorate) Coverage.Count(QuorumProbes.Gained);
    }

    public void KnownOff(NodeSet before, NodeSet now, NodeSet inView)
    {
        if (!(now - before).IsEmpty) Coverage.Count(FencingProbes.KnownOff);
        if (!(before - now - inView).IsEmpty) Coverage.Count(FencingProbes.KnownOffVoid);
    }

    public void FenceAsked(NodeId by, NodeId target, int device)
    {
        Coverage.Count(FencingProbes.Asked);
        if (_lastAsker[by.Index] == target) Coverage.Count(FencingProbes.ByTarget);
        if (_lastAsker[target.Index] is { } last && !world.Truth.Fencing.IsConfirmed(target))
        {
            Coverage.Count(FencingProbes.AskedAgain);
            if (_lastDevice[target.Index] != device) Coverage.Count(FencingProbes.OtherDevice);
            if (last != by) Coverage.Count(FencingProbes.OtherMember);
        }

        _lastAsker[target.Index] = by;
        _lastDevice[target.Index] = device;
    }

    public void FenceAnswered(PowerOutcome outcome)
    {
        if (outcome == PowerOutcome.Failed) Coverage.Count(FencingProbes.Failed);
        else if (outcome == PowerOutcome.Unknown) Coverage.Count(FencingProbes.Unknown);
    }

    public void OnPowerStateReported(NodeId target, PowerOutcome outcome)
    {
        if (outcome == PowerOutcome.On) Coverage.Count(FencingProbes.ShownOn);
        if (outcome == PowerOutcome.Off)
        {
            Coverage.Count(FencingProbes.Confirmed);
            _lastAsker[target.Index] = null;
        }
        else
        {
            FenceAnswered(outcome);
        }
    }

    public void ActionEnded(NodeId node, AgentCall call, AgentOutcome outcome, bool expected, bool active)
    {
        if (expected) world.Truth.ActionSucceeded(call, node);
        var timedOut = outcome == AgentOutcome.TimedOut;
        Coverage.Count((call.Action, timedOut, expected) switch
        {
            (AgentAction.Notify, _, _) => AgentProbes.ToldOfPeers,
            (AgentAction.Reload, _, _) => expected ? AgentProbes.Reloaded : AgentProbes.ReloadFailed,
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
            (_, true, _) => AgentProbes.MonitorTimedOut,
            (_, _, false) => AgentProbes.MonitorFailed,
            _ when call.Interval > TimeSpan.Zero => null,
            _ => active ? AgentProbes.ProbeFoundRunning : AgentProbes.ProbeFoundStopped,
        });
        if (call.Action == AgentAction.Stop && !world.Truth.Beliefs.IsQuorate(node))
            Coverage.Count(AgentProbes.StopWithoutQuorum);
    }
}
