using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Scenarios;

/// <summary>
/// Predicts, for checkers, which sets of nodes must get quorum under the quorum rules that depend on history, such as
/// last man standing, tie-breakers and witnesses. It uses only the observed views and the injected faults.
/// </summary>
/// <remarks>
/// The oracle cannot see which electorate the nodes have stored, so it keeps every possibility:
/// <list type="number">
/// <item>A view is <em>settled</em> once it has had quorum without a fault for long enough that its members have caught
/// up and adapted the electorate. The oracle then forgets the other views.</item>
/// <item>Each later view or cluster file may or may not have changed the electorate again, so it is recorded.</item>
/// <item>A set of nodes must get quorum only if it wins under all of these possible electorates.</item>
/// </list>
/// Each disk of a node has a number, by which the oracle sees that a disk was replaced and its electorate lost. A vote
/// margin is the votes of some nodes minus the votes of the other voters, so a positive margin is a majority.
/// </remarks>
internal sealed class QuorumOracle(ITruth truth)
{
    /// <summary>
    /// The time for a link to recover, in multiples of <c>join</c>. A link that was faulty may back off twice, for 32
    /// times <c>join</c> each.
    /// </summary>
    private const int LinkRecoveryJoinIntervals = 64;

    // The views that may have set the electorate: the last settled view, and the quorate views after it.
    private readonly List<View> _possiblyEffectiveViews = [];

    // The cluster files whose rules may be in force, oldest first. The last is the current one. Only the simulator
    // (IServiceTruth) knows earlier files.
    private readonly List<ClusterConfiguration> _files =
        [.. (truth as IServiceTruth)?.Configurations.SkipLast(1) ?? [], truth.Cluster];

    // By node index: the number of the disk that the node had when it was last in a settled view.
    private readonly int?[] _settledDisks = new int?[truth.Cluster.Nodes.Count];

    // The current quorate view and since when no fault has affected it; null if there is no such view.
    private (View View, long Since)? _faultFreeView;

    // The last settled view, and the time at which it became free of faults; null until a view has settled.
    private (View View, long Since)? _settledView;

    // The revision of the cluster file at the last check.
    private ulong _lastCheckedRevision;

    // How many votes the witness had given when the cluster was last reinstalled; null if it never was.
    private int? _grantCountAtReinstall;

    /// <summary>The members of the quorate view, if no fault affects them.</summary>
    public NodeSet FaultFreeMembers => _faultFreeView?.View.Nodes ?? NodeSet.Empty;

    /// <summary>
    /// The remaining members of the settled view, provided that nothing has happened since except that the others died.
    /// </summary>
    public NodeSet Survivors { get; private set; }

    /// <summary>
    /// Whether a set of nodes that could commit by itself has lost all its disks before a later view settled.
    /// </summary>
    public bool HasLostWriteQuorum { get; private set; }

    /// <summary>
    /// Whether the cluster is new. It then counts a plain majority, until a view has put its zones in force.
    /// </summary>
    public bool IsFounding { get; private set; } = true;

    /// <summary>Whether <c>two-node</c> may still be in force on some node.</summary>
    public bool MayBeTwoNode => _files.Exists(file => file.Quorum.TwoNode);

    /// <summary>The cluster files whose quorum rules some member may still be using.</summary>
    public IReadOnlyList<ClusterConfiguration> Files => _files;

    /// <summary>Tracks the deciding votes that views have handed over to some of their members.</summary>
    public VoteHandoverTracker Handovers { get; } = new();

    private IWitnessTruth? Witness => (truth as IServiceTruth)?.Witness;

    private bool WasEverReinstalled => _grantCountAtReinstall is not null;

    private NodeSet Members => truth.Cluster.MemberNodes - truth.RemovedNodes;

    /// <summary>Updates the history of views and cluster files from the current state of the run.</summary>
    public void Update()
    {
        if (_faultFreeView is { } faultFree && truth.Now - faultFree.Since >= GetSettlingTime(_files[^1]).Ticks)
            Settle(faultFree);
        // A file's Agreed is the revision of it that the members last agreed on.
        var hasNewRevision = _files[^1].Agreed != truth.Cluster.Agreed;
        if (hasNewRevision) _files.Add(truth.Cluster);
        if (_settledView is not null && IsReinstalled()) ResetAfterReinstall();
        foreach (var node in Members)
            if (truth.Quorate(node) && truth.ViewOf(node) is { } view && IsNewView(view))
                _possiblyEffectiveViews.Add(view);
        HasLostWriteQuorum |= WasEverReinstalled || _possiblyEffectiveViews.Exists(HasLostDisksOfWriteQuorum);

        UpdateFaultFreeView();
        var upNodes = Members.Where(truth.IsUp);
        var haveNodesOnlyDied =
            Survivors.Contains(upNodes) && AreHealthyAndConnected(upNodes) && !HasFileOrWitnessChanged();
        Survivors = haveNodesOnlyDied ? upNodes : NodeSet.Empty;
        _lastCheckedRevision = truth.Cluster.Agreed.Number;
    }

