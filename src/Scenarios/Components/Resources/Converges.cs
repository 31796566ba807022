using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// L1: after the last fault a core that should have quorum forms one view and runs every resource that can run. The
/// core is the largest group of live nodes in healthy contact with each other that has most votes; of two nodes, one
/// that is quorate will do, and must have the other cut off if it has to. Where the faults that stay leave open what is
/// right, nothing is demanded: two groups could be the core, and a group must run only if there is a node in the core
/// where no action of it failed. One sick node leaves nothing open: it may or may not be kept, and the others must go
/// on in either case.
/// </summary>
internal sealed class Converges(ITruth truth) : IChecker
{
    private readonly WorkingCore _core = new(truth);
    private readonly ConfiguredRecovery _recovery = new(truth);

    // With shutdown-lock: the nodes that may have left in good order at some time, and so may hold a lock.
    private NodeSet _mayHoldLock;

    public Aspect Judges => truth.Cluster.Properties.ShutdownLock ? Aspect.Views : Aspect.None;

    public string? Look()
    {
        foreach (var node in truth.Cluster.AllNodes)
            if (truth.Cluster.Properties.ShutdownLock && (truth is not IExactTruth exact || exact.IsLetGo(node)))
                _mayHoldLock += node;
        return null;
    }

    public string? Missing() => FindMissing(truth.Cluster.Groups);

    public string? Overdue(TimeSpan waited) => _recovery.FindOverdue(waited, FindMissing);

    private string? FindMissing(IEnumerable<ResourceGroup> groups)
    {
        var core = _core.Find();
        if (core.IsEmpty || !_core.TryFindSick(core, out var sick)) return null;
        var members = core - truth.RemoteNodes;
        if (MayLackChange(members)) return null;
        if (!truth.HaveOneView(members, sick | truth.RemoteNodes))
            return $"{truth.Cluster.NamesOf(members)} have not come together in one view";
        if (MayWaitForAll(members) || MayWaitForMemory(members)) return null;
        foreach (var node in core)
            if (!truth.Quorate(node))
                return $"{truth.Cluster.NameOf(node)} does not take {truth.Cluster.NamesOf(core)} for quorate";
        var properties = truth.Cluster.Properties;
        if (!truth.AreSwitchesHealthy || !properties.FencingEnabled || properties.MaintenanceMode) return null;
        return FindIdle(core, groups) ?? FindChanging(core, groups);
    }

    /// <summary>
    /// A plan may be stuck, or go round in a circle, while everything runs: a move that was ordered never happens then
    /// (two-rivals-that-migrate-swap-their-nodes).
    /// </summary>
    private string? FindChanging(NodeSet core, IEnumerable<ResourceGroup> groups)
    {
        if (truth is not IExactTruth exact) return null;
        foreach (var group in groups)
        foreach (var node in core - truth.RemoteNodes)
            if (exact.IsChanging(group.Index, node) && !MayBeHeldUp(group, core))
                return $"{truth.Cluster.NameOf(node)} does not come to the end of its plan for {group.Id}";
        return null;
    }

    /// <summary>The first group that does not run as it could, in a sentence.</summary>
    private string? FindIdle(NodeSet core, IEnumerable<ResourceGroup> groups)
    {
        // A failure may keep a node empty until an operator has cleaned up.
        if (truth.Cluster.Resources.Any(each => each.OnFail.Has(OnFail.Standby))) return null;
        foreach (var group in groups)
        {
            var nodes = MustRun(group, core) ? NodesFor(group, core) : NodeSet.Empty;
            if (nodes.IsEmpty) continue;
            var wanted = Math.Min(nodes.Count, group.Members[0].MaxActive);
            if (!RunsOn(group, wanted))
                return $"{group.Id} does not run as a whole on {Words(wanted)}, although it can";
            if (LacksState(core)) continue;
            // An outdated copy of a database is rightly not promoted.
            if (truth is IServiceTruth exact && !exact.Candidates(group).Overlaps(nodes)) continue;
            var promoted = Math.Min(wanted, group.CloneOptions?.PromotedMax ?? 0);
            if (truth.PromotedOn(group.Members[0].Index).Count < promoted)
                return $"{group.Id} has fewer than {promoted} promoted instances, although it can";
            if (LacksPromotion(group)) return $"no instance beside {group.Id} is promoted, although one can be";
        }

        return null;
    }

    /// <summary>Of a globally unique clone whose promoted role no constraint may forbid.</summary>
    private bool LacksPromotion(ResourceGroup group) => group is { IsPromotable: true, Instance: not null }
        && group.SiblingsIn(truth.Cluster.Groups).All(each => truth.PromotedOn(each.Members[0].Index).IsEmpty
            && Placers.Of(truth.Cluster, each) <= PlacedBy.NamedNodes);

