using System.Net;
using System.Reflection;
using System.Security.Cryptography;
using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Monitoring;
using Ocf.Nodes;
using Ocf.Plugins;
using Ocf.Resources;

namespace Ocf.Real;

/// <summary>The paths, addresses and other machine-specific settings with which a node runs.</summary>
/// <param name="DataDirectory">The directory of the node's durable records; no two nodes share one.</param>
internal sealed record RealNodeOptions(string DataDirectory, EndPoints EndPoints, ClusterKey Key)
{
    /// <summary>The installation's directory of resource agents (OCF_ROOT).</summary>
    public string AgentRoot { get; init; } = AgentHost.DefaultRoot;

    /// <summary>The path of the local socket, as passed to agents.</summary>
    public string Socket { get; init; } = "";

    /// <summary>Where fence agents are installed.</summary>
    public string FenceAgentFolder { get; init; } = FenceRunner.DefaultFolder;

    /// <summary>Whether this process inherits the orphans of its machine and must collect them.</summary>
    public bool AdoptsOrphans { get; init; }

    /// <summary>The protocol levels that the node offers.</summary>
    public LevelRange ProtocolLevels { get; init; } = LevelRange.Ours;

    /// <summary>Remembers the addresses of arbiters.</summary>
    public HostNames Hosts { get; init; } = new(dataDirectory: null);

    /// <summary>The clock for the node's timers and its network.</summary>
    public TimeProvider Time { get; init; } = LeaseClock.ForThisMachine;

    /// <summary>The program of <see cref="DiskProcess"/>; null if this process uses shared disks itself.</summary>
    public string? DiskProgram { get; init; }

    /// <inheritdoc cref="NodePump.Guard"/>
    public PriorityGuard? Guard { get; init; }

    /// <inheritdoc cref="NodeHost.Evidence"/>
    public Evidence Evidence { get; init; }

    /// <inheritdoc cref="NodeHost.IncarnationKnownToPeers"/>
    public ulong IncarnationKnownToPeers { get; init; }
}

/// <summary>Why a node ended by itself.</summary>
internal enum NodeEndReason
{
    /// <summary>The store failed, or the host halted itself.</summary>
    Store,

    /// <summary>An exception escaped on the node's thread.</summary>
    Bug,
}

/// <summary>
/// One node on a real machine: it wires the components that the simulator runs to the real network, disk, clock and
/// agents. It owns its threads, so several nodes can run in one process, which is how tests run a cluster on the
/// loopback.
/// </summary>
internal sealed class RealNode : IClusterFile, IDisposable
{
    // The kinds of problem that this class reports in the status, each with its id, its text and its remedy.
    private static readonly FindingKind SecretExposed = new(
        "secret-exposed", "{fault}", "keep the secret in a file that only root can read")
    { Form = FindingForm.Clause };

    private static readonly FindingKind ParametersWrong = new(
        "parameters-wrong", "{fault}", "fix the parameter with: ocf resource update") { Form = FindingForm.Clause };

    private static readonly FindingKind KeyFileUnusable = new(
        "key-file-unusable", "the next start of Ocf would fail: {fault}",
        "copy the key file from another node, with the mode 600") { Form = FindingForm.Clause };

    /// <summary>The product's version, without the commit id that follows the '+'.</summary>
    private static readonly string Version = (typeof(RealNode).Assembly
        .GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "unknown").Split('+')[0];

    private readonly NodeHost _host;
    private readonly ChildRunner _children;
    private readonly FileDisk _disk;

    /// <summary>Records that are valid only until the machine reboots; null for a node without a socket.</summary>
    private readonly BootNotesFile? _bootNotes;

    /// <summary>Reports the free space of the data directory.</summary>
    private readonly SpaceWatch _space;

    /// <summary>Serves the shared disks through a helper process; null if this process opens them itself.</summary>
    private readonly SharedDisks? _sharedDisks;

    /// <summary>The helper commands that resource agents call.</summary>
    private readonly AgentCommands _commands;
    private readonly AgentRunner _agents;
    private readonly FenceRunner _fenceRunner;
    private readonly NodeEvents? _events;

    /// <summary>Reports when all network interfaces of this node lose their link (carrier).</summary>
    private CarrierWatch _carrier;
    private EndPoints _endPoints;

    /// <summary>1 once the node has ended, and otherwise 0. It is an integer for the atomic exchange.</summary>
    private int _hasEnded;

