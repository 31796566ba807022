using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S17: no agent action begins in violation of the constraints in the cluster file, whoever requested it. L1
/// checks the same constraints once the cluster is at rest. While a change propagates, only constraints that are in all
/// recent revisions apply.
/// </summary>
internal sealed class KeptConstraints(IServiceTruth truth) : IChecker
{
    private readonly UnseenChangeExemption _unseen = new(truth);
    private readonly LeftAloneExemption _leftAlone = new(truth);
    private readonly List<(ClusterConfiguration File, long ReplacedAt)> _previous = [];
    private ClusterConfiguration _newest = truth.Cluster;

    public Aspect Judges => Aspect.Resources | Aspect.Raised;

    public bool IsExercised { get; private set; }

    /// <summary>The recently replaced files, the newest one, and those that the nodes run.</summary>
    private IEnumerable<ClusterConfiguration> Files => _previous.Select(each => each.File).Append(_newest)
        .Concat(truth.Nodes.Select(node => truth.Revisions.ElementAtOrDefault(truth.ChangeOn(node)) ?? _newest));

    public string? Look()
    {
        if (!ReferenceEquals(_newest, truth.Cluster)) _previous.Add((_newest, truth.Now));
        _newest = truth.Cluster;
        if (_previous is [var oldest, ..] && !truth.Exemptions.Settling.IsRecent(oldest.ReplacedAt))
            _previous.RemoveAt(0);
        _unseen.Observe();
        _leftAlone.Observe();
        foreach (var begun in truth.NewlyBegun)
        {
            var own = new InRole(begun.Resource, begun.Action is AgentAction.Promote or AgentAction.Demote);
            var why = begun.Action is AgentAction.Stop or AgentAction.Demote
                ? FindUser(begun) ?? FindPrimary(begun) ?? FindMissingNotification(begun)
                : FindMissing(begun, own) ?? FindRival(begun, own) ?? FindBan(begun) ?? FindShortage(begun);
            if (why is not null)
                return $"{_newest.NameOf(begun.Node)} gets the {begun.Action.Word()} of "
                    + $"{_newest.Resources[begun.Resource].Id}, although {why}";
        }

        return null;
    }

    /// <summary>
    /// Reports an action that a node began by itself without notifying the agent. The coordinator's notifications are
    /// checked by <c>missed_news</c>.
    /// </summary>
    private static string? FindMissingNotification(BegunAction begun) =>
        begun is { IsUnannounced: true, Order.At: 0 } ? "its agent was not notified of that" : null;

    /// <summary>
    /// Reports a resource that must run before this one, and does not run on enough nodes or on this node.
    /// </summary>
    private string? FindMissing(BegunAction begun, InRole own)
    {
        foreach (var need in Demanded(file => file.NeededBy[own.Resource]))
        {
            // A migrating resource is already running.
            if (need.Then != own || begun.Action == AgentAction.MigrateTo) continue;
            var present = need.First.In(truth).PresentOn;
            if (IsMet(present) || _unseen.ExcusesMissing(begun.Order, need.First.Resource, present, IsMet)) continue;
            return $"it follows {need.First.NameIn(_newest)}, which is "
                + (present.IsEmpty ? "on no node" : $"only on {_newest.NamesOf(present)}");

            bool IsMet(NodeSet nodes) => nodes.Count >= need.Least && (!need.IsLocal || nodes.Contains(begun.Node));
        }

        return null;
    }

    /// <summary>
    /// Finds a running resource that depends on the one being stopped or demoted. As in Pacemaker, a resource that
    /// needs any one instance of a clone may keep running while the instances restart.
    /// </summary>
    private string? FindUser(BegunAction begun)
    {
        foreach (var need in Demanded(file => file.UsersOf[begun.Resource]))
        {
            var first = need.First.In(truth);
            var here = NodeSet.Of(begun.Node);
            if ((begun.Action == AgentAction.Demote && !need.First.IsPromoted) || !first.PresentOn.Contains(here))
                continue;
            var isOnlyOne = _newest.Resources[begun.Resource].CloneOptions is null && first.ActiveOn == here;
            var then = need.Then.In(truth);
            // A local dependency concerns this node. Any other concerns all nodes, if this is the only instance.
            var remoteScope = isOnlyOne ? truth.Nodes : default;
            var users = (then.PresentOn - then.DemotedOnRecord) & (need.IsLocal ? here : remoteScope);
            foreach (var node in users)
            {
                if (IsExcused(begun, need.Then, node)) continue;
                if (need.First.IsPromoted && _unseen.ExcusesUnnoticed(first, begun.Node)) continue;
                return $"{need.Then.NameIn(_newest)} depends on it and runs on {_newest.NameOf(node)}";
            }
        }

        return null;
    }

