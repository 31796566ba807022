using System.Text;
using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The quorum component (paper 4.2.4), which decides for every view whether it has quorum. With wait-for-all, a node
/// that has just started is not quorate until it has been in one view with every other node, has joined a member that
/// has, or knows that the missing nodes are off. Otherwise a node that reboots behind a broken link would fence the
/// node that works.
/// </summary>
/// <remarks>
/// This component deliberately persists nothing: the wait starts again with every start, so a crash cannot skip it. The
/// facts that end it early are persisted where they are decided: fencing stores which nodes are off, and membership
/// which have been seen since.
/// <para>
/// A view has quorum if it has enough voters, has any witness votes that it needs, and wait-for-all has ended. Three
/// things deny it quorum anyway: a required node is absent while <c>two-node</c> changes; all members have new disks
/// and must not found a cluster; or this node hears a rival, or has stood down for one. A rival is a node with an
/// unrelated history of this cluster.
/// </para>
/// <para>
/// This folder decides whether a partition may act. <c>NodeQuorum</c> judges each view, by its electorates or by an
/// <c>IQuorumRule</c> such as <c>MajorityRule</c>. <see cref="Standings"/> holds what fencing has proved of the absent
/// nodes, and <c>Authority</c> says what the partition may do. <c>QuorumForecast</c> predicts quorum after a loss.
/// </para>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class NodeQuorum : IQuorum, IDescribed, IFindingSource
{
    private static readonly FindingKind WaitsForAll = new(
        "waits-for-all", "has just started and waits until it has seen every node (wait-for-all)",
        "start the absent nodes, or make sure that they are off and run 'ocf fence confirm'");

    private static readonly FindingKind PairHasNotMet = new(
        "pair-has-not-met", "has no quorum until both nodes of the pair have met since 'two-node' changed; {remedy}",
        "start the other node");

    private static readonly FindingKind NewDiskHasNoVote = new(
        "new-disk-has-no-vote",
        "has no quorum, because a member with a new data directory has no vote until it has caught up in a partition "
        + "with quorum; {remedy}",
        "start the absent nodes");

    public static ComponentKind Majority { get; } = CreateKind(
        "majority",
        cluster => PairRules.HalfHasQuorum(cluster) ? "'two-node' lets one node act without a majority" : null,
        configuration => new MajorityRule(configuration.Nodes),
        waitForAll: false);

    public static ComponentKind TwoNode { get; } = CreateKind(
        "two-node",
        cluster => PairRules.HalfHasQuorum(cluster) ? null : "it needs 'two-node: true' under 'quorum'",
        _ => new TwoNodeRule(),
        waitForAll: true);

    // What fencing has proved about the nodes outside the view.
    private readonly AbsentNodeTracker _absentNodes = new();

    // The identities of the witness stores whose votes the view still needs.
    private readonly List<ulong> _awaitedWitnessStores = [];
    private readonly WitnessVoteWait _voteWait = new();

    // The view's request for a witness's vote; null if it needs none, or once the request has been raised.
    private VoteWanted? _unsentVoteRequest;

    // The configured nodes, other than remote nodes.
    private NodeSet _configuredNodes;

    // Decides the views that have no electorates.
    private IQuorumRule _rule;

    // Whether the option wait-for-all applies. IsWaiting tells whether the wait is still going on.
    private bool _waitForAll;

    // The newest view for which a member has announced that its wait-for-all has ended.
    private ViewId _waitEndedInView;
    private QuorumDecided? _lastDecision;
    private Started? _started;
    private RivalsChanged _rivals = RivalsChanged.None;

    // The last state raised with ServiceChanged.
    private ServiceState? _reportedService;

    // Whether the last writes may have been only on disks that were replaced. Used for a warning.
    private bool _mayHaveLostWrites;

    // Null if the component was created with the public constructor alone.
    private ComponentContext? _context;

    public NodeQuorum(NodeSet configured, IQuorumRule rule, bool waitForAll)
    {
        _configuredNodes = configured;
        _rule = rule;
        _waitForAll = waitForAll;
        IsWaiting = waitForAll;
    }

    public View? View { get; private set; }

    public bool IsQuorate => _lastDecision?.Quorate ?? false;

    /// <summary>True while this node has yet to see every other one.</summary>
    public bool IsWaiting { get; private set; }

    /// <inheritdoc cref="Started.HasStoodDown"/>
    internal bool HasStoodDown => _started?.HasStoodDown == true;

    /// <summary>The view's current electorates; null where the majority or <c>two-node</c> alone applies.</summary>
    internal ViewQuorum? QuorumRules { get; private set; }

    /// <summary>How the electorates judged the view when it was installed; null if it has none.</summary>
    internal QuorumVerdict? ElectorateVerdict { get; private set; }

    /// <summary>
    /// Whether a rival history, or the lack of any history, denies this node quorum. The warning about that gives the
    /// remedy.
    /// </summary>
    private bool IsBlockedByHistory => HasRivalHistory || (!IsQuorate && MustNotFoundCluster);

    /// <summary>
    /// Whether nodes with another history keep this one from quorum, so that starting absent nodes does not help.
    /// </summary>
    internal bool HasRivalHistory => HasStoodDown || (!IsQuorate && _rivals.BarsQuorum);

    public IEnumerable<string> Warnings => this.GetFindingTexts();

    IEnumerable<Finding> IFindingSource.Findings
    {
        get
        {
            if (_context is null || _started is null) return WaitFindings;
            var history =
                new HistoryFindings(
                    _started, _context.Configuration, _lastDecision, _rivals, MustNotFoundCluster, _mayHaveLostWrites);
            var findings = history.CollectOrFallBack(WaitFindings);
            if (_lastDecision is null || IsBlockedByHistory) return findings;
            return findings.Concat(ElectorateFindings.Collect(_lastDecision, QuorumRules, _context.Configuration));
        }
    }

    /// <summary>
    /// Whether all members are "newcomers" (nodes with empty disks), and may not found a new cluster. This is false if
    /// the view already has quorum. Such a view has just founded the cluster and still lists its members as newcomers,
    /// and may itself commit the property that forbids founding (scenario
    /// `founders-that-forbid-another-founding-keep-their-quorum`).
    /// </summary>
    private bool MustNotFoundCluster
    {
        get
        {
            if (View is not { } view) return false;
            var hasQuorumInThisView = IsQuorate && _lastDecision?.View.Id == view.Id;
            if (hasQuorumInThisView) return false;
            if (view.OnlyJoins) return true;
            var areAllNew = view.Newcomers == view.Nodes;
            return areAllNew && _started?.Generation is null && _context?.Configuration.Properties.IsFounded == true;
        }
    }

    /// <summary>
    /// The nodes known to run no daemon. Only fencing's report for the current view counts, because wait-for-all never
    /// starts again once it has ended.
    /// </summary>
    private NodeSet NodesWithoutDaemon =>
        _absentNodes.IsReported ? _absentNodes.Current.WithoutDaemon & _configuredNodes : NodeSet.Empty;

    private IEnumerable<Finding> WaitFindings
    {
        get
        {
            if (IsWaiting) return [WaitsForAll.Of()];
            if (View is not { } view) return [];
            var hasRequiredNodes = view.Nodes.Contains(view.Required);
            // A view has required nodes only while the option two-node is being changed.
            if (!hasRequiredNodes) return [PairHasNotMet.Of()];
            if (IsQuorate || ElectorateVerdict is { IsLost: false }) return [];

            // Blame the new disks only if the view would have quorum with their votes.
            var winsWithNewDisks =
                QuorumRules is null ? _rule.IsQuorate(view.Nodes) : !QuorumRules.Decide(view.Nodes).IsLost;
            return winsWithNewDisks ? [NewDiskHasNoVote.Of()] : [];
        }
    }

    /// <summary>Creates a quorum kind that uses the majority, with a plug-in's rule for exact ties.</summary>
    /// <param name="name">At most 64 bytes. A rule that decides differently needs another name.</param>
    public static ComponentKind With(string name, ITieBreaker tieBreaker) => Majority with
    {
        Name = name,
        TieBreaker = tieBreaker,
        Refuses = cluster => CheckTieBreaker(name, cluster),
    };

    /// <summary>Returns why a tie-breaker plug-in cannot run this configuration, or null if it can.</summary>
    private static string? CheckTieBreaker(string name, ClusterConfiguration cluster)
    {
        if (Encoding.UTF8.GetByteCount(name) is 0 or > Electorate.MaxNameBytes)
            return $"its name must have 1 to {Electorate.MaxNameBytes} bytes";
        if (cluster.Nodes.Any(node => node.Zone != "")) return "with zones, a tie can have more than two sides";
        if (cluster.Quorum.Device?.Algorithm == DeviceAlgorithm.Lms)
            return "the algorithm 'lms' leaves it no tie to decide";
        return Majority.Refuses(cluster);
    }

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case Started started:
                // Keep the facts about the start, but not the stored records, which this component does not read.
                _started = started with { Records = [] };
                break;
            case RivalsChanged rivals:
                OnRivalsChanged(rivals, effects);
                break;
            case ViewInstalled installed:
                OnViewInstalled(installed, effects);
                break;
            case VotesChanged { Configuration: var votes } when _rule is MajorityRule or TwoNodeRule:
                OnVotesChanged(votes);
                break;
            case Reconfigured changed:
                ApplyOptions(changed.Next.Quorum);
                break;
            case VoteGranted vote when vote.View == View?.Id:
                OnVoteGranted(vote, effects);
                break;
            case VoteMissed or VoteOverdue:
                OnVoteMissing(input, effects);
                break;
            case ElectorateEstablished established when established.View == View?.Id:
                QuorumRules = QuorumRules?.WithEstablished(established.Electorate);
                break;
            case AllSeen seen:
                OnAllSeen(seen, effects);
                break;
            case NodesKnownOff off:
                OnNodesKnownOff(off, effects);
                break;
            case ElectorateEstablished or VoteGranted or VotesChanged:
                // Outdated or irrelevant: the conditions above do not hold.
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        Invariant.That(!IsWaiting || (_waitForAll && !IsQuorate), _waitForAll, IsQuorate, View);
    }

    private void OnRivalsChanged(RivalsChanged rivals, Effects effects)
    {
        _rivals = rivals;
        DecideQuorum(effects);
    }

    private void OnVoteGranted(VoteGranted vote, Effects effects)
    {
        _awaitedWitnessStores.Remove(vote.Identity);
        DecideQuorum(effects);
    }

    private void OnVoteMissing(in Input input, Effects effects)
    {
        _voteWait.Handle(input.Event, View?.Id);
        DecideQuorum(effects);
    }

    private void OnAllSeen(AllSeen seen, Effects effects)
    {
        // AllSeen may arrive before the Install of the view that it refers to.
        if (seen.View.CompareTo(_waitEndedInView) > 0) _waitEndedInView = seen.View;
        DecideQuorum(effects);
    }

    public void Describe(StateText state)
    {
        state.Add("quorate", IsQuorate);
        state.Add("waits for all", IsWaiting);
        state.Add("known off", NodesWithoutDaemon);
        if (QuorumRules is not null) state.Add("voters", QuorumRules.InForce[0].Voters);
    }

    private static ComponentKind CreateKind(
        string name,
        Func<ClusterConfiguration, string?> checkConfiguration,
        Func<ClusterConfiguration, IQuorumRule> createRule,
        bool waitForAll) => new("quorum", name, Family: 4)
    {
        Interface = typeof(IQuorum),
        Create = node => new NodeQuorum(
            node.Configuration.MemberNodes,
            createRule(node.Configuration),
            waitForAll || node.Configuration.Quorum.WaitForAll) { _context = node },
        Messages = [AllSeen.Wire],
        Hears =
        [
            typeof(ViewInstalled), typeof(NodesKnownOff), typeof(Reconfigured), typeof(VotesChanged),
            typeof(VoteGranted), typeof(VoteMissed), typeof(ElectorateEstablished), typeof(RivalsChanged),
        ],
        Raises = [typeof(QuorumDecided), typeof(PastIsKnown), typeof(VoteWanted), typeof(ServiceChanged)],
        Refuses = checkConfiguration,
    };

    private void OnViewInstalled(ViewInstalled installed, Effects effects)
    {
        Invariant.That(View is null || installed.View.Id.CompareTo(View.Id) > 0, installed.View, View);
        View = installed.View;
        _absentNodes.OnView(View);
        EvaluateElectorates(View);
        DecideQuorum(effects);
        AnnounceAllSeen(effects);
    }

    private void OnVotesChanged(ClusterConfiguration configuration)
    {
        _configuredNodes = configuration.MemberNodes;
        _rule = PairRules.HalfHasQuorum(configuration) ? new TwoNodeRule() : new MajorityRule(configuration.Nodes);
        ApplyOptions(configuration.Quorum);
    }

    private void OnNodesKnownOff(NodesKnownOff off, Effects effects)
    {
        Invariant.That(off.Nodes.Contains(off.Fenced), off.Nodes, off.Fenced);
        _absentNodes.OnReport(off);
        DecideQuorum(effects);
    }

    /// <summary>
    /// Applies new quorum options. If they turn wait-for-all on, a node that has already had a view does not start to
    /// wait. A node without a view does start to wait, because it has just started, only with an outdated cluster file.
    /// If it did not wait, it would announce <c>AllSeen</c> and so end the wait of all others.
    /// </summary>
    private void ApplyOptions(QuorumOptions options)
    {
        _waitForAll = PairRules.NeedsWaitForAll(options) || options.WaitForAll || _rule is TwoNodeRule;
        var startsWaiting = View is null && options.WaitForAll;
        IsWaiting = _waitForAll && (IsWaiting || startsWaiting);
    }

    /// <summary>Evaluates a new view's electorates, and prepares the request for any witness vote it needs.</summary>
    private void EvaluateElectorates(View view)
    {
        QuorumRules = _context is null ? null : ViewQuorum.ForView(view, _context.Configuration);
        ElectorateVerdict = QuorumRules?.Ruling;
        _unsentVoteRequest = QuorumRules?.VoteRequest;
        _awaitedWitnessStores.Clear();
        _awaitedWitnessStores.AddRange(_unsentVoteRequest?.Identities ?? []);

        // A view that has won by a handover needs no vote, but still asks so that the witness records it.
        _unsentVoteRequest ??= QuorumRules?.VoteRequestAfterHandover;

        // A node that has had quorum until now has every write. Otherwise, if the members with new disks are a quorum
        // by themselves, the last writes may have been only on their lost disks.
        var hasMemberWithData = view.Newcomers != view.Nodes;
        _mayHaveLostWrites = !IsQuorate && view.Level >= FeatureLevel.NewDisks && hasMemberWithData
            && WinsWithoutWitness(view.Newcomers);

        // In a pair any node with a new disk is a quorum by itself. Only its peer knows whether the cluster has had
        // quorum until now, so the node with the new disk does not warn.
        if (_rule is TwoNodeRule && _context is not null && view.Newcomers.Contains(_context.Self))
            _mayHaveLostWrites = false;
    }

    private bool WinsWithoutWitness(NodeSet nodes) =>
        QuorumRules is null ? _rule.IsQuorate(nodes) : QuorumRules.Decide(nodes).Outcome == QuorumOutcome.Won;

    /// <summary>
    /// Decides whether the view has quorum now, ends wait-for-all if possible, and raises whatever has changed.
    /// </summary>
    private void DecideQuorum(Effects effects)
    {
        if (View is null) return;
        Invariant.That(_configuredNodes.Contains(View.Nodes), _configuredNodes, View.Nodes);

        // First find whether the view has quorum, provided that it gets the witness votes that it needs.
        var hasEnoughVoters = ElectorateVerdict is { } ruling
            ? !ruling.IsLost && !GetVoters(View).IsEmpty
            : _rule.IsQuorate(GetVoters(View));
        var hasRequiredNodes = View.Nodes.Contains(View.Required);
        var canHaveQuorum = hasEnoughVoters && hasRequiredNodes && !HasStoodDown && !MustNotFoundCluster;

        // Quorums of unrelated histories need not overlap, so no side gains quorum while it sees a rival. A side that
        // already has quorum keeps it, but starts nothing.
        var lackedQuorum = _lastDecision is null || _lastDecision.IsLost;
        var isBlockedOnlyByRival = canHaveQuorum && _rivals.BarsQuorum && lackedQuorum;
        canHaveQuorum &= !isBlockedOnlyByRival;
        var hasAllVotes = canHaveQuorum && _awaitedWitnessStores.Count == 0;
        if (CanEndWaitForAll(View, hasAllVotes)) IsWaiting = false;

        // The decision is pending while a node that has had quorum until now waits for the witness's vote.
        var lacksOnlyWitnessVote = canHaveQuorum && !hasAllVotes;
        var isPending = _voteWait.Update(View.Id, IsQuorate, lacksOnlyWitnessVote, _context?.Configuration, effects);
        PublishDecision(new QuorumDecided(View, !IsWaiting && hasAllVotes) { IsPending = isPending }, effects);
        PublishServiceState(View, isPending, isBlockedOnlyByRival, effects);

        // Request the witness's vote only if this view can use it, because the grant bars the other side.
        if (_unsentVoteRequest is null || !canHaveQuorum || MustWaitForAll(View)) return;
        effects.Raise(_unsentVoteRequest);
        _unsentVoteRequest = null;
    }

    /// <summary>
    /// Whether wait-for-all is over: a member has announced so for this view, or the view has all the votes that it
    /// needs and no node to wait for.
    /// </summary>
    private bool CanEndWaitForAll(View view, bool hasAllVotes)
    {
        if (view.Id == _waitEndedInView) return true;

        // Known-off nodes end the wait only in a view with enough votes. A smaller view may have outdated knowledge,
        // and believe a node to be off although that node has restarted and worked since.
        return hasAllVotes && (MayStartAlone(view) || AreAllNodesPresentOrOff(view));
    }

    /// <summary>Whether wait-for-all would go on even if the view got the witness's vote.</summary>
    private bool MustWaitForAll(View view) => IsWaiting && !AreAllNodesPresentOrOff(view) && !MayStartAlone(view);

    private bool AreAllNodesPresentOrOff(View view) => (view.Nodes | NodesWithoutDaemon).Contains(_configuredNodes);

    /// <summary>Whether this is a two-node cluster in which a node need not wait for its peer.</summary>
    private bool MayStartAlone(View view) => PairRules.MayStartAlone(_context?.Configuration.Quorum, view.Level);

    /// <summary>
    /// Raises any change of the state by which rivals decide which side runs. This node is contending if only a rival
    /// keeps it from quorum.
    /// </summary>
    private void PublishServiceState(View view, bool isPending, bool isBlockedOnlyByRival, Effects effects)
    {
        var service = ServiceState.Idle;
        if (IsQuorate || isPending) service = ServiceState.Serving;
        else if (isBlockedOnlyByRival && !MustWaitForAll(view)) service = ServiceState.Contending;
        if (service == _reportedService) return;
        _reportedService = service;
        effects.Raise(new ServiceChanged(service));
    }

    private void PublishDecision(QuorumDecided decided, Effects effects)
    {
        Invariant.That(View is not null);
        if (decided == _lastDecision) return;
        // Waiting only ends, and the rule is pure: within a view quorum is gained and never lost.
        Invariant.That(decided.Quorate || !IsQuorate || _lastDecision?.View.Id != View.Id, _lastDecision?.View, View);
        _lastDecision = decided;

        // A quorate view knows all that earlier views agreed on. Its members with new disks need to be told so.
        if (decided.Quorate && !View.Newcomers.IsEmpty) effects.Raise(new PastIsKnown(View.Id));
        effects.Raise(decided);
    }

    /// <summary>
    /// Returns the members whose votes count: normally only the members with data. A member whose disk was replaced has
    /// forgotten its views, so a quorum that relied on its vote could believe a node to be off that has worked since.
    /// All members count in two cases: the cluster is being founded (no member has data, and there was no recovery or
    /// restore), or no configured node is missing.
    /// </summary>
    private NodeSet GetVoters(View view)
    {
        var membersWithData = view.Nodes - view.Newcomers;
        var mayFoundCluster = membersWithData.IsEmpty && _started?.Generation is null;
        return mayFoundCluster || view.Nodes == _configuredNodes ? view.Nodes : membersWithData;
    }

    /// <summary>Tells the members that this node has finished wait-for-all, which ends their wait too.</summary>
    private void AnnounceAllSeen(Effects effects)
    {
        Invariant.That(View is not null);
        if (_waitForAll && !IsWaiting) effects.Send(View.Nodes, new AllSeen(View.Id));
    }
}
