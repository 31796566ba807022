using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Answers all quorum questions for a view that has electorates (paper 4.2.4). A set of nodes "wins" if it has quorum.
/// docs/internals/quorum.md has the proof that two partitions never both win.
/// </summary>
/// <remarks>
/// The members replace their electorate in three steps:
/// <list type="number">
/// <item>Their configurations agree on the electorate that they want next, the "target".</item>
/// <item>A view proposes that electorate. The proposal is an "attempt". The old electorate and the attempts are now all
/// in force, and a set of nodes wins only if it wins under each of them.</item>
/// <item>Once all members of that view have stored the attempt, it is "established", and replaces the old one.</item>
/// </list>
/// A "handover" is an attempt by which leaving members pass the deciding vote to the members that stay (the heirs).
/// <para>
/// A "ruling" (<see cref="QuorumVerdict"/>) is an outcome together with the rule that decided it. Outcomes are ordered
/// from worst to best: <c>Lost</c>, <c>NeedsWitness</c>, <c>Won</c>.
/// </para>
/// </remarks>
internal sealed class ViewQuorum
{
    private readonly View _view;

    // The members' reports of their electorates, combined.
    private readonly ViewElectorates _electorates;
    private readonly ClusterConfiguration _cluster;

    private ViewQuorum(View view, ViewElectorates electorates, ClusterConfiguration cluster)
    {
        _view = view;
        _electorates = electorates;
        _cluster = cluster;
        InForce = [.. electorates.History.Attempts.Select(attempt => attempt.Electorate)];
    }

    /// <summary>The established electorate, then the later attempts.</summary>
    public IReadOnlyList<Electorate> InForce { get; }

    /// <summary>The electorate that the members' configurations ask for, or null while they differ.</summary>
    public Electorate? Target => _electorates.Target;

    /// <summary>
    /// The target, if the members would not lose under it; otherwise null. Members never establish an electorate under
    /// which they lose.
    /// </summary>
    public Electorate? ReachableTarget => Target is { } target && !target.Decide(Members, _cluster).IsLost
        ? target
        : null;

    /// <summary>
    /// The nodes that may not have learnt that the electorate has gained rules beyond the majority. Such a node may
    /// still decide its quorum by the majority alone.
    /// </summary>
    public NodeSet UninformedNodes => _electorates.History.HasMajorityOnlyElectorate
        ? NodeSet.Empty
        : _electorates.Configured - _electorates.History.Informed;

    /// <summary>
    /// The quorum ruling for this view. Members with empty disks count only if no node is missing, or if they are
    /// founding a cluster.
    /// </summary>
    public QuorumVerdict Ruling
    {
        get
        {
            var areAllNodesPresent = Members.Contains(_electorates.Configured);
            if (areAllNodesPresent) return QuorumVerdict.FromResult(isWon: true, DecidingRule.Majority);

            // A view founds a cluster if no member has data, and no earlier view has made an attempt.
            var hasNoAttemptYet = InForce is [{ IsMajorityOnly: true }];
            var hasNoEarlierAttempt = hasNoAttemptYet || _electorates.History.Attempts[^1].View == _view.Id.Packed;
            var isFounding = MembersWithData.IsEmpty && InForce[0].IsMajorityOnly && hasNoEarlierAttempt;
            var ruling = Decide(isFounding ? Members : MembersWithData);
            if (ruling.Outcome != QuorumOutcome.NeedsWitness) return ruling;

            // A view that directly follows a quorate view, and has all its members, needs no new vote.
            if (_electorates.Inherits) return QuorumVerdict.FromResult(isWon: true, DecidingRule.Witness);

            // Members with outdated logs must not get the witness's vote. The witness checks their logs against the
            // views to which it has granted its vote, but it does not know the views that made attempts. So check those
            // here: some member must have caught up in the view of each such attempt, or in a later view.
            var isUpToDate = AttemptsNeedingWitness.All(attempt => attempt.View <= NewestCaughtUpView);
            return isUpToDate ? ruling : QuorumVerdict.FromResult(isWon: false, DecidingRule.Witness);
        }
    }