    public RealNode(
        ClusterConfiguration configuration,
        NodeId self,
        RealNodeOptions options,
        NodeEvents? events = null)
    {
        Self = self;
        _events = events;
        _endPoints = options.EndPoints;
        var name = configuration.NameOf(self);
        Clock = new RealClock(options.Time);
        Pump = new NodePump(Clock, name) { Guard = options.Guard };
        Codec = Composition.CodecOf(configuration);
        Network = new UdpNetwork(
            self, options.EndPoints, options.Key, Codec, (from, message) => Pump.PostMessage(from, message))
        {
            Time = options.Time,
        };
        Network.ClosedPortFound += node => Pump.PostCommand(new PortClosed(node));
        _carrier = WatchCarrier(options.EndPoints);
        if (events is not null) Network.Refused.Reported += events.OnPacketsRefused;
        Migration = new StoreMigration(configuration, self);
        _disk = new FileDisk(options.DataDirectory, Codec, Pump.PostDurable, Migration);
        Pump.TurnEnded += _disk.Submit;
        _space = new SpaceWatch(Reserve, Pump.PostCommand);
        _sharedDisks = options.DiskProgram is { } program ? new SharedDisks(program, options.DataDirectory) : null;
        // The files that are created below may need the reserved space if the disk is full.
        using var loan = Reserve.Lend();
        // The notes mark each child process, so that the next incarnation can kill the agents that are left running.
        var childNotes = new ChildNotes(options.DataDirectory);
        KilledLeftoverAgents = childNotes.KillLeftovers();
        _children = new ChildRunner(options.AdoptsOrphans, childNotes);
        _fenceRunner = new FenceRunner(self, configuration, _children, Pump.PostReply)
        {
            Folder = options.FenceAgentFolder, Disks = _sharedDisks,
        };
        _commands = new AgentCommands(Path.Combine(options.DataDirectory, "agents"), name);
        var agents = CreateAgentHost(configuration, options);
        Parameters = new ParameterValidator(agents);
        ReplacedAgents = new ReplacedAgentCheck(agents, _fenceRunner);
        _agents = CreateAgentRunner(configuration, agents, events);
        Stack = Composition.Build(configuration, self);
        // The first two arguments are different overloads: one posts an event, and the other an action.
        Clients = new ClientPort(Pump.PostClientRequest, Pump.PostClientRequest, Pump.Poller, Codec, Stack)
        {
            IsNodeQueueFull = Pump.IsClientQueueFull,
        };
        Witnesses = new WitnessPort(self, options.Key, _children, Pump.PostReply)
        {
            Time = options.Time, Hosts = options.Hosts, Disks = _sharedDisks,
        };
        _bootNotes = OpenBootNotes(options, events);
        _host = CreateHost(options);
        SubscribeToFailures();
    }

    /// <summary>
    /// Raised once if the node ends by itself, with the reason. The node sends and does nothing afterwards.
    /// </summary>
    public event Action<NodeEndReason, string>? Ended;

    public NodeId Self { get; }

    /// <summary>
    /// The current configuration. It is replaced on the node's thread, so an index into it is valid only on that
    /// thread.
    /// </summary>
    public ClusterConfiguration Configuration => Stack.Context.Configuration;

    /// <summary>The node's components. Read them only on its thread, through <see cref="AskAsync"/>.</summary>
    public Stack Stack { get; }

    /// <summary>Encodes and decodes the messages of the node's components.</summary>
    public Codec Codec { get; }

    /// <summary>The node's thread and its event loop. Other threads post their inputs to it.</summary>
    public NodePump Pump { get; }

    public RealClock Clock { get; }

    public UdpNetwork Network { get; }

    public WitnessPort Witnesses { get; }

    /// <summary>The port for the clients on this machine.</summary>
    public ClientPort Clients { get; }

    /// <summary>Set before the start. Null for a node that has no cluster file.</summary>
    public IClusterFile? ClusterFile { get; set; }

    /// <summary>Warnings about host names without an address, for the status.</summary>
    public IReadOnlyList<string> UnresolvedHosts { get; set; } = [];

    public ParameterValidator Parameters { get; }

    public ReplacedAgentCheck ReplacedAgents { get; }

    /// <summary>The disk space that is set aside so that the store keeps working on a full file system.</summary>
    public StoreReserve Reserve => _disk.Reserve;

    /// <summary>The length of the incomplete write that was cut from the store at the start, after a crash.</summary>
    public int TornBytes => _disk.TornBytes;

    public StoreMigration Migration { get; }

