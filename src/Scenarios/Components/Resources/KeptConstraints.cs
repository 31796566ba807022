using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;
using static Ocf.Scenarios.ConstraintExemptions;

namespace Ocf.Scenarios;

/// <summary>
/// S17: no action of an agent begins against what the file demands, whoever has ordered it. L1 judges the same of the
/// cluster at rest. While a change spreads, only what all recent revisions demand counts.
/// </summary>
internal sealed class KeptConstraints(IServiceTruth truth) : IChecker
{
    private readonly UnseenChanges _unseen = new(truth);

    private readonly List<(ClusterConfiguration File, long ReplacedAt)> _former = [];
    private readonly Dictionary<string, long> _ticketMissedAt = [];
    private ClusterConfiguration _newest = truth.Cluster;

    public Aspect Judges => Aspect.Resources | Aspect.Raised;

    public bool IsExercised { get; private set; }

    private IEnumerable<ClusterConfiguration> Files => _former.Select(each => each.File).Append(_newest)
        .Concat(truth.Nodes.Select(node => truth.Revisions.ElementAtOrDefault(truth.ChangeOn(node)) ?? _newest));

    public string? Look()
    {
        if (!ReferenceEquals(_newest, truth.Cluster)) _former.Add((_newest, truth.Now));
        _newest = truth.Cluster;
        if (_former is [var oldest, ..] && !truth.Exemptions.Settling.IsRecent(oldest.ReplacedAt)) _former.RemoveAt(0);
        _unseen.Check();
        NoteMissingTickets();
        foreach (var begun in truth.NewlyBegun)
        {
            var own = new InRole(begun.Resource, begun.Action is AgentAction.Promote or AgentAction.Demote);
            var why = begun.Action is AgentAction.Stop or AgentAction.Demote
                ? FindUser(begun) ?? FindPrimary(begun) ?? FindSilence(begun)
                : FindMissing(begun, own) ?? FindRival(begun, own) ?? FindBan(begun) ?? FindShortage(begun);
            if (why is not null)
                return $"{_newest.NameOf(begun.Node)} gets the {begun.Action.Word()} of "
                    + $"{_newest.Resources[begun.Resource].Id}, although {why}";
        }

        return null;
    }

    /// <summary>The notifications of a coordinator are judged by <c>missed_news</c>.</summary>
    private static string? FindSilence(BegunAction begun) =>
        begun is { IsUnannounced: true, Order.At: 0 } ? "its agent was not notified of that" : null;

    private string? FindMissing(BegunAction begun, InRole own)
    {
        foreach (var need in Demanded(file => file.NeededBy[own.Resource]))
        {
            // What migrates is running already.
            if (need.Then != own || begun.Action == AgentAction.MigrateTo) continue;
            var (present, unseen) = (need.First.In(truth).PresentOn, _unseen.Before(begun.Order, need.First.Resource));
            if (IsMet(present) || (IsMet(present | unseen) && truth.Exempts(UnseenChange))) continue;
            return $"it follows {need.First.NameIn(_newest)}, which is "
                + (present.IsEmpty ? "on no node" : $"only on {_newest.NamesOf(present)}");

            bool IsMet(NodeSet nodes) => nodes.Count >= need.Least && (!need.IsLocal || nodes.Contains(begun.Node));
        }

        return null;
    }

    /// <summary>What needs any one instance of a clone may run on while they restart, as in Pacemaker.</summary>
    private string? FindUser(BegunAction begun)
    {
        foreach (var need in Demanded(file => file.UsersOf[begun.Resource]))
        {
            var (first, here) = (need.First.In(truth), NodeSet.Of(begun.Node));
            if ((begun.Action == AgentAction.Demote && !need.First.IsPromoted) || !first.PresentOn.Contains(here))
                continue;
            var isOnlyOne = _newest.Resources[begun.Resource].CloneOptions is null && first.ActiveOn == here;
            var then = need.Then.In(truth);
            var users =
                (then.PresentOn - then.DemotedOnRecord) & (need.IsLocal ? here : isOnlyOne ? truth.Nodes : default);
            foreach (var node in users)
                if (!truth.Exempts(Excuse(begun, need.Then, node))
                    && !(need.First.IsPromoted && first.Unnoticed.Contains(here) && truth.Exempts(UnseenChange)))
                    return $"{need.Then.NameIn(_newest)} depends on it and runs on {_newest.NameOf(node)}";
        }

        return null;
    }

