using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps the coordinator from acting on resources that are managed again, until all members have begun to probe them
/// (paper 4.4.5). The coordinator learns of the command before the members do, and their last reports do not show what
/// an operator has started by hand.
/// </summary>
internal sealed class Reprobes(ManagerView view)
{
    // The groups that some member may have left unmanaged since it last probed them.
    private readonly SortedSet<string> _groups = new(StringComparer.Ordinal);

    // The operator state for which the current round of probes was requested, and the members that have yet to answer.
    private OperatorState? _decided;
    private NodeSet _awaited;
    private long _round;

    /// <summary>The nodes that may have been under maintenance since the members last probed.</summary>
    public NodeSet Maintenance { get; private set; }

    public bool IsUnderWay => !_awaited.IsEmpty;

    /// <summary>
    /// Whether an operator may have started the group by hand, so that a report of it as stopped may be wrong.
    /// </summary>
    public bool MayBeHandled(ResourceGroup group) => !Maintenance.IsEmpty || _groups.Contains(group.Id);

    /// <summary>Clears the state. In a new view, the members' reports show what each leaves unmanaged.</summary>
    public void Forget()
    {
        _groups.Clear();
        Maintenance = NodeSet.Empty;
        _awaited = NodeSet.Empty;
        _decided = null;
    }

    public void OnReconfigured() => _decided = null;

    /// <summary>Adds what a state leaves unmanaged or under maintenance to the sets that will need a probe.</summary>
    public void Note(OperatorState state)
    {
        if (view.Current is not { Level: >= FeatureLevel.Reprobes } || state == _decided) return;
        _groups.UnionWith(view.Configuration.Groups.Where(each => !state.IsManaged(each)).Select(each => each.Id));
        Maintenance |= state.Maintenance;
        _decided = null;
    }

    /// <summary>Asks the members to probe if the operator state ends a maintenance, or manages a group again.</summary>
    public void Follow(OperatorState decided, Effects effects)
    {
        if (ReferenceEquals(decided, _decided)) return;
        Note(decided);
        var isRegained = !decided.Maintenance.Contains(Maintenance)
            || view.Configuration.Groups.Any(each => _groups.Contains(each.Id) && decided.IsManaged(each));
        _decided = decided;
        _awaited = isRegained ? view.Members : NodeSet.Empty;
        _round++;
        Ask(effects);
    }

    /// <summary>Sends the probe request to the members that have not answered yet.</summary>
    public void Ask(Effects effects)
    {
        if (!IsUnderWay || _decided is not { } decided) return;
        effects.Send(
            _awaited,
            new ProbesWanted(view.Id, _round, decided.Maintenance, With(isManaged: false), With(isManaged: true)));

        string[] With(bool isManaged) =>
            [.. decided.Overrides.Where(each => each.IsManaged == isManaged).Select(each => each.Group)];
    }

    /// <summary>Handles a member's acknowledgement. Returns true if it was the last one.</summary>
    public bool OnProbesBegun(NodeId from, ProbesBegun begun)
    {
        if (!view.IsReportFor(from, begun.View) || begun.Round != _round || !IsUnderWay) return false;
        _awaited -= from;
        if (IsUnderWay) return false;
        if (_decided is not { } decided) return true;
        Forget();
        Note(decided);
        return true;
    }

    /// <summary>
    /// Returns for each group whether it is managed and not waiting for probes. After the maintenance of a node all
    /// groups wait, because that node's probe may find a resource gone before the member that now runs it has been
    /// asked (a-service-that-was-moved-by-hand-waits-for-a-late-member).
    /// </summary>
    public IReadOnlyList<bool> Limit(IReadOnlyList<bool> isManaged)
    {
        if (!IsUnderWay) return isManaged;
        var mayAct = _decided?.Maintenance.Contains(Maintenance) ?? Maintenance.IsEmpty;
        return [.. view.Configuration.Groups.Select(it => mayAct && isManaged[it.Index] && !_groups.Contains(it.Id))];
    }
}