    /// <summary>The number of agents of the previous incarnation that were still running, and were killed.</summary>
    public int KilledLeftoverAgents { get; }

    /// <summary>The number of component steps so far. In a step, one component handles one event.</summary>
    public long Steps => _host.Steps;

    public void Start()
    {
        var incarnation = Incarnations.FromWallClock(DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());
        // With an empty store, the incarnation number comes from the wall clock alone. Wait for one unit of that clock,
        // so that the next incarnation gets a higher number even if this one ends at once without storing its own.
        if (_disk.Recovered.Count == 0) Thread.Sleep(Incarnations.ClockUnit);
        // The host's start is queued first, before anything that the network receives.
        Pump.Start(_host, [Clients, Network], () => _host.Start(
            _disk.Recovered, incarnation, _commands.Boot, DateTimeOffset.UtcNow.ToUnixTimeSeconds()));
        // Turn on the optional features whose components are part of this node.
        if (IsCommandHandled(typeof(HistoryWanted))) Pump.PostCommand(new HistoryWanted());
        if (IsCommandHandled(typeof(ClockComparisonWanted))) Pump.PostCommand(new ClockComparisonWanted());
        Network.Start(Pump.Poller);
        _carrier.Start();
        if (IsCommandHandled(typeof(DiskMeasured))) _space.Start();
    }

    /// <summary>
    /// Messages about configured resource agents and fence agents that this node cannot run. They are checked at the
    /// start, because the first fencing is the worst moment to find that an agent is missing.
    /// </summary>
    public IReadOnlyList<string> MissingAgents { get; private set; } = [];

    /// <summary>The result of the last check of the files that hold parameters.</summary>
    public SecretCheck Secrets { get; set; } = new(Unusable: [], Exposed: []);

    /// <summary>Why the key files would not let this node start and join again; null if they would.</summary>
    internal string? KeyFault { get; set; }

    /// <summary>Returns the time, in Unix seconds, and the author of a revision, for the status.</summary>
    public Func<AgreedText, (long At, string By)> LastChange { get; set; } = _ => (0, "");

    /// <summary>
    /// Parameters that the agents' meta-data reject. An agent may still work with them, as an operator who forced them
    /// expects.
    /// </summary>
    private IReadOnlyList<string> WrongParameters { get; set; } = [];

    /// <summary>Notices about resources whose stop timeout is too short for their agent.</summary>
    private IReadOnlyList<Finding> ShortTimeouts { get; set; } = [];

    /// <summary>Finds out whether this node can run programs at all, and which ones it lacks.</summary>
    /// <exception cref="ConfigurationFault">
    /// It can run none. Such a node could neither start a resource nor stop one, so it must not become a member.
    /// </exception>
    public async Task CheckAgentsAsync()
    {
        MissingAgents = FindMissingAgents(Configuration);
        var noOpCommand = new ChildSpec(
            "/bin/sh", ["-c", ":"], Environment: [], Input: "", TimeSpan.FromSeconds(30), IsUrgent: true);
        var result = await _children.RunAsync(noOpCommand).ConfigureAwait(false);
        if (result is { End: ChildEnd.Exited, Code: 0 }) return;
        var why = result.LastErrorLine is ""
            ? $"/bin/sh does not end as it should ({result.End})"
            : result.LastErrorLine;
        throw new ConfigurationFault($"this node cannot run agents, so it does not start: {why}");
    }

    /// <summary>
    /// Checks the configured parameters against the agents' meta-data. This takes a while, so it is done when the node
    /// is already running. Returns the faults, or none if the configuration has changed meanwhile.
    /// </summary>
    /// <param name="warn">Receives warnings about parameters that may still work.</param>
    public async Task<IReadOnlyList<string>> CheckParametersAsync(Action<string> warn)
    {
        var missingBefore = MissingAgents;
        var timeouts = new List<Finding?>();
        var faults = await _agents.FindWrongParametersAsync(
                warn, (resource, agent) => timeouts.Add(MachineNotices.CheckStopTimeout(resource, agent)))
            .ConfigureAwait(false);
        // ApplyConfiguration always assigns a new list to MissingAgents. So a different list object means that the
        // configuration has changed during the check, whose results are then outdated.
        var hasConfigurationChanged = !ReferenceEquals(missingBefore, MissingAgents);
        if (hasConfigurationChanged) return [];
        ShortTimeouts = [.. timeouts.OfType<Finding>()];
        WrongParameters = faults;
        return faults;
    }

    void IClusterFile.Ask(int component, ConfigurationCall call) => ClusterFile?.Ask(component, call);

