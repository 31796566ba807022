using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Reports this node to the arbiter or quorum disk, and claims the vote for a view that needs it (paper 4.2.4). A vote
/// lasts as long as its view, so the loss of the witness alone is only a warning.
/// </summary>
internal sealed class WitnessClient(ComponentContext node) : IComponent, IDescribed, IReported
{
    public static ComponentKind Kind { get; } = new("witness", "polling", 41)
    {
        Create = node => new WitnessClient(node),
        Messages = [VotePoll.Wire, VoteVerdict.Wire, VoteRelayed.Wire],
        Records = [ArbiterVotesRecord.Wire, QuorumSector.Wire],
        Hears =
        [
            typeof(QuorumDecided), typeof(VoteWanted), typeof(ConnectivityChanged), typeof(PortClosed),
            typeof(ViewInstalled), typeof(Reconfigured), typeof(CarrierChanged),
        ],
        Commands = [typeof(PortClosed), typeof(CarrierChanged)],
        Raises = [typeof(VoteGranted), typeof(VoteMissed), typeof(WitnessSeen)],
        Tells = [typeof(WitnessWarningChanged)],
    };

    // For this view, and for later ones whose Install they have overtaken.
    private readonly List<VoteRelayed> _votes = [];
    private WitnessOptions? _options;
    private IWitnessLink? _link;
    private View? _view;
    private bool _isQuorate;
    private Instant? _missedAt;
    private VoteWanted? _wanted;
    private VoteVerdict? _verdict;
    private NodeSet _reachable;
    private ulong _incarnation;
    private ulong _generation;
    private WitnessSeen _seen = new(0);
    private string _warning = "";
    private long _lastCall;
    private bool _hasCarrier = true;
    private bool _isPollArmed;
    private bool _isRetryArmed;

    public IEnumerable<StatusValue> Status => _link is null ? [] : [new("reached", Flag: _link.IsReached)];

    public IEnumerable<string> Warnings => _link is null
        ? []
        : _link.Warnings.Append(WarningOf(_link.Name))
            .Append(Heuristics.Result == HeuristicsResult.Failed ? $"fails its heuristics: {Heuristics.Fault}" : "")
            .Where(warning => warning != "");

    /// <summary>Only to be read; null without a witness.</summary>
    public IWitnessLink? Link => _link;

    private HeuristicsRuns Heuristics => field ??= new HeuristicsRuns(NextCall);

    private TimingOptions Timing => node.Configuration.Timing;

    /// <summary>With a heartbeat of slack, the lease of a dead node ends before its peers miss it.</summary>
    private TimeSpan Interval => new(Timing.Token.Ticks / 2);

    private ViewId ViewId => _view?.Id ?? ViewId.None;

    private NodeSet Members => _view?.Nodes ?? NodeSet.Empty;

    private bool IsChanging => !(_reachable + node.Self).Contains(Members);

