using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Reports this node to the arbiter or quorum disk, and claims the vote for a view that needs it (paper 4.2.4). A vote
/// lasts as long as its view, so the loss of the witness alone is only a warning.
/// </summary>
/// <remarks>
/// <para>A vote is obtained in these steps:</para>
/// <list type="number">
/// <item>This node polls the witness periodically with a report of its partition.</item>
/// <item>When the quorum component raises <c>VoteWanted</c>, the polls also carry a claim. In this file, a claim is a
/// request for the vote.</item>
/// <item>The witness answers each poll with a verdict. If it defers the claim, the claim is repeated soon.</item>
/// <item>A granted vote is relayed to the other members, and each raises <c>VoteGranted</c>. A refusal or a timeout
/// raises <c>VoteMissed</c>, but the claim stays open.</item>
/// </list>
/// <para>
/// The identity of a witness is a number that names its store; zero means none. While the operator replaces the
/// witness, a view may need the votes of both the previous and the new one. The <i>configured link</i> leads to the
/// witness in the cluster file. The <i>voting link</i> leads to the witness whose vote is claimed next. Except during
/// such a change, they are the same link.
/// </para>
/// <para>
/// A link is an <c>ArbiterLink</c> or a <c>QuorumDiskLink</c>. On an arbiter, <c>VoteService</c> answers the polls,
/// <c>VoteContest</c> chooses among the claims, and <c>GrantLedger</c> decides whether a claim is safe.
/// </para>
/// </remarks>
internal sealed class WitnessClient(ComponentContext node) : IComponent, IDescribed, IFindingSource
{
    private static readonly FindingKind VoteDeferredFinding = new(
        "vote-deferred", "waits for the vote of {witness}, which other nodes may claim too", "wait for the vote");

    private static readonly FindingKind VoteHeldByOthersFinding = new(
        "vote-held-by-others",
        "gets no vote from {witness}, because {nodes} had it and may have newer state; {remedy}",
        "start or reconnect {nodes}, or continue without them with 'ocf cluster recover'");

    private static readonly FindingKind AbsentNodesFinding = new(
        "vote-needs-absent-nodes", "gets no vote from {witness}, because absent nodes may have newer state; {remedy}",
        "start them, or go on without them by 'ocf cluster recover'");

    private static readonly FindingKind NotEnrolledFinding = new(
        "witness-is-new",
        "gets no vote from {witness}, which is new or has lost its store, until the cluster has had quorum without "
        + "it; {remedy}",
        "start the absent nodes, or run 'ocf cluster recover'");

    private static readonly FindingKind OlderGenerationFinding = new(
        "witness-knows-recovery", "is refused by {witness}, because the cluster was recovered or restored since",
        "stop that node, move its data directory away and start it again");

    private static readonly FindingKind ArbiterFullFinding = new(
        "arbiter-full",
        "is refused by {witness}, which serves {clusters} other clusters, or {histories} of this name; {remedy}",
        "see 'ocf arbiter status' there");

    private static readonly FindingKind LaterViewFinding = new(
        "witness-voted-later",
        "finds that {witness} has voted for a later view (membership) than this node knows; {remedy}",
        "if the cluster was set up anew, clear the old votes by '{command}'");

    private static readonly FindingKind HeuristicsFailedFinding = new(
        "heuristics-fail", "fails its heuristics: {why}",
        "fix what the failing command of the quorum heuristics checks");

    public static ComponentKind Kind { get; } = new("witness", "polling", Family: 41)
    {
        Create = node => new WitnessClient(node),
        Messages = [VotePoll.Wire, VoteVerdict.Wire, VoteRelayed.Wire],
        Records = [ArbiterVotesRecord.Wire, QuorumSector.Wire],
        Hears =
        [
            typeof(QuorumDecided), typeof(VoteWanted), typeof(ConnectivityChanged), typeof(PortClosed),
            typeof(ViewInstalled), typeof(Reconfigured), typeof(ImpairmentChanged), typeof(ClusterIdentified),
            typeof(ServicesWeighed),
        ],
        Commands = [typeof(PortClosed)],
        Raises =
        [
            typeof(VoteGranted), typeof(VoteMissed), typeof(WitnessSeen), typeof(VoteOutlookChanged),
            typeof(LostEpochFound),
        ],
        Tells = [typeof(WitnessWarningChanged)],
    };