    /// <summary>Applies a new configuration, between two steps.</summary>
    /// <param name="addresses">The new addresses; null if no node's address has changed.</param>
    public void ApplyConfiguration(ClusterConfiguration next, NodeAddresses? addresses)
    {
        _agents.ApplyConfiguration(next);
        MissingAgents = FindMissingAgents(next);
        WrongParameters = [];
        ShortTimeouts = [];
        Pump.PostCall(() =>
        {
            if (addresses is not null) SwitchAddresses(addresses, next.Timing);
            _events?.ApplyConfiguration(next);
            _fenceRunner.ApplyConfiguration(next);
            _host.OnCommand(new Reconfigured(next, Clock.Date));
        });
    }

    /// <summary>Applies new node addresses for the same configuration.</summary>
    public void ApplyAddresses(NodeAddresses addresses) =>
        Pump.PostCall(() => SwitchAddresses(addresses, Configuration.Timing));

    /// <inheritdoc cref="AgentRunner.FindReloadableAsync"/>
    public Task<IReadOnlyList<string>> FindReloadableAsync(ClusterConfiguration next) =>
        _agents.FindReloadableAsync(next);

    /// <summary>
    /// Returns the configuration completed with what its fence agents declare. See <see cref="AgentScopes"/>.
    /// </summary>
    public Task<ClusterConfiguration> ApplyDeviceScopesAsync(ClusterConfiguration next) =>
        _fenceRunner.ApplyDeviceScopesAsync(next, Configuration);

    /// <inheritdoc cref="FenceRunner.FindMisclassifiedDeviceAsync"/>
    public Task<FencingDevice?> FindMisclassifiedDeviceAsync() => _fenceRunner.FindMisclassifiedDeviceAsync();

    /// <summary>Reads the node's state on its own thread, between two steps.</summary>
    public Task<T> AskAsync<T>(Func<Stack, T> query)
    {
        var source = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        Pump.PostCall(() => source.TrySetResult(query(Stack)));
        return source.Task;
    }

    /// <inheritdoc cref="StatusBuilder.Read(HostFacts, Instant)"/>
    public Task<StatusTold> ReadStatusAsync() => AskAsync(_ => StatusBuilder.Read(_host.Facts, Clock.Now));

    /// <summary>
    /// Discards the state that is tied to this boot, such as what agents have reported, after the node has left.
    /// </summary>
    public void ForgetBoot()
    {
        _bootNotes?.Forget();
        _commands.ResetBootId();
    }

    /// <summary>Ends this incarnation as a crash does: queued work is lost, and only durable data remains.</summary>
    public void Dispose()
    {
        Interlocked.Exchange(ref _hasEnded, 1);
        Pump.Dispose();
        Network.Dispose();
        Witnesses.Dispose();
        _carrier.Dispose();
        _children.Dispose();
        _agents.Processes?.Dispose();
        _fenceRunner.Dispose();
        _sharedDisks?.Dispose();
        _space.Dispose();
        _bootNotes?.Dispose();
        _disk.Dispose();
    }

    private bool IsCommandHandled(Type commandType) => Stack.Kinds.Any(kind => kind.Commands.Contains(commandType));

    /// <summary>Returns null for a node without a local socket, whose path locates the notes.</summary>
    private BootNotesFile? OpenBootNotes(RealNodeOptions options, NodeEvents? events)
    {
        if (options.Socket == "") return null;
        return new BootNotesFile(options.Socket, Codec) { Failed = why => events?.OnNotesLost(why) };
    }

    private AgentHost CreateAgentHost(ClusterConfiguration configuration, RealNodeOptions options)
    {
        var host = new AgentHost(options.AgentRoot, configuration.NameOf(Self), _commands, _children, options.Socket);
        host.ApplyConfiguration(configuration);
        return host;
    }

    private AgentRunner CreateAgentRunner(ClusterConfiguration configuration, AgentHost agents, NodeEvents? events) =>
        new(configuration, agents, Pump.PostReply)
        {
            OnAgentFinished = events is null ? null : events.OnAgentRan,
            Processes = new ResourceWatcher(configuration, ended => Pump.PostCommand(ended)),
            OnRoleObserved = (resource, isPromoted) => Pump.PostCall(() => PublishRole(resource, isPromoted)),
        };

