using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Tracks which nodes have members of each group, and whether the group has quorum on this node (paper 4.3.2). It
/// raises each change of the nodes, and passes the resulting decision on to the clients.
/// </summary>
internal sealed class QuorumRules(GroupTable table, SubscriptionList subscriptions)
{
    /// <summary>
    /// The most groups with dynamic voting. Each writes a record and sends two messages in every new view, and a node
    /// with thousands of these pending would terminate itself.
    /// </summary>
    public const int MaxDynamic = 128;

    // The nodes with members now, and at the first join of the group.
    private readonly SortedDictionary<string, (NodeSet Now, GroupNodes First)> _nodes = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, bool> _quorate = new(StringComparer.Ordinal);

    /// <summary>A change was raised, and the decision about it may be on its way within this node.</summary>
    public bool HasAsked { get; set; }

    /// <summary>Whether the group has quorum; null if it has no quorum rule.</summary>
    public bool? IsQuorate(string group) => _quorate.TryGetValue(group, out var isQuorate) ? isQuorate : null;

    public bool HasRoomFor(GroupRules rules) => rules.Quorum != GroupQuorumRule.LastView
        || table.Names.Count(group => table.RulesOf(group)?.Quorum == GroupQuorumRule.LastView) < MaxDynamic;

    /// <summary>
    /// Applies a quorum decision and reports it to the clients. It is ignored if the group was removed, or created
    /// anew, while the decision was pending.
    /// </summary>
    public void Decide(GroupQuorumDecided decided, Effects effects)
    {
        Invariant.That(_quorate.Count <= _nodes.Count);
        if (!_nodes.TryGetValue(decided.Group, out var nodes) || nodes.First.IsAfter(decided.Nodes)) return;
        _quorate[decided.Group] = decided.IsQuorate;
        Report(decided.Group, decided.IsQuorate, effects);
    }

    /// <summary>
    /// Raises the nodes of every group again, in a new view and after a merge. Each side learnt of the other at a
    /// different position of the order, and dynamic voting needs all nodes to name the same position.
    /// </summary>
    public void Renew(ulong view, ulong place, Effects effects)
    {
        Invariant.That(view > 0);
        foreach (var group in _nodes.Keys.Union(table.Names).ToArray())
            Check(group, view, place, effects, isAnew: true);
    }

    /// <summary>Recomputes which nodes have members of the group, and raises an event if that has changed.</summary>
    public void Check(string group, ulong view, ulong place, Effects effects, bool isAnew = false)
    {
        var rules = table.RulesOf(group);
        if (rules is { Quorum: GroupQuorumRule.None } && !_nodes.ContainsKey(group)) return;
        var nodes = NodeSet.Empty;
        // During a merge, members with the rules of another partition do not count.
        foreach (var (id, member) in table.MembersOf(group))
            if (member.Rules == rules && member.Rules.Quorum != GroupQuorumRule.None)
                nodes += id.Node;
        Invariant.That(rules is not null || nodes.IsEmpty);
        var now = new GroupNodes(view, place, nodes);
        var isKnown = _nodes.TryGetValue(group, out var known);
        if (!isAnew && known.Now == nodes) return;
        if (nodes.IsEmpty) Forget(group, effects);
        else _nodes[group] = (nodes, isKnown ? known.First : now);
        HasAsked = true;
        effects.Raise(new GroupNodesChanged(group, rules ?? default, now));
    }

    /// <summary>
    /// Forgets a group whose last member is gone. Listeners are sent a loss of quorum, because no further decision will
    /// come.
    /// </summary>
    private void Forget(string group, Effects effects)
    {
        _nodes.Remove(group);
        if (_quorate.Remove(group, out var wasQuorate) && wasQuorate) Report(group, isQuorate: false, effects);
        Invariant.That(_quorate.Count <= _nodes.Count);
    }

    private void Report(string group, bool isQuorate, Effects effects)
    {
        Invariant.That(isQuorate == (IsQuorate(group) == true));
        foreach (var subscription in subscriptions.Of(group))
            subscription.Send(new GroupQuorumTold(isQuorate), effects);
    }
}
