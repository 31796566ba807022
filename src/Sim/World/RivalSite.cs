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
internal sealed class RivalSite(World world, string name, ArbitratedTicket ticket) : IRival
{
    private const int MaxAttempts = 30;

    private readonly NodeClock _clock = new(offsetTicks: 0, driftPpm: -90_000);
    private readonly List<RivalAct> _faults = [];

    // The pending commands of a planned move: true for a grant, false for a revocation.
    private readonly Queue<bool> _commands = new();
    private TicketClient _client = NewClient(world, name, ticket);
    private TicketChange? _change;
    private int _attempts;
    private Instant _stoppedAt;
    private Instant _timerAt;
    private long _lastCall;

    public string Name => name == world.Configuration.Name ? $"a copy of {name}" : name;

    public string Ticket => ticket.Id;

    public bool IsActive { get; private set; }

    public bool IsCandidate => _faults.Count == 0 && _client.Term.IsGrant && _client.Answers.Count >= ticket.Majority;

    public string? Awaited => _client.Answers.Any(each => each.HeldIn == _client.Term) ? null : _client.Holder;

    private Instant Now => new(_clock.Read(world.Simulation.Now));

    public Action Do(RivalAct act)
    {
        if (act == RivalAct.AcquireTicket)
        {
            _commands.Enqueue(false);
            _commands.Enqueue(true);
        }
        else
        {
            _faults.Add(act);
        }

        if (act == RivalAct.Crash)
        {
            _client = NewClient(world, name, ticket);
            _change = null;
            _stoppedAt = default;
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
        var cleanStop = Now + TimeSpan.FromSeconds(1);
        if (_client.StateAt(now) == LeaseState.Held) _stoppedAt = _client.Lease.Until + ticket.AcquireAfter;
        else if (_client.StateAt(now) == LeaseState.Draining && cleanStop < _stoppedAt) _stoppedAt = cleanStop;
        var shouldBeActive = now < _stoppedAt;
        if (IsActive != shouldBeActive)
        {
            IsActive = !IsActive;
            world.Truth.Changed |= Aspect.Resources;
            world.Report(
                node: null, new Told("other-site", $"{Name} {(IsActive ? "starts" : "stops")} what needs {Ticket}"));
        }

        if (_faults.Contains(RivalAct.Crash)) return;
        AdvanceCommands();
        foreach (var call in _client.Poll(now, IsActive ? TicketDuty.Keep : TicketDuty.Release, ref _lastCall))
            Ask(call);
        var wakesForStop = IsActive && (_stoppedAt < _client.NextPoll || _client.NextPoll <= now);
        var next = wakesForStop ? _stoppedAt : _client.NextPoll;
        if (next <= now || next == _timerAt) return;
        _timerAt = next;
        world.Witnesses.After(_clock.WhenShows(next.Ticks) - world.Simulation.Now, Advance);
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

    private void Ask(ArbiterCall call)
    {
        var witnesses = world.Witnesses;
        var host = call.Arbiter.Host;
        var isOpen = true;
        witnesses.After(call.Timeout.Ticks, () => Reply(answer: null, "timed out"));
        witnesses.After(witnesses.DelayOf(host), Arrive);

        void Arrive()
        {
            if (_faults.Contains(RivalAct.Cut) || witnesses.Has(WitnessFaultKind.Cut, host)) return;
            if (witnesses.Has(WitnessFaultKind.Hang, host)) witnesses.Hang(Arrive);
            else witnesses.Arbiter(host).Receive(new ArbiterCaller(name, Node: default), call.Request, Return);
        }

        void Return(Message? answer, string fault) =>
            witnesses.After(witnesses.DelayOf(host), () => Reply(answer, fault));

        void Reply(Message? answer, string fault)
        {
            if (!isOpen) return;
            isOpen = false;
            _client.OnReply(Now, new ArbiterReply(call.Id, answer, fault));
            Advance();
        }
    }
}
