using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Answers all quorum questions for a view that has electorates (paper 4.2.4). While the electorate is being replaced,
/// several are in force, and a set of nodes has quorum ("wins") only if it wins under each of them. A plain electorate
/// has no rule but the majority. docs/internals/quorum.md has the proof.
/// </summary>
internal sealed class ViewQuorum
{
    private readonly View _view;
    private readonly ViewElectorates _given;
    private readonly ClusterConfiguration _cluster;

    private ViewQuorum(View view, ViewElectorates given, ClusterConfiguration cluster)
    {
        _view = view;
        _given = given;
        _cluster = cluster;
        InForce = [.. given.History.Attempts.Select(attempt => attempt.Electorate)];
    }

    /// <summary>The established electorate, then the later attempts.</summary>
    public IReadOnlyList<Electorate> InForce { get; }

    /// <summary>The electorate that the members' configurations ask for, or null while they differ.</summary>
    public Electorate? Target => _given.Target;

    /// <summary>
    /// The target, if the members would not lose under it; otherwise null. Members never establish an electorate under
    /// which they lose.
    /// </summary>
    public Electorate? ReachableTarget => Target?.Decide(Members, _cluster).IsLost == false ? Target : null;

    /// <summary>
    /// The nodes that may not have learnt that the plain majority is no longer in force, and may still count one.
    /// </summary>
    public NodeSet Uninformed => _given.History.HasPlain ? NodeSet.Empty : _given.Configured - _given.History.Informed;

    /// <summary>
    /// The quorum ruling for this view. Members with empty disks count only if no node is missing, or if they are
    /// founding a cluster.
    /// </summary>
    public Ruling Ruling
    {
        get
        {
            if (Members.Contains(_given.Configured)) return Ruling.Of(isWon: true, DecidingRule.Majority);

            // A view founds a cluster if no member has data, and no earlier view has made an attempt.
            var isFirst = InForce is [{ IsPlain: true }] || _given.History.Attempts[^1].View == _view.Id.Packed;
            var isFounding = Remembering.IsEmpty && InForce[0].IsPlain && isFirst;
            var ruling = Decide(isFounding ? Members : Remembering);
            if (ruling.Outcome != QuorumOutcome.NeedsWitness) return ruling;
            if (_given.Inherits) return Ruling.Of(isWon: true, DecidingRule.Witness);

            // Ask the witness only if some member has caught up in or after the view of each undecided attempt. The
            // witness has no grant for the view that made an attempt, so it could not refuse an outdated half itself.
            var isUpToDate = Undecided.All(each => each.View <= _given.Known);
            return isUpToDate ? ruling : Ruling.Of(isWon: false, DecidingRule.Witness);
        }
    }

    /// <summary>The request for the witness's vote, or null unless the witness decides this view.</summary>
    public VoteWanted? Claim
    {
        get
        {
            if (Ruling.Outcome != QuorumOutcome.NeedsWitness) return null;
            var identities = Undecided.Select(each => each.Electorate.Identity).Distinct();
            var known = ViewId.FromPacked(_given.Known);
            return new VoteWanted(_view.Id, [.. identities], known, _given.Keepers) { InForce = InForce };
        }
    }

    /// <summary>
    /// The vote request of a view that has won by a handover instead of by the witness; otherwise null. The grant is
    /// needed only to bar a node that has left and forgotten the handover
    /// (scenario a-reverted-node-gets-no-vote-after-its-handover).
    /// </summary>
    public VoteWanted? ClaimForRecord
    {
        get
        {
            var hasWonByHandover = InForce[0].HandedOverIn != 0 && Ruling.Outcome == QuorumOutcome.Won;
            if (!hasWonByHandover) return null;
            if (Target is not { } target || !NeedsWitness(target, Members)) return null;
            var known = ViewId.FromPacked(_given.Known);
            return new VoteWanted(_view.Id, [target.Identity], known, _given.Keepers) { IsForRecord = true };
        }
    }

    /// <summary>Whether the absent nodes can never win by themselves, wherever the tie-breaker or vote goes.</summary>
    public bool MeetsAllLaterQuorums => InForce.Append(Electorate.Of(_cluster, Members))
        .All(each => Members.Contains(each.Voters & _given.Configured) || MeetsEveryWinner(each, Members));

    private NodeSet Members => _view.Nodes - _view.Remotes;

