using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// L1: after the last fault a core that should have quorum forms one view and runs every resource that can run. The
/// core is the largest group of healthy nodes in contact with each other that has a majority, or wins by a quorum rule
/// (<see cref="DueWinners"/>); of two nodes, one that is quorate will do.
/// One degraded node may or may not be kept, and the others must go on in either case.
/// What runs has the configured parameters, and what was deleted has stopped.
/// <see cref="RunnableNodes"/> says what can run, and <see cref="RecoveryDoubts"/> what is exempt.
/// </summary>
internal sealed class Converges(ITruth truth) : IChecker
{
    private readonly WorkingCore _core = new(truth);
    private readonly ConfiguredRecovery _recovery = new(truth);

    // With shutdown-lock: the nodes that may have left in good order at some time, and so may hold a lock.
    private NodeSet _mayHoldLock;

    public Aspect Judges => truth.Cluster.Properties.ShutdownLock ? Aspect.Views : Aspect.None;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        foreach (var node in truth.Cluster.AllNodes)
            if (truth.Cluster.Properties.ShutdownLock && (truth is not IExactTruth exact || exact.IsLetGo(node)))
                _mayHoldLock += node;
        return null;
    }

    public string? Missing()
    {
        var missing = FindMissing(truth.Cluster.Groups);
        IsExercised = missing is null && _core.IsPossible() && !IsHeldByMaintenance();
        return missing;
    }

    public string? Overdue(TimeSpan waited) => _recovery.FindOverdue(waited, FindMissing);

    /// <summary>Maintenance leaves all resources unjudged, or an instance that should stop on one node.</summary>
    private bool IsHeldByMaintenance()
    {
        if (truth.Cluster.Properties.MaintenanceMode) return true;
        var nodes = truth.Nodes.Those(node => (truth as IExactTruth)?.IsInMaintenance(node) == true);
        return !nodes.IsEmpty
            && truth.Cluster.Groups.Any(group => FindOutdated(group, nodes, nodes.Lowest) is not null);
    }

    private string? FindMissing(IEnumerable<ResourceGroup> groups)
    {
        if (!_core.IsPossible()) return null;
        var core = _core.Find();
        if (!core.IsEmpty && _core.TryFindDegraded(core, out var degraded)) return FindMissing(core, degraded, groups);

        // Several views could be right, so the cluster's own choice is judged.
        var chosen = truth.Members();
        var missing = chosen.Those(truth.Quorate).IsEmpty
            ? "the nodes have not come together in one view with quorum"
            : FindMissing(chosen | truth.RemoteNodes.Those(truth.Quorate), NodeSet.Empty, groups);
        if (missing is null || _core.MissesClearMajority()) return missing;
        return truth.Exemptions.Grant(RecoveryExemptions.UnclearCore) ? null : missing;
    }

    private string? FindMissing(NodeSet core, NodeSet degraded, IEnumerable<ResourceGroup> groups)
    {
        var (members, log) = (core - truth.RemoteNodes, truth.Exemptions);
        if (!truth.HaveOneView(members, degraded | truth.RemoteNodes))
            return (MayWaitForStalled(members, degraded) && log.Grant(RecoveryExemptions.EmptyDisks))
                || (RecoveryDoubts.HaveDiverged(truth) && log.Grant(RecoveryExemptions.DivergedHistories))
                    ? null
                    : $"{truth.Cluster.NamesOf(members)} have not come together in one view";
        if (MayLackChange(members) && log.Grant(RecoveryExemptions.MissedChange)) return null;
        if (MayWaitForAll(members) && log.Grant(RecoveryExemptions.WaitsForAll)) return null;
        if (MayWaitForMemory(members, members) && log.Grant(RecoveryExemptions.EmptyDisks)) return null;
        if (NeedsFirstJoin(members) && log.Grant(RecoveryExemptions.EmptyDisks)) return null;
        if (LacksVotes(members) && log.Grant(RecoveryExemptions.MissedChange)) return null;
        if (MayLoseByRule(members) && log.Grant(RecoveryExemptions.QuorumMoved)) return null;
        foreach (var node in core)
            if (!truth.Quorate(node))
                return $"{truth.Cluster.NameOf(node)} does not take {truth.Cluster.NamesOf(core)} for quorate";
        if (truth.Cluster.Properties.MaintenanceMode) return null;
        var (exact, head) = (truth as IExactTruth, truth.ViewOf(members.Lowest)?.Coordinator ?? members.Lowest);
        var rules = new AttributeRules(truth.Cluster, exact?.AttributesOn(members.Lowest), exact?.DateOn(head));
        var runnable = new RunnableNodes(truth, core, rules);
        var doubts = new RecoveryDoubts(truth, core, rules, runnable, _mayHoldLock);
        return groups.Select(group => FindIdle(group, runnable, doubts))
            .Concat(groups.Select(group => FindOutdated(group, core, doubts)))
            .Concat(groups.Select(group => FindChanging(group, members, doubts)))
            .FirstOrDefault(missing => missing is not null);
    }

    /// <summary>
    /// A plan may be stuck, or go round in a cycle, while everything runs: a move that was ordered never happens then
    /// (two-rivals-that-migrate-swap-their-nodes).
    /// </summary>
    private string? FindChanging(ResourceGroup group, NodeSet members, RecoveryDoubts doubts)
    {
        if (truth is not IExactTruth exact) return null;
        foreach (var node in members)
            if (exact.IsChanging(group.Index, node) && !doubts.HoldingUp(group).Any(truth.Exemptions.Grant))
                return $"{truth.Cluster.NameOf(node)} does not come to the end of its plan for {group.Id}";
        return null;
    }

    private string? FindOutdated(ResourceGroup group, NodeSet core, RecoveryDoubts doubts)
    {
        var nodes = core.Those(node => (truth as IExactTruth)?.IsInMaintenance(node) != true);
        return Demand(nodes, doubts.AboutStops(group, nodes), left => FindOutdated(group, left, core.Lowest))
            ?? (truth is IServiceTruth exact
                ? Demand(nodes, doubts.AboutTies(group, nodes), left => MisplacedGroups.Find(exact, group, left))
                : null);
    }

    /// <param name="viewer">The node whose view counts for a <c>quorum-scope</c>.</param>
    private string? FindOutdated(ResourceGroup group, NodeSet left, NodeId viewer)
    {
        return group.Members.Select(Find).FirstOrDefault(found => found is not null);

        string? Find(Resource member) =>
            (truth.OrphanedOn(member.Index) & left) is { IsEmpty: false } orphaned
                ? $"{member.Id} is deleted, and still runs on {truth.Cluster.NamesOf(orphaned)}"
            : truth.IsWanted(group.Index) && (truth.OutdatedOn(member.Index) & left) is { IsEmpty: false } outdated
                ? $"{member.Id} runs with former parameters on {truth.Cluster.NamesOf(outdated)}"
            : truth.IsWanted(group.Index) && !member.Started && truth.ActiveOn(member.Index).Overlaps(left)
                ? $"{member.Id} runs, although its target-role is Stopped"
            : truth.IsWanted(group.Index) && group.StaysUnpromoted && truth.PromotedOn(member.Index).Overlaps(left)
                ? $"{member.Id} is promoted, although its target-role is Unpromoted"
            : truth.IsWanted(group.Index) && group.IsScoped && truth.ViewOf(viewer) is { } view
                && truth.ActiveOn(member.Index)
                    .Overlaps(left - ZoneVotes.Admitted(group, view.Nodes, isQuorate: true, truth.Cluster))
                ? $"{member.Id} runs outside the zone {group.QuorumScope}, or without its quorum"
            : null;
    }

    private string? FindIdle(ResourceGroup group, RunnableNodes runnable, RecoveryDoubts doubts)
    {
        var nodes = runnable.For(group);
        return Demand(nodes, doubts.About(group, nodes, Role.Started), left => FindStopped(group, left, runnable))
            ?? Demand(
                runnable.ForPromotion(group, nodes), doubts.About(group, nodes, Role.Promoted),
                left => FindUnpromoted(group, left))
            ?? Demand(nodes, doubts.About(group, nodes, Role.Promoted), left => FindUnhealed(group.Members[0], left));
    }

    /// <summary>
    /// Beside a primary each copy of a database streams, and commits return unless they must wait. A procedure ends
    /// once its copies run.
    /// </summary>
    private string? FindUnhealed(Resource resource, NodeSet nodes)
    {
        if ((truth as IServiceTruth)?.Database(resource.Index) is not { } database) return null;
        var primary = truth.PromotedOn(resource.Index) & nodes;
        var standbys = (truth.ActiveOn(resource.Index) & nodes) - primary;
        if (primary.IsEmpty) return null;
        if (standbys - database.Streaming is { IsEmpty: false } idle)
            return $"{resource.Id} does not stream to {truth.Cluster.NamesOf(idle)}";
        if (database.Unfinished is { IsEmpty: false } needed && (primary | standbys).Contains(needed))
            return $"the procedure of {resource.Id} does not end";
        var settings = DatabaseSettings.Of(resource);
        var mustWait = standbys.Those(node => !settings.IsNeverSync(truth.Cluster.NameOf(node))).IsEmpty
            && settings.Mode == ReplicationMode.Strict;
        return mustWait || database.Acknowledging.Overlaps(primary) ? null : $"{resource.Id} acknowledges no write";
    }

    /// <summary>Takes nodes in doubt out of the demand until it is met. Only those exemptions are counted.</summary>
    private string? Demand(
        NodeSet nodes, IEnumerable<(Exemption Why, NodeSet Nodes)> doubts, Func<NodeSet, string?> findMissing)
    {
        if (nodes.IsEmpty || findMissing(nodes) is null) return null;
        var needed = new List<Exemption>();
        foreach (var (why, doubtful) in doubts)
        {
            if (!nodes.Overlaps(doubtful) || !truth.Exemptions.Allows(why)) continue;
            nodes -= doubtful;
            needed.Add(why);
            if ((nodes.IsEmpty || findMissing(nodes) is null) && needed.TrueForAll(truth.Exemptions.Grant)) return null;
        }

        return findMissing(nodes);
    }

    /// <summary>A clone may also run on nodes on which it is not demanded.</summary>
    private string? FindStopped(ResourceGroup group, NodeSet nodes, RunnableNodes runnable)
    {
        var first = group.Members[0];
        var (home, wanted) = (truth.ActiveOn(first.Index), Math.Min(nodes.Count, first.MaxActive));
        var isWhole = runnable.MembersOn(home, group).All(member => truth.ActiveOn(member.Index) == home);
        if (isWhole && home.Count >= wanted && home.Count <= first.MaxActive) return null;
        var where = wanted == 1 ? "exactly one node" : $"{wanted} nodes";
        return $"{group.Id} does not run as a whole on {where}, although it can";
    }

    private string? FindUnpromoted(ResourceGroup group, NodeSet nodes)
    {
        if (group.Instance is not null)
            return group.SiblingsIn(truth.Cluster.Groups).All(each => truth.PromotedOn(each.Members[0].Index).IsEmpty)
                ? $"no instance beside {group.Id} is promoted, although one can be"
                : null;
        var wanted = Math.Min(nodes.Count, group.Members[0].MaxPromoted);
        return truth.PromotedOn(group.Members[0].Index).Count < wanted
            ? $"{group.Id} has fewer than {wanted} promoted instances, although it can"
            : null;
    }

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
    private bool MayWaitForMemory(NodeSet core, NodeSet joined)
    {
        var remember = NodeSet.Empty;
        foreach (var node in core)
        {
            if (truth.Quorate(node)) return false;
            if (truth.ViewOf(node) is not { } view || truth.DiskOf(node, view.IncarnationOf(node)) != 0) continue;
            if (!truth.AddedNodes.Contains(node) || !view.Newcomers.Contains(node)) remember += node;
        }

        remember &= joined;
        var due = truth.Exemptions.Quorums.Winners;
        return remember != core && !(due?.Files ?? [truth.Cluster]).All(file => MostVotes.Have(remember, file))
            && due?.Include(due.Keepers(core)) != true;
    }

    /// <summary>
    /// Nodes without a vote wait outside while quorum needs a member whose disk is degraded
    /// (a-first-start-beside-a-stalled-disk-keeps-quorum).
    /// </summary>
    private bool MayWaitForStalled(NodeSet core, NodeSet degraded)
    {
        var (inside, joined) = (core.Those(truth.Quorate), truth.Exemptions.Quorums.HadQuorum);
        return truth is IServiceTruth exact && !degraded.Those(exact.IsDegraded).IsEmpty && !inside.IsEmpty
            && truth.ViewOf(inside.Lowest)?.Nodes == (inside | degraded) && !MostVotes.Have(inside, truth.Cluster)
            && !(core - inside).Overlaps(joined - exact.ReplacedDisks);
    }

    private bool MayLoseByRule(NodeSet core) =>
        core.Those(truth.Quorate).IsEmpty && truth.Exemptions.Quorums.Winners?.Include(core) == false;

    /// <summary>Nodes that are all new found the cluster, and with all nodes present every vote counts.</summary>
    private bool NeedsFirstJoin(NodeSet core)
    {
        var joined = core.Those(node =>
            truth.ViewOf(node) is { Level: >= FeatureLevel.Identity } view && truth is IServiceTruth exact
                ? exact.HasEvidence(node) || !view.Newcomers.Contains(node)
                : truth.Exemptions.Quorums.HadQuorum.Contains(node));
        // Evidence comes with the first entries of the log, and the vote only with the last one.
        var voting = joined - core.Those(node =>
            truth.ViewOf(node) is { Level: >= FeatureLevel.Identity } view && view.Newcomers.Contains(node)
            && truth.Exemptions.Copies.MayBeBehind(node));
        return !joined.IsEmpty && voting != core && core != truth.Cluster.MemberNodes - truth.RemovedNodes
            && MayWaitForMemory(core, voting);
    }

    private bool LacksVotes(NodeSet core) => truth is IExactTruth exact && !truth.Cluster.Quorum.TwoNode
        && !truth.Exemptions.Quorums.HasRules
        && core.Those(node => MostVotes.Have(core & exact.FileOn(node).MemberNodes, exact.FileOn(node))).IsEmpty
        && (truth.AddedNodes | truth.RemovedNodes).IsEmpty;

    /// <summary>The core may have most votes only by a list of nodes that is on no disk in the core.</summary>
    private bool MayLackChange(NodeSet core)
    {
        if (truth is not IExactTruth exact || (truth.AddedNodes | truth.RemovedNodes).IsEmpty) return false;
        foreach (var node in core)
            if (truth.Quorate(node) || exact.ChangeOn(node) == (int)truth.Cluster.Agreed.Number)
                return false;
        return true;
    }
}
