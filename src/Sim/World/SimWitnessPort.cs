using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>The simulated port through which one node calls arbiters, quorum disks and its heuristics.</summary>
internal sealed class SimWitnessPort(World world, SimNode node) : IWitnesses
{
    private const string TimedOut = "no answer in time";

    public void Ask(int component, WitnessCall call)
    {
        var witnesses = world.Witnesses;
        switch (call)
        {
            case ArbiterCall { Request: TicketRequest } request when world.Options.Arbiters is { } shared:
                shared.Ask(request, Begin(new ArbiterReply(call.Id, Answer: null, TimedOut)));
                break;
            case ArbiterCall request:
                witnesses.Arbiter(request.Arbiter.Host)
                    .Ask(request, Begin(new ArbiterReply(call.Id, Answer: null, TimedOut)));
                break;
            case QuorumDiskCall request:
                witnesses.Disk(request.Device)
                    .Ask(request, Begin(new QuorumDiskReply(call.Id, Identity: 0, Sectors: [], TimedOut)));
                break;
            default:
                Invariant.That(call is HeuristicsCall);
                var fault = witnesses.FailsHeuristics(node.Id) ? "a command has exited with 1" : "";
                var takes = witnesses.RandomSource.Between(2, 50) * TimeSpan.TicksPerMillisecond;

                // A ping that gets no answer fails only at its timeout.
                if (fault != "" && witnesses.RandomSource.CoinFlip()) takes = long.MaxValue;
                Begin(new HeuristicsReply(call.Id, TimedOut)).Reply(takes, new HeuristicsReply(call.Id, fault));
                break;
        }

        WitnessExchange Begin(Reply timedOut) => new(world, node, component, call.Timeout, timedOut);
    }
}

/// <summary>
/// One call to a witness, which gets exactly one reply. Its timeout timer is started only when needed, because most
/// polls are answered in time.
/// </summary>
internal sealed class WitnessExchange(World world, SimNode node, int component, TimeSpan timeout, Reply timedOut)
{
    private readonly int _incarnation = node.IncarnationCount;
    private readonly int _powerGeneration = node.PowerGeneration;
    private readonly long _deadline = world.Simulation.Now + timeout.Ticks;
    private bool _hasTimer;
    private bool _isReplied;

    public NodeId Node => node.Id;

    /// <summary>
    /// Whether the calling process has ended and its machine, still powered, has closed its connections.
    /// </summary>
    public bool IsClosed => node.IncarnationCount != _incarnation && node.PowerGeneration == _powerGeneration;

    /// <summary>Whether nobody waits for the reply any more.</summary>
    public bool IsOver => _isReplied || node.IncarnationCount != _incarnation;

    private long Left => Math.Max(0, _deadline - world.Simulation.Now);

    /// <summary>
    /// Delivers the request to the witness after a delay. Delivery is postponed while the witness hangs.
    /// </summary>
    public void Travel(string witness, Action arrive)
    {
        var delay = world.Witnesses.DelayOf(witness, Node);
        if (delay > Left) StartTimer();
        world.Witnesses.After(delay, TryToArrive);

        void TryToArrive()
        {
            if (!world.Witnesses.Has(WitnessFaultKind.Hang, witness, Node))
            {
                arrive();
                return;
            }

            StartTimer();
            world.Witnesses.Hang(TryToArrive);
        }
    }

    /// <summary>Makes the call time out at its deadline, unless it gets a reply first.</summary>
    public void StartTimer()
    {
        if (_hasTimer || _isReplied) return;
        _hasTimer = true;
        world.Witnesses.After(Left, () => Reply(delay: 0, timedOut));
    }

    public void Reply(long delay, Reply reply)
    {
        if (_isReplied) return;
        _isReplied = true;
        if (delay > Left)
        {
            delay = Left;
            reply = timedOut;
        }
        world.Simulation.Schedule(delay, new Occurrence(node, NodeInput.Reply, _incarnation, component, reply));
    }
}