    /// <summary>The request for the witness's vote, or null unless the witness decides this view.</summary>
    public VoteWanted? VoteRequest
    {
        get
        {
            if (Ruling.Outcome != QuorumOutcome.NeedsWitness) return null;
            var identities = AttemptsNeedingWitness.Select(attempt => attempt.Electorate.Identity).Distinct();
            var caughtUpView = ViewId.FromPacked(NewestCaughtUpView);
            return new VoteWanted(_view.Id, [.. identities], caughtUpView, CaughtUpMembers) { InForce = InForce };
        }
    }

    /// <summary>
    /// The vote request of a view that has won by a handover instead of by the witness; otherwise null. The view asks
    /// only so that the witness records the vote. A node that has left may forget its handover, for example because its
    /// disk is rolled back, and with that record the witness refuses such a node
    /// (scenario a-reverted-node-gets-no-vote-after-its-handover).
    /// </summary>
    public VoteWanted? VoteRequestAfterHandover
    {
        get
        {
            // HandedOverIn is the view in which a handover created the electorate, or zero if no handover did.
            var hasWonByHandover = InForce[0].HandedOverIn != 0 && Ruling.Outcome == QuorumOutcome.Won;
            if (!hasWonByHandover) return null;
            if (Target is not { } target || !NeedsWitness(target, Members)) return null;
            var caughtUpView = ViewId.FromPacked(NewestCaughtUpView);
            return new VoteWanted(_view.Id, [target.Identity], caughtUpView, CaughtUpMembers) { IsForRecord = true };
        }
    }

    /// <summary>Whether the absent nodes can never win by themselves, wherever the tie-breaker or vote goes.</summary>
    public bool OverlapsAllLaterQuorums
    {
        get
        {
            var configuredElectorate = Electorate.FromConfiguration(_cluster, Members);
            return InForce.Append(configuredElectorate)
                .All(electorate => AreAllVotersPresent(electorate) || OverlapsEveryQuorum(electorate, Members));
        }
    }

    private NodeSet Members => _view.Nodes - _view.Remotes;

    /// <summary>The packed id of the newest view in which some member's replicated log was up to date.</summary>
    private ulong NewestCaughtUpView => _electorates.Known;

    /// <summary>The members whose logs have been up to date at least once on their present disks.</summary>
    private NodeSet CaughtUpMembers => _electorates.Keepers;

    /// <summary>The members whose stores were neither empty nor rolled back.</summary>
    private NodeSet MembersWithData => Members - _view.Newcomers;

    /// <summary>The attempts under which the members with data need the witness's vote.</summary>
    private IEnumerable<ElectorateAttempt> AttemptsNeedingWitness =>
        _electorates.History.Attempts.Where(attempt => NeedsWitness(attempt.Electorate, MembersWithData));

    /// <summary>
    /// Returns the quorum rules of a view, or null if only the plain majority or <c>two-node</c> applies.
    /// </summary>
    /// <param name="cluster">Is used only for a quorum rule that a plug-in provides.</param>
    public static ViewQuorum? ForView(View view, ClusterConfiguration cluster) =>
        view.Electorates is { } electorates ? ForView(view, electorates, cluster) : null;

    /// <summary>Returns this view's quorum rules after it has established the given electorate.</summary>
    public ViewQuorum? WithEstablished(Electorate established)
    {
        var attempt = new ElectorateAttempt(_view.Id.Packed, Number: 0, established);
        var history = new ElectorateHistory([attempt], _electorates.History.Informed).MarkEstablished(Members);

        // The established electorate may differ from the target and still fulfil it. It then replaces the target, so
        // that no further change is awaited. First, it may only add the enrolled witness's identity and address.
        var targetWithEnrolledWitness = Target is null
            ? null
            : Target with { Identity = established.Identity, Address = established.Address };
        // Second, its voters may have shrunk to the present members. Third, it may be this view's handover.
        var isTargetReached = established == targetWithEnrolledWitness
            || established == targetWithEnrolledWitness?.ShrinkTo(Members)
            || established.HandedOverIn == _view.Id.Packed;
        var target = isTargetReached ? established : Target;
        return ForView(
            _view, _electorates with { History = history, Target = target, Known = _view.Id.Packed }, _cluster);
    }

