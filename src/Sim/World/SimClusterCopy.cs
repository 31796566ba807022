using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a second cluster that was copied from the real one, and competes for the vote of the same arbiter or
/// quorum disks. The copy is only a real <see cref="WitnessClient"/>, to which this class feeds made-up views.
/// MODEL: only one of the copy's nodes polls the witness, and its views follow a script.
/// <para>
/// There are two kinds. A cloned copy is a duplicate of one node's machine: it has that node's stored state, and claims
/// the witness's vote for itself alone. A restored copy comes from a backup, and so is a new generation. Its view
/// alternates between all nodes and a single node, and in the single-node view it claims the vote.
/// </para>
/// </summary>
internal sealed class SimClusterCopy(World world, NodeId self, ClusterConfiguration cluster)
{
    private static readonly TimeSpan TimeWithAllNodes = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan TimeAlone = TimeSpan.FromSeconds(5);

    private readonly WitnessClient _client = new(new ComponentContext(self, cluster));
    private readonly Effects _effects = new();
    private ViewId _viewId;
    // The identity of the witness whose vote the copy claims; zero until it is known.
    private ulong _witnessIdentity;
    private bool _isSwitchedOff;

    // For a restored copy: the disks on which its last read found a sector of another generation. Null for a clone.
    private HashSet<string>? _occupiedDisks;

    private SimWitnesses Witnesses => world.Witnesses;

    /// <summary>
    /// Starts a copy of the first node that has quorum, and returns an action that switches it off. Does nothing if
    /// there is no such node, or the cluster has no witness.
    /// </summary>
    public static Action Start(World world, ClusterCopyKind kind)
    {
        var cluster = world.Configuration;
        var stacks = cluster.MemberNodes.Select(node => world.Nodes[node.Index].Stack).OfType<Stack>();
        if (cluster.Quorum.Witness is null || stacks.FirstOrDefault(HasQuorum) is not { } original) return () => { };
        var copy = new SimClusterCopy(world, original.Context.Self, cluster);
        if (kind == ClusterCopyKind.Cloned) copy.StartAsClone(original);
        else copy.StartAsRestored(original.Of<NodeQuorum>().View?.Id.Epoch ?? 0);
        var cloneEntry = (original.Context.Self, world.Simulation.Now);
        if (kind == ClusterCopyKind.Cloned) world.Witnesses.Clones.Add(cloneEntry);
        return () =>
        {
            world.Witnesses.Clones.Remove(cloneEntry);
            copy._isSwitchedOff = true;
            world.Witnesses.OnCopyEnded();
        };
    }

    private static bool HasQuorum(Stack stack) => stack.Components.OfType<NodeQuorum>().Any(each => each.IsQuorate);

    private void StartAsClone(Stack original)
    {
        var stored = original.Of<WitnessClient>().StoredState;
        var quorum = original.Of<NodeQuorum>();
        _viewId = quorum.View?.Id ?? default;
        // InForce[0] is the established electorate, which holds the identity of the enrolled witness.
        _witnessIdentity = quorum.QuorumRules?.InForce[0].Identity ?? 0;
        Step(stored with { Incarnation = stored.Incarnation + 1, Entropy = Witnesses.NewIdentity() });
        ClaimVoteAlone();
    }

    private void StartAsRestored(ulong epoch)
    {
        _occupiedDisks = [];

        // A generation is identified by the view that founded it. Name the highest possible node as that view's
        // coordinator, so that the id differs from that of every generation of the original.
        _viewId = new ViewId(epoch + EpochGaps.Restore, new NodeId(NodeSet.Capacity - 1));
        Witnesses.CopiedGenerations.Add(_viewId.Packed);
        var generation = new ClusterGeneration(
            _viewId.Packed, Parent: 0, cluster.MemberNodes, Lost: default, GenerationRole.Founder);
        Step(new Started(Incarnation: 1, Records: []) { Generation = generation, Entropy = Witnesses.NewIdentity() });
        RunViewCycle();

        // One token later, the copy learns its cluster identity, which differs from the original's.
        var identity = new ClusterIdentity(Witnesses.NewIdentity(), Date: 0, IsOriginal: false);
        Witnesses.Schedule(cluster.Timing.Token.Ticks, () => Step(new ClusterIdentified(identity)));
    }

    /// <summary>Installs a quorate view of all nodes, later a view of this node alone, and then repeats.</summary>
    private void RunViewCycle()
    {
        if (_isSwitchedOff) return;
        Step(new QuorumDecided(InstallView(cluster.MemberNodes), Quorate: true));
        Witnesses.Schedule(TimeWithAllNodes.Ticks, ClaimVoteAlone);
        Witnesses.Schedule((TimeWithAllNodes + TimeAlone).Ticks, RunViewCycle);
    }

