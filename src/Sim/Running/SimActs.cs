using Ocf.Changes;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Injects a scenario's faults and operator commands into the simulated world. A "verb" is one kind of scenario step,
/// such as killing a daemon or cutting the power. Each <c>InjectFault</c> method returns the action that repairs the
/// fault.
/// </summary>
internal sealed class SimActs(World world, WorldFacts facts, ActionScheduler scheduler) : IFaultInjector
{
    private readonly SimOperator _operator = new(world, facts, scheduler);
    private readonly AppliedFiles _appliedFiles = AppliedFiles.Attach(world, facts.OperatorIntent);
    private readonly ProcedureClients _procedures = new(world, scheduler);

    public NetworkLinks Cables => world.Network.Cables;

    public OperatorIntent OperatorIntent => facts.OperatorIntent;

    // The last argument kills the running clients. It uses | and not ||, so that the clients of procedures are killed
    // even if a client that applies the configuration was.
    public IClusterEditor Editor =>
        field ??= new EditedCluster(
            world.EditedConfigurations[0], ConfigClient.Apply, () => ConfigClient.Kill() | _procedures.Kill());

    public IRecoveryCommands Recovery => field ??= new SimRecovery(world, _appliedFiles, scheduler);

    private ConfigApplyClient ConfigClient => field ??= new ConfigApplyClient(world, _appliedFiles, scheduler);

    public void Kill(NodeId node, string reason) => GetMachine(node).StopDaemon(reason);

    public void Start(NodeId node) => GetMachine(node).StartDaemon();

    public void KillAgent(NodeId node) => GetMachine(node).Agents.KillRandomAgent();

    public void CutPower(NodeId node, string reason, bool keepsUnsynced)
    {
        if (keepsUnsynced) GetMachine(node).Disk.Flush();
        GetMachine(node).PowerOff(reason);
    }

    public void PowerOn(NodeId node, SpanDistribution? bootTime)
    {
        // The machine may be suspended, so wake it first.
        GetMachine(node).Wake();
        GetMachine(node).PowerOn(bootTime ?? world.Options.BootTime);
    }

    public void Pause(NodeId node) => GetMachine(node).Pause();

    public void Resume(NodeId node) => GetMachine(node).Resume();

    public void Suspend(NodeId node) => GetMachine(node).Suspend();

    public void Wake(NodeId node) => GetMachine(node).Wake();

    public void SlowDown(NodeId node, SpanDistribution? latency) => GetMachine(node).SetProcessingTime(latency);

    public void SetClock(NodeId node, TimeSpan offset)
    {
        GetMachine(node).Clock.Jump(offset.Ticks);
        world.Report(
            node, new PartChanged(MachinePart.Clock, $"has its clock set by {(long)offset.TotalMilliseconds} ms"));
    }

    /// <summary>Sets the clock's drift in parts per million, and returns the previous drift.</summary>
    public long DriftClock(NodeId node, long ppm)
    {
        var before = GetMachine(node).Clock.DriftPpm;
        GetMachine(node).SetClockDrift(ppm);
        world.Report(node, new PartChanged(MachinePart.Clock, $"has a clock that gains {ppm} ppm"));
        return before;
    }

    public void FreezeClock(NodeId node)
    {
        GetMachine(node).FreezeClock();
        world.Truth.OnImpairmentChanged(node, new PartChanged(MachinePart.Clock, "has a clock that stands still"));
    }

    public void ThawClock(NodeId node)
    {
        GetMachine(node).ThawClock();
        world.Truth.OnImpairmentChanged(node, new PartChanged(MachinePart.Clock, "has a clock that goes again"));
    }

    public void SetDiskFault(NodeId node, DiskFaultKind kind, SpanDistribution latency)
    {
        GetMachine(node).Disk.SetFault(kind, latency);
        // A disk that only lacks space counts as healthy: that is a reason to move resources, but not to fence.
        var isFull = kind is DiskFaultKind.NoSpace or DiskFaultKind.NoInodes;
        var isHealthy = isFull || kind is DiskFaultKind.None or DiskFaultKind.LowSpace;
        world.Truth.OnDiskChanged(node, isHealthy);
        if (isFull) world.Truth.CommandRecorder.OnDiskFull(node);
    }

    public void ReplaceDisk(NodeId node, Action onDone, DiskFaultKind kind) =>
        GetMachine(node).ReplaceDisk(onDone, kind);

    public void SnapshotDisk(NodeId node)
    {
        GetMachine(node).Disk.CreateSnapshot();
        world.Exemptions.Quorums.OnSnapshot(node);
    }

    public Action BreakSwitch(int device, DeviceFault fault)
    {
        world.FenceDevices[device].AddFault(fault);
        return () => world.FenceDevices[device].RemoveFault(fault);
    }

    public Action BreakWitness(WitnessFault fault) => world.Witnesses.InjectFault(fault);

    public Action BreakAgent(NodeSet nodes, AgentFault fault)
    {
        foreach (var node in nodes) GetMachine(node).Agents.Faults.Add(fault);
        return () =>
        {
            foreach (var node in nodes) GetMachine(node).Agents.Faults.Remove(fault);
        };
    }

    public Action BreakDatabase(NodeSet nodes, int resource, DatabaseFault fault) =>
        world.Truth.Replication(resource)?.InjectFault(nodes, fault) ?? (() => { });