    // The votes for this view, and for later views that this node has not installed yet.
    private readonly List<VoteRelayed> _votes = [];
    private WitnessOptions? _options;
    private View? _view;
    private bool _isQuorate;

    // When the open request for a vote counts as missed; null if no deadline is running.
    private Instant? _voteDeadline;

    // When this node first needed a vote since it last had quorum; null if it has needed none.
    private Instant? _voteNeededSince;

    // The quorum component's last request for votes. It may be for an earlier view.
    private VoteWanted? _voteRequest;

    // The voting witness's last answer for the current view; null before the first.
    private VoteVerdict? _lastVerdict;
    private NodeSet _reachable;
    // The event with which this incarnation started. It holds what the node had stored on its disk.
    private Started _started = new(Incarnation: 0, Records: []);
    private Instant _startedAt;

    // Null while this node does not know its cluster's identity.
    private ClusterIdentity? _clusterIdentity;

    // Whether the cluster's protocol level predates cluster identities, so that this node need not wait for one.
    private bool _isLevelWithoutIdentities;

    // The values last raised with WitnessSeen, WitnessWarningChanged and VoteOutlookChanged.
    private WitnessSeen _lastWitnessSeen = new(0);
    private string _lastWarning = "";
    private bool _expectsRefusal;

    private long _lastCallId;

    // The total weight of the services on this node. Of two equal sides, the witness prefers the heavier.
    private long _serviceWeight;

    // Whether this node has a local fault, such as an unplugged network.
    private bool _isImpaired;

    // Whether the timer for the periodic poll (WitnessPollDue) is running.
    private bool _isPeriodicPollScheduled;

    // Whether the timer for an extra poll (ClaimRetryDue) is running.
    private bool _isExtraPollScheduled;

    public IEnumerable<StatusValue> Status =>
        ConfiguredLink is null ? [] : [new("reached", Flag: ConfiguredLink.IsReached)];

    public IEnumerable<Finding> Findings
    {
        get
        {
            if (Links.VotingLink is not { } votingLink) return [];
            IEnumerable<Finding?> linkFindings = Links.All.SelectMany(link => link.Findings);
            var verdictFinding = GetVerdictFinding(votingLink.Name);
            var heuristicsFinding =
                Heuristics.Result == HeuristicsResult.Failed ? HeuristicsFailedFinding.Of(Heuristics.Fault) : null;
            return linkFindings.Append(verdictFinding).Append(heuristicsFinding).OfType<Finding>();
        }
    }

    /// <summary>The link to the configured witness, for inspection only; null without a witness.</summary>
    public IWitnessLink? ConfiguredLink => Links.ConfiguredLink;

    /// <summary>The state that a clone of this node's disk would start with, for inspection only.</summary>
    public Started StoredState => _started with { Cluster = _clusterIdentity };

    private WitnessLinks Links => field ??= new WitnessLinks(node.Self, () => _started.Incarnation, NextCallId);

    private TimeSpan Timeout => _options?.Timeout ?? WitnessOptions.DefaultTimeout;

    /// <summary>
    /// Tells the witness, in every poll, which cluster and process is asking. <c>IsAwaited</c> means that this node has
    /// yet to learn its cluster's identity. <c>Parent</c> is the previous generation, after a recovery that gave up
    /// some nodes. <c>Process</c> is a random number of this run of the daemon.
    /// </summary>
    private Provenance Provenance => new(
        Cluster: _clusterIdentity?.Id ?? 0,
        IsOriginal: _clusterIdentity is { IsOriginal: true },
        IsAwaited: _clusterIdentity is null && !_isLevelWithoutIdentities,
        Parent: _started.Generation is { Lost.IsEmpty: false } recovery ? recovery.Parent : null,
        Process: _started.Entropy);

    private HeuristicsRunner Heuristics => field ??= new HeuristicsRunner(NextCallId);

    private TimingOptions Timing => node.Configuration.Timing;

    /// <summary>
    /// The polling interval: half a token. A poll renews this node's lease at the witness for this interval plus one
    /// heartbeat. So the lease of a dead node ends before its peers declare the node lost, which takes a whole token.
    /// </summary>
    private TimeSpan PollInterval => new(Timing.Token.Ticks / 2);

    private ViewId CurrentViewId => _view?.Id ?? ViewId.None;

    private NodeSet ViewMembers => _view?.Nodes ?? NodeSet.Empty;