    /// <summary>Installs a view of this node alone, and asks for the witness's vote if the witness is known.</summary>
    private void ClaimVoteAlone()
    {
        var previousView = _viewId;
        var view = InstallView(NodeSet.Of(self));
        if (_witnessIdentity != 0) Step(new VoteWanted(view.Id, [_witnessIdentity], previousView, view.Nodes));
    }

    /// <summary>Tells the witness client of a new view of these nodes, and that they all reach each other.</summary>
    private View InstallView(NodeSet nodes)
    {
        _viewId = new ViewId(_viewId.Epoch + 1, self);
        var view = new View(
            _viewId,
            [.. nodes.Select(node => new Member(node, Incarnation: 1, Born: 1))],
            LastSeen: [],
            ProtocolLevel.Newest);
        Step(new ViewInstalled(view));
        var heartbeats = Enumerable.Repeat(
            new Heartbeat(Incarnation: 1, Configuration: 0, nodes, Beacon: 0), nodes.IndexLimit);
        Step(new ConnectivityChanged(new Connectivity(self, [.. heartbeats])));
        return view;
    }

    /// <summary>Passes an event to the witness client, and carries out its timers and its calls to witnesses.</summary>
    private void Step(Event @event)
    {
        if (_isSwitchedOff) return;
        _client.Step(new Input(new Instant(world.Simulation.Now), self, @event), _effects);
        for (var i = 0; i < _effects.Count; i++)
        {
            var (kind, effect, _, delay) = _effects[i];
            if (kind == EffectKind.After) Witnesses.Schedule(delay.Ticks, () => Step(effect));
            else if (effect is WitnessSeen { Identity: not 0 } seen) _witnessIdentity = seen.Identity;
            else if (effect is WitnessCall call) Witnesses.Schedule(DrawTravelTime(), () => ServeCall(call));
        }

        _effects.Clear();
    }

    /// <summary>Executes a call on the simulated witness. An unreachable witness gives a timeout.</summary>
    private void ServeCall(WitnessCall call)
    {
        const string timeoutReason = "no answer in time";
        if (_isSwitchedOff) return;
        switch (call)
        {
            case ArbiterCall { Arbiter.Host: var host } typedCall when IsReachable(host):
                Witnesses.GetArbiter(host).Receive(
                    new ArbiterCaller(cluster.Name, self), typedCall.Request,
                    (answer, why) => SendReply(new ArbiterReply(call.Id, answer, why)));
                break;
            case ArbiterCall:
                SendReply(new ArbiterReply(call.Id, Answer: null, timeoutReason));
                break;
            case QuorumDiskCall { Device: var path } typedCall:
                SendReply(IsReachable(path) ? CallQuorumDisk(typedCall) : new QuorumDiskReply(
                    call.Id, Identity: 0, Sectors: [], timeoutReason));
                break;
            default:
                // The remaining kind of call runs the heuristics.
                SendReply(new HeuristicsReply(call.Id));
                break;
        }
    }

    /// <summary>
    /// Performs the copy's call on a quorum disk. A restored copy may take over a disk that it found empty, or erase
    /// one, but must not overwrite another generation's sectors.
    /// </summary>
    private QuorumDiskReply CallQuorumDisk(QuorumDiskCall call)
    {
        var disk = Witnesses.GetDisk(call.Device);
        // For a clone _occupiedDisks is null, so a clone may always claim a disk.
        var wasFoundOccupied = _occupiedDisks is not null && _occupiedDisks.Contains(call.Device);
        var reply = disk.AnswerCopy(self, call, mayClaimDisk: call.Erases || !wasFoundOccupied);

        // Remember whether the disk holds a sector of a generation that is not a copy.
        var isOccupied = reply.Sectors.Select(QuorumDiskDevice.DecodeSector).Any(
            sector => sector is not null && !Witnesses.CopiedGenerations.Contains(sector.Report.Generation));
        if (isOccupied) _occupiedDisks?.Add(call.Device);
        else _occupiedDisks?.Remove(call.Device);
        return reply;
    }

    private bool IsReachable(string witness) => !Witnesses.HasFault(WitnessFaultKind.Cut, witness)
        && !Witnesses.HasFault(WitnessFaultKind.Hang, witness) && !Witnesses.HasFault(WitnessFaultKind.Down, witness);

    private void SendReply(Reply reply) => Witnesses.Schedule(DrawTravelTime(), () => Step(reply));

    /// <summary>Draws how long one request or reply travels. The delay is not that of a particular witness.</summary>
    private long DrawTravelTime() => Witnesses.DrawDelay(name: "");
}