    public void SetDatabaseGoal(int resource, DatabaseGoal? goal)
    {
        if (world.Truth.Replication(resource) is { } replication)
            new DatabaseOperator(world, scheduler, Editor, resource, replication).GiveCommand(goal);
    }

    public void RunManualAction(NodeId node, int resource, ManualAction action) =>
        new ManualActions(world, facts).Perform(node, resource, action);

    public void CancelProcedure(NodeId node) => _procedures.Cancel(node);

    public void WipeRemovedNode(NodeId node) => _procedures.Wipe(node);

    public void RunProcedure(ProcedureKind procedure, NodeId node) => _procedures.Run(procedure, node);

    public void EndResource(NodeId node, int resource) => GetMachine(node).Agents.CrashResource(resource);

    /// <summary>
    /// Gives an operator's command. <c>Leave</c> is sent once, to the node that is to leave. Any other command is
    /// repeated until it is done. <paramref name="subject"/> is the index of a group or a resource, depending on the
    /// action.
    /// </summary>
    public void SendCommand(OperatorAction action, NodeId node, int subject, TimeSpan lifetime = default)
    {
        // A scenario's reload stands for a setting that has changed outside the cluster file.
        if (action == OperatorAction.Reload) world.Truth.OnExternalSettingChanged(subject);
        if (action == OperatorAction.Leave)
        {
            world.Operators.SendCommand(GetMachine(node), action, node, subject);
            return;
        }

        // An enable or a disable is not sent for a group that the cluster file has removed, because an enable would
        // start something that no node can stop any more. An exemption permits this omission.
        var isGroupRemoved = _appliedFiles.CurrentlyRemovedGroup == subject;
        if (CommandInDoubtExemption.ExcusesSkippedCommand(world.Facts, action, isGroupRemoved))
        {
            var command =
                CommandTimelineEntries.FormatCommand(new OperatorCommand(action, node, subject), world.Configuration);
            world.Report(node: null, CommandTimelineEntries.NoEffect(command, "another operator removes it"));
            return;
        }

        _operator.GiveCommand(action, node, subject, lifetime);
    }

    public void SendCommand(NodeId node, Message command) =>
        GetMachine(node).Schedule(delay: 0, NodeInput.Message, node.Index, command);

    public void Upgrade(NodeId node) => GetMachine(node).Installation.InstalledLevels = world.Options.UpgradedLevels;

    /// <summary>
    /// Sends a client's request to a node. If the request asks to fence or stop nodes, that is first recorded, so that
    /// the checkers accept it.
    /// </summary>
    public void SendRequest(NodeId node, ClientRequest request, Action<ClientAnswer?> onAnswer)
    {
        // Life is the incarnation to fence. A request without it only asks for that number, and fences nothing.
        if (request is FenceNode { Life: not null } fence && world.Configuration.FindNode(fence.Node) is { } target)
            RecordFenceCommand(target, isConfirmation: fence.IsOff);
        // Any request may change the cluster, so the checker can no longer hold a dry run to its prediction.
        world.Truth.DryRuns.OnDisturbed();
        if (request is TerminateNode { Life: not null }) RecordFenceCommand(node, isConfirmation: false);
        if (request is StopCluster)
            foreach (var each in world.Configuration.AllNodes)
                world.Truth.CommandRecorder.Record(OperatorAction.Leave, each, subject: 0);
        // Send the request through the tracker of node attributes, which checks the answer if the request writes one.
        // Defer the callback, because the answer arrives during a step of the node, which a verb must not disturb.
        world.Truth.Prohibitions.Attributes.SendRequest(
            GetMachine(node), request, answer => scheduler.After(delay: 0, () => onAnswer(answer)));
    }

    public Action ActAtOtherSites(OtherSiteAction act) => world.Sites?.Perform(act) ?? (() => { });

    /// <summary>
    /// Starts two foreign copies of the cluster: one that uses the same witness, and one that requests the same
    /// tickets. Returns the combined delegate that switches both off.
    /// </summary>
    public Action CopyCluster(ClusterCopyKind kind) => SimClusterCopy.Start(world, kind) + world.Sites?.StartCopy();

    public int GetIncarnation(NodeId node) => GetMachine(node).SimulatedIncarnation;

    public bool IsHealthy(NodeId node) => GetMachine(node).IsHealthy;

    public bool HasBooted(NodeId node) => GetMachine(node).HasBooted;

    public bool IsStoreDamaged(NodeId node) => GetMachine(node).Disk.IsDamaged;

    /// <summary>
    /// Records an operator's command to fence the target or, if <paramref name="isConfirmation"/>, the statement that
    /// it is off. Such a statement enters the fencing history only if it is true.
    /// </summary>
    private void RecordFenceCommand(NodeId target, bool isConfirmation)
    {
        world.Truth.ChangedAspects |= Aspect.Fencing;
        if (isConfirmation)
        {
            if (!GetMachine(target).HasPower) world.Truth.Fencing.RecordOperatorConfirmation(target);
            world.Exemptions.Quorums.OnConfirmedOff(target);
            return;
        }

        // Record the command as a leave too, so that the checkers accept that the node goes down.
        world.Truth.CommandRecorder.Fenced.Add((target, GetIncarnation(target)));
        world.Truth.CommandRecorder.Record(OperatorAction.Leave, target, subject: 0);
    }

    private SimNode GetMachine(NodeId node) => world.Nodes[node.Index];
}
