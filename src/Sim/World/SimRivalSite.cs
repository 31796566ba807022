using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Simulates a site that competes with the simulated cluster for one ticket. It is either another site, or a duplicate
/// of the simulated cluster that uses the same name. The whole site is one process around the real
/// <see cref="TicketClient"/>.
/// </summary>
/// <remarks>
/// MODEL: the rival behaves as badly as the assumptions allow. It starts its resources at once, needs all of
/// <c>acquire-after</c> to stop them after its lease has expired, and has the slowest permitted clock.
/// </remarks>
internal sealed class SimRivalSite(World world, string name, ArbitratedTicket ticket) : IControllableRivalSite
{
    private const int MaxAttempts = 30;

    // The slowest permitted clock, which loses 9 %.
    private readonly NodeClock _clock = new(offsetTicks: 0, driftPpm: -90_000);
    private readonly List<OtherSiteAction> _faults = [];

    // The queue of operator commands that move the ticket to this site: true is a grant, and false a revocation.
    private readonly Queue<bool> _pendingCommands = new();
    private TicketClient _client = NewClient(world, name, ticket);

    // The command that is being carried out; null if there is none.
    private TicketChange? _currentCommand;

    // The failed attempts of the first pending command.
    private int _failedAttempts;

    // The site's resources run until this time.
    private Instant _resourcesStopAt;

    // The time of the last timer that was set.
    private Instant _timerAt;
    private long _lastCallId;

    public string Name => name == world.Configuration.Name ? $"a copy of {name}" : name;

    public string Ticket => ticket.Id;

    public bool IsActive { get; private set; }

    /// <summary>
    /// Whether the site is up, a majority of the arbiters has answered it, and the ticket is not revoked.
    /// </summary>
    public bool IsCandidate =>
        _faults.Count == 0 && _client.MajorityTerm.IsGrant && _client.Answers.Count >= ticket.Majority;

    /// <summary>
    /// The holder that the arbiters name, while that holder has yet to release a lease of an earlier grant. Null once
    /// an arbiter has leased the ticket under the current grant, which <c>_client.Term</c> identifies.
    /// </summary>
    public string? AwaitedSite =>
        _client.Answers.Any(each => each.HeldIn == _client.MajorityTerm) ? null : _client.Holder;

    private Instant Now => new(_clock.Read(world.Simulation.Now));

    /// <summary>
    /// Makes the site acquire the ticket, lose its arbiters, or crash. The last two are faults, which last until the
    /// caller invokes the returned action.
    /// </summary>
    public Action Perform(OtherSiteAction action)
    {
        if (action == OtherSiteAction.AcquireTicket)
        {
            // First revoke the ticket from its holder, then grant it to this site.
            _pendingCommands.Enqueue(false);
            _pendingCommands.Enqueue(true);
        }
        else
        {
            _faults.Add(action);
        }

        if (action == OtherSiteAction.Crash)
        {
            _client = NewClient(world, name, ticket);
            _currentCommand = null;
            _resourcesStopAt = default;
        }
        Advance();
        return () =>
        {
            if (_faults.Remove(action)) Advance();
        };
    }

    /// <summary>
    /// Starts or stops the site's resources as its lease demands, polls the arbiters, and sets the next timer.
    /// </summary>
    public void Advance()
    {
        var now = Now;
        var cleanStopAt = Now + TimeSpan.FromSeconds(1);
        // A held lease keeps the resources running until the latest allowed time. A lease that is being revoked or
        // handed over ("draining") stops them cleanly, within a second.
        if (_client.GetLeaseStateAt(now) == LeaseState.Held)
            _resourcesStopAt = _client.Lease.Until + ticket.AcquireAfter;
        else if (_client.GetLeaseStateAt(now) == LeaseState.Draining && cleanStopAt < _resourcesStopAt)
            _resourcesStopAt = cleanStopAt;
        var shouldBeActive = now < _resourcesStopAt;
        if (IsActive != shouldBeActive)
        {
            IsActive = shouldBeActive;
            world.Truth.ChangedAspects |= Aspect.Resources;
            world.Report(
                node: null, new Told("other-site", $"{Name} {(IsActive ? "starts" : "stops")} what needs {Ticket}"));
        }

        if (_faults.Contains(OtherSiteAction.Crash)) return;
        AdvanceCommands();
        foreach (var call in _client.Poll(now, IsActive ? TicketDuty.Keep : TicketDuty.Release, ref _lastCallId))
            CallArbiter(call);
        // Wake up for the next poll, or for the stop of the resources if that comes first or no poll is scheduled.
        var wakesForStop = IsActive && (_resourcesStopAt < _client.NextPoll || _client.NextPoll <= now);
        var nextTimerAt = wakesForStop ? _resourcesStopAt : _client.NextPoll;
        if (nextTimerAt <= now || nextTimerAt == _timerAt) return;
        _timerAt = nextTimerAt;
        world.Witnesses.Schedule(_clock.ToVirtualTime(nextTimerAt.Ticks) - world.Simulation.Now, Advance);
    }

    /// <summary>
    /// Creates the client. A duplicate of the simulated cluster sends a random id, so that arbiters can distinguish it
    /// from the original, which has the same name. Other sites send zero, meaning no id, as release 0.2.0 does.
    /// </summary>
    private static TicketClient NewClient(World world, string name, ArbitratedTicket ticket) =>
        new(name, ticket, name == world.Configuration.Name ? world.Witnesses.NewIdentity() : 0);

    /// <summary>
    /// Plays the site's operator, who runs the pending commands in order. A failed command is repeated at each poll,
    /// and is dropped after <see cref="MaxAttempts"/> attempts.
    /// </summary>
    private void AdvanceCommands()
    {
        // The first attempt begins at once, and a retry at the next poll. TicketChange.Advance returns null until the
        // command has an answer.
        if (_pendingCommands.TryPeek(out var isGrant) && (_failedAttempts == 0 || Now >= _client.NextPoll))
            _currentCommand ??= new TicketChange(name, _client, new ChangeTicket(Ticket, isGrant, IsForced: true));
        if (_currentCommand?.Advance() is not { } answer) return;
        _currentCommand = null;
        if (answer.Outcome != OperatorOutcome.Done)
        {
            _failedAttempts++;
            if (_failedAttempts < MaxAttempts) return;
        }
        _pendingCommands.Dequeue();
        _failedAttempts = 0;
        AdvanceCommands();
    }

    /// <summary>
    /// Simulates one call to an arbiter, with network delays and the arbiter's faults. The client receives either the
    /// reply or the timeout, whichever comes first.
    /// </summary>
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
