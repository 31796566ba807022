using Ocf.Kernel;
using Ocf.Real;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Lab;

/// <summary>Carries out the actions of a scenario's steps on the lab's real processes, cables and switches.</summary>
internal sealed class LabFaultInjector(LabCluster lab) : IFaultInjector
{
    public NetworkLinks Cables => lab.Network.Cables;

    public OperatorIntent OperatorIntent => lab.Truth.Intents;

    public IClusterEditor Editor { get; } = new EditedCluster(lab.Cluster, lab.Changes.Apply, lab.Changes.Kill);

    public IRecoveryCommands Recovery => lab.Recovery;

    public void CancelProcedure(NodeId node) => throw Unsupported(Act.RemoveNode);

    public void WipeRemovedNode(NodeId node) => throw Unsupported(Act.RemoveNode);

    public void RunProcedure(Changes.ProcedureKind procedure, NodeId node) =>
        throw Unsupported(procedure == Changes.ProcedureKind.RotateKey ? Act.RotateKey : Act.RemoveNode);

    public void Kill(NodeId node, string reason)
    {
        lab[node].KillDaemon();
        lab.Truth.RecordDaemonEnded(node);
        lab.Report(node, new DaemonChanged(IsRunning: false, reason));
    }

    public void Start(NodeId node) => lab.StartDaemon(lab[node]);

    public void CutPower(NodeId node, string reason, bool keepsUnsynced) => lab.CutPower(node, reason);

    public void PowerOn(NodeId node, SpanDistribution? bootTime)
    {
        lab.Truth.Booting += node;
        if (bootTime is null) Boot();
        else lab.Loop.After(lab.RandomSource.DrawTime(bootTime), Boot);

        void Boot()
        {
            lab.Truth.Booting -= node;
            lab.PowerOn(node);
        }
    }

    public void Pause(NodeId node)
    {
        lab[node].Pause();
        lab.Truth.MarkTroubled(node);
        lab.Report(node, new DaemonFrozen(IsFrozen: true));
    }

    public void Resume(NodeId node)
    {
        lab[node].Resume();
        lab.Truth.MarkHealthy(node);
        lab.Report(node, new DaemonFrozen(IsFrozen: false));
    }

    public void SnapshotDisk(NodeId node) => throw new InvariantViolation("the lab takes no snapshots");

    public void ReplaceDisk(NodeId node, Action onDone, DiskFaultKind kind = DiskFaultKind.Replaced)
    {
        if (lab[node].DaemonProcessId != 0) Kill(node, "is stopped for a new disk");
        lab[node].ReplaceDisk();
        // A reinstalled machine also forgets which revision of the cluster file it had.
        if (kind == DiskFaultKind.Reinstalled) new RevisionFile(lab.ClusterFileOf(lab[node])).Write(default);
        lab.Truth.RecordDiskReplaced(node);
        lab.Report(node, new PartChanged(MachinePart.Disk, "has an empty disk in the place of the old one"));
        onDone();
    }

    public Action BreakSwitch(int device, DeviceFault fault) => lab.Switches.InjectFault(device, fault);

    public Action BreakWitness(WitnessFault fault) => lab.Witnesses.InjectFault(fault);

    public Action BreakAgent(NodeSet nodes, AgentFault fault)
    {
        lab.Truth.MarkBroken(fault.Resource);
        return lab.Agents.InjectFault(nodes, fault);
    }

    public void EndResource(NodeId node, int resource)
    {
        if (!lab.Truth.ActiveOn(resource).Contains(node)) return;
        lab.Truth.MarkBroken(resource);
        lab.Report(node, new ResourceChanged(resource, ResourceChange.Die));
        File.Delete(lab[node].ToHostPath(lab.StateFileOf(resource)));
    }

