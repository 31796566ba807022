using Ocf.Changes;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Carries out the physical actions of scenario verbs in the simulated world, which supports all of them.
/// </summary>
internal sealed class SimActs(World world, WorldFacts facts, Script script) : IActs
{
    private readonly SimOperator _orders = new(world, facts, script);
    private readonly AppliedFiles _applied = AppliedFiles.Of(world, facts.OperatorIntent);
    private readonly ProcedureClients _procedures = new(world, script);

    public Cables Cables => world.Network.Cables;

    public OperatorIntent Intents => facts.OperatorIntent;

    // The kill callback does not short-circuit, so that both kinds of client are killed.
    public IClusterEditor Editor =>
        field ??= new EditedCluster(world.Edited[0], Changes.Apply, () => Changes.Kill() | _procedures.Kill());

    public IRecoveryActs Recovery => field ??= new SimRecovery(world, _applied, script);

    private ChangeClient Changes => field ??= new ChangeClient(world, _applied, script);

    public void Kill(NodeId node, string reason) => Machine(node).StopDaemon(reason);

    public void Start(NodeId node) => Machine(node).StartDaemon();

    public void KillAgent(NodeId node) => Machine(node).Agents.KillOne();

    public void CutPower(NodeId node, string reason, bool keepsUnsynced)
    {
        if (keepsUnsynced) Machine(node).Disk.Flush();
        Machine(node).PowerOff(reason);
    }

    public void GivePower(NodeId node, SpanDistribution? bootsIn)
    {
        Machine(node).Wake();
        Machine(node).PowerOn(bootsIn ?? world.Options.BootTime);
    }

    public void Pause(NodeId node) => Machine(node).Pause();

    public void Resume(NodeId node) => Machine(node).Resume();

    public void Suspend(NodeId node) => Machine(node).Suspend();

    public void Wake(NodeId node) => Machine(node).Wake();

    public void Slow(NodeId node, SpanDistribution? takes) => Machine(node).Slow(takes);

    public void SetClock(NodeId node, TimeSpan by)
    {
        Machine(node).Clock.Jump(by.Ticks);
        world.Report(node, new PartChanged(MachinePart.Clock, $"has its clock set by {(long)by.TotalMilliseconds} ms"));
    }

    public long DriftClock(NodeId node, long ppm)
    {
        var before = Machine(node).Clock.DriftPpm;
        Machine(node).Drift(ppm);
        world.Report(node, new PartChanged(MachinePart.Clock, $"has a clock that gains {ppm} ppm"));
        return before;
    }

    public void FreezeClock(NodeId node)
    {
        Machine(node).FreezeClock();
        world.Truth.Hampered(node, new PartChanged(MachinePart.Clock, "has a clock that stands still"));
    }

    public void ThawClock(NodeId node)
    {
        Machine(node).ThawClock();
        world.Truth.Hampered(node, new PartChanged(MachinePart.Clock, "has a clock that goes again"));
    }

    public void SetDisk(NodeId node, DiskFaultKind how, SpanDistribution takes)
    {
        Machine(node).Disk.Fail(how, takes);
        // A lack of space is a reason to move resources, but not to fence.
        var isFull = how is DiskFaultKind.NoSpace or DiskFaultKind.NoInodes;
        world.Truth.DiskChanged(node, isFull || how is DiskFaultKind.None or DiskFaultKind.LowSpace);
        if (isFull) world.Truth.Orders.Empty(node);
    }

    public void ReplaceDisk(NodeId node, Action done, DiskFaultKind how) => Machine(node).ReplaceDisk(done, how);

    public void SnapshotDisk(NodeId node)
    {
        Machine(node).Disk.CreateSnapshot();
        world.Exemptions.Quorums.OnSnapshot(node);
    }

    public Action BreakSwitch(int device, DeviceFault fault)
    {
        world.Power[device].Add(fault);
        return () => world.Power[device].Remove(fault);
    }

    public Action BreakWitness(WitnessFault fault) => world.Witnesses.Break(fault);