    // A node that is quorate has seen all, or knows the others to be off, and tells that to the nodes that it meets.
    private bool MayWaitForAll(NodeSet core)
    {
        if (!truth.Cluster.Quorum.WaitForAll && !truth.Cluster.Quorum.TwoNode) return false;
        if (core == truth.Cluster.MemberNodes) return false;
        foreach (var node in core)
            if (truth.Quorate(node))
                return false;
        return true;
    }

    /// <summary>
    /// What a node promised on a disk that is gone, only a majority of the others can tell. Until then its vote does
    /// not count.
    /// </summary>
    private bool MayWaitForMemory(NodeSet core)
    {
        var remember = NodeSet.Empty;
        foreach (var node in core)
        {
            if (truth.Quorate(node)) return false;
            if (truth.ViewOf(node) is not { } view || truth.DiskOf(node, view.IncarnationOf(node)) != 0) continue;
            if (!truth.AddedNodes.Contains(node) || !view.Newcomers.Contains(node)) remember += node;
        }

        return !MostVotes.Have(remember, truth.Cluster);
    }

    /// <summary>The core may have most votes only by a list of nodes that is on no disk in the core.</summary>
    private bool MayLackChange(NodeSet core)
    {
        if (truth is not IExactTruth exact || (truth.AddedNodes | truth.RemovedNodes).IsEmpty) return false;
        foreach (var node in core)
            if (truth.Quorate(node) || exact.ChangeOn(node) == (int)truth.Cluster.Agreed.Number)
                return false;
        return true;
    }

    private bool MustRun(ResourceGroup group, NodeSet core)
    {
        if (!truth.IsWanted(group.Index) || !CanBeFenced(truth.Cluster.AllNodes - core)) return false;
        if (MayWaitForOperator(group) || truth.Cluster.Properties.StopAllResources) return false;
        // A dead instance that passes for running keeps its place on the node, and its role.
        if (group.SiblingsIn(truth.Cluster.Groups).Any(_recovery.MayPassForRunning)) return false;

        // The group may be locked to a node that has left.
        if (group.CloneOptions is null && !core.Contains(_mayHoldLock)) return false;
        // Attributes may leave it no node, its ticket may be missing, and the scheduler says which groups get room.
        if ((Placers.Of(truth.Cluster, group) & (PlacedBy.Attributes | PlacedBy.Ticket | PlacedBy.OwnNeeds)) != 0)
            return false;
        return !MayBeHeldUp(group, core);
    }

    /// <summary>The group, or a group that constraints tie to it, may be one that the cluster must not touch.</summary>
    private bool MayBeHeldUp(ResourceGroup group, NodeSet core) => TiedGroups.Of(group, truth.Cluster).Exists(each =>
        MayBeFrozen(each) || MayBeStuckForGood(each, core) || MayBeBlocked(each) || _recovery.MayPassForRunning(each)
        || (NeedsState(each) && LacksState(core)));

    private bool MayBeBlocked(ResourceGroup group) =>
        group.Members.Any(each => each.OnFail.Has(OnFail.Block) && truth.FailCount(each.Index) > 0);

    /// <summary>
    /// Of two nodes the last one may lack what the other one agreed on alone, and then says so
    /// (the-last-of-two-nodes-waits-for-changes-that-it-lacks).
    /// </summary>
    private bool LacksState(NodeSet core) => truth.Cluster.Quorum.TwoNode && !core.Contains(truth.Cluster.MemberNodes)
        && truth.StatusOf((core - truth.RemoteNodes).Lowest, "state") is { Warnings.Count: > 0 };

    private bool NeedsState(ResourceGroup group) =>
        group.MultipleActive == MultipleActivePolicy.StopOnly || truth.Cluster.Properties.ShutdownLock
        || truth.Cluster.Tickets.Any(each => group.Has(each.Resource));

    /// <summary>A failure may keep the group down until an operator has cleaned up.</summary>
    private static bool MayWaitForOperator(ResourceGroup group) =>
        group.Members.Any(each => each.OnFail.Has(OnFail.Block) || each.OnFail.Has(OnFail.Stop));

    /// <summary>
    /// The nodes on which the group can run. What depends on other resources needs them to run first: those are judged
    /// by themselves.
    /// </summary>
    private NodeSet NodesFor(ResourceGroup group, NodeSet core)
    {
        var nodes = NodeSet.Empty;
        foreach (var node in core)
            if (NamedNodes.Admit(truth.Cluster, group, node) && !truth.MayBeStandby(node) && MayRunOn(group, node)
                && !(Placers.InstancesOn(node, group, truth) >= group.Instance?.Owner.NodeMax))
                nodes += node;
        foreach (var colocation in truth.Cluster.Colocations)
        {
            if (!group.Has(colocation.Dependent)) continue;
            var primary = truth.Cluster.Groups[truth.Cluster.FindGroupWith(colocation.Primary)];
            if (Math.Abs(colocation.Score) >= Score.Infinity && MayWaitInPlace(primary)) return NodeSet.Empty;
            if (colocation.Score >= Score.Infinity)
                nodes &= Places(LastOf(colocation.Primary), colocation.PrimaryRole);
            if (colocation.Score <= Score.MinusInfinity) nodes -= Places(colocation.Primary, colocation.PrimaryRole);
        }

        foreach (var order in Placers.OrdersBefore(group, truth.Cluster))
        {
            if (order.Kind != OrderKind.Mandatory) continue;
            var role = order.FirstAction == "promote" ? Role.Promoted : Role.Started;
            var places = order.Firsts.Aggregate(NodeSet.Empty, (all, id) => all | Places(LastOf(id), role));
            var first = truth.Cluster.Groups[truth.Cluster.FindGroupWith(order.First)];
            if (places.Count < first.CloneOptions?.Min) return NodeSet.Empty;
            // An interleaved instance needs the other clone on its own node, and may wait for that on any node.
            if (group.CloneOptions is { IsInterleaved: true } && group.Members[0].MaxActive < nodes.Count
                && !places.Contains(nodes)) return NodeSet.Empty;
            if (places.IsEmpty || group.CloneOptions is { IsInterleaved: true }) nodes &= places;
        }

        return nodes;
    }

