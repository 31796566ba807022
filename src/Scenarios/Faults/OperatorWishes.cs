using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>What operators have ordered so far, whatever the cluster has made of it: both worlds judge by it.</summary>
internal sealed class OperatorWishes(ClusterConfiguration cluster)
{
    private readonly bool _isEachNodeNeeded =
        cluster.Colocations.Count > 0 || cluster.Groups.Any(group => group.CloneOptions is not null);

    private readonly bool[] _isWanted = [.. cluster.Groups.Select(each => each.Started && each.IsLookedAfter)];

    // The matters in which two opposite orders were under way at once.
    private readonly HashSet<(OperatorAction Kind, int Subject)> _open = [];
    private readonly NodeSet[] _banned = new NodeSet[cluster.Groups.Count];
    private readonly NodeSet[] _surelyBanned = new NodeSet[cluster.Groups.Count];
    private readonly Dictionary<string, int> _attributeChanges = [];
    private readonly List<(int Group, Func<bool> IsPending)> _enables = [];
    private OperatorState _state = OperatorState.Initial;
    private NodeSet _everStandby;

    /// <summary>The ticket of each grant whose step has not ended.</summary>
    public List<string> Grants { get; } = [];

    /// <summary>Orders with the same matter can undo each other.</summary>
    public static (OperatorAction Kind, int Subject) MatterOf(OperatorAction action, NodeId node, int subject)
    {
        var kind = OperatorActionKind.Of(action == OperatorAction.Ban ? OperatorAction.Move : action);
        return (kind.Undoes, kind.Subject == OperatorSubject.Node ? node.Index : subject);
    }

    /// <param name="overtakes">
    /// An earlier order about the same thing, through another node, has yet to be answered: either may come last.
    /// </param>
    public void Add(OperatorAction action, NodeId node, int subject, bool overtakes, bool hasLifetime = false)
    {
        var kind = OperatorActionKind.Of(action);
        if (kind.Change is null || kind.IsSwitchover) return;
        var isAboutNode = kind.Subject == OperatorSubject.Node;
        if (overtakes) _open.Add(MatterOf(action, node, subject));
        else _open.Remove(MatterOf(action, node, subject));
        if (action == OperatorAction.Ban) _banned[subject] += node;
        if (action == OperatorAction.Unmove && !overtakes) _banned[subject] = NodeSet.Empty;
        if (action == OperatorAction.Ban)
            _surelyBanned[subject] = hasLifetime ? _surelyBanned[subject] - node : _surelyBanned[subject] + node;
        if (action == OperatorAction.Unmove) _surelyBanned[subject] = NodeSet.Empty;
        var group = isAboutNode ? "" : cluster.Groups[subject].Id;
        _state = _state.After(0, action, node, group);
        // Nothing can be demanded either of what is left alone.
        _everStandby |= _state.Emptied | _state.Maintenance;
        foreach (var each in cluster.Groups)
            _isWanted[each.Index] = _state.IsWanted(each) && _state.IsManaged(each);
    }

    public bool IsInMaintenance(NodeId node) => _state.Maintenance.Contains(node);

    /// <summary>An <c>enable</c> or <c>manage</c> is pending until it is answered with "done", or superseded.</summary>
    public void NoteEnable(int group, Func<bool> isPending) => _enables.Add((group, isPending));

    public bool IsEnablePending(int group) => _enables.Exists(each => each.Group == group && each.IsPending());

    /// <summary>Whether the cluster has to leave the group as it is on that node.</summary>
    public bool IsLeftAlone(int group, NodeId node) =>
        !_state.IsManaged(cluster.Groups[group]) || IsInMaintenance(node);

    public bool IsWantedInDoubt(int group) => _isWanted[group] && !IsWanted(group);

    public bool IsStandby(NodeId node) => _state.Emptied.Contains(node);

    /// <summary>
    /// Each half of a two-node cluster may act alone, and not know what was ordered in the other. And a command may be
    /// lost together with its node, before an operator was answered: with clones that shows on each single node.
    /// </summary>
    public bool MayBeStandby(NodeId node) =>
        (_state.Emptied | _state.Maintenance).Contains(node) || _open.Contains((OperatorAction.Standby, node.Index))
        || _open.Contains((OperatorAction.Maintenance, node.Index)) || _open.Contains((OperatorAction.Lock, node.Index))
        || ((cluster.Quorum.TwoNode || _isEachNodeNeeded) && _everStandby.Contains(node));

    public bool IsWanted(int group) => _isWanted[group]
        && !_open.Contains((OperatorAction.Disable, group)) && !_open.Contains((OperatorAction.Unmanage, group));

    public bool IsBanned(int resource, NodeId node) =>
        _surelyBanned[cluster.FindGroupWith(cluster.Resources[resource].Id)].Contains(node);

    /// <summary>A ban with a lifetime counts until <c>unmove</c> too: the coordinator's clock ends it.</summary>
    public bool MayBeBanned(int resource, NodeId node) =>
        _banned[cluster.FindGroupWith(cluster.Resources[resource].Id)].Contains(node);

    /// <summary>An attribute or ticket is to change. The result tells whether that is still the last wish.</summary>
    public Func<bool> NoteChangeOf(string key)
    {
        var number = _attributeChanges[key] = _attributeChanges.GetValueOrDefault(key) + 1;
        return () => _attributeChanges[key] == number;
    }
}
