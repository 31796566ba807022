using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates one machine: its power, its daemon and its clock. A pause freezes the daemon (SIGSTOP): the clock keeps
/// running, and inputs are queued and delivered in order when it resumes (<see cref="NodeInbox"/>). Events scheduled
/// for an earlier incarnation of the daemon are dropped, except packets, because the network knows nothing of
/// incarnations.
/// </summary>
internal sealed class SimNode : IWorldPart, IClock
{
    private readonly World _world;
    private readonly NodeInbox _inbox;
    private readonly MachineSuspension _suspension;
    private readonly NodeTimers _timers;
    private readonly RandomSource _random;
    private readonly SimBootNotes _bootNotes = new();

    // How often the daemon has left the cluster with all resources stopped, which counts like a boot.
    private int _cleanDepartureCount;

    // If peers have refused the last incarnation, this is the higher incarnation number that they remember for this
    // node. The next incarnation must exceed it. Otherwise zero.
    private ulong _incarnationKnownToPeers;

    // Whether a start of the daemon is scheduled.
    private bool _isRestarting;

    // Whether the daemon has left for lack of disk space, and restarts only once there is space again.
    private bool _awaitsSpace;

    // Runs the daemon's components; null while the daemon does not run.
    private NodeHost? _host;

    public SimNode(World world, NodeId id)
    {
        _world = world;
        Id = id;
        Installation = new SimInstallation(world, id);
        _random = new RandomSource(world.Choices, "node", world.Configuration.NameOf(id));
        var clock = id.Index < world.Options.Clocks.Count ? world.Options.Clocks[id.Index] : ClockModel.Right;
        // A monotonic clock is never negative, and its origin means nothing.
        Clock = new NodeClock(Math.Abs(clock.Offset.Ticks), clock.DriftPpm);
        _timers = new NodeTimers(world.Simulation, this, Clock);
        Disk = new SimDisk(world, this);
        Agents = new SimAgents(world, this);
        _inbox = new NodeInbox(world, this);
        _suspension = new MachineSuspension(world, this);
        Watchdog = new Watchdog(world, this);
        ClusterFile = new SimClusterFile(world, this);
        Keys = new SimKeys(world, this);
        FenceAgents = new SimFenceAgents(world, this);
    }

    public NodeId Id { get; }

    public NodeId? Owner => Id;

    public bool IsNode => true;

    public NodeClock Clock { get; }

    public SimDisk Disk { get; }

    public SimAgents Agents { get; }

    public Watchdog Watchdog { get; }

    public SimClusterFile ClusterFile { get; }

    public SimKeys Keys { get; }

    public SimFenceAgents FenceAgents { get; }

    /// <summary>The clients that are connected to its present incarnation.</summary>
    public SimClients Clients { get; private set; } = new();

    /// <summary>The components of its present incarnation; null while its daemon does not run.</summary>
    public Stack? Stack => _host?.Stack;

    /// <summary>What is installed on the machine, such as its cluster file and its release's protocol levels.</summary>
    public SimInstallation Installation { get; }

    public bool HasPower { get; private set; }

    /// <summary>Incremented each time the machine is powered on or off.</summary>
    public int PowerGeneration { get; private set; }

    /// <summary>A counter that grows whenever everything that ran on the machine is certain to have ended.</summary>
    public int BootCount => PowerGeneration + _cleanDepartureCount;

    /// <summary>
    /// Whether the daemon runs with a resource manager, and so has a status. A test may build a stack without one.
    /// </summary>
    public bool HasManager => Stack?.Kinds.Any(kind => kind.Interface == typeof(Resources.IManager)) == true;

    public bool IsRunning => _host is not null;

    /// <summary>
    /// The incarnation number that the daemon itself uses; zero while it does not run. The simulator's own numbering is
    /// <see cref="SimulatedIncarnation"/>.
    /// </summary>
    public ulong Incarnation => _host?.Incarnation ?? 0;

    /// <summary>Whether the machine has power and has finished booting, whether or not the daemon runs.</summary>
    public bool HasBooted { get; private set; }