    /// <summary>
    /// Finds the view that may settle next. Its settling time starts again with another view, a new cluster file, or a
    /// change in the witness's faults.
    /// </summary>
    private void UpdateFaultFreeView()
    {
        var faultFreeView =
            _possiblyEffectiveViews.FindLast(view => IsQuorateOnAllMembers(view) && AreHealthyAndConnected(view.Nodes));
        if (faultFreeView is null) _faultFreeView = null;
        else if (!ReferenceEquals(faultFreeView, _faultFreeView?.View) || HasFileOrWitnessChanged())
            _faultFreeView = (faultFreeView, truth.Now);
    }

    /// <summary>
    /// Records that an operator has recovered the cluster without these nodes, and so has given up their disks.
    /// </summary>
    public void OnRecovered(NodeSet lost) =>
        HasLostWriteQuorum |= _possiblyEffectiveViews.Exists(view => lost.Contains(view.Nodes));

    /// <summary>
    /// Records that the cluster has settled with a complete log, so that no commit was lost, unless by a reinstall.
    /// </summary>
    public void OnLogIntact() => HasLostWriteQuorum = WasEverReinstalled;

    /// <summary>
    /// Whether these nodes must get quorum in a view of their own, unless another partition gets it first.
    /// </summary>
    public bool MustGetQuorum(NodeSet nodes) =>
        nodes.Contains(Members) || _files.TrueForAll(file => WinsUnderFile(nodes, file));

    /// <summary>Returns the given nodes that have been in a settled view with their current disks.</summary>
    public NodeSet GetNodesWithSettledDisks(NodeSet nodes) =>
        nodes.Where(node => _settledDisks[node.Index] == GetCurrentDisk(node));

    /// <summary>
    /// Returns how long a view must be free of faults to settle: the time for links to recover and a view to form, plus
    /// the wait that the quorum rule adds.
    /// </summary>
    private static TimeSpan GetSettlingTime(ClusterConfiguration file)
    {
        var linkRecovery = LinkRecoveryJoinIntervals * file.Timing.Join;
        var viewFormation = file.Timing.Token + file.Timing.Consensus;
        var ruleDelay = file.Quorum.LastManStanding?.Window ?? file.Quorum.Witness?.Timeout ?? TimeSpan.Zero;
        return linkRecovery + viewFormation + ruleDelay;
    }

    private bool IsQuorateOnAllMembers(View view) =>
        view.Nodes.Where(node => truth.Quorate(node) && truth.ViewOf(node)?.Id == view.Id) == view.Nodes;

    /// <summary>Returns whether the view is not recorded yet, and is no older than the settled view.</summary>
    private bool IsNewView(View view) =>
        !IsOlderThanSettledView(view)
            && !_possiblyEffectiveViews.Exists(each => each.Id == view.Id && each.Nodes == view.Nodes);

    private bool IsOlderThanSettledView(View view) =>
        _settledView is { } settled && view.Id.Packed < settled.View.Id.Packed;

    private bool HasFileOrWitnessChanged() =>
        _lastCheckedRevision != truth.Cluster.Agreed.Number || Witness?.LastFaultChangeAt == truth.Now;

    /// <summary>
    /// Detects a reinstalled cluster: no disk of any known view is left, and new disks have quorum with view ids that
    /// start over.
    /// </summary>
    private bool IsReinstalled()
    {
        foreach (var node in Members)
        {
            if (!truth.Quorate(node) || truth.ViewOf(node) is not { } view) continue;
            var hasStartedOver = view.Newcomers == view.Nodes && IsOlderThanSettledView(view);
            if (hasStartedOver)
                return _possiblyEffectiveViews.TrueForAll(each => GetNodesWithReplacedDisks(each) == each.Nodes);
        }

        return false;
    }