    public Action BreakAgent(NodeSet nodes, AgentFault fault)
    {
        foreach (var node in nodes) Machine(node).Agents.Faults.Add(fault);
        return () =>
        {
            foreach (var node in nodes) Machine(node).Agents.Faults.Remove(fault);
        };
    }

    public Action BreakDatabase(NodeSet nodes, int resource, DatabaseFault fault) =>
        world.Truth.Replication(resource)?.Break(nodes, fault) ?? (() => { });

    public void OrderDatabase(int resource, DatabaseGoal? goal)
    {
        if (world.Truth.Replication(resource) is { } copies)
            new DatabaseOperator(world, script, Editor, resource, copies).Order(goal);
    }

    public void ByHand(NodeId node, int resource, HandAction action) =>
        new ManualActions(world, facts).Do(node, resource, action);

    public void CancelProcedure(NodeId at) => _procedures.Cancel(at);

    public void Run(ProcedureKind procedure, NodeId node) => _procedures.Run(procedure, node);

    public void EndResource(NodeId node, int resource) => Machine(node).Agents.Die(resource);

    public void Command(OperatorAction action, NodeId node, int subject, TimeSpan lifetime = default)
    {
        if (action == OperatorAction.Reload) world.Truth.ParameterChanged(subject);
        if (action == OperatorAction.Leave)
        {
            world.Operators.Give(Machine(node), action, node, subject);
            return;
        }

        if (CommandInDoubtExemption.ExcusesOmission(world.Facts, action, _applied.Removed == subject))
        {
            var command = CommandStory.TextOf(new OperatorCommand(action, node, subject), world.Configuration);
            world.Report(node: null, CommandStory.NoEffect(command, "another operator removes it"));
            return;
        }

        _orders.Give(action, node, subject, lifetime);
    }

    public void Command(NodeId node, Message command) =>
        Machine(node).Schedule(delay: 0, NodeInput.Message, node.Index, command);

    public void Upgrade(NodeId node) => Machine(node).Program.Installed = world.Options.Upgraded;

    public void Ask(NodeId node, ClientRequest request, Action<ClientAnswer?> then)
    {
        if (request is FenceNode { Life: not null } fence && world.Configuration.FindNode(fence.Node) is { } target)
            NoteFencing(target, isConfirmation: fence.IsOff);
        world.Truth.DryRuns.OnDisturbed();
        if (request is TerminateNode { Life: not null }) NoteFencing(node, isConfirmation: false);
        if (request is StopCluster)
            foreach (var each in world.Configuration.AllNodes)
                world.Truth.Orders.Add(OperatorAction.Leave, each, subject: 0);
        // Defer the callback: the answer arrives during a step of the node, which a verb must not disturb.
        world.Truth.Prohibitions.Attributes.Ask(
            Machine(node), request, answer => script.After(delay: 0, () => then(answer)));
    }

    public Action AtOtherSites(RivalAct act) => world.Sites?.Do(act) ?? (() => { });

    public Action CopyCluster(CopyKind how) => ClusterCopy.Start(world, how) + world.Sites?.Copy();

    public int IncarnationOf(NodeId node) => Machine(node).IncarnationCount;

    public bool IsHealthy(NodeId node) => Machine(node).IsHealthy;

    public bool HasBooted(NodeId node) => Machine(node).HasBooted;

    public bool IsStoreDamaged(NodeId node) => Machine(node).Disk.IsDamaged;

    private void NoteFencing(NodeId target, bool isConfirmation)
    {
        world.Truth.Changed |= Aspect.Fencing;
        if (isConfirmation)
        {
            if (!Machine(target).HasPower) world.Truth.Fencing.Confirm(target);
            world.Exemptions.Quorums.OnConfirmedOff(target);
            return;
        }

        world.Truth.Orders.Fenced.Add((target, IncarnationOf(target)));
        world.Truth.Orders.Add(OperatorAction.Leave, target, subject: 0);
    }

    private SimNode Machine(NodeId node) => world.Nodes[node.Index];
}