    /// <summary>
    /// Reports a replica of a disabled clone that is stopped before its primary is demoted. Synchronous replication
    /// needs the replicas until then.
    /// </summary>
    private string? FindPrimary(BegunAction begun)
    {
        var group = GroupOf(begun.Resource);
        var role = truth.Promotion(begun.Resource);
        var wasDisabledEarlier = begun.Action == AgentAction.Stop && truth.DisabledSince(group) < truth.Now;
        // The order's time is zero if the node has begun the action by itself.
        if (!wasDisabledEarlier || begun.Order.At == 0 || role.StartedOn.Contains(begun.Node)) return null;
        var tied = TiedGroups.Of(group, _newest);
        foreach (var node in role.ActiveOn - role.DemotedOnRecord)
        {
            if (StaleDecisionExemption.ExcusesOrder(truth, begun.Order) || _unseen.ExcusesDisturbed(tied)) continue;
            if (tied.Exists(each => IsExcused(begun, new(each.Members[0].Index), node))) continue;
            return $"its primary on {_newest.NameOf(node)} has yet to be demoted";
        }

        return null;
    }

    private string? FindRival(BegunAction begun, InRole own)
    {
        foreach (var (dependent, primary, isTogether) in Demanded(file => file.TiesOn[own.Resource]))
        {
            if (isTogether || (dependent != own && primary != own)) continue;
            var rival = dependent == own ? primary : dependent;
            var isRivalHere = (rival.In(truth).ActiveOn - rival.In(truth).DemotedOnRecord).Contains(begun.Node);
            if (isRivalHere && !IsExcused(begun, rival, begun.Node))
                return $"{rival.NameIn(_newest)} runs there, with which it must not share a node";
        }
        return null;
    }

    private string? FindBan(BegunAction begun)
    {
        if (begun.Action == AgentAction.Promote) return null;
        var isBanned =
            Files.All(file => NamedNodes.Forbid(file, file.Groups[GroupOf(begun.Resource).Index], begun.Node));
        return isBanned ? "the file bans it from that node" : null;
    }

    private string? FindShortage(BegunAction begun)
    {
        if (begun.Action == AgentAction.Promote || _newest.Resources[begun.Resource].Utilization.Count == 0)
            return null;
        IsExercised |= _newest.Properties.PlacementStrategy != PlacementStrategy.Default;
        var others = Enumerable.Range(0, truth.ResourceCount)
            .Where(each => each != begun.Resource && truth.ActiveOn(each).Contains(begun.Node)).ToList();
        if (Files.Any(file => Fits(file, others))) return null;
        return _unseen.ExcusesShortage(begun, others, seen => Files.Any(file => Fits(file, seen)))
            ? null
            : "what runs there leaves too little capacity";

        bool Fits(ClusterConfiguration file, List<int> beside) =>
            file.Properties.PlacementStrategy == PlacementStrategy.Default
            || file.Resources[begun.Resource].Utilization.All(need => need.Value <= 0
                || need.Value + beside.Sum(each => AmountOf(file.Resources[each].Utilization, need.Key))
                    <= AmountOf(file.Nodes[begun.Node.Index].Utilization, need.Key));

        static long AmountOf(IReadOnlyList<KeyValuePair<string, int>> amounts, string name) =>
            amounts.FirstOrDefault(each => each.Key == name).Value;
    }

    /// <summary>
    /// Whether an exemption explains why the cluster could not first stop the other instance on that node.
    /// </summary>
    private bool IsExcused(BegunAction begun, InRole other, NodeId node) =>
        _unseen.ExcusesHidden(begun.Order, other.Resource, node) || OutOfReachExemption.Excuses(truth, begun, node)
        || _leftAlone.Excuses(begun, other, node, Files);

    /// <summary>
    /// Returns the selected constraints that every recent file has. Finding one marks the checker as exercised.
    /// </summary>
    private IEnumerable<T> Demanded<T>(Func<FileDemands, IEnumerable<T>> select)
    {
        foreach (var demand in select(FileDemands.Of(_newest)))
        {
            if (!Files.All(file => select(FileDemands.Of(file)).Contains(demand))) continue;
            IsExercised = true;
            yield return demand;
        }
    }

    private ResourceGroup GroupOf(int resource) =>
        _newest.Groups[_newest.FindGroupWith(_newest.Resources[resource].Id)];
}