    /// <summary>Synchronous replication needs the replicas of a disabled clone until its primary is demoted.</summary>
    private string? FindPrimary(BegunAction begun)
    {
        var (group, role) = (GroupOf(begun.Resource), truth.Promotion(begun.Resource));
        if (begun.Action != AgentAction.Stop || !(truth.DisabledSince(group) < truth.Now) || begun.Order.At == 0
            || role.StartedOn.Contains(begun.Node)) return null;
        var tied = TiedGroups.Of(group, _newest);
        var doubt = truth.LastFaultAt >= begun.Order.At ? SharedExemptions.StaleDecision
            : tied.SelectMany(each => each.Members).Any(each => truth.Resource(each.Index).IsDisturbed) ? UnseenChange
            : null;
        foreach (var node in role.ActiveOn - role.DemotedOnRecord)
            if (!tied.Exists(each => truth.Exempts(doubt ?? Excuse(begun, new(each.Members[0].Index), node))))
                return $"its primary on {_newest.NameOf(node)} has yet to be demoted";
        return null;
    }

    private string? FindRival(BegunAction begun, InRole own)
    {
        foreach (var (dependent, primary, isTogether) in Demanded(file => file.TiesOn[own.Resource]))
            if (!isTogether && (dependent == own || primary == own)
                && (dependent == own ? primary : dependent) is var rival
                && (rival.In(truth).ActiveOn - rival.In(truth).DemotedOnRecord).Contains(begun.Node)
                && !truth.Exempts(Excuse(begun, rival, begun.Node)))
                return $"{rival.NameIn(_newest)} runs there, with which it must not share a node";
        return null;
    }

    private string? FindBan(BegunAction begun) => begun.Action != AgentAction.Promote
        && Files.All(file => NamedNodes.Forbid(file, file.Groups[GroupOf(begun.Resource).Index], begun.Node))
            ? "the file bans it from that node"
            : null;

    private string? FindShortage(BegunAction begun)
    {
        if (begun.Action == AgentAction.Promote || _newest.Resources[begun.Resource].Utilization.Count == 0)
            return null;
        IsExercised |= _newest.Properties.PlacementStrategy != PlacementStrategy.Default;
        var others = Enumerable.Range(0, truth.ResourceCount)
            .Where(each => each != begun.Resource && truth.ActiveOn(each).Contains(begun.Node)).ToList();
        if (Files.Any(file => Fits(file, others))) return null;
        var seen = others.FindAll(each => !_unseen.IsHidden(begun.Order, each, begun.Node));
        return Files.Any(file => Fits(file, seen)) && truth.Exempts(UnseenChange)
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

    /// <summary>Why the cluster could not end that other instance first.</summary>
    private Exemption? Excuse(BegunAction begun, InRole other, NodeId node)
    {
        var group = GroupOf(other.Resource);
        if (_unseen.IsHidden(begun.Order, other.Resource, node)) return UnseenChange;
        if (node != begun.Node && !(begun.Order.Members | begun.Order.Remotes).Contains(node)) return OutOfReach;
        // A member of a group cannot stop before a later one whose stop has failed.
        var hasFailed = truth.Resource(other.Resource).HasFailedIn(node, truth.LifeOf(node))
            || group.Members.Any(each => each.Index > other.Resource && truth.MayBeStuck(each.Index, node));
        var isEnd = begun.Action is AgentAction.Stop or AgentAction.Demote;
        var mayGoOn = !isEnd || node != begun.Node || other.IsPromoted || _newest.ArbitratedTickets.Count > 0;
        return truth.IsLeftAlone(group.Index, node) || Files.Any(file => file.Properties.MaintenanceMode)
            || IsFrozen(group) || (hasFailed && mayGoOn)
                ? LeftAlone
                : null;
    }

    /// <summary>Whether a ticket with <c>loss-policy: freeze</c> is missing, or was so for a recent plan.</summary>
    private bool IsFrozen(ResourceGroup group) => _newest.Tickets.Any(each =>
        each.LossPolicy == "freeze" && group.Has(each.Resource)
        && _ticketMissedAt.TryGetValue(each.Ticket, out var at) && truth.Exemptions.Settling.IsRecent(at));

    private void NoteMissingTickets()
    {
        foreach (var ticket in _newest.Tickets.Where(each => each.LossPolicy == "freeze"))
            foreach (var node in truth.Cluster.MemberNodes.Those(truth.IsUp))
                if (new AttributeRules(_newest, truth.AttributesOn(node), null).Lacks(ticket) != false)
                    _ticketMissedAt[ticket.Ticket] = truth.Now;
    }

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
