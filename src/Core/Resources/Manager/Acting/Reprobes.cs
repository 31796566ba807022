using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps the coordinator from acting on what is managed again, until all members have begun to probe it (paper 4.4.5).
/// It learns of the command before they do, and their last reports lack what an operator has started by hand.
/// </summary>
internal sealed class Reprobes(ManagerView view)
{
    // What some member may have left alone since it last probed.
    private readonly SortedSet<string> _groups = new(StringComparer.Ordinal);
    private OperatorState? _decided;
    private NodeSet _awaited;
    private long _round;

    public NodeSet Maintenance { get; private set; }

    public bool IsUnderWay => !_awaited.IsEmpty;

    /// <summary>Whether a report that it is stopped may be wrong.</summary>
    public bool MayBeHandled(ResourceGroup group) => !Maintenance.IsEmpty || _groups.Contains(group.Id);

    /// <summary>The reports of a new view say what each member leaves alone.</summary>
    public void Forget()
    {
        _groups.Clear();
        (Maintenance, _awaited, _decided) = (NodeSet.Empty, NodeSet.Empty, null);
    }

    public void OnReconfigured() => _decided = null;

    public void Note(OperatorState state)
    {
        if (view.Current is not { Level: >= FeatureLevel.Reprobes } || state == _decided) return;
        _groups.UnionWith(view.Configuration.Groups.Where(each => !state.IsManaged(each)).Select(each => each.Id));
        (Maintenance, _decided) = (Maintenance | state.Maintenance, null);
    }

    /// <summary>Asks the members if these decisions leave less alone than is noted.</summary>
    public void Follow(OperatorState decided, Effects effects)
    {
        if (ReferenceEquals(decided, _decided)) return;
        Note(decided);
        var isRegained = !decided.Maintenance.Contains(Maintenance)
            || view.Configuration.Groups.Any(each => _groups.Contains(each.Id) && decided.IsManaged(each));
        (_decided, _awaited, _round) = (decided, isRegained ? view.Members : NodeSet.Empty, _round + 1);
        Ask(effects);
    }

    public void Ask(Effects effects)
    {
        if (!IsUnderWay || _decided is not { } decided) return;
        effects.Send(_awaited, new ProbesWanted(view.Id, _round, decided.Maintenance, With(false), With(true)));

        string[] With(bool isManaged) =>
            [.. decided.Overrides.Where(each => each.IsManaged == isManaged).Select(each => each.Group)];
    }

    /// <summary>True if it was the last answer.</summary>
    public bool Take(NodeId from, ProbesBegun begun)
    {
        if (!view.IsReportFor(from, begun.View) || begun.Round != _round || !IsUnderWay) return false;
        _awaited -= from;
        if (IsUnderWay || _decided is not { } decided) return !IsUnderWay;
        Forget();
        Note(decided);
        return true;
    }

    /// <summary>
    /// By group: whether it is managed, and not waiting for this. After the maintenance of a node all wait: its probe
    /// may find a resource gone before the member that now runs it has been asked
    /// (a-service-that-was-moved-by-hand-waits-for-a-late-member).
    /// </summary>
    public IReadOnlyList<bool> Limit(IReadOnlyList<bool> isManaged)
    {
        if (!IsUnderWay) return isManaged;
        var mayAct = _decided?.Maintenance.Contains(Maintenance) ?? Maintenance.IsEmpty;
        return [.. view.Configuration.Groups.Select(it => mayAct && isManaged[it.Index] && !_groups.Contains(it.Id))];
    }
}