    private bool IsRefused => _link is null
        || _verdict is { Outcome: not (VoteOutcome.Noted or VoteOutcome.Deferred or VoteOutcome.Granted) };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                (_incarnation, _generation) = (started.Incarnation, started.Generation?.Number ?? 0);
                Configure(input.Now, effects);
                break;
            case Reconfigured:
                Configure(input.Now, effects);
                break;
            case ViewInstalled installed:
                OnView(installed.View, effects);
                break;
            case QuorumDecided decided:
                _isQuorate = decided.Quorate && decided.View.Id == ViewId;
                break;
            case VoteWanted wanted:
                (_wanted, _missedAt) = (wanted, input.Now + (_options?.Timeout ?? TimeSpan.Zero));
                PollAfter(TimeSpan.Zero, effects);
                break;
            case ConnectivityChanged changed:
                var wasChanging = IsChanging;
                _reachable = changed.Reachable;
                if (IsChanging != wasChanging) Poll(input.Now, effects);
                break;
            case CarrierChanged carrier:
                _hasCarrier = carrier.IsUp;
                break;
            case PortClosed closed:
                (_link as QuorumDisks)?.OnDaemonEnded(closed.Node, input.Now + Interval);
                break;
            case WitnessPollDue:
                OnPollDue(input.Now, effects);
                break;
            case ClaimRetryDue:
                _isRetryArmed = false;
                Poll(input.Now, effects);
                break;
            case HeuristicsDue due:
                Heuristics.OnDue(due, effects);
                break;
            case HeuristicsReply reply:
                Heuristics.OnReply(reply, effects);
                Poll(input.Now, effects);
                break;
            case Reply reply:
                OnReply(input.Now, reply, effects);
                ReportWarning(effects);
                break;
            case VoteRelayed vote:
                OnVote(vote, effects);
                break;
        }

        if (_missedAt is { } at && (input.Now >= at || IsRefused)) Miss(effects);
    }

    public void Describe(StateText state)
    {
        if (_link is null) return;
        state.Add("reached", _link.IsReached);
        state.Add("verdict", _verdict?.Outcome.ToString() ?? "none");
        state.Add("heuristics", Heuristics.Result.ToString());
    }

    private static int MsOf(TimeSpan span) =>
        (int)Math.Min(span.Ticks / TimeSpan.TicksPerMillisecond, int.MaxValue / 4);

    private long NextCall() => ++_lastCall;

    private void Configure(Instant now, Effects effects)
    {
        var next = node.Configuration.Quorum.Witness;
        if (next == _options) return;
        var link = (_options, next) switch
        {
            (QuorumDeviceOptions old, QuorumDeviceOptions device) when old.Arbiter == device.Arbiter => _link,
            (QuorumDiskOptions old, QuorumDiskOptions disk) when old.Devices.SequenceEqual(disk.Devices) => _link,
            (_, QuorumDeviceOptions device) => new ArbiterLink(device.Arbiter, NextCall),
            (_, QuorumDiskOptions disk) => new QuorumDisks(node.Self, _incarnation, disk.Devices, NextCall),
            _ => null,
        };
        if (link != _link) Report(new WitnessSeen(0), effects);
        (_options, _link, _verdict) = (next, link, null);
        Heuristics.Configure(next?.Heuristics ?? new HeuristicsOptions(), effects);
        if (!_isPollArmed) OnPollDue(now, effects);
    }

    private void OnView(View view, Effects effects)
    {
        (_view, _isQuorate, _verdict, _missedAt) = (view, false, null, null);
        _votes.RemoveAll(vote => vote.View.Packed < ViewId.Packed);
        foreach (var vote in _votes)
            if (vote.View == ViewId)
                effects.Raise(new VoteGranted(vote.View, vote.Identity));
        if (_link is not null) Heuristics.Renew(effects);

        // Not in this step: a report without the claim that may follow would let a worse rival win.
        PollAfter(TimeSpan.Zero, effects);
    }

    private void OnPollDue(Instant now, Effects effects)
    {
        _isPollArmed = _link is not null;
        if (_isPollArmed) effects.After(Interval, new WitnessPollDue());
        Poll(now, effects);
    }

    private void OnReply(Instant now, Reply reply, Effects effects)
    {
        if (_link is null) return;
        var verdict = _link.OnReply(now, reply, effects);
        Report(new WitnessSeen(_link.Identity, _link is { Identity: 0, IsReached: true }), effects);
        if (verdict is null || verdict.View != ViewId) return;
        _verdict = verdict;
        if (verdict.Outcome == VoteOutcome.Deferred) PollAfter(new TimeSpan(Timing.Heartbeat.Ticks / 4), effects);
        if (verdict.Outcome != VoteOutcome.Granted || HasVoteOf(verdict.Identity)) return;
        var vote = new VoteRelayed(ViewId, verdict.Identity);
        effects.Send(Members - node.Self, vote);
        OnVote(vote, effects);
    }

    private void Report(WitnessSeen seen, Effects effects)
    {
        if (seen != _seen) effects.Raise(_seen = seen);
    }

    private void ReportWarning(Effects effects)
    {
        var warning = string.Join("; ", Warnings);
        if (warning != _warning) effects.Raise(new WitnessWarningChanged(_warning = warning));
    }

    private void OnVote(VoteRelayed vote, Effects effects)
    {
        if (vote.View.Packed < ViewId.Packed || _votes.Contains(vote)) return;
        _votes.Add(vote);
        if (vote.View == ViewId) effects.Raise(new VoteGranted(vote.View, vote.Identity));
        PollAfter(TimeSpan.Zero, effects);
    }

    private void Miss(Effects effects)
    {
        _missedAt = null;
        if (_wanted?.View == ViewId && !_wanted.Identities.All(HasVoteOf)) effects.Raise(new VoteMissed(ViewId));
    }

    private bool HasVoteOf(ulong identity) => _votes.Contains(new VoteRelayed(ViewId, identity));

    private void PollAfter(TimeSpan delay, Effects effects)
    {
        if (_isRetryArmed || _link is null) return;
        _isRetryArmed = true;
        effects.After(delay, new ClaimRetryDue());
    }

    private void Poll(Instant now, Effects effects)
    {
        if (_link is null || _options is null) return;
        var state = IsChanging ? PartitionState.Changing
            : _isQuorate ? PartitionState.Quorate
            : PartitionState.Inquorate;
        var claim = state == PartitionState.Inquorate && _wanted?.View == ViewId
            && _wanted.Identities.FirstOrDefault(each => !HasVoteOf(each)) is not 0 and var identity
                ? new VoteClaim(identity, _wanted.Known, _wanted.Keepers)
                : null;
        var terms = new VoteTerms(
            MsOf(Interval + Timing.Heartbeat), MsOf(_options.Timeout),
            _options is QuorumDeviceOptions { Algorithm: DeviceAlgorithm.Lms },
            node.Configuration.FindNode(_options.TieBreaker) is { } named ? NodeSet.Of(named) : NodeSet.Empty,
            _options.TieBreaker == WitnessOptions.Highest);
        // An unplugged node still reaches a disk, and would serve no client (an-unplugged-node-loses-the-quorum-disk).
        var health = _hasCarrier ? Heuristics.Result : HeuristicsResult.Failed;
        var report = new PartitionReport(_generation, ViewId, Members, state, health, claim);
        _link.Poll(now, new VotePoll(report, terms), effects);
    }

    private string WarningOf(string witness) => _verdict?.Outcome switch
    {
        VoteOutcome.Deferred => $"waits for the vote of {witness}, which other nodes may claim too",
        VoteOutcome.Behind when !_verdict.Needed.IsEmpty => $"gets no vote from {witness}, because "
            + string.Join(", ", _verdict.Needed.Select(node.Configuration.NameOf))
            + " had it and may have newer state; bring that side back, or go on without it by 'ocf cluster recover'",
        VoteOutcome.Behind => $"gets no vote from {witness}, because absent nodes may have newer state; start them, "
            + "or go on without them by 'ocf cluster recover'",
        VoteOutcome.NotEnrolled => $"gets no vote from {witness}, which is new or has lost its store, until the "
            + "cluster has had quorum without it; start the absent nodes, or run 'ocf cluster recover'",
        VoteOutcome.OlderGeneration => $"is refused by {witness}, because the cluster was recovered or restored since",
        VoteOutcome.Full => $"is refused by {witness}, which serves {VoteService.MaxClusters} other clusters",
        VoteOutcome.Noted when _verdict.Newest.Packed > ViewId.Packed && _isQuorate && !IsChanging =>
            $"finds that {witness} has voted for a later view; if the cluster was set up anew, clear the old votes by "
            + (_link is QuorumDisks ? "'ocf quorum disk init --force'" : "'ocf arbiter remove'"),
        _ => "",
    };
}