    /// <summary>The machine boots, or the supervisor is about to start the daemon again.</summary>
    public bool IsBooting => HasPower && !IsRunning && (!HasBooted || _isRestarting);

    public bool IsPaused { get; private set; }

    public bool IsSuspended => _suspension.IsSuspended;

    /// <summary>Whether the daemon is paused or the machine suspended, so that no input is handled.</summary>
    public bool IsFrozen => IsPaused || IsSuspended;

    /// <summary>
    /// The simulator's number for the daemon's incarnation. It is incremented whenever the daemon ends, so that the
    /// daemon's pending events are recognised as stale.
    /// </summary>
    public int SimulatedIncarnation { get; private set; } = 1;

    /// <summary>The digest of the message that is being handled, for the trace.</summary>
    public ulong Digest { get; private set; }

    /// <summary>How many steps (inputs handled) the daemon has made, over all incarnations.</summary>
    public long StepCount { get; private set; }

    /// <summary>Whether the daemon runs at normal speed, and its clock is not frozen.</summary>
    public bool IsHealthy => IsRunning && !IsImpaired;

    /// <summary>Whether the daemon or its clock is frozen, or the daemon is slowed down.</summary>
    public bool IsImpaired => IsFrozen || Clock.IsFrozen || _inbox.ProcessingTime is not null;

    /// <summary>
    /// Whether the processor is so slow that the node can detect it with its own timers: one input may take a tenth of
    /// a token or more.
    /// </summary>
    public bool IsStarved => _inbox.ProcessingTime?.High >= Installation.File.Timing.Token / 10;

    /// <summary>
    /// The last incarnation of the daemon ended by leaving the cluster, and it has not started since.
    /// </summary>
    public bool LeftCleanly { get; private set; }

    /// <summary>
    /// Set when the daemon has said goodbye to the cluster. It ends once it has handled the current input.
    /// </summary>
    public bool IsAboutToExit { get; set; }

    /// <summary>How the daemon's last departure was meant to end, such as by detaching or restarting.</summary>
    public Departing? Departure { get; set; }

    public Instant Now => new(Clock.Read(_world.Simulation.Now));
    public long Date => Clock.GetUnixSeconds(_world.Simulation.Now);

    public void WakeAfter(TimeSpan delay, int component, Alarm timer)
    {
        var dueAt = Clock.Read(_world.Simulation.Now) + delay.Ticks;
        _timers.Schedule(
            new ScheduledEvent(this, NodeInput.Timer, SimulatedIncarnation, component, timer, (ulong)dueAt));
    }

    /// <summary>
    /// Schedules an input for the present incarnation after <paramref name="delay"/> ticks. <paramref name="code"/> is
    /// one of the constants of <see cref="NodeInput"/>.
    /// </summary>
    public void Schedule(long delay, int code, long number, object? content = null)
    {
        // Sign the request as a real node's local socket does, so that simulated changes appear in the audit trail.
        if (content is IAuditedRequest request) content = request.WithAuthor(new StateAuthor("uid=0", Date));
        _world.Simulation.Schedule(delay, new ScheduledEvent(this, code, SimulatedIncarnation, number, content));
    }

    public void HandleEvent(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Code == NodeInput.Boot)
        {
            OnStartDue(scheduledEvent);
            return;
        }

