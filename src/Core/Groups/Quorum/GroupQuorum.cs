using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Group quorum (paper 4.3.2): decides whether the members of a group in this partition may act for it, by the rule
/// that the first member chose. A group's quorum is independent of the cluster's, unless its rule requires both.
/// </summary>
/// <remarks>
/// A group's rule is one of: the cluster's quorum, a majority of its voters, one of several listed sets of nodes, or
/// dynamic voting (<c>LastView</c>). Most of this class serves dynamic voting:
/// <list type="number">
/// <item>A "primary" is a set of nodes that has the group's quorum. The first needs a majority of the voters, and each
/// later one a majority of the previous primary.</item>
/// <item>When the set of nodes with members changes, <c>DynamicVoting</c> holds a vote. Each node reports the last
/// primary that it knows (<c>PrimaryKnown</c>), and then confirms an attempt to form the next (<c>PrimaryTried</c>).
/// </item>
/// <item>A node that has lost its disk has forgotten its primaries, and could help to form a second "first" one. So
/// <c>ForgottenGroups</c> asks the other nodes for the names of their groups (<c>GroupNamesWanted</c>).</item>
/// <item>Newer protocol levels add two "guards" against lost disks: a first primary is announced to the other voters,
/// and it gets a number above any that a lost disk may have known.</item>
/// </list>
/// </remarks>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class GroupQuorum : IComponent
{
    /// <summary>
    /// The most groups with dynamic voting that a node remembers. Any further ones never have quorum.
    /// </summary>
    private const int MaxRememberedGroups = 10_000;

    private readonly NodeId _self;
    private readonly ForgottenGroups _forgottenGroups;

    // By group with members: the last GroupNodesChanged event. Its Nodes property has two parts: the position of the
    // change in the total order, and the set of nodes that have members of the group (Nodes.Nodes).
    private readonly SortedDictionary<string, GroupNodesChanged> _lastChangeByGroup = new(StringComparer.Ordinal);

    // By group: the state of its dynamic voting. It is kept even after the group's last member has left.
    private readonly SortedDictionary<string, DynamicVoting> _votingByGroup = new(StringComparer.Ordinal);

    // Whether each group has quorum by its own rule, and whether its members may act.
    private readonly SortedDictionary<string, (bool IsOwn, bool MayAct)> _decisions = new(StringComparer.Ordinal);

    // By node: its last request for group names, if that arrived before this node installed the request's view.
    private readonly SortedDictionary<NodeId, GroupNamesWanted> _earlyRequests = [];
    private ClusterConfiguration _configuration;
    private View? _view;

    // The first view whose protocol level has the guards against lost disks; null before that view.
    private ViewId? _firstGuardedView;

    // The highest key of a PrimaryRecord so far. Each group's record on disk has its own.
    private ulong _lastRecordKey;
    private bool _isClusterQuorate;

    private GroupQuorum(NodeId self, ClusterConfiguration configuration)
    {
        _self = self;
        _configuration = configuration;
        _forgottenGroups = new ForgottenGroups(self, configuration.MemberNodes);
    }

    public static ComponentKind Kind { get; } = new("group-quorum", "rules", Family: 19)
    {
        Create = node => new GroupQuorum(node.Self, node.Configuration),
        Messages =
        [
            PrimaryKnown.Wire, PrimaryTried.Wire, GroupNamesWanted.Wire, GroupNamesTold.Wire, FirstPrimaryFormed.Wire,
        ],
        Records = [PrimaryRecord.Wire, UnheardRecord.Wire, RenamedDiskRecord.Wire, VotersRecord.Wire],
        Hears = [typeof(GroupNodesChanged), typeof(ViewInstalled), typeof(QuorumDecided), typeof(VotesChanged)],
        Raises = [typeof(GroupQuorumDecided)],
        Tells = [typeof(GroupPrimaryTried), typeof(GroupPrimaryFormed)],
    };

    /// <summary>Whether the group's members may act; null unless this node decides the quorum of that group.</summary>
    internal bool? MayAct(string group) => _decisions.TryGetValue(group, out var decision) ? decision.MayAct : null;

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case GroupNodesChanged changed:
                OnNodesChanged(changed, effects);
                break;
            case QuorumDecided decided:
                OnClusterQuorumDecided(decided, effects);
                break;
            case PrimaryKnown known when known.From != input.From:
            case PrimaryTried tried when !tried.Nodes.Nodes.Contains(input.From):
                effects.ReportInvalid(input.From, (Message)input.Event);
                break;
            case PrimaryKnown known:
                ActivatePrimaryIfFormed(
                    known.Group, GetOrCreateVoting(known.Group)?.Receive(input.From, known, effects), effects);
                break;
            case PrimaryTried tried:
                ActivatePrimaryIfFormed(
                    tried.Group, GetOrCreateVoting(tried.Group)?.Receive(input.From, tried, effects), effects);
                break;
            case FirstPrimaryFormed first:
                GetOrCreateVoting(first.Group)?.OnFirstPrimaryAnnounced(first.Primary, effects);
                break;
            case ViewInstalled installed:
                OnViewInstalled(installed.View, effects);
                break;
            case VotesChanged votes:
                OnVotesChanged(votes);
                break;
            case GroupNamesWanted request:
                OnNamesRequested(input.From, request, effects);
                break;
            case GroupNamesTold response:
                OnNamesReceived(input.From, response, effects);
                break;
            case Started started:
                OnStarted(started, effects);
                break;
            default:
                Invariant.UnknownEvent(input.Event);
                break;
        }

        Invariant.That(_decisions.Count <= _lastChangeByGroup.Count, _decisions.Count, _lastChangeByGroup.Count);
    }

    private void OnStarted(Started started, Effects effects)
    {
        Invariant.That(_votingByGroup.Count == 0, _votingByGroup.Count);
        _forgottenGroups.Restore(started);
        if (started.GetPendingRecovery() is not null)
        {
            // An operator is recovering the cluster from lost nodes. Forget the primaries, because a primary whose
            // majority is among those nodes could never have a successor.
            effects.Delete(new RecordRange(PrimaryRecord.Wire.Tag, First: 0, ulong.MaxValue));
            return;
        }

        foreach (var record in started.Records.OfType<PrimaryRecord>())
        {
            // Tried lists the attempts to form a primary. The previous incarnation may have seen the last one succeed
            // without recording that, so this node must not testify that the attempt failed.
            var lastAttemptNumber = record.Tried is [.., var last] ? last.Number : 0;
            _votingByGroup.Add(record.Group, new DynamicVoting(_self, record, lastAttemptNumber));
            // A record's Number is its key on disk, and not the number of a primary.
            _lastRecordKey = Math.Max(_lastRecordKey, record.Number);
        }
    }

    private void OnClusterQuorumDecided(QuorumDecided decided, Effects effects)
    {
        _isClusterQuorate = decided.Quorate;
        foreach (var (group, (hasOwnQuorum, _)) in _decisions.ToArray()) UpdateDecision(group, hasOwnQuorum, effects);
    }

    private void OnVotesChanged(VotesChanged changed)
    {
        // No decision is updated here, because each group gets a GroupNodesChanged in the view that has the new votes.
        _configuration = changed.Configuration;
        var haveMembersChanged = _forgottenGroups.UpdateMembers(_configuration.MemberNodes);
        if (!haveMembersChanged) return;

        // The votes in progress rest on reports that were made under the previous set of configured nodes.
        foreach (var voting in _votingByGroup.Values) voting.Suspend();
    }

    private void OnViewInstalled(View view, Effects effects)
    {
        Invariant.That(_configuration.MemberNodes.Contains(view.Nodes), _configuration.MemberNodes, view.Nodes);
        _view = view;
        if (view.Level >= FeatureLevel.PrimaryGuards) _firstGuardedView ??= view.Id;
        // WentBack holds the members whose stores were rolled back to an older copy.
        if (view.WentBack.Contains(_self)) ForgetPrimaries(effects);
        if (view.Level >= FeatureLevel.ProcessGroups) _forgottenGroups.OnViewInstalled(view, effects);

        // Until the cluster has had quorum, all members count as newcomers, so no node can tell that its disk is a
        // replacement. Announce the known primaries, from which such a node learns what it has forgotten
        // (scenario `a-group-survives-a-new-disk-before-the-first-quorum`).
        var areAllNewcomers = view.Newcomers == view.Nodes;
        if (_firstGuardedView is not null && areAllNewcomers)
            foreach (var voting in _votingByGroup.Values)
                voting.AnnouncePrimary(view.Nodes - _self, effects);

        // Handle the requests for group names that were waiting for a view.
        if (_earlyRequests.Count == 0) return;
        var earlyRequests = _earlyRequests.ToArray();
        _earlyRequests.Clear();
        foreach (var (from, request) in earlyRequests) OnNamesRequested(from, request, effects);
    }

    /// <summary>
    /// Forgets all primaries, because a store that was rolled back would continue a primary that already has
    /// successors.
    /// </summary>
    private void ForgetPrimaries(Effects effects)
    {
        effects.Delete(new RecordRange(PrimaryRecord.Wire.Tag, First: 0, ulong.MaxValue));
        foreach (var group in _votingByGroup.Keys.ToArray()) _votingByGroup[group] = CreateEmptyVoting(group);
    }

    /// <summary>
    /// Answers a request for group names once this node is in the request's view. Until then it may still form
    /// primaries with other voters.
    /// </summary>
    private void OnNamesRequested(NodeId from, GroupNamesWanted request, Effects effects)
    {
        Invariant.That(from != _self, from, _self);
        var isFromLaterView = request.View.CompareTo(_view?.Id ?? ViewId.None) > 0;
        if (request.View == _view?.Id)
            effects.Send(from, new GroupNamesTold([.. GetNamesPage(from, request)], request.View));
        else if (isFromLaterView) _earlyRequests[from] = request;
    }

    private void OnNodesChanged(GroupNodesChanged changed, Effects effects)
    {
        Invariant.That(
            changed.Nodes.Nodes.IsEmpty || changed.Rules.Quorum != GroupQuorumRule.None,
            changed.Nodes.Nodes, changed.Rules.Quorum);
        var nodesWithMembers = changed.Nodes.Nodes;
        if (nodesWithMembers.IsEmpty)
        {
            _lastChangeByGroup.Remove(changed.Group);
            _decisions.Remove(changed.Group);
            // Beginning a vote without nodes makes any attempt in progress fail.
            _votingByGroup.GetValueOrDefault(changed.Group)?.Begin(
                changed.Nodes, NodeSet.Empty, _forgottenGroups.MissingHistory, effects);
            return;
        }

        // Under dynamic voting, if the group has lost no node, then no other nodes can form a primary. The current
        // primary therefore keeps its quorum until the next one is formed.
        var hadOwnQuorum = _decisions.GetValueOrDefault(changed.Group).IsOwn;
        var keepsCurrentPrimary =
            hadOwnQuorum && nodesWithMembers.Contains(_lastChangeByGroup[changed.Group].Nodes.Nodes);
        _lastChangeByGroup[changed.Group] = changed;
        switch (changed.Rules.Quorum)
        {
            case GroupQuorumRule.Cluster:
                // The group has no rule of its own, so only the cluster's quorum decides.
                UpdateDecision(changed.Group, hasOwnQuorum: true, effects);
                break;
            case GroupQuorumRule.Majority:
                UpdateDecision(changed.Group, HasMajority(changed), effects);
                break;
            case GroupQuorumRule.Sets:
                // The group has quorum if all nodes of one of its listed sets have members.
                var quorumSets = changed.Rules.Own?.Sets ?? [];
                UpdateDecision(changed.Group, quorumSets.Any(set => nodesWithMembers.Contains(set)), effects);
                break;
            case GroupQuorumRule.LastView:
                if (!keepsCurrentPrimary) UpdateDecision(changed.Group, hasOwnQuorum: false, effects);
                var voting = GetOrCreateVoting(changed.Group);
                var voters = GetVoters(changed.Rules);
                var guardedNodes = GetGuardedNodes(changed.Nodes);
                var formed =
                    voting?.Begin(changed.Nodes, voters, _forgottenGroups.MissingHistory, effects, guardedNodes);
                ActivatePrimaryIfFormed(changed.Group, formed, effects);
                break;
        }
    }

    /// <summary>
    /// Returns the nodes among which a first primary is guarded against lost disks; empty if the guards do not apply.
    /// </summary>
    private NodeSet GetGuardedNodes(GroupNodes groupNodes)
    {
        // The guards affect the numbers of primaries, so all nodes must apply them to the same changes. The last
        // changes of a view arrive after the next view is installed, so the view of the change decides, and not the
        // current one.
        var isGuardedView = _firstGuardedView is { } guardedSince && groupNodes.View >= guardedSince.Packed;
        if (isGuardedView) return _view?.Nodes ?? NodeSet.Empty;

        // A node that is alone always applies the guards. It need not agree with others on a protocol level, and with
        // an empty disk it would not know the level.
        var isAlone = groupNodes.Nodes == NodeSet.Of(_self);
        return isAlone ? groupNodes.Nodes : NodeSet.Empty;
    }

    /// <summary>Returns the next page of the groups that the asking node may have forgotten, in name order.</summary>
    private IEnumerable<string> GetNamesPage(NodeId node, GroupNamesWanted request) => _votingByGroup
        .Where(each => string.CompareOrdinal(each.Key, request.After) > 0)
        .Where(each => each.Value.MustBeNamedTo(node, request.View.Packed))
        .Select(each => each.Key).Take(GroupNamesTold.MaxNames);

    private void OnNamesReceived(NodeId from, GroupNamesTold response, Effects effects)
    {
        Invariant.That(from != _self, from, _self);
        foreach (var group in response.Names) GetOrCreateVoting(group)?.MarkForgotten(effects);
        var haveAllAnswered = _forgottenGroups.OnNamesReceived(from, response, effects);
        if (!haveAllAnswered) return;

        // This node now knows which groups it has not forgotten. Send its reports (PrimaryKnown) again, because votes
        // on those groups may be blocked by its earlier report that it may have forgotten any group.
        Invariant.That(!_forgottenGroups.MissingHistory.MayHaveForgottenAnyGroup);
        foreach (var voting in _votingByGroup.Values) voting.SendReport(_forgottenGroups.MissingHistory, effects);
    }

    private void ActivatePrimaryIfFormed(string group, GroupPrimary? formed, Effects effects)
    {
        if (formed is not { } primary) return;
        Invariant.That(primary.Nodes.Contains(_self) && primary.Number > 0, primary.Nodes, _self, primary.Number);
        effects.Raise(new GroupPrimaryFormed(group, primary));
        UpdateDecision(group, hasOwnQuorum: true, effects);
        // Write last, so that the members do not wait for the disk a second time.
        _votingByGroup[group].PersistFormedPrimary(effects);
    }

    /// <summary>
    /// Whether the group's nodes are a majority of its voters. If the group names no voters, the configured votes of
    /// all nodes count. Named voters count one each, whatever the configuration says.
    /// </summary>
    /// <remarks>
    /// Any partition with the cluster's quorum can change the configuration. If configured votes counted for named
    /// voters, such a partition could win the group by raising the votes of its only named voter, or by removing the
    /// other voters.
    /// </remarks>
    private bool HasMajority(GroupNodesChanged group)
    {
        Invariant.That(group.Rules.Quorum == GroupQuorumRule.Majority, group.Rules.Quorum);
        // The old view's last changes arrive when the new view's votes already apply, so count only current members.
        var nodes = group.Nodes.Nodes & (_view?.Nodes ?? NodeSet.Empty);
        var namedVoters = group.Rules.Voters;
        return namedVoters.IsEmpty
            ? new Votes(_configuration.Nodes).IsMajority(nodes)
            : 2 * (nodes & namedVoters).Count > namedVoters.Count;
    }

    private NodeSet GetVoters(GroupRules rules) => rules.Voters.IsEmpty ? _configuration.MemberNodes : rules.Voters;

    /// <summary>
    /// Records whether a group has quorum by its own rule, combines that with the cluster's quorum if the group needs
    /// it, and announces a changed result.
    /// </summary>
    private void UpdateDecision(string group, bool hasOwnQuorum, Effects effects)
    {
        Invariant.That(_lastChangeByGroup.ContainsKey(group), _lastChangeByGroup.Count, group);
        var needsCluster =
            _lastChangeByGroup[group].Rules is { NeedsCluster: true } or { Quorum: GroupQuorumRule.Cluster };
        var mayAct = hasOwnQuorum && (_isClusterQuorate || !needsCluster);
        var hasChanged = !_decisions.TryGetValue(group, out var before) || before.MayAct != mayAct;
        _decisions[group] = (hasOwnQuorum, mayAct);
        if (hasChanged) effects.Raise(new GroupQuorumDecided(group, mayAct, _lastChangeByGroup[group].Nodes));
    }

    /// <summary>
    /// Returns the group's voting state, creating it if needed; null if this node already remembers too many groups.
    /// </summary>
    private DynamicVoting? GetOrCreateVoting(string group)
    {
        if (_votingByGroup.TryGetValue(group, out var voting) || _votingByGroup.Count >= MaxRememberedGroups)
            return voting;
        voting = CreateEmptyVoting(group);
        _votingByGroup.Add(group, voting);
        return voting;
    }

    /// <summary>Creates a voting state that knows no primary, with a new key for its record on disk.</summary>
    private DynamicVoting CreateEmptyVoting(string group)
    {
        _lastRecordKey++;
        var emptyRecord = new PrimaryRecord(_lastRecordKey, group, Last: default, Tried: [], Disks: []);
        return new DynamicVoting(_self, emptyRecord);
    }
}