    /// <summary>Whether a member has become unreachable, so that another view will follow.</summary>
    private bool IsViewChanging => !(_reachable + node.Self).Contains(ViewMembers);

    /// <summary>Whether no vote can be expected: there is no witness, or its last verdict was a refusal.</summary>
    private bool IsRefused => Links.VotingLink is null
        || _lastVerdict is { Outcome: not (VoteOutcome.Noted or VoteOutcome.Deferred or VoteOutcome.Granted) };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                OnStarted(input.Now, started, effects);
                break;
            case ClusterIdentified identified:
                OnClusterIdentified(identified, effects);
                break;
            case Reconfigured:
                Configure(input.Now, effects);
                break;
            case ViewInstalled installed:
                OnView(installed.View, effects);
                break;
            case QuorumDecided decided:
                OnQuorumDecided(decided, effects);
                break;
            case ServicesWeighed services:
                _serviceWeight = services.Weight;
                break;
            case VoteWanted { IsForRecord: true } wanted:
                _voteRequest = wanted;
                break;
            case VoteWanted wanted:
                OnVoteRequested(input.Now, wanted, effects);
                break;
            case ConnectivityChanged changed:
                OnConnectivityChanged(input.Now, changed, effects);
                break;
            case ImpairmentChanged changed:
                _isImpaired = changed.Impairment != Impairment.None;
                break;
            case PortClosed closed when Timing.UsesFastDetection:
                OnPortClosed(input.Now, closed);
                break;
            case WitnessPollDue:
                OnPeriodicPollDue(input.Now, effects);
                break;
            case ClaimRetryDue:
                OnExtraPollDue(input.Now, effects);
                break;
            case HeuristicsDue due:
                Heuristics.OnTimer(due, effects);
                break;
            case HeuristicsReply reply:
                OnHeuristicsReply(input.Now, reply, effects);
                break;
            case Reply reply:
                OnWitnessReply(input.Now, reply, effects);
                break;
            case VoteRelayed vote:
                OnVote(vote, effects);
                break;
            case PortClosed:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        if (_voteDeadline is { } deadline && (input.Now >= deadline || IsRefused)) EndVoteWait(effects);
    }

    private void OnWitnessReply(Instant now, Reply reply, Effects effects)
    {
        ProcessLinkReply(now, reply, effects);
        RaiseWarningChanges(effects);
    }

    private void OnClusterIdentified(ClusterIdentified identified, Effects effects)
    {
        _clusterIdentity = identified.Cluster;
        ScheduleExtraPoll(TimeSpan.Zero, effects);
    }

    private void OnExtraPollDue(Instant now, Effects effects)
    {
        _isExtraPollScheduled = false;
        Poll(now, effects);
    }

    private void OnHeuristicsReply(Instant now, HeuristicsReply reply, Effects effects)
    {
        Heuristics.OnReply(reply, effects);
        Poll(now, effects);
    }

    public void Describe(StateText state)
    {
        if (ConfiguredLink is null) return;
        state.Add("reached", ConfiguredLink.IsReached);
        state.Add("verdict", _lastVerdict?.Outcome.ToString() ?? "none");
        state.Add("heuristics", Heuristics.Result.ToString());
    }

    /// <summary>Converts to milliseconds, capped so that sums of a few such values cannot overflow.</summary>
    private static int ToMilliseconds(TimeSpan span) =>
        (int)Math.Min(span.Ticks / TimeSpan.TicksPerMillisecond, int.MaxValue / 4);

    private long NextCallId() => ++_lastCallId;

    private void OnStarted(Instant now, Started started, Effects effects)
    {
        _started = started;
        _startedAt = now;
        _clusterIdentity = started.Cluster;

        // Until a quorate view shows the protocol level, use the stored level. A new store has no meaningful level yet.
        _isLevelWithoutIdentities = started is { Level: < FeatureLevel.Provenance, History.IsNew: false };
        Configure(now, effects);
    }

    private void OnVoteRequested(Instant now, VoteWanted request, Effects effects)
    {
        _voteRequest = request;
        _voteDeadline = now + (_options?.GetVoteWait(Timing) ?? Timeout);
        _voteNeededSince ??= now;
        PrepareNextClaim();
        ScheduleExtraPoll(TimeSpan.Zero, effects);
    }

    private void OnConnectivityChanged(Instant now, ConnectivityChanged changed, Effects effects)
    {
        var wasChanging = IsViewChanging;
        _reachable = changed.Reachable;
        if (IsViewChanging != wasChanging) Poll(now, effects);
    }

    /// <summary>Tells the quorum disks that a peer's daemon has ended, so that it stops counting as a rival.</summary>
    private void OnPortClosed(Instant now, PortClosed closed)
    {
        foreach (var disks in Links.All.OfType<QuorumDiskLink>()) disks.OnDaemonEnded(closed.Node, now + PollInterval);
    }

    private void OnQuorumDecided(QuorumDecided decided, Effects effects)
    {
        _isQuorate = decided.Quorate && decided.View.Id == CurrentViewId;
        if (_isQuorate) _voteNeededSince = null;

        // Only a quorate view shows the cluster's level. A change alters the provenance in the polls, so poll at once.
        var isLevelWithoutIdentities = decided.View.Level < FeatureLevel.Provenance;
        if (!decided.Quorate || _isLevelWithoutIdentities == isLevelWithoutIdentities) return;
        _isLevelWithoutIdentities = isLevelWithoutIdentities;
        ScheduleExtraPoll(TimeSpan.Zero, effects);
    }

    private void Configure(Instant now, Effects effects)
    {
        var next = node.Configuration.Quorum.Witness;
        if (next == _options) return;
        var hasWitnessChanged = Links.Configure(next);
        if (hasWitnessChanged) RaiseIfChanged(new WitnessSeen(0), effects);
        _options = next;
        _lastVerdict = null;
        PrepareNextClaim();
        Heuristics.Configure(next?.Heuristics ?? new HeuristicsOptions(), effects);
        if (!_isPeriodicPollScheduled) Poll(now, effects);
    }

    private void OnView(View view, Effects effects)
    {
        _view = view;
        _isQuorate = false;
        _lastVerdict = null;
        _voteDeadline = null;
        _votes.RemoveAll(vote => vote.View.Packed < CurrentViewId.Packed);
        foreach (var vote in _votes)
            if (vote.View == CurrentViewId)
                effects.Raise(new VoteGranted(vote.View, vote.Identity));
        if (ConfiguredLink is not null) Heuristics.Restart(effects);

        // Poll in a later step, after the quorum component has had the chance to request a vote for this view. A poll
        // without the claim could let a less suitable partition win the vote.
        ScheduleExtraPoll(TimeSpan.Zero, effects);
    }

    private void OnPeriodicPollDue(Instant now, Effects effects)
    {
        _isPeriodicPollScheduled = false;
        Poll(now, effects);
    }

    private void ProcessLinkReply(Instant now, Reply reply, Effects effects)
    {
        // During a change of witness both links are polled, but only the verdict of the voting one counts.
        if (ConfiguredLink != Links.VotingLink) ConfiguredLink?.OnReply(now, reply, effects);
        var verdict = Links.VotingLink?.OnReply(now, reply, effects);

        // Until the witness knows which cluster is asking, its answer may be about another cluster.
        if (ConfiguredLink is { } link && !Provenance.IsAwaited)
            RaiseIfChanged(new WitnessSeen(link.Identity, link.IsDegraded, Links.ConfiguredAddress), effects);
        if (verdict is null || verdict.View != CurrentViewId) return;
        _lastVerdict = verdict;
        if (IsEpochLostWithDisk(verdict.Newest)) effects.Raise(new LostEpochFound(verdict.Newest.Epoch));

        // The witness defers a claim while a rival may still win, so ask again soon.
        if (verdict.Outcome == VoteOutcome.Deferred)
            ScheduleExtraPoll(new TimeSpan(Timing.Heartbeat.Ticks / 4), effects);

        if (verdict.Outcome != VoteOutcome.Granted || HasVoteOf(verdict.Identity)) return;

        // Relay the new vote to the other members, which may not reach the witness themselves.
        var vote = new VoteRelayed(CurrentViewId, verdict.Identity);
        effects.Send(ViewMembers - node.Self, vote);
        OnVote(vote, effects);
    }

    /// <summary>
    /// Whether this node coordinates a view of all members, and the witness has voted for a later view that a member
    /// may have forgotten with its disk. No other view can exist, so this one may safely move past that epoch.
    /// </summary>
    private bool IsEpochLostWithDisk(ViewId granted)
    {
        if (_view is not { } view || !_isQuorate || view.Coordinator != node.Self) return false;
        var isLater = granted.Packed > view.Id.Packed && granted.Epoch < EpochGaps.MaxEpoch;
        // If all members are new, the cluster was set up anew, and an operator must clear the old votes.
        var areSomeDisksNew = !view.Newcomers.IsEmpty && view.Newcomers != view.Nodes;
        return isLater && areSomeDisksNew && view.Nodes.Contains(node.Configuration.MemberNodes);
    }

    private void RaiseIfChanged(WitnessSeen seen, Effects effects)
    {
        if (seen == _lastWitnessSeen) return;
        _lastWitnessSeen = seen;
        effects.Raise(seen);
    }

    /// <summary>
    /// Raises <see cref="WitnessWarningChanged"/> if the warning text has changed, and <see cref="VoteOutlookChanged"/>
    /// if the prediction of whether the witness would refuse its vote has changed.
    /// </summary>
    private void RaiseWarningChanges(Effects effects)
    {
        var warning = string.Join("; ", this.GetFindingTexts());
        if (warning != _lastWarning)
        {
            _lastWarning = warning;
            effects.Raise(new WitnessWarningChanged(warning));
        }

        if (_lastVerdict is null) return;
        var expectsRefusal = VoteOutlookChanged.PredictsRefusal(_lastVerdict, _isQuorate && !IsViewChanging);
        if (expectsRefusal == _expectsRefusal) return;
        _expectsRefusal = expectsRefusal;
        effects.Raise(new VoteOutlookChanged(expectsRefusal));
    }

    private void OnVote(VoteRelayed vote, Effects effects)
    {
        if (vote.View.Packed < CurrentViewId.Packed || _votes.Contains(vote)) return;
        _votes.Add(vote);
        if (vote.View == CurrentViewId) effects.Raise(new VoteGranted(vote.View, vote.Identity));
        ScheduleExtraPoll(TimeSpan.Zero, effects);
    }

    /// <summary>Ends the wait for a vote, and raises <see cref="VoteMissed"/> if one is still lacking.</summary>
    private void EndVoteWait(Effects effects)
    {
        _voteDeadline = null;
        if (_voteRequest?.View == CurrentViewId && !_voteRequest.Identities.All(HasVoteOf))
            effects.Raise(new VoteMissed(CurrentViewId));
    }

    private bool HasVoteOf(ulong identity) => _votes.Contains(new VoteRelayed(CurrentViewId, identity));

    /// <summary>Schedules an extra poll, unless one is scheduled already.</summary>
    private void ScheduleExtraPoll(TimeSpan delay, Effects effects)
    {
        if (_isExtraPollScheduled || Links.VotingLink is null) return;
        _isExtraPollScheduled = true;
        effects.After(delay, new ClaimRetryDue());
    }

    /// <summary>Chooses the next claim, and directs the links to the witness that must answer it.</summary>
    /// <returns>The claim, or null if the view needs no further vote.</returns>
    private VoteClaim? PrepareNextClaim()
    {
        var claim = FindNextClaim();

        // Find the address of the claimed witness. It is stored with the electorate in force that enrolled the witness.
        var enrolled =
            claim is null ? null : _voteRequest?.InForce.LastOrDefault(each => each.Identity == claim.Identity);
        Links.SelectVotingLink(claim?.Identity ?? 0, enrolled?.Address ?? "");
        return claim;
    }

    private VoteClaim? FindNextClaim()
    {
        if (_voteRequest?.View != CurrentViewId) return null;

        // The first witness whose vote is still missing; zero if the view has them all.
        var identity = _voteRequest.Identities.FirstOrDefault(each => !HasVoteOf(each));
        if (identity == 0) return null;

        // A claim "for the record" is made by a view that has quorum without the vote, and goes only to the configured
        // witness. Any other claim is made until the view has quorum.
        var shouldClaim = _voteRequest.IsForRecord ? ConfiguredLink?.CanVoteAs(identity) == true : !_isQuorate;
        return shouldClaim ? new VoteClaim(identity, _voteRequest.Known, _voteRequest.Keepers) : null;
    }

    private void Poll(Instant now, Effects effects)
    {
        var claim = PrepareNextClaim();
        if (Links.VotingLink is not { } votingLink) return;
        if (!_isPeriodicPollScheduled) effects.After(PollInterval, new WitnessPollDue());
        _isPeriodicPollScheduled = true;
        var state = GetPartitionState();
        var terms = BuildTerms();

        // Report an impairment as failed heuristics, so that the witness defers the claim while a healthy rival may win
        // (scenario an-unplugged-node-loses-the-quorum-disk).
        var health = _isImpaired ? HeuristicsResult.Failed : Heuristics.Result;
        var generation = _started.Generation?.Number ?? 0;

        // Send the weight only if all nodes do. With a quorum disk each node ranks the sides itself, and a node of an
        // earlier release, which knows no weights, would arrive at a different order.
        var weight = _view is { Level: >= FeatureLevel.ServiceWeights } ? _serviceWeight : 0;
        var report =
            new PartitionReport(generation, CurrentViewId, ViewMembers, state, health, Claim: null, Provenance, weight);
        var poll = new VotePoll(report, terms, AgeMs: (now - _startedAt).Ticks / TimeSpan.TicksPerMillisecond);

        // During a change of witness the configured one is polled too, but only the voting one gets the claim.
        if (ConfiguredLink != votingLink) ConfiguredLink?.Poll(now, poll, effects);
        var pollForVotingLink = MayClaim(now) ? poll with { Report = report with { Claim = claim } } : poll;
        votingLink.Poll(now, pollForVotingLink, effects);
    }

    private PartitionState GetPartitionState()
    {
        if (IsViewChanging) return PartitionState.Changing;
        return _isQuorate ? PartitionState.Quorate : PartitionState.Inquorate;
    }

    private VoteTerms BuildTerms()
    {
        var tieBreaker = _options?.TieBreaker ?? WitnessOptions.Lowest;
        return new VoteTerms(
            LeaseMs: ToMilliseconds(PollInterval + Timing.Heartbeat),
            TimeoutMs: ToMilliseconds(Timeout),
            PrefersLarger: _options is QuorumDeviceOptions { Algorithm: DeviceAlgorithm.Lms },
            TieBreaker: node.Configuration.FindNode(tieBreaker) is { } named ? NodeSet.Of(named) : NodeSet.Empty,
            PrefersHighest: tieBreaker == WitnessOptions.Highest);
    }

    /// <summary>
    /// Whether this node may send its claim now. It may not while another view is about to follow.
    /// <para>
    /// A witness that the operator has removed is asked only after a delay, as a last resort. Suppose that n2 merely
    /// restarts during the change. The new quorum rules would wait for n2, whereas the previous witness's vote could
    /// get n2 fenced (scenario a-majority-survives-a-restart-during-a-change-of-witness).
    /// </para>
    /// </summary>
    private bool MayClaim(Instant now)
    {
        if (IsViewChanging) return false;
        if (!Links.TargetsPreviousWitness) return true;
        var delay = new TimeSpan(Math.Min(Timing.Token.Ticks, Timeout.Ticks / 2));
        return _voteNeededSince is { } neededSince && now >= neededSince + delay;
    }

    /// <summary>Returns the warning for the last verdict; null if it needs none.</summary>
    private Finding? GetVerdictFinding(string witness) => _lastVerdict?.Outcome switch
    {
        VoteOutcome.Deferred when !_isQuorate => VoteDeferredFinding.Of(witness),
        VoteOutcome.Behind when !_lastVerdict.Needed.IsEmpty =>
            VoteHeldByOthersFinding.Of(
                witness, string.Join(", ", _lastVerdict.Needed.Select(node.Configuration.NameOf))),
        VoteOutcome.Behind => AbsentNodesFinding.Of(witness),
        VoteOutcome.NotEnrolled => NotEnrolledFinding.Of(witness),
        VoteOutcome.OlderGeneration => OlderGenerationFinding.Of(witness),
        VoteOutcome.Full => ArbiterFullFinding.Of(witness, $"{VoteService.MaxClusters}", $"{VoteService.MaxHistories}"),
        // Nothing was claimed, but the witness has granted its vote to a later view than this stable, quorate one.
        VoteOutcome.Noted when _lastVerdict.Newest.Packed > CurrentViewId.Packed && _isQuorate && !IsViewChanging =>
            LaterViewFinding.Of(
                witness, ConfiguredLink is QuorumDiskLink ? "ocf quorum disk init --force" : "ocf arbiter remove"),
        _ => null,
    };
}
