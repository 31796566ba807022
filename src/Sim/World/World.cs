using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// One simulated world: machines, links, disks, power switches and agents, running on one thread and one virtual clock.
/// All nondeterminism comes from <see cref="Choices"/>, the source of random decisions. So the same binary,
/// configuration, options and choices always give the same run.
/// </summary>
internal sealed class World : IHostObserver
{
    private readonly Func<ClusterConfiguration, NodeId, Stack> _buildStack;
    private string[] _roles = [];

    public World(
        ClusterConfiguration configuration,
        Func<ClusterConfiguration, NodeId, Stack> buildStack,
        IWireFormat format,
        IChoices choices,
        WorldOptions options,
        ITraceWindow? window = null)
    {
        Configuration = configuration;
        Files = [configuration];
        EditedConfigurations = [configuration];
        _buildStack = buildStack;
        FileRegistry = new SimFileRegistry(configuration);
        Format = format;
        RecordCache = new RecordDecodeCache(format);
        Choices = choices;
        Options = options;
        Simulation = new Simulation(CreateReorderBuffer(options.Reordering, choices));
        Types = new EventTypeCache(options.Testbed);
        Trace = new Trace(window);
        CoverageCounter = new CoverageCounter(this);
        Transitions = new TransitionDetector(this);
        Truth = new GroundTruth(this);
        Locks = new LockLedger(configuration)
        {
            MayRevokeLate = Truth.MayRevokeLate,
            TryExemptFrozenNode = () => FrozenNodeExemption.ExcusesLateHolder(Facts),
            TryExemptUnfencedPair = () => UnfencedPairExemption.ExcusesHolder(Facts, configuration),
        };
        Network = new SimNetwork(this, options.Network);
        FenceDevices = new SimFenceDevices(this);
        Operators = new OperatorClients(this);
        Nodes = new SimNodes(configuration.AllNodes, node => new SimNode(this, node));
    }

    /// <summary>
    /// The scenario's configuration, with the most recently agreed edits, votes and timeouts. The simulator's ground
    /// truth identifies resources and devices by their index in this configuration, whichever file a node runs.
    /// </summary>
    public ClusterConfiguration Configuration { get; private set; }

    /// <summary>The machines that are not in the current cluster file. They have no votes.</summary>
    public NodeSet RemovedNodes { get; private set; }

    /// <summary>The machines that some change has put into the cluster file.</summary>
    public NodeSet AddedNodes { get; private set; }

    /// <summary>The cluster files of the run, indexed by revision.</summary>
    public List<ClusterConfiguration> Files { get; }

    /// <summary>
    /// For each of the <see cref="Files"/>: the scenario's configuration with the edits of that file applied.
    /// </summary>
    public List<ClusterConfiguration> EditedConfigurations { get; }

    /// <summary>All cluster files of the run, whether committed or not.</summary>
    public SimFileRegistry FileRegistry { get; }

    public IWireFormat Format { get; }

    public RecordDecodeCache RecordCache { get; }

    public IChoices Choices { get; }

    public WorldOptions Options { get; }

    public Simulation Simulation { get; }

    public EventTypeCache Types { get; }

    public Trace Trace { get; }

    /// <summary>The run's timeline, whose entries are called key events.</summary>
    public KeyEventLog Chronicle { get; } = new();

    public ExemptionLog Exemptions { get; } = new();

    /// <summary>
    /// The facts by which exemptions are judged for the world's own checks. They report every scenario step as not
    /// done.
    /// </summary>
    public WorldFacts Facts => field ??= new WorldFacts(this, _ => false);

    public ServiceAvailability Availability { get; } = new();

    /// <inheritdoc cref="IServiceTruth.InjectedFaults"/>
    public List<InjectedFault> InjectedFaults { get; } = [];

    /// <summary>The test oracle: what really happens, whatever the nodes believe.</summary>
    public GroundTruth Truth { get; }

    public CoverageCounter CoverageCounter { get; }

    public TransitionDetector Transitions { get; }

    public SimNetwork Network { get; }

    public SimFenceDevices FenceDevices { get; }

    public SimWitnesses Witnesses => field ??= new SimWitnesses(this);

    /// <summary>Null without arbitrated tickets.</summary>
    public SimSites? Sites { get; private set; }

    public OperatorClients Operators { get; }

    public SimNodes Nodes { get; }

    /// <summary>
    /// The number of disk states that the planned crash could have left; 0 if the crash did not happen.
    /// </summary>
    public int CrashStateCount { get; set; }

