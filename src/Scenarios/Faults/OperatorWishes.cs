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

    // Groups and nodes of which two opposite orders were under way at once.
    private readonly bool[] _isOpen = new bool[cluster.Groups.Count];
    private NodeSet _open;
    private OperatorState _state = OperatorState.Initial;
    private NodeSet _everStandby;

    /// <param name="overtakes">
    /// An earlier order about the same thing, through another node, has yet to be answered: either may come last.
    /// </param>
    public void Add(OperatorAction action, NodeId node, int subject, bool overtakes)
    {
        var kind = OperatorActionKind.Of(action);
        if (kind.Change is null) return;
        var isAboutNode = kind.Subject == OperatorSubject.Node;
        if (!isAboutNode) _isOpen[subject] = overtakes;
        else if (overtakes) _open += node;
        else _open -= node;
        var group = isAboutNode ? "" : cluster.Groups[subject].Id;
        _state = _state.After(0, action, node, group);
        // Nothing can be demanded either of what is left alone.
        _everStandby |= _state.Emptied | _state.Maintenance;
        foreach (var each in cluster.Groups)
            _isWanted[each.Index] = _state.IsWanted(each) && _state.IsManaged(each);
    }

    public bool IsStandby(NodeId node) => _state.Emptied.Contains(node);

    /// <summary>
    /// Each half of a two-node cluster may act alone, and not know what was ordered in the other. And a command may be
    /// lost together with its node, before an operator was answered: with clones that shows on each single node.
    /// </summary>
    public bool MayBeStandby(NodeId node) =>
        (_state.Emptied | _state.Maintenance | _open).Contains(node)
        || ((cluster.Quorum.TwoNode || _isEachNodeNeeded) && _everStandby.Contains(node));

    public bool IsWanted(int group) => _isWanted[group] && !_isOpen[group];
}