    /// <summary>
    /// Returns the worst ruling for these nodes under the electorates in force. An electorate tries its rules in the
    /// order of <see cref="DecidingRule"/>. Among equal outcomes, the ruling with the latest rule is returned.
    /// </summary>
    public QuorumVerdict Decide(NodeSet nodes) => InForce.Select(electorate => electorate.Decide(nodes, _cluster))
        .MinBy(ruling => (ruling.Outcome, -(int)ruling.Rule));

    /// <summary>
    /// Predicts the ruling for these nodes in the next view. The target may or may not be established by then, so this
    /// is the worse of the two cases.
    /// </summary>
    public QuorumVerdict PredictNextRuling(NodeSet nodes)
    {
        var current = Decide(nodes);
        return ReachableTarget?.Decide(nodes, _cluster) is { } underTarget && underTarget.Outcome < current.Outcome
            ? underTarget
            : current;
    }

    /// <summary>Whether this view can establish an electorate by which these members win, and ask no witness.</summary>
    public bool CanHandOverTo(NodeSet heirs) =>
        _view.Level >= FeatureLevel.Handovers && Target?.TryHandOverTo(heirs, _cluster) is not null;

    /// <summary>
    /// Whether every later view with quorum must include one of the <paramref name="holders"/>, the nodes that have
    /// stored a write. The target is checked too, because this view may still establish it.
    /// </summary>
    public bool IsWriteQuorum(NodeSet holders)
    {
        if (holders.Contains(Members)) return true;
        for (var i = 0; i < InForce.Count; i++)
            if (!OverlapsEveryQuorum(InForce[i], holders))
                return false;
        return Target is null || OverlapsEveryQuorum(Target, holders);
    }

    /// <summary>
    /// Whether the <paramref name="queried"/> members of a quorate view, taken together, are sure to have every write
    /// of earlier views. <paramref name="behind"/> are the queried members that may have forgotten some writes.
    /// </summary>
    public bool IsReadQuorum(NodeSet queried, NodeSet behind)
    {
        if (queried.Contains(_electorates.Configured)) return true;
        var upToDate = queried - behind;
        return InForce.All(electorate =>
        {
            if (electorate.Decide(upToDate, _cluster).Outcome == QuorumOutcome.Won) return true;

            // Without a win of their own, the queried members rely on the witness, which checked their logs before it
            // voted. That check covers only all members together, and was made only if the view needed the vote.
            return queried == Members && NeedsWitness(electorate, upToDate)
                && NeedsWitness(electorate, MembersWithData);
        });
    }

    private static ViewQuorum? ForView(View view, ViewElectorates electorates, ClusterConfiguration cluster)
    {
        var isOnlyMajorityInForce = electorates.History.Attempts is [{ Electorate.IsMajorityOnly: true }];
        var isOnlyMajorityWanted = electorates.Target is null or { IsMajorityOnly: true };
        return isOnlyMajorityInForce && isOnlyMajorityWanted ? null : new ViewQuorum(view, electorates, cluster);
    }

    private bool AreAllVotersPresent(Electorate electorate) =>
        Members.Contains(electorate.Voters & _electorates.Configured);

    /// <summary>
    /// Whether these nodes overlap every set that can win under the electorate. A strict majority does, unless the
    /// witness decides all views (<c>WitnessScope.All</c>), because a minority can then win too.
    /// </summary>
    private static bool OverlapsEveryQuorum(Electorate electorate, NodeSet nodes) =>
        electorate.Witness != WitnessScope.All && electorate.CompareToHalf(nodes) > 0;

    private bool NeedsWitness(Electorate electorate, NodeSet nodes) =>
        electorate.Decide(nodes, _cluster).Outcome == QuorumOutcome.NeedsWitness;
}