    /// <summary>A sentence that describes the first wrong answer given to a client; null if there was none.</summary>
    public string? WrongAnswer { get; private set; }

    /// <summary>The clients that hold each exclusive entry of the replicated state.</summary>
    public SortedDictionary<string, List<EntryHolder>> Holders { get; } = new(StringComparer.Ordinal);

    /// <summary>What has been reported to clients about their locks.</summary>
    public LockLedger Locks { get; }

    /// <summary>What the stores of clients have done with their transactions.</summary>
    public TransactionLedger Transactions { get; } = new();

    /// <summary>The keys of all commands that were reported to their clients as done.</summary>
    public HashSet<string> CompletedCommandKeys { get; } = [];

    /// <summary>The total number of steps of all components on all nodes.</summary>
    public long StepCount { get; private set; }

    /// <summary>The role of each component of a node, by component index; empty before the first node starts.</summary>
    public IReadOnlyList<string> Roles => _roles;

    public Stack BuildStack(NodeId node)
    {
        var stack = _buildStack(Nodes[node.Index].Installation.File, node);
        if (_roles.Length == 0) _roles = [.. stack.Kinds.Select(kind => kind.Role)];
        return stack;
    }

    /// <summary>Makes a newly agreed revision the <see cref="Configuration"/> by which the run is judged.</summary>
    public void AdoptAgreedConfiguration(ClusterConfiguration agreed)
    {
        // Configuration keeps every machine of the scenario, so that indexes stay valid. One that the revision lacks
        // only loses its votes.
        AddedNodes |= RemovedNodes & agreed.AllNodes;
        RemovedNodes = Configuration.AllNodes - agreed.AllNodes;
        var nodes = Configuration.Nodes.Select((node, i) =>
            agreed.AllNodes.Contains(new NodeId((byte)i)) ? agreed.Nodes[i] : node with { Votes = 0 });
        var edited = EditedConfigurations[(int)agreed.Agreed.Number];
        Configuration = edited with
        {
            Agreed = agreed.Agreed, Nodes = [.. nodes], Timing = agreed.Timing, Quorum = agreed.Quorum,
            ArbitratedTickets = agreed.ArbitratedTickets,
        };
    }

    /// <summary>
    /// Returns the index in <c>Configuration</c> of a resource that may come from another revision of the cluster file.
    /// </summary>
    public int IndexOf(Resource resource)
    {
        var index = Configuration.FindResource(resource.Id, resource.Index);
        return index >= 0 ? index : IndexOf(resource.Id);
    }

    /// <summary>Returns the index in <c>Configuration</c> of a resource, which may have been renamed since.</summary>
    public int IndexOf(string resource) =>
        Configuration.FindResource(ResourceAliases.GetOriginalId(resource, Configuration));

    /// <summary>Gives all nodes power at once; their daemons start one soon after the other.</summary>
    public void Start()
    {
        if (Configuration.ArbitratedTickets.Count > 0) Sites = new SimSites(this);
        foreach (var node in Nodes) node.PowerOn(Options.FirstBootTime);
    }

    /// <summary>
    /// Returns whether the node has power, runs a daemon that no fault affects, and is connected in both directions to
    /// every other such node.
    /// </summary>
    public bool IsUntroubled(NodeId node)
    {
        if (!Nodes[node.Index].IsHealthy) return false;
        foreach (var other in Configuration.AllNodes)
            if (other != node && Nodes[other.Index].IsHealthy && !Network.AreConnected(node, other))
                return false;
        return true;
    }

    public void ReportWrongAnswer(string description)
    {
        WrongAnswer ??= description;
        Truth.ChangedAspects |= Aspect.Operators;
    }

    /// <summary>Adds a key event to the run's chronicle and to its trace hash.</summary>
    public void Report(NodeId? node, Happening report)
    {
        var keyEvent = KeyEvent.Create(Simulation.Now, Simulation.EventCount, node, report, Configuration);
        Trace.AddWorldEvent(keyEvent.Time, report.Kind, node, keyEvent.Text);
        Chronicle.Add(keyEvent);
    }

    private static SlotInputBuffer? CreateReorderBuffer(Reordering? reordering, IChoices choices) => reordering is null
        ? null
        : new SlotInputBuffer(reordering.Slot.Ticks, reordering.Order?.Invoke() ?? new RandomDeliveryOrder(choices));

