using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Tracks which nodes have members of each group, and whether the group has quorum on this node (paper 4.3.2). When
/// those nodes change, it raises <c>GroupNodesChanged</c>. The <c>GroupQuorum</c> component answers with
/// <c>GroupQuorumDecided</c>, which this class passes on to the clients.
/// </summary>
/// <remarks>
/// Dynamic voting (<c>GroupQuorumRule.LastView</c>) is the rule by which a group needs a majority of the nodes that
/// last had its quorum. The other rules count fixed voters.
/// </remarks>
internal sealed class GroupQuorumTracker(GroupTable table, SubscriptionList subscriptions)
{
    /// <summary>
    /// The most groups with dynamic voting. Each writes a record and sends two messages in every new view, and a node
    /// with thousands of these pending would terminate itself.
    /// </summary>
    public const int MaxDynamicVotingGroups = 128;

    // By group: the nodes that have members now, and the view and position at which the group's first member joined.
    private readonly SortedDictionary<string, (NodeSet Now, GroupNodes First)> _nodesByGroup =
        new(StringComparer.Ordinal);

    // By group: the latest decision. A group is absent until its first decision arrives.
    private readonly SortedDictionary<string, bool> _isQuorateByGroup = new(StringComparer.Ordinal);

    /// <summary>
    /// Whether a <c>GroupNodesChanged</c> was raised whose decision may not have arrived yet. The caller pauses
    /// delivery meanwhile, and resets this flag.
    /// </summary>
    public bool IsDecisionPending { get; set; }

    /// <summary>Whether the group has quorum; null if it has no quorum rule, or no decision has arrived yet.</summary>
    public bool? IsQuorate(string group) => _isQuorateByGroup.TryGetValue(group, out var isQuorate) ? isQuorate : null;

    /// <summary>
    /// Whether another group with these rules may be created. Only dynamic voting (<c>LastView</c>) has a limit.
    /// </summary>
    public bool HasRoomFor(GroupRules rules)
    {
        if (rules.Quorum != GroupQuorumRule.LastView) return true;
        var groupCount = table.GroupNames.Count(group => table.RulesOf(group)?.Quorum == GroupQuorumRule.LastView);
        return groupCount < MaxDynamicVotingGroups;
    }

    /// <summary>
    /// Applies a quorum decision and reports it to the clients. It is ignored if the group was removed, or created
    /// anew, while the decision was pending.
    /// </summary>
    public void ApplyDecision(GroupQuorumDecided decided, Effects effects)
    {
        Invariant.That(_isQuorateByGroup.Count <= _nodesByGroup.Count);
        if (!_nodesByGroup.TryGetValue(decided.Group, out var nodes)) return;
        // A decision about a position before the first member's join is for an earlier group of the same name.
        var isForEarlierGroup = nodes.First.IsAfter(decided.Nodes);
        if (isForEarlierGroup) return;
        _isQuorateByGroup[decided.Group] = decided.IsQuorate;
        ReportQuorum(decided.Group, decided.IsQuorate, effects);
    }

    /// <summary>
    /// Raises <c>GroupNodesChanged</c> for every group, even an unchanged one, in a new view and after a merge. Dynamic
    /// voting identifies a vote by its position in the total order, so all nodes must name the same position. During a
    /// merge each side sees the group's nodes change at different positions, so this call supplies a common one.
    /// </summary>
    public void RequestAllDecisions(ulong packedViewId, ulong position, Effects effects)
    {
        Invariant.That(packedViewId > 0);
        foreach (var group in _nodesByGroup.Keys.Union(table.GroupNames).ToArray())
            UpdateGroupNodes(group, packedViewId, position, effects, raiseIfUnchanged: true);
    }

    /// <summary>Recomputes which nodes have members of the group, and raises an event if that has changed.</summary>
    /// <param name="packedViewId">The packed id of the current view.</param>
    /// <param name="position">The position of the last delivered item in that view's total order.</param>
    /// <param name="raiseIfUnchanged">Whether to raise the event even if nothing has changed.</param>
    public void UpdateGroupNodes(
        string group, ulong packedViewId, ulong position, Effects effects, bool raiseIfUnchanged = false)
    {
        // The rules are null if the group has no members left.
        var rules = table.RulesOf(group);
        // A group without a quorum rule is not tracked, unless it had a rule before and must now be forgotten.
        if (rules is { Quorum: GroupQuorumRule.None } && !_nodesByGroup.ContainsKey(group)) return;
        var nodes = NodeSet.Empty;
        // During a merge, members with the rules of another partition do not count.
        foreach (var (id, member) in table.MembersOf(group))
            if (member.Rules == rules && member.Rules.Quorum != GroupQuorumRule.None)
                nodes += id.Node;
        Invariant.That(rules is not null || nodes.IsEmpty);
        var current = new GroupNodes(packedViewId, position, nodes);
        var isTracked = _nodesByGroup.TryGetValue(group, out var previous);
        // For an untracked group, previous.Now is the empty set.
        if (!raiseIfUnchanged && previous.Now == nodes) return;
        if (nodes.IsEmpty) ForgetGroup(group, effects);
        else _nodesByGroup[group] = (nodes, isTracked ? previous.First : current);
        IsDecisionPending = true;
        effects.Raise(new GroupNodesChanged(group, rules ?? default, current));
    }

    /// <summary>
    /// Forgets a group whose last member is gone. Listeners are sent a loss of quorum, because no further decision will
    /// come.
    /// </summary>
    private void ForgetGroup(string group, Effects effects)
    {
        _nodesByGroup.Remove(group);
        if (_isQuorateByGroup.Remove(group, out var wasQuorate) && wasQuorate)
            ReportQuorum(group, isQuorate: false, effects);
        Invariant.That(_isQuorateByGroup.Count <= _nodesByGroup.Count);
    }

    private void ReportQuorum(string group, bool isQuorate, Effects effects)
    {
        Invariant.That(isQuorate == (IsQuorate(group) == true));
        foreach (var subscription in subscriptions.GetByGroup(group))
            subscription.Send(new GroupQuorumTold(isQuorate), effects);
    }
}
