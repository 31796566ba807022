using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Groups;

/// <summary>
/// Group quorum (paper 4.3.2): whether the members of a group in this partition may act for it, by the rule that the
/// first member has chosen. A group has quorum apart from the cluster, unless its rule says so.
/// </summary>
public sealed class GroupQuorum : IComponent
{
    /// <summary>Groups with dynamic voting that a node remembers. More never have quorum.</summary>
    private const int MaxRemembered = 10_000;

    private readonly NodeId _self;
    private readonly ClusterConfiguration _configuration;
    private readonly SortedDictionary<string, GroupNodesChanged> _groups = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, GroupVote> _votes = new(StringComparer.Ordinal);

    // Whether each group has quorum by its own rule, and whether its members may act.
    private readonly SortedDictionary<string, (bool IsOwn, bool MayAct)> _quorate = new(StringComparer.Ordinal);
    private ulong _lastNumber;
    private bool _isClusterQuorate;

    private GroupQuorum(NodeId self, ClusterConfiguration configuration) =>
        (_self, _configuration) = (self, configuration);

    public static ComponentKind Kind { get; } = new("group-quorum", "rules", 19)
    {
        Create = node => new GroupQuorum(node.Self, node.Configuration),
        Messages = [PrimaryKnown.Wire, PrimaryTried.Wire],
        Records = [PrimaryRecord.Wire],
        Hears = [typeof(GroupNodesChanged), typeof(QuorumDecided)],
        Raises = [typeof(GroupQuorumDecided)],
        Tells = [typeof(GroupPrimaryFormed)],
    };

    public void Step(in Input input, Effects effects)
    {
        switch (input.Event)
        {
            case GroupNodesChanged changed:
                OnNodesChanged(changed, effects);
                break;
            case QuorumDecided decided:
                _isClusterQuorate = decided.Quorate;
                foreach (var (group, (isOwn, _)) in _quorate.ToArray()) Decide(group, isOwn, effects);
                break;
            case PrimaryKnown known:
                OnFormed(known.Group, VoteOf(known.Group)?.Hear(input.From, known, effects), effects);
                break;
            case PrimaryTried tried:
                OnFormed(tried.Group, VoteOf(tried.Group)?.Hear(input.From, tried, effects), effects);
                break;
            case Started started:
                foreach (var record in started.Records.OfType<PrimaryRecord>())
                {
                    _votes.Add(record.Group, new GroupVote(_self, record));
                    _lastNumber = Math.Max(_lastNumber, record.Number);
                }

                break;
        }
    }

    private void OnNodesChanged(GroupNodesChanged changed, Effects effects)
    {
        if (changed.Nodes.Nodes.IsEmpty)
        {
            _groups.Remove(changed.Group);
            _quorate.Remove(changed.Group);
            // An attempt that is under way must not succeed any more.
            _votes.GetValueOrDefault(changed.Group)?.Begin(changed.Nodes, NodeSet.Empty, effects);
            return;
        }

        // While nobody is lost, no others can form a primary, and this one goes on until the next is formed.
        var goesOn = _quorate.GetValueOrDefault(changed.Group).IsOwn
            && changed.Nodes.Nodes.Contains(_groups[changed.Group].Nodes.Nodes);
        _groups[changed.Group] = changed;
        switch (changed.Rules.Quorum)
        {
            case GroupQuorumRule.Cluster:
                Decide(changed.Group, true, effects);
                break;
            case GroupQuorumRule.Majority:
                Decide(changed.Group, HasMajority(changed), effects);
                break;
            case GroupQuorumRule.Sets:
                Decide(changed.Group, changed.Rules.Own?.Sets.Any(changed.Nodes.Nodes.Contains) == true, effects);
                break;
            case GroupQuorumRule.LastView:
                if (!goesOn) Decide(changed.Group, false, effects);
                var voters = VotersOf(changed.Rules);
                OnFormed(changed.Group, VoteOf(changed.Group)?.Begin(changed.Nodes, voters, effects), effects);
                break;
        }
    }

    private void OnFormed(string group, GroupPrimary? formed, Effects effects)
    {
        if (formed is not { } primary) return;
        effects.Raise(new GroupPrimaryFormed(group, primary));
        Decide(group, true, effects);
    }

    private bool HasMajority(GroupNodesChanged group)
    {
        var voters = VotersOf(group.Rules);
        var (has, all) = (0, 0);
        foreach (var node in voters & _configuration.AllNodes)
        {
            var votes = _configuration.Nodes[node.Index].Votes;
            all += votes;
            if (group.Nodes.Nodes.Contains(node)) has += votes;
        }

        return 2 * has > all;
    }

    private NodeSet VotersOf(GroupRules rules) => rules.Voters.IsEmpty ? _configuration.AllNodes : rules.Voters;

    private void Decide(string group, bool isOwn, Effects effects)
    {
        var needsCluster = _groups[group].Rules is { NeedsCluster: true } or { Quorum: GroupQuorumRule.Cluster };
        var mayAct = isOwn && (_isClusterQuorate || !needsCluster);
        var isNews = !_quorate.TryGetValue(group, out var before) || before.MayAct != mayAct;
        _quorate[group] = (isOwn, mayAct);
        if (isNews) effects.Raise(new GroupQuorumDecided(group, mayAct));
    }

    /// <summary>Null if this node remembers too many groups.</summary>
    private GroupVote? VoteOf(string group)
    {
        if (_votes.TryGetValue(group, out var vote) || _votes.Count >= MaxRemembered) return vote;
        var first = new PrimaryRecord(++_lastNumber, group, default, []);
        _votes.Add(group, vote = new GroupVote(_self, first));
        return vote;
    }
}
