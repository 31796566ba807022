using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>Which groups on this node may act (paper 4.3.2), and which nodes have their members.</summary>
internal sealed class QuorumRules(GroupTable table, SeatList seats)
{
    /// <summary>
    /// The most groups with dynamic voting. Each writes a record and sends two messages in every new view, and a node
    /// that has thousands of these waiting gives itself up.
    /// </summary>
    public const int MaxDynamic = 128;

    // The nodes with members now, and at the first join of the group.
    private readonly SortedDictionary<string, (NodeSet Now, GroupNodes First)> _nodes = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, bool> _quorate = new(StringComparer.Ordinal);

    /// <summary>A change was raised, and the decision about it may be on its way within this node.</summary>
    public bool HasAsked { get; set; }

    /// <summary>Null if the group has no such rule.</summary>
    public bool? IsQuorate(string group) => _quorate.TryGetValue(group, out var isQuorate) ? isQuorate : null;

    public bool HasRoomFor(GroupRules rules) => rules.Quorum != GroupQuorumRule.LastView
        || table.Names.Count(group => table.RulesOf(group)?.Quorum == GroupQuorumRule.LastView) < MaxDynamic;

    /// <summary>A group may have gone, and been made anew, while a decision about it was on its way.</summary>
    public void Decide(GroupQuorumDecided decided, Effects effects)
    {
        Invariant.That(_quorate.Count <= _nodes.Count);
        if (!_nodes.TryGetValue(decided.Group, out var nodes) || nodes.First.IsAfter(decided.Nodes)) return;
        _quorate[decided.Group] = decided.IsQuorate;
        Report(decided.Group, decided.IsQuorate, effects);
    }

    /// <summary>
    /// Everything is told again: in a new view, and when partitions have met. Each side has learnt of the other one at
    /// another place of the order, and dynamic voting needs all nodes to name the same place.
    /// </summary>
    public void Renew(ulong view, ulong place, Effects effects)
    {
        Invariant.That(view > 0);
        foreach (var group in _nodes.Keys.Union(table.Names).ToArray())
            Check(group, view, place, effects, isAnew: true);
    }

    /// <summary>Something has changed in the group.</summary>
    public void Check(string group, ulong view, ulong place, Effects effects, bool isAnew = false)
    {
        var rules = table.RulesOf(group);
        if (rules is { Quorum: GroupQuorumRule.None } && !_nodes.ContainsKey(group)) return;
        var nodes = NodeSet.Empty;
        // While partitions meet, members with the rules of another partition do not count.
        foreach (var (id, member) in table.MembersOf(group))
            if (member.Rules == rules && member.Rules.Quorum != GroupQuorumRule.None)
                nodes += id.Node;
        Invariant.That(rules is not null || nodes.IsEmpty);
        var (now, isKnown) = (new GroupNodes(view, place, nodes), _nodes.TryGetValue(group, out var known));
        if (!isAnew && known.Now == nodes) return;
        if (nodes.IsEmpty) Forget(group, effects);
        else _nodes[group] = (nodes, isKnown ? known.First : now);
        HasAsked = true;
        effects.Raise(new GroupNodesChanged(group, rules ?? default, now));
    }

    /// <summary>The last member is gone, so listeners hear of no further decision.</summary>
    private void Forget(string group, Effects effects)
    {
        _nodes.Remove(group);
        if (_quorate.Remove(group, out var wasQuorate) && wasQuorate) Report(group, isQuorate: false, effects);
        Invariant.That(_quorate.Count <= _nodes.Count);
    }

    private void Report(string group, bool isQuorate, Effects effects)
    {
        Invariant.That(isQuorate == (IsQuorate(group) == true));
        foreach (var seat in seats.Of(group)) seat.Send(new GroupQuorumTold(isQuorate), effects);
    }
}