    private NodeSet Remembering => Members - _view.Newcomers;

    /// <summary>The attempts under which the members with data need the witness's vote.</summary>
    private IEnumerable<ElectorateAttempt> Undecided =>
        _given.History.Attempts.Where(each => NeedsWitness(each.Electorate, Remembering));

    /// <summary>
    /// Returns the quorum rules of a view, or null if only the plain majority or <c>two-node</c> applies.
    /// </summary>
    /// <param name="cluster">Supplies a plug-in's rule, and nothing else.</param>
    public static ViewQuorum? Of(View view, ClusterConfiguration cluster) =>
        view.Electorates is { } given ? Of(view, given, cluster) : null;

    /// <summary>Returns this view's quorum rules after it has established the given electorate.</summary>
    public ViewQuorum? After(Electorate established)
    {
        var attempt = new ElectorateAttempt(_view.Id.Packed, Number: 0, established);
        var history = new ElectorateHistory([attempt], _given.History.Informed).EstablishedBy(Members);
        var enrolled = Target is null
            ? null
            : Target with { Identity = established.Identity, Address = established.Address };
        var isReached = established == enrolled || established == enrolled?.ShrunkTo(Members)
            || established.HandedOverIn == _view.Id.Packed;
        var target = isReached ? established : Target;
        return Of(_view, _given with { History = history, Target = target, Known = _view.Id.Packed }, _cluster);
    }

    /// <summary>
    /// Returns the worst ruling of the electorates in force. Among equal outcomes, the one that was decided latest in
    /// the chain of rules is returned.
    /// </summary>
    public Ruling Decide(NodeSet nodes) => InForce.Select(each => each.Decide(nodes, _cluster))
        .MinBy(ruling => (ruling.Outcome, -(int)ruling.Rule));

    /// <summary>
    /// Predicts the ruling for these nodes in the next view. The target may or may not be established by then, so this
    /// is the worse of the two cases.
    /// </summary>
    public Ruling Foresee(NodeSet nodes)
    {
        var now = Decide(nodes);
        return ReachableTarget?.Decide(nodes, _cluster) is { } then && then.Outcome < now.Outcome ? then : now;
    }

    /// <summary>Whether this view can establish an electorate by which these members win, and ask no witness.</summary>
    public bool CanHandOverTo(NodeSet heirs) =>
        _view.Level >= FeatureLevel.Handovers && Target?.HandedTo(heirs, _cluster) is not null;

    /// <summary>
    /// Whether every later view with quorum must include one of these holders of a write. The target counts from the
    /// start, because this view may establish it.
    /// </summary>
    public bool IsWriteQuorum(NodeSet holders)
    {
        if (holders.Contains(Members)) return true;
        for (var i = 0; i < InForce.Count; i++)
            if (!MeetsEveryWinner(InForce[i], holders))
                return false;
        return Target is null || MeetsEveryWinner(Target, holders);
    }

    /// <summary>
    /// Whether one of the <paramref name="asked"/> members of a quorate view must have every write of earlier views.
    /// <paramref name="behind"/> are those of them that may have forgotten some writes.
    /// </summary>
    public bool IsReadQuorum(NodeSet asked, NodeSet behind)
    {
        if (asked.Contains(_given.Configured)) return true;
        var upToDate = asked - behind;
        return InForce.All(each =>
        {
            if (each.Decide(upToDate, _cluster).Outcome == QuorumOutcome.Won) return true;

            // The witness vouches only for all members together, and only if the view needed its vote.
            return asked == Members && NeedsWitness(each, upToDate) && NeedsWitness(each, Remembering);
        });
    }

    private static ViewQuorum? Of(View view, ViewElectorates given, ClusterConfiguration cluster) =>
        given is { History.Attempts: [{ Electorate.IsPlain: true }], Target: null or { IsPlain: true } }
            ? null
            : new ViewQuorum(view, given, cluster);

    /// <summary>Whether these nodes overlap every set that can win under the electorate.</summary>
    private static bool MeetsEveryWinner(Electorate electorate, NodeSet nodes) =>
        electorate.Witness != WitnessScope.All && electorate.Weigh(nodes) > 0;

    private bool NeedsWitness(Electorate electorate, NodeSet nodes) =>
        electorate.Decide(nodes, _cluster).Outcome == QuorumOutcome.NeedsWitness;
}
