using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Which groups on this node may act (paper 4.3.2), and which nodes have their members.</summary>
internal sealed class QuorumRules(GroupTable table)
{
    /// <summary>
    /// The most groups with dynamic voting. Each writes a record and sends two messages in every new view, and a node
    /// that has thousands of these waiting gives itself up.
    /// </summary>
    public const int MaxDynamic = 128;

    private readonly SortedDictionary<string, NodeSet> _nodes = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, bool> _quorate = new(StringComparer.Ordinal);

    /// <summary>A change was raised, and the decision about it may be on its way within this node.</summary>
    public bool HasAsked { get; set; }

    /// <summary>Null if the group has no such rule.</summary>
    public bool? IsQuorate(string group) => _quorate.TryGetValue(group, out var isQuorate) ? isQuorate : null;

    public bool HasRoomFor(GroupRules rules) => rules.Quorum != GroupQuorumRule.LastView
        || table.Names.Count(group => table.RulesOf(group)?.Quorum == GroupQuorumRule.LastView) < MaxDynamic;

    /// <returns>False if the group has lost its last member while the decision was on its way.</returns>
    public bool Decide(GroupQuorumDecided decided)
    {
        Invariant.That(_quorate.Count <= _nodes.Count);
        if (!_nodes.ContainsKey(decided.Group)) return false;
        _quorate[decided.Group] = decided.IsQuorate;
        return true;
    }

    /// <summary>
    /// Everything is told again: in a new view, and when partitions have met. Each side has learnt of the other one at
    /// another place of the order, and dynamic voting needs all nodes to name the same place.
    /// </summary>
    public void Renew(ulong view, ulong place, Effects effects)
    {
        Invariant.That(view > 0);
        foreach (var group in _nodes.Keys.Union(table.Names).ToArray()) Look(group, view, place, effects, isAnew: true);
    }

    /// <summary>Something has changed in the group.</summary>
    public void Look(string group, ulong view, ulong place, Effects effects, bool isAnew = false)
    {
        var rules = table.RulesOf(group);
        if (rules is { Quorum: GroupQuorumRule.None } && !_nodes.ContainsKey(group)) return;
        var nodes = NodeSet.Empty;
        // While partitions meet, members with the rules of another partition do not count.
        foreach (var (id, member) in table.MembersOf(group))
            if (member.Rules == rules && member.Rules.Quorum != GroupQuorumRule.None)
                nodes += id.Node;
        Invariant.That(rules is not null || nodes.IsEmpty);
        if (!isAnew && _nodes.GetValueOrDefault(group) == nodes) return;
        if (nodes.IsEmpty) _quorate.Remove(group);
        if (nodes.IsEmpty) _nodes.Remove(group);
        else _nodes[group] = nodes;
        HasAsked = true;
        effects.Raise(new GroupNodesChanged(group, rules ?? default, new GroupNodes(view, place, nodes)));
    }
}