    /// <summary>Acts on a resource behind the cluster's back, by editing the state files of its agent.</summary>
    public void RunManualAction(NodeId node, int resource, ManualAction action)
    {
        if (!lab[node].HasPower) return;
        lab.Truth.MarkBroken(resource);
        var file = lab.StateFileOf(resource);
        var active = lab.Truth.ActiveOn(resource);
        foreach (var each in active)
        {
            // A stop ends the instance on this node, and a move ends those on all others.
            var mustStop = each == node ? action == ManualAction.Stop : action == ManualAction.Move;
            if (!mustStop) continue;
            File.Delete(lab[each].ToHostPath(file));
            lab.Truth.Resource(resource).Stopped(each, lab.Truth.Now);
        }

        if (action == ManualAction.Stop) return;
        // Only an active instance can change its role, and only an inactive one can be started.
        var changesRole = action is ManualAction.Promote or ManualAction.Demote;
        var isApplicable = changesRole ? active.Contains(node) : !active.Contains(node);
        if (isApplicable)
            LabAgents.SetRole(lab[node].ToHostPath(file), isPromoted: action == ManualAction.Promote);
    }

    public void SendCommand(OperatorAction action, NodeId node, int subject, TimeSpan lifetime = default)
    {
        if (lab.Pacemaker is { } pacemaker) pacemaker.Operator.Command(action, node, subject, lifetime);
        else lab.Operator.SendCommand(action, node, subject, lifetime);
    }

    public void SendCommand(NodeId node, Message command) => lab.Operator.SendCommand(node, command);

    public void SendRequest(NodeId node, ClientRequest request, Action<ClientAnswer?> onAnswer)
    {
        // First tell the checkers about the requests that change what they expect: a reported failure of a resource,
        // and an operator's confirmation that a node is off.
        if (request is ReportHealth { Health: >= ResourceHealth.Failed } report)
            lab.Truth.MarkBroken(lab.Cluster.FindResource(report.Resource));
        // A request without an incarnation (Life) only asks for the newest one, and confirms nothing.
        if (request is FenceNode { IsOff: true, Life: not null } confirmation
            && lab.Cluster.FindNode(confirmation.Node) is { } target && !lab[target].HasPower)
            lab.Truth.Fencing.RecordOperatorConfirmation(target);
        if (lab.Pacemaker is { } pacemaker) pacemaker.Operator.Ask(node, request, onAnswer);
        else new LabCall(onAnswer).Send(lab.Clients, node, request);
    }

    /// <summary>Returns a number that changes both when the node's daemon starts and when it ends.</summary>
    public int GetIncarnation(NodeId node) => 2 * lab[node].Incarnation + (lab[node].DaemonProcessId == 0 ? 1 : 0);

    public bool IsHealthy(NodeId node) => lab[node].DaemonProcessId != 0 && !lab[node].IsPaused;

    public bool HasBooted(NodeId node) => lab[node].HasPower;

    public bool IsStoreDamaged(NodeId node) => false;

    public void KillAgent(NodeId node) => throw Unsupported(Act.KillAgent);

    public Action ActAtOtherSites(OtherSiteAction act) => throw Unsupported(Act.OtherSites);

    public Action CopyCluster(ClusterCopyKind kind) => throw Unsupported(Act.CopyCluster);

    public Action BreakDatabase(NodeSet nodes, int resource, DatabaseFault fault) =>
        throw Unsupported(Act.BreakDatabase);

    public void SetDatabaseGoal(int resource, DatabaseGoal? goal) => throw Unsupported(Act.OrderDatabase);

    public void Suspend(NodeId node) => throw Unsupported(Act.SuspendMachine);

    public void Wake(NodeId node) => throw Unsupported(Act.SuspendMachine);

    public void SlowDown(NodeId node, SpanDistribution? latency) => throw Unsupported(Act.SlowMachine);

    public void SetClock(NodeId node, TimeSpan offset) => throw Unsupported(Act.SetClock);

    public long DriftClock(NodeId node, long ppm) => throw Unsupported(Act.DriftClock);

    public void FreezeClock(NodeId node) => throw Unsupported(Act.FreezeClock);

    public void ThawClock(NodeId node) => throw Unsupported(Act.FreezeClock);

    public void SetDiskFault(NodeId node, DiskFaultKind kind, SpanDistribution latency) =>
        throw Unsupported(Act.SlowDisk);

    public void Upgrade(NodeId node) => lab[node].Installed = lab.UpgradeTarget;

    /// <summary>
    /// Returns the error for an action that the lab cannot do. <see cref="LabLimits.Of"/> should have refused the
    /// scenario before the run.
    /// </summary>
    private static InvariantViolation Unsupported(Act act) => new($"the lab was asked for {act}, which it cannot do");
}