        var isPacket = scheduledEvent.Code == NodeInput.Message;
        // Without a daemon, the kernel answers a packet with "port closed". Number is the index of the sender.
        if (_host is null && isPacket && HasBooted && !IsSuspended)
            _world.Network.SendPortClosed(Id, new NodeId((byte)scheduledEvent.Number));
        var isStale = !isPacket && scheduledEvent.Incarnation != SimulatedIncarnation;
        if (_host is null || isStale) return;
        // A suspended machine loses its packets. Any other input that has to wait is queued.
        if (_inbox.CanHandleImmediately) Handle(_host, scheduledEvent);
        else if (!IsSuspended || !isPacket) _inbox.Add(scheduledEvent);
    }

    public void PowerOn() => PowerOn(_world.Options.BootTime);

    public void PowerOn(SpanDistribution bootTime)
    {
        if (HasPower) return;
        HasPower = true;
        PowerGeneration++;
        _world.FenceDevices.OnPowerRestored(Id);
        _world.Truth.OnPowerChanged(Id, isOn: true, "gets power and boots");
        _world.Simulation.Schedule(_random.Draw(bootTime), new ScheduledEvent(this, NodeInput.Boot, PowerGeneration));
    }

    public void PowerOff(string reason)
    {
        if (!HasPower) return;
        HasPower = false;
        HasBooted = false;
        _awaitsSpace = false;
        PowerGeneration++;
        _suspension.Abort();
        if (IsRunning) EndIncarnation(reason);
        Disk.OnPowerLost();
        Agents.OnPowerLost();
        Watchdog.OnPowerLost();
        FenceAgents.ClearCache();
        _world.FenceDevices.OnRequesterLostPower(Id);
        _world.Truth.OnPowerChanged(Id, isOn: false, reason);
    }

    /// <summary>Starts an incarnation of the daemon, unless one runs, or the machine lacks power or a file.</summary>
    public void StartDaemon()
    {
        if (Installation.IsDestroyed) return;
        // On a suspended machine, TryDefer postpones the call until the machine wakes.
        if (!HasPower || IsRunning || _suspension.TryDefer(StartDaemon)) return;
        // The daemon reads the cluster file from disk, which is stale if the last revision could not be written. It
        // asks the fence agents for their scopes, which say what each device cuts, such as power or storage.
        Installation.File =
            FenceAgents.ApplyAgentScopes(Installation.StaleFileOnDisk ?? Installation.File, running: null);
        // If reading a fence agent's meta-data has hung, the daemon starts that much later.
        var delay = FenceAgents.ConsumeDelay();
        if (delay > 0)
        {
            ScheduleDaemonStart(delay);
            return;
        }

        FenceAgents.PersistAgentScopes();
        Agents.KillOrphans();
        var store = Disk.Open();
        if (store.Fault != "")
        {
            // The attempt counts as an incarnation that has ended at once.
            SimulatedIncarnation++;
            _world.Report(
                Id, new PartChanged(MachinePart.Disk, $"does not start: its store is damaged: {store.Fault}"));
            return;
        }

        // A torn record is one that a crash has left half written.
        if (store.TornCount > 0) _world.Report(Id, new PartChanged(MachinePart.Disk, "cuts off what a crash has torn"));
        IsPaused = false;
        LeftCleanly = false;
        _awaitsSpace = false;
        Clients = new SimClients { LossCount = Clients.LossCount };
        var ports = CreatePorts();
        var now = _world.Simulation.Now;
        var host = CreateHost(ports, now);
        _host = host;
        _incarnationKnownToPeers = 0;
        _world.Truth.OnDaemonChanged(Id, isRunning: true, "starts its daemon");
        var clockIncarnation = Incarnations.FromWallClock(Clock.GetUnixMilliseconds(now));
        var bootId = $"{PowerGeneration}.{_cleanDepartureCount}";
        host.Start(_world.RecordCache.Decode(store), clockIncarnation, bootId, Date);
        Disk.RecordStart(host.Incarnation);
        Disk.Space.OnStart();
        // Tell the new daemon if its network cable is already unplugged.
        if (_world.Network.Cables.Unplugged.Contains(Id))
            Schedule(delay: 0, NodeInput.Command, number: 0, new CarrierChanged(IsUp: false));
        new MembershipWatcher(_world, Id).Connect(_host, Clients);
        EndIfHalted(_host);
    }

    /// <summary>Creates the ports through which a new daemon reaches this machine and the world.</summary>
    private Ports CreatePorts() =>
        new(this, Installation, Disk, _world.FenceDevices.PortOf(Id), Agents, Clients, new SimPinger(_world, this))
        {
            ClusterFile = ClusterFile,
            BootNotes = _bootNotes.ForBoot(BootCount),
            Witnesses = new SimWitnessPort(_world, this),
        };

    /// <summary>Creates the host of a new daemon, with a fresh set of components.</summary>
    private NodeHost CreateHost(Ports ports, long now)
    {
        var stack = _world.BuildStack(Id);
        // Speaks is the range of protocol levels that the host supports, and Evidence is the machine's record of the
        // cluster and generation to which its cluster file belongs.
        return new NodeHost(Id, stack, ports, _world)
        {
            Speaks = Installation.OnDaemonStarting(), Evidence = Installation.Evidence,
            IncarnationKnownToPeers = _incarnationKnownToPeers,

            // The seed of the daemon's random identities. It is a hash instead of a random choice, because shrinking a
            // failed run simplifies the random choices, which could make two identities equal.
            Entropy = StableHash.Mix(StableHash.Mix(StableHash.Of($"{Id}"), (ulong)SimulatedIncarnation), (ulong)now),
        };
    }

    /// <summary>Ends the daemon and nothing else: what the resource agents started goes on running.</summary>
    public void StopDaemon(string reason)
    {
        if (IsRunning && !_suspension.TryDefer(() => StopDaemon(reason))) EndIncarnation(reason);
    }

    /// <summary>Stops the daemon, if it runs, and replaces the disk, as an operator would.</summary>
    public void ReplaceDisk(Action onDone, DiskFaultKind kind = DiskFaultKind.Replaced)
    {
        if (_suspension.TryDefer(() => ReplaceDisk(onDone, kind))) return;
        StopDaemon("is stopped for a new disk");
        var isRolledBack = kind == DiskFaultKind.RolledBack && Disk.HasSnapshot;
        Disk.Replace(isRolledBack);
        _world.Exemptions.Quorums.OnNewDisk(Id, isRolledBack);
        if (kind == DiskFaultKind.Reinstalled)
        {
            Installation.Evidence = default;
            _world.Truth.OnReinstalled(Id);
        }

        _world.Truth.OnDiskChanged(Id, isHealthy: true);
        _world.Report(Id, new PartChanged(
            MachinePart.Disk,
            isRolledBack ? "has its disk rolled back" : "has an empty disk in the place of the old one"));
        onDone();
    }

    /// <summary>Halts the daemon, and schedules the start by its supervisor one second later.</summary>
    public void RestartDaemon(string reason, ulong incarnationKnownToPeers = 0)
    {
        _incarnationKnownToPeers = incarnationKnownToPeers;
        _host?.Halt(reason);
        ScheduleDaemonStart(TimeSpan.TicksPerSecond);
    }

    public void Pause()
    {
        if (!IsRunning || IsPaused) return;
        IsPaused = true;
        _inbox.Refresh();
        _world.Truth.OnFrozenChanged(Id, isFrozen: true);
    }

    public void Resume()
    {
        if (!IsPaused) return;
        IsPaused = false;
        _world.CoverageCounter.Coverage.Count(HostingProbes.Paused);
        _world.Truth.OnFrozenChanged(Id, isFrozen: false);
        _inbox.Refresh();
    }

    public void Suspend()
    {
        if (!HasPower || IsSuspended) return;
        _suspension.Suspend();
        _inbox.Refresh();
        _world.Truth.OnImpairmentChanged(Id, new Told("suspend", "is suspended"));
    }

    public void Wake()
    {
        if (!IsSuspended) return;
        _suspension.Resume();
        _inbox.Refresh();
        _world.Truth.OnImpairmentChanged(Id, new Told("wake", "wakes up"));
    }

    /// <param name="processingTime">How long the daemon needs for each input; null for no time at all.</param>
    public void SetProcessingTime(SpanDistribution? processingTime)
    {
        _inbox.ProcessingTime = processingTime;
        _world.Truth.OnImpairmentChanged(
            Id, new Told("slow", processingTime is null ? "is as quick as before" : "becomes slow"));
    }

    /// <summary>Stops the clock until it has been thawed as often as it was frozen.</summary>
    public void FreezeClock() => _timers.Freeze();

    public void ThawClock() => _timers.Thaw();

    /// <summary>Changes the rate of the clock, and reschedules all pending timers accordingly.</summary>
    public void SetClockDrift(long ppm) => _timers.SetDrift(ppm);

    public void Handle(in ScheduledEvent scheduledEvent)
    {
        if (_host is not null) Handle(_host, scheduledEvent);
    }

    /// <summary>Ends the daemon at once, and discards its queued inputs.</summary>
    public void EndIncarnation(string reason)
    {
        _host?.Halt(reason);
        _host = null;
        IsPaused = false;
        SimulatedIncarnation++;
        _inbox.Clear();
        Disk.Crash();
        Agents.OnDaemonEnded();
        Watchdog.OnDaemonEnded(IsAboutToExit);
        IsAboutToExit = false;
        FenceAgents.ClearCache();
        Clients.OnDaemonEnded();
        _world.Truth.OnDaemonChanged(Id, isRunning: false, reason);
    }

    /// <summary>Counts a step of the daemon, and crashes the daemon if the run plans a crash in this step.</summary>
    public void CountStep()
    {
        StepCount++;
        if (_world.Options.CrashAt is not { } crash || crash.Node != Id || crash.Step != StepCount) return;
        // Report how many different disk states a crash could leave now, and select the one that the run has planned.
        _world.CrashStateCount = Disk.CrashStateCount;
        Disk.PlannedCrashState = crash.DiskState;
        _host?.Halt("dies in the middle of a step");
    }

    /// <summary>
    /// Starts the daemon at the end of a boot, or for a scheduled restart. The event's <c>Incarnation</c> holds the
    /// <see cref="PowerGeneration"/>, so that a loss of power cancels it.
    /// </summary>
    private void OnStartDue(in ScheduledEvent scheduledEvent)
    {
        if (scheduledEvent.Incarnation != PowerGeneration || !HasPower) return;
        // A daemon that left for lack of disk space does not start until there is space. Check again later.
        if (_awaitsSpace && !Disk.Space.Measurement.AllowsReturn)
        {
            _world.Simulation.Schedule(DiskMeasured.Interval.Ticks, scheduledEvent);
            return;
        }

        HasBooted = true;
        _isRestarting = false;
        StartDaemon();
    }

    private void ScheduleDaemonStart(long delay)
    {
        _isRestarting = true;
        _world.Simulation.Schedule(delay, new ScheduledEvent(this, NodeInput.Boot, PowerGeneration));
    }

    private void Handle(NodeHost host, in ScheduledEvent scheduledEvent)
    {
        // A timer's event uses its Digest field for the time at which it is due.
        Digest = scheduledEvent.Code == NodeInput.Timer ? 0 : scheduledEvent.Digest;
        Installation.Deliver(host, scheduledEvent);
        EndIfHalted(host);
    }

    // Ends the incarnation if the daemon has left or its host has halted. A host halts when it gives up, or when a
    // planned crash interrupts a step.
    private void EndIfHalted(NodeHost host)
    {
        // The incarnation may already have ended while the input was handled.
        if (_host != host) return;
        if (IsAboutToExit)
        {
            var detaches = Departure is { Detaches: true };
            // Unless the departure says otherwise, nothing runs on the node afterwards, which counts like a boot.
            var countsAsBoot = Departure is not { EndsBoot: false };
            EndIncarnation(detaches ? "detaches, and leaves its resources running" : "leaves the cluster");
            _world.CoverageCounter.Coverage.Count(HostingProbes.Left);
            LeftCleanly = true;
            if (countsAsBoot) _cleanDepartureCount++;
            _awaitsSpace = Departure is { Restarts: true, AwaitsSpace: true };
            if (Departure is { Restarts: true }) RestartDaemon(_awaitsSpace ? "waits for space" : "waits for quorum");
        }

        // A daemon that has left is gone by now. Otherwise end the incarnation only if its host has halted.
        if (!host.IsHalted || _host != host) return;
        if (_world.Options.CrashAt is { PowerToo: true }) PowerOff("loses its power in the middle of a step");
        else EndIncarnation(host.HaltReason);
        _world.CoverageCounter.Coverage.Count(HostingProbes.GaveUp);
    }
}