    /// <summary>
    /// A group gets its node before orders are looked at, as in Pacemaker. So a group that waits for another one keeps
    /// its rivals from a node on which it does not run, and draws its followers there
    /// (a-resource-that-waits-for-an-order-keeps-its-node).
    /// </summary>
    /// <param name="followers">The groups on the way here, because colocations may form a circle.</param>
    private bool MayWaitInPlace(ResourceGroup group, params int[] followers) =>
        !followers.Contains(group.Index) && truth.ActiveOn(group.Members[0].Index).Count < group.Members[0].MaxActive
        && (Placers.OrdersBefore(group, truth.Cluster).Any(order => order.Kind == OrderKind.Mandatory)
            || truth.Cluster.Colocations.Any(each => each.Score >= Score.Infinity && group.Has(each.Dependent)
                && MayWaitInPlace(
                    truth.Cluster.Groups[truth.Cluster.FindGroupWith(each.Primary)], [.. followers, group.Index])));

    /// <summary>
    /// A group that a lost ticket may have frozen goes on running. Nothing starts that depends on it, nothing stops on
    /// which it depends, and its rivals keep off its node.
    /// </summary>
    private bool MayBeFrozen(ResourceGroup group) =>
        truth.Cluster.Tickets.Any(each => each.LossPolicy == "freeze" && group.Has(each.Resource));

    private static string Words(int nodes) => nodes == 1 ? "exactly one node" : $"{nodes} nodes";

    /// <summary>What needs a group needs all of it, and a lost ticket may freeze a group that runs in part.</summary>
    private string LastOf(string id) =>
        truth.Cluster.FindGroup(id) is >= 0 and var group ? truth.Cluster.Groups[group].Members[^1].Id : id;

    private NodeSet Places(string id, Role role)
    {
        var nodes = NodeSet.Empty;
        // A role is that of any instance of a globally unique clone.
        var clone = role > Role.Started ? truth.Cluster.Groups[truth.Cluster.FindGroupWith(id)].Instance?.Owner : null;
        foreach (var group in truth.Cluster.Groups)
        foreach (var member in group.Members)
            if (group.Id == id || member.Id == id || (clone is not null && group.Instance?.Owner.Id == clone.Id))
                nodes |= role == Role.Promoted ? truth.PromotedOn(member.Index) : truth.ActiveOn(member.Index);
        return nodes;
    }

    /// <summary>A member that cannot stop a resource is cut off only if those that can have most votes.</summary>
    private bool MayBeStuckForGood(ResourceGroup group, NodeSet core)
    {
        if (StuckWith(group.Members, core).IsEmpty) return false;
        var stuck = StuckWith(truth.Cluster.Resources, core);
        return stuck == core || !_core.HasMostVotes(core - stuck);
    }

    private NodeSet StuckWith(IReadOnlyList<Resource> resources, NodeSet nodes)
    {
        var stuck = NodeSet.Empty;
        foreach (var node in nodes)
        foreach (var resource in resources)
            if (truth.MayBeStuck(resource.Index, node))
                stuck += node;
        return stuck;
    }

    private bool MayRunOn(ResourceGroup group, NodeId node)
    {
        foreach (var member in group.Members)
            if (truth.MayRun(member.Index, node) != true || truth.MayBeBanned(member.Index, node))
                return false;
        return true;
    }

    private bool CanBeFenced(NodeSet nodes)
    {
        var targets = NodeSet.Empty;
        foreach (var device in truth.Cluster.Fencing) targets |= device.Targets;
        return targets.Contains(nodes);
    }

    /// <summary>A clone may also run where an action of it failed, which is not demanded.</summary>
    private bool RunsOn(ResourceGroup group, int wanted)
    {
        var home = truth.ActiveOn(group.Members[0].Index);
        if (home.Count < wanted || home.Count > group.Members[0].MaxActive) return false;
        foreach (var member in group.Members)
            if (truth.ActiveOn(member.Index) != home)
                return false;
        return true;
    }
}
