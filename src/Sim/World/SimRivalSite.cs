using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates another site of one ticket, or a copy of this site, as one process around the real
/// <see cref="TicketClient"/>. MODEL: it is the worst case that the assumptions allow. It starts its resources at once,
/// needs all of <c>acquire-after</c> to stop them after an expiry, and has the slowest permitted clock. Other sites
/// name no lessee, like release 0.2.0.
/// </summary>
internal sealed class SimRivalSite(World world, string name, ArbitratedTicket ticket) : IControllableRivalSite
{
    private const int MaxAttempts = 30;

    private readonly NodeClock _clock = new(offsetTicks: 0, driftPpm: -90_000);
    private readonly List<OtherSiteAction> _faults = [];

    // The pending commands of a planned move: true for a grant, false for a revocation.
    private readonly Queue<bool> _commands = new();
    private TicketClient _client = NewClient(world, name, ticket);
    private TicketChange? _change;
    private int _attempts;
    private Instant _resourcesStopAt;
    private Instant _timerAt;
    private long _lastCallId;

    public string Name => name == world.Configuration.Name ? $"a copy of {name}" : name;

    public string Ticket => ticket.Id;

    public bool IsActive { get; private set; }

    public bool IsCandidate => _faults.Count == 0 && _client.Term.IsGrant && _client.Answers.Count >= ticket.Majority;

    public string? AwaitedSite => _client.Answers.Any(each => each.HeldIn == _client.Term) ? null : _client.Holder;

    private Instant Now => new(_clock.Read(world.Simulation.Now));

    public Action Perform(OtherSiteAction act)
    {
        if (act == OtherSiteAction.AcquireTicket)
        {
            _commands.Enqueue(false);
            _commands.Enqueue(true);
        }
        else
        {
            _faults.Add(act);
        }

        if (act == OtherSiteAction.Crash)
        {
            _client = NewClient(world, name, ticket);
            _change = null;
            _resourcesStopAt = default;
        }
        Advance();
        return () =>
        {
            if (_faults.Remove(act)) Advance();
        };
    }

    /// <summary>
    /// Starts or stops the site's resources as its lease demands, polls the arbiters, and sets the next timer.
    /// </summary>
    public void Advance()
    {
        var now = Now;
        var cleanStopAt = Now + TimeSpan.FromSeconds(1);
        if (_client.GetLeaseStateAt(now) == LeaseState.Held)
            _resourcesStopAt = _client.Lease.Until + ticket.AcquireAfter;
        else if (_client.GetLeaseStateAt(now) == LeaseState.Draining && cleanStopAt < _resourcesStopAt)
            _resourcesStopAt = cleanStopAt;
        var shouldBeActive = now < _resourcesStopAt;
        if (IsActive != shouldBeActive)
        {
            IsActive = !IsActive;
            world.Truth.ChangedAspects |= Aspect.Resources;
            world.Report(
                node: null, new Told("other-site", $"{Name} {(IsActive ? "starts" : "stops")} what needs {Ticket}"));
        }

        if (_faults.Contains(OtherSiteAction.Crash)) return;
        AdvanceCommands();
        foreach (var call in _client.Poll(now, IsActive ? TicketDuty.Keep : TicketDuty.Release, ref _lastCallId))
            CallArbiter(call);
        var wakesForStop = IsActive && (_resourcesStopAt < _client.NextPoll || _client.NextPoll <= now);
        var nextTimerAt = wakesForStop ? _resourcesStopAt : _client.NextPoll;
        if (nextTimerAt <= now || nextTimerAt == _timerAt) return;
        _timerAt = nextTimerAt;
        world.Witnesses.Schedule(_clock.ToVirtualTime(nextTimerAt.Ticks) - world.Simulation.Now, Advance);
    }

    private static TicketClient NewClient(World world, string name, ArbitratedTicket ticket) =>
        new(name, ticket, name == world.Configuration.Name ? world.Witnesses.NewIdentity() : 0);

    /// <summary>The operator repeats a command at each poll until it is done.</summary>
    private void AdvanceCommands()
    {
        if (_commands.TryPeek(out var isGrant) && (_attempts == 0 || Now >= _client.NextPoll))
            _change ??= new TicketChange(name, _client, new ChangeTicket(Ticket, isGrant, IsForced: true));
        if (_change?.Advance() is not { } answer) return;
        _change = null;
        if (answer.Outcome != OperatorOutcome.Done)
        {
            _attempts++;
            if (_attempts < MaxAttempts) return;
        }
        _commands.Dequeue();
        _attempts = 0;
        AdvanceCommands();
    }

    private void CallArbiter(ArbiterCall call)
    {
        var witnesses = world.Witnesses;
        var host = call.Arbiter.Host;
        var isAwaitingReply = true;
        witnesses.Schedule(call.Timeout.Ticks, () => HandleReply(answer: null, "timed out"));
        witnesses.Schedule(witnesses.DrawDelay(host), DeliverRequest);

        void DeliverRequest()
        {
            if (_faults.Contains(OtherSiteAction.Cut) || witnesses.HasFault(WitnessFaultKind.Cut, host)) return;
            if (witnesses.HasFault(WitnessFaultKind.Hang, host)) witnesses.HoldRequest(DeliverRequest);
            else witnesses.GetArbiter(host).Receive(new ArbiterCaller(name, Node: default), call.Request, SendReply);
        }

        void SendReply(Message? answer, string fault) =>
            witnesses.Schedule(witnesses.DrawDelay(host), () => HandleReply(answer, fault));

        void HandleReply(Message? answer, string fault)
        {
            if (!isAwaitingReply) return;
            isAwaitingReply = false;
            _client.OnReply(Now, new ArbiterReply(call.Id, answer, fault));
            Advance();
        }
    }
}