    /// <summary>
    /// Resets the history after a reinstall. The previous cluster's views and votes no longer restrict anything, but
    /// its commits remain lost.
    /// </summary>
    private void ResetAfterReinstall()
    {
        _possiblyEffectiveViews.Clear();
        _settledView = null;
        _faultFreeView = null;
        Survivors = NodeSet.Empty;
        _grantCountAtReinstall = Witness?.Grants.Count ?? 0;
    }

    private void Settle((View View, long Since) faultFree)
    {
        _settledView = faultFree;
        Survivors = faultFree.View.Nodes;
        _possiblyEffectiveViews.RemoveAll(each => !ReferenceEquals(each, faultFree.View));
        foreach (var member in faultFree.View.Members)
            _settledDisks[member.Node.Index] = truth.DiskOf(member.Node, member.Incarnation);

        Handovers.OnSettled(faultFree.View, _files[^1]);

        // The earlier files go out of force only if the members have a majority under the newest file. Members that
        // would lose quorum under it keep the old electorate.
        if (!VoteMajority.IsHeldBy(faultFree.View.Nodes, _files[^1])) return;
        _files.RemoveRange(0, _files.Count - 1);
        IsFounding = false;
    }

    private bool AreHealthyAndConnected(NodeSet nodes)
    {
        // Only the simulator knows the injected faults, so in the lab no view ever settles.
        if (truth is not IServiceTruth simulatorTruth) return false;
        foreach (var node in nodes)
        {
            // SoundSince is null while the node lacks power, or its disk or daemon is impaired.
            if (!truth.IsWell(node) || simulatorTruth.SoundSince(node) is null) return false;
            var hasCurrentRevision = simulatorTruth.ChangeOn(node) == (int)truth.Cluster.Agreed.Number;
            if (!hasCurrentRevision) return false;
            if (truth.Cluster.Quorum.Witness is not null && !simulatorTruth.Witness.IsReachableFrom(node)) return false;
            foreach (var other in nodes - node)
                if (!truth.AreInContact(node, other))
                    return false;
        }

        return true;
    }

    /// <summary>Returns the number of the node's current disk, which is the disk of its newest incarnation.</summary>
    private int GetCurrentDisk(NodeId node) => truth.DiskOf(node, ulong.MaxValue);

    private NodeSet GetNodesWithReplacedDisks(View view) =>
        view.Nodes.Where(node => GetCurrentDisk(node) != truth.DiskOf(node, view.IncarnationOf(node)));

    /// <summary>
    /// Returns whether the members whose disks were replaced since the view could have committed by themselves.
    /// </summary>
    private bool HasLostDisksOfWriteQuorum(View view)
    {
        var replaced = GetNodesWithReplacedDisks(view);
        if (replaced.IsEmpty) return false;
        if (replaced == view.Nodes) return true;
        // Under last man standing, the electorate may have shrunk to the view, so a majority of the view suffices.
        return _files.Exists(file => VoteMajority.IsHeldBy(replaced, file)
            || (file.Quorum.LastManStanding is not null
                && VoteMajority.CountVoteMargin(replaced, view.Nodes, file) > 0));
    }

    /// <summary>Returns whether the nodes must get quorum under the rules of one cluster file.</summary>
    private bool WinsUnderFile(NodeSet nodes, ClusterConfiguration file)
    {
        var rules = file.Quorum;
        var nodesWithSettledDisks = GetNodesWithSettledDisks(nodes);
        // With two-node, either node may go on alone, but only both together are certain to get quorum.
        if (rules.TwoNode) return nodes.Contains(file.MemberNodes);

        // A new cluster with zones counts a plain majority at first, so the nodes need that too.
        if (IsFounding && VoteMajority.HasZones(file) && VoteMajority.CountVoteMargin(nodes, file.AllNodes, file) <= 0)
            return false;
        if (rules.LastManStanding is not null)
            return WinsLastManStanding(_settledView is null ? nodes : nodesWithSettledDisks, file);

        // With the algorithm lms ("last man standing"), the arbiter decides whatever the votes are.
        if (rules.Device is { Algorithm: DeviceAlgorithm.Lms }) return WinsWitnessVote(nodes, file);
        if (VoteMajority.IsHeldBy(nodes, file)) return true;

        // A tie is broken by a plug-in, or else by the witness or auto-tie-breaker.
        var isTie = VoteMajority.CompareToRest(nodesWithSettledDisks, file) == 0;
        if (!isTie) return false;
        var plugInPreference = GetCertainPlugInPreference(nodesWithSettledDisks, file.MemberNodes, file);
        if (plugInPreference != 0) return plugInPreference > 0;
        return rules.Witness is null ? WinsTieBreak(nodesWithSettledDisks, file) : WinsWitnessVote(nodes, file);
    }