    /// <summary>Makes the node end when its store fails or its thread stops.</summary>
    private void SubscribeToFailures()
    {
        _disk.Failed += reason => End(NodeEndReason.Store, $"the store failed: {reason}");
        Pump.Ended += () =>
        {
            if (Pump.Fault is { } bug) End(NodeEndReason.Bug, $"a bug of ours: {bug}");
            else End(NodeEndReason.Store, _host.HaltReason);
        };
    }

    private NodeHost CreateHost(RealNodeOptions options)
    {
        var history = new ChangeHistory(Stack.Context, () => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds())
        {
            PreviousIncarnation = _disk.Recovered.OfType<BootRecord>().SingleOrDefault()?.Incarnation ?? 0,
        };
        var recorder = new ChangeRecorder(Stack, history, _agents, Clock, _events);
        Stack.Of<IMonitoring>().Attach(recorder, _disk.Latency.Read, Pump.PostCommand);
        var pinger = new IcmpPinger(Pump.PostReply);
        var ports = new Ports(Clock, Network, _disk, _fenceRunner, recorder.Instances, Clients, pinger)
        {
            ClusterFile = this, Witnesses = Witnesses, BootNotes = _bootNotes,
        };
        return new NodeHost(Self, Stack, ports, recorder)
        {
            Speaks = options.ProtocolLevels, Machine = ReadMachineFacts, Evidence = options.Evidence,
            IncarnationKnownToPeers = options.IncarnationKnownToPeers,
            Entropy = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))),
        };
    }

    /// <summary>
    /// Publishes in a node attribute whether a resource is promoted here. Agents on other nodes find the promoted
    /// instance by that attribute, even while this node is slow.
    /// </summary>
    private void PublishRole(Resource resource, bool isPromoted)
    {
        var name = AttributeName.Promoted(Configuration.NameOf(Self), resource.Id);
        var value = isPromoted ? resource.Agent : null;
        if (Stack.Of<IAttributes>().Find(name) != value) _host.OnCommand(new SetAttribute(name, value, TimeSpan.Zero));
    }

    /// <summary>Collects what the status shows about this machine, and the components cannot know themselves.</summary>
    private MachineFacts ReadMachineFacts() => new(
        Version, [.. MissingAgents, .. Secrets.Unusable],
        [.. Network.Refused.Recent.Select(new PacketRefusalText(Configuration).Describe)])
    {
        UnresolvedHostNames = UnresolvedHosts,
        AddressesOf = _endPoints.AddressesOf,
        Findings =
        [
            .. Secrets.Exposed.Select(fault => SecretExposed.Of(fault)),
            .. WrongParameters.Select(fault => ParametersWrong.Of(fault)),
            .. KeyFault is { } why ? [KeyFileUnusable.Of(why)] : Array.Empty<Finding>(),
        ],
        Notices = [.. MachineNotices.CheckPriority(Pump.IsRealtime), .. ShortTimeouts],
        LastChange = LastChange(Configuration.Agreed),
    };

    private List<string> FindMissingAgents(ClusterConfiguration configuration) =>
        [.. _agents.FindUnavailableAgents(),
            .. configuration.Fencing.Select(_fenceRunner.WhyNotUsable).OfType<string>()];

    private CarrierWatch WatchCarrier(EndPoints endPoints) =>
        new([.. GetOwnAddresses(endPoints)], isUp => Pump.PostCommand(new CarrierChanged(isUp)));

    private IEnumerable<IPAddress> GetOwnAddresses(EndPoints endPoints) =>
        endPoints.Of(Self).Select(own => own.Address);

    private void SwitchAddresses(NodeAddresses addresses, TimingOptions nextTiming)
    {
        // Each node switches at a different moment, so the old addresses stay in use for TakeUp, the longest that a
        // node may lag behind. That time grows with the token, so use the timing with the longer token.
        var slower = nextTiming.Token > Configuration.Timing.Token ? nextTiming : Configuration.Timing;
        Network.SwitchAddresses(addresses, slower.TakeUp, Pump.Poller);
        _endPoints = addresses.EndPoints;
        if (_carrier.Addresses.SequenceEqual(GetOwnAddresses(addresses.EndPoints))) return;
        _carrier.Dispose();
        // A new watch assumes that the carrier is up, and reports only changes from there.
        Pump.PostCommand(new CarrierChanged(IsUp: true));
        _carrier = WatchCarrier(addresses.EndPoints);
        _carrier.Start();
    }

    private void End(NodeEndReason endReason, string message)
    {
        if (Interlocked.Exchange(ref _hasEnded, 1) != 0) return;
        _host.Halt(message);
        Ended?.Invoke(endReason, message);
    }
}
