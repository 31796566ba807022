using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The simulated port through which one node calls arbiters, quorum disks and its heuristics.</summary>
internal sealed class SimWitnessPort(World world, SimNode node) : IWitnesses
{
    private const string TimeoutReason = "no answer in time";

    public void Ask(int component, WitnessCall call)
    {
        var witnesses = world.Witnesses;
        switch (call)
        {
            // Several simulated clusters (sites) may share the arbiters that lease their tickets.
            case ArbiterCall { Request: TicketRequest } request when world.Options.SharedArbiters is { } shared:
                shared.CallArbiter(request, CreateExchange(new ArbiterReply(call.Id, Answer: null, TimeoutReason)));
                break;
            case ArbiterCall request:
                witnesses.GetArbiter(request.Arbiter.Host)
                    .HandleCall(request, CreateExchange(new ArbiterReply(call.Id, Answer: null, TimeoutReason)));
                break;
            case QuorumDiskCall request:
                witnesses.GetDisk(request.Device)
                    .HandleCall(
                        request, CreateExchange(new QuorumDiskReply(call.Id, Identity: 0, Sectors: [], TimeoutReason)));
                break;
            default:
                // The remaining kind of call runs the node's heuristics, which take 2 to 50 ms.
                Invariant.That(call is HeuristicsCall);
                // The fault text is empty if the heuristics succeed.
                var fault = witnesses.FailsHeuristics(node.Id) ? "a command has exited with 1" : "";
                var duration = witnesses.RandomSource.Between(2, 50) * TimeSpan.TicksPerMillisecond;

                // A ping that gets no answer fails only at its timeout.
                if (fault != "" && witnesses.RandomSource.CoinFlip()) duration = long.MaxValue;
                CreateExchange(new HeuristicsReply(call.Id, TimeoutReason))
                    .SendReply(duration, new HeuristicsReply(call.Id, fault));
                break;
        }

        WitnessExchange CreateExchange(Reply timeoutReply) => new(world, node, component, call.Timeout, timeoutReply);
    }
}

/// <summary>
/// One call to a witness, which gets exactly one reply. Its timeout timer is started only when needed, because most
/// polls are answered in time.
/// </summary>
internal sealed class WitnessExchange(World world, SimNode node, int component, TimeSpan timeout, Reply timeoutReply)
{
    private readonly int _incarnation = node.SimulatedIncarnation;
    private readonly int _powerGeneration = node.PowerGeneration;
    private readonly long _deadline = world.Simulation.Now + timeout.Ticks;
    private bool _hasTimer;
    private bool _isReplied;

    public NodeId Node => node.Id;

    /// <summary>
    /// Whether the calling process has ended and its machine, still powered, has closed its connections.
    /// </summary>
    public bool IsClosed => node.SimulatedIncarnation != _incarnation && node.PowerGeneration == _powerGeneration;

    /// <summary>Whether nobody waits for the reply any more.</summary>
    public bool IsFinished => _isReplied || node.SimulatedIncarnation != _incarnation;

    private long TicksUntilDeadline => Math.Max(0, _deadline - world.Simulation.Now);

    /// <summary>
    /// Delivers the request to the witness after a delay. Delivery is postponed while the witness hangs.
    /// </summary>
    public void SendRequest(string witness, Action onArrival)
    {
        var delay = world.Witnesses.DrawDelay(witness, Node);
        if (delay > TicksUntilDeadline) StartTimer();
        world.Witnesses.Schedule(delay, DeliverUnlessHanging);

        void DeliverUnlessHanging()
        {
            if (!world.Witnesses.HasFault(WitnessFaultKind.Hang, witness, Node))
            {
                onArrival();
                return;
            }

            StartTimer();
            world.Witnesses.HoldRequest(DeliverUnlessHanging);
        }
    }

    /// <summary>Makes the call time out at its deadline, unless it gets a reply first.</summary>
    public void StartTimer()
    {
        if (_hasTimer || _isReplied) return;
        _hasTimer = true;
        world.Witnesses.Schedule(TicksUntilDeadline, () => SendReply(delay: 0, timeoutReply));
    }

    /// <summary>
    /// Delivers the reply after <paramref name="delay"/> ticks. If it would arrive after the deadline, the node gets
    /// the timeout reply at the deadline instead. Only the first reply counts.
    /// </summary>
    public void SendReply(long delay, Reply reply)
    {
        if (_isReplied) return;
        _isReplied = true;
        if (delay > TicksUntilDeadline)
        {
            delay = TicksUntilDeadline;
            reply = timeoutReply;
        }
        world.Simulation.Schedule(delay, new ScheduledEvent(node, NodeInput.Reply, _incarnation, component, reply));
    }
}