    /// <summary>
    /// Returns whether the nodes win under last man standing, for every possible electorate. An electorate contains the
    /// members of one of the views, and perhaps those of the others.
    /// </summary>
    private bool WinsLastManStanding(NodeSet nodes, ClusterConfiguration file)
    {
        // Until a view has settled under the current file, any configured member may still be a voter.
        var possibleVoters = _settledView is null || _files.Count > 1 ? file.MemberNodes : NodeSet.Empty;
        foreach (var view in _possiblyEffectiveViews) possibleVoters |= view.Nodes;

        // Without a tie-breaker, the electorate does not shrink to two votes: two members keep an absent third voter,
        // which may be any configured member.
        if (_settledView is { View.Nodes: var settledNodes }
            && file.Quorum.AutoTieBreaker is null
            && !nodes.Contains(possibleVoters))
        {
            // The margin of a set over itself is its number of votes.
            var settledVotes = VoteMajority.CountVoteMargin(settledNodes, settledNodes, file);
            if (settledVotes <= 2) possibleVoters |= file.MemberNodes;
        }

        // Assume the worst case, in which every possible voter outside these nodes counts against them.
        var otherPossibleVoters = possibleVoters - nodes;
        var electorates = _possiblyEffectiveViews.Select(view => view.Nodes).Append(possibleVoters)
            .Select(voters => voters | otherPossibleVoters);
        var voteMargin = electorates.Min(
            voters =>
                VoteMajority.CountVoteMargin(nodes, voters, file) + GetCertainPlugInPreference(nodes, voters, file));
        return voteMargin > 0 || (voteMargin == 0 && WinsTieBreak(nodes, file));
    }

    /// <summary>
    /// Returns 1 if a quorum plug-in is certain to break a tie in favour of the nodes, a negative number if it prefers
    /// the other voters, and otherwise 0. A plug-in is certain to help only after a view has settled.
    /// </summary>
    private int GetCertainPlugInPreference(NodeSet nodes, NodeSet voters, ClusterConfiguration file)
    {
        var preference = VoteMajority.GetPlugInTiePreference(nodes, voters, file);
        var maxCertainPreference = _settledView is null ? 0 : 1;
        return Math.Min(preference, maxCertainPreference);
    }

    /// <summary>
    /// Returns whether the nodes must win by <c>auto-tie-breaker</c>. For each view that may have set the electorate,
    /// they need its tie-breaking node, with the disk that it had then.
    /// </summary>
    private bool WinsTieBreak(NodeSet nodes, ClusterConfiguration file) => _settledView is not null
        && Handovers.AllowsNodesToWin(nodes, file)
        && _possiblyEffectiveViews.TrueForAll(view =>
            (nodes - GetNodesWithReplacedDisks(view)).Overlaps(VoteMajority.FindAutoTieBreaker(view.Nodes, file)));

    /// <summary>Returns whether the witness must give its vote to these nodes.</summary>
    private bool WinsWitnessVote(NodeSet nodes, ClusterConfiguration file)
    {
        if (_settledView is not var (settled, since) || Witness is not { } witness) return false;
        var settledVoters = GetNodesWithSettledDisks(nodes)
            .Where(node => file.MemberNodes.Contains(node) && file.Nodes[node.Index].Votes > 0);
        var isWitnessUnchanged = witness.WipedAt <= since && file.Quorum.Witness == _files[0].Quorum.Witness;
        if (!isWitnessUnchanged || !Handovers.AllowsNodesToWin(settledVoters, file)) return false;
        var allReachWitness = nodes.Where(witness.IsReachableFrom) == nodes;
        if (!allReachWitness) return false;
        var isRepresentedInEveryView =
            _possiblyEffectiveViews.TrueForAll(view => view.Nodes.Overlaps(settledVoters));
        if (!isRepresentedInEveryView) return false;

        // Each vote that the witness has given since the settled view must have gone to a view with one of these nodes.
        // Votes from before a reinstall do not count, and neither do "stolen" ones, which a duplicate of a node got.
        var relevantGrants = witness.Grants.Skip(_grantCountAtReinstall ?? 0).Except(witness.StolenGrants);
        return relevantGrants.All(
            grant => grant.View.Packed <= settled.Id.Packed || grant.Members.Overlaps(settledVoters));
    }
}