    void IHostObserver.OnStep(NodeId node, int component, in Input input)
    {
        StepCount++;
        var type = Types.Get(input.Event);
        // An input with a tag is a message, whose type some component must have declared.
        if (type.Tag >= 0 && !CoverageCounter.Coverage.TryCountMessage(type.Tag))
            throw SimNetwork.CreateUnreadableError(input.Event);
        var machine = Nodes[node.Index];
        Trace.AddStep(Simulation.Now, node, component, _roles[component], input.Event, type.Hash, machine.Digest);
        Simulation.Recorder?.RecordStep(node, component, input.Event);
        Transitions.OnEvent(node, input.Event);
        if (input.Event is RunAction request) Truth.Prohibitions.OnReceived(input.From, node, request);
        else if (input.Event is Outgoing { Message: RunAction sent } outgoing)
            Truth.Prohibitions.OnSent(node, outgoing.To.Lowest, sent);
        machine.CountStep();
    }

    /// <summary>Passes an event that a node's component has raised to the parts of the world that follow it.</summary>
    void IHostObserver.OnRaised(NodeId node, int component, Event raised)
    {
        if (raised is PeerMisbehaved misbehaviour) CheckRejectedMessage(node, component, misbehaviour);
        if (raised is UnfencingLearned learned) Nodes[node.Index].FenceAgents.RecordPeerReport(learned.Agent);

        // Pass the progress of operators' commands and of a node's exit to the simulated operators and machines, and
        // the facts that checkers need to the oracle.
        if (raised is OperatorAnswer answer) Operators.OnAnswered(node, answer);
        else if (raised is RemovalLeaveWanted removal) Operators.OnRemovalLeave(removal.Leave.Node);
        else if (raised is NodesDraining draining) Operators.OnDraining(draining.Nodes);
        else if (raised is LeaveProposed or LeaveDecided) Truth.DryRuns.OnLeave(node, raised is LeaveProposed);
        else if (raised is LockObeyed) Exemptions.Commands.OnLockObeyed(node, Nodes[node.Index].SimulatedIncarnation);
        else if (raised is AdmissionChanged admission) Truth.DryRuns.OnAdmissionChanged(node, admission);
        else if (raised is Departing departure) Nodes[node.Index].Departure = departure;
        else if (raised is Groups.GroupPrimaryFormed formed) Exemptions.Quorums.OnGroupPrimary(formed.Primary.Nodes);
        else if (raised is GoodbyeSaid) Nodes[node.Index].IsAboutToExit = true;
        // LifeOver ends the incarnation, so the daemon restarts. IncarnationRefused is the kind of LifeOver in which
        // peers have refused the incarnation. Its Last is the incarnation number that those peers remember.
        else if (raised is LifeOver ending)
            Nodes[node.Index].RestartDaemon(ending.Why, (ending as IncarnationRefused)?.Last ?? 0);
        else if (raised is FailureNoticed failure && Nodes[node.Index].Stack is { Context: var context })
            Truth.OnResourceFailed(
                IndexOf(context.Configuration.Resources[failure.Resource]), node, failure.LeavesNode);

        // Note for the exemptions whether the departed node still runs a resource that its cluster file has deleted.
        if (raised is NodeDeparted or LeftCluster)
        {
            var departedNode = (raised as NodeDeparted)?.Node ?? node;
            Exemptions.Quorums.HasNodeLeftWithDeletedResource |=
                Truth.RunningParameters.RunsDeletedResource(Nodes[departedNode.Index].Installation.File, departedNode);
        }
        Transitions.OnEvent(node, raised);
        Truth.Prohibitions.OnRaised(node, raised);
        Truth.Beliefs.OnEventRaised(node, raised);
    }

    /// <summary>
    /// Throws if a node has rejected the message of a correct peer. A node checks its peers' messages instead of
    /// asserting on them, so a failed check among correct nodes is a bug in Ocf. The exception is a run in which a
    /// fault has destroyed committed data. The logs of two correct nodes can then contradict each other, and a node
    /// rightly rejects the other's snapshot.
    /// </summary>
    private void CheckRejectedMessage(NodeId node, int component, PeerMisbehaved misbehaviour)
    {
        if (Options.HasFaultyPeer) return;
        var isConflictOfLogs = misbehaviour is { IsSenderAtFault: false, Message: Groups.SnapshotOffered };
        if (isConflictOfLogs && Exemptions.ReplicaLag.IsDamaged) return;
        throw new InvariantViolation(
            $"{_roles[component]} drops a {misbehaviour.Message.GetType().Name} of a correct peer\n"
            + $"  with receiver = {node}, sender = {misbehaviour.Node}, message = {misbehaviour.Message}");
    }
}
