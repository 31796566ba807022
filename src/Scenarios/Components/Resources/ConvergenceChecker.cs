using Ocf.Kernel;
using Ocf.Resources;
using Ocf.Resources.Scheduling;

namespace Ocf.Scenarios;

/// <summary>
/// Checks the liveness invariant L1: after the last fault, the nodes that should have quorum form one view, and run
/// exactly the resources that they should.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>
/// Find the "core": the largest group of healthy, mutually connected nodes that has a majority or wins by a quorum rule
/// (<see cref="QuorumOracle"/>). In a two-node cluster, one quorate node is enough.
/// </item>
/// <item>The core must form one view with quorum. One degraded node may or may not stay in that view.</item>
/// <item>Every group that can run (<see cref="RunnableNodes"/>) must run.</item>
/// <item>No instance may run that is deleted, has outdated parameters or breaks a constraint.</item>
/// <item>Every plan must have finished.</item>
/// </list>
/// Each <c>Find…</c> method describes what is still wrong, or returns null. Some checks need facts that only the
/// simulator has. In the lab, <c>GetSimulatorTruthOrSkip</c> returns null, and the check that it names is skipped.
/// </remarks>
internal sealed class ConvergenceChecker(ITruth truth) : IChecker
{
    private readonly WorkingCoreFinder _coreFinder = new(truth);
    private readonly RecoveryDeadlineExtension _deadlineExtension = new(truth);

    // With shutdown-lock: the nodes that may have left cleanly at some time, and so may hold a lock.
    private NodeSet _mayHoldLock;

    public Aspect Judges => truth.Cluster.Properties.ShutdownLock ? Aspect.Views : Aspect.None;

    public bool IsExercised { get; private set; }

    /// <summary>Notes which nodes may hold a shutdown lock. Returns null, because L1 is only judged later.</summary>
    public string? Look()
    {
        if (!truth.Cluster.Properties.ShutdownLock) return null;
        var simulator = truth.GetSimulatorTruthOrSkip("which nodes hold a shutdown lock");
        // IsLetGo means that the node has left cleanly. The lab cannot know that, so there all nodes count.
        _mayHoldLock |= truth.Cluster.AllNodes.Where(node => simulator is null || simulator.IsLetGo(node));
        return null;
    }

    /// <summary>Describes what the cluster has yet to achieve after the last fault; null if it has converged.</summary>
    public string? Missing()
    {
        var problem = FindUnmetCondition(truth.Cluster.Groups);
        IsExercised = problem is null && _coreFinder.IsQuorumPossible() && !IsHeldByMaintenance();
        return problem;
    }

    /// <summary>Like <see cref="Missing"/>, but ignores what may take longer than the time waited so far.</summary>
    public string? Overdue(TimeSpan waited) => _deadlineExtension.FindOverdue(waited, FindUnmetCondition);

    /// <summary>
    /// Returns whether maintenance limits this check: it covers the whole cluster, or a node with an instance that
    /// should stop.
    /// </summary>
    private bool IsHeldByMaintenance()
    {
        if (truth.Cluster.Properties.MaintenanceMode) return true;
        var nodes = truth.InMaintenance;
        return !nodes.IsEmpty
            && truth.Cluster.Groups.Any(group => FindUnwantedMember(group, nodes, nodes.Lowest) is not null);
    }

    /// <summary>Decides which nodes must work together, and returns the first condition that they miss.</summary>
    private string? FindUnmetCondition(IEnumerable<ResourceGroup> groups)
    {
        if (!_coreFinder.IsQuorumPossible()) return null;
        var core = _coreFinder.Find();
        // The core is clear if at most one node outside it is poorly connected to it. That node is the degraded one.
        if (!core.IsEmpty && _coreFinder.IsDegradedSetUnambiguous(core, out var degraded))
            return FindUnmetConditionOfCore(core, degraded, groups);

        // There is no clear core, so several views could be right. Judge the one that the cluster has chosen.
        var actualMembers = truth.Members();
        var problem = "the nodes have not come together in one view with quorum";
        if (!actualMembers.Where(truth.Quorate).IsEmpty)
        {
            var actualCore = actualMembers | truth.RemoteNodes.Where(truth.Quorate);
            problem = FindUnmetConditionOfCore(actualCore, NodeSet.Empty, groups);
        }

        return problem is null || UnclearCoreExemption.Excuses(truth, _coreFinder) ? null : problem;
    }

    /// <summary>Checks, in this order, that the core has one view, has quorum, and runs the right resources.</summary>
    private string? FindUnmetConditionOfCore(NodeSet core, NodeSet degraded, IEnumerable<ResourceGroup> groups)
    {
        var members = core - truth.RemoteNodes;
        if (!truth.HaveOneView(members, degraded | truth.RemoteNodes))
        {
            var isExcused = EmptyDisksExemption.ExcusesAbsence(truth, members, degraded)
                || DivergedHistoriesExemption.ExcusesMissingCommonView(truth)
                || MissedChangeExemption.ExcusesMissingCommonView(truth, members);
            return isExcused ? null : $"{truth.Cluster.NamesOf(members)} have not come together in one view";
        }

        if (MayLackQuorum(members)) return null;
        foreach (var node in core)
            if (!truth.Quorate(node))
                return $"{truth.Cluster.NameOf(node)} does not take {truth.Cluster.NamesOf(core)} for quorate";

        // The view and the quorum are in order, so check the resources. In maintenance mode the cluster manages none.
        if (truth.Cluster.Properties.MaintenanceMode) return null;
        var coordinator = truth.ViewOf(members.Lowest)?.Coordinator ?? members.Lowest;
        var simulator =
            truth.GetSimulatorTruthOrSkip("what rules and tickets allow", isNeeded: groups.Any(DependsOnAttributes));
        var rules =
            new PlacementRuleEvaluator(
                truth.Cluster, simulator?.AttributesOn(members.Lowest), simulator?.DateOn(coordinator));
        var runnable = new RunnableNodes(truth, core, rules);
        var exemptions = new RecoveryExemptions(new RecoveryContext(truth, core, rules, runnable, _mayHoldLock));
        return groups.Select(group => FindGroupThatShouldRun(group, runnable, exemptions))
            .Concat(groups.Select(group => FindInstanceThatShouldStop(group, core, exemptions)))
            .Concat(groups.Select(group => FindUnfinishedPlan(group, members, exemptions)))
            .FirstOrDefault(problem => problem is not null);
    }

    private bool MayLackQuorum(NodeSet members) =>
        MissedChangeExemption.Excuses(truth, members) || WaitsForAllExemption.Excuses(truth, members)
        || EmptyDisksExemption.Excuses(truth, members) || QuorumMovedExemption.Excuses(truth, members)
        || NoStoreLeftExemption.Excuses(truth, members);

    private bool DependsOnAttributes(ResourceGroup group) =>
        (PlacementInfluences.GetFactors(truth.Cluster, group) & (PlacementFactors.Ticket | PlacementFactors.Attributes))
            != 0;

    /// <summary>Returns whether a constraint relates the group to another, or forbids it on some node.</summary>
    private bool IsConstrained(ResourceGroup group) => RelatedGroups.Find(group, truth.Cluster).Count > 1
        || !truth.Nodes.Where(node => NodeLocationRules.Forbids(truth.Cluster, group, node)).IsEmpty;

    /// <summary>
    /// Reports a group whose plan never finishes. A plan may be stuck or loop while everything runs, so that a
    /// requested move never happens (scenario <c>two-rivals-that-migrate-swap-their-nodes</c>).
    /// </summary>
    private string? FindUnfinishedPlan(ResourceGroup group, NodeSet members, RecoveryExemptions exemptions)
    {
        if (truth.GetSimulatorTruthOrSkip("that each plan comes to its end", truth.HasRequests) is not { } simulator)
            return null;
        foreach (var node in members)
            if (simulator.IsChanging(group.Index, node) && !exemptions.ExcusesPlan(group))
                return $"{truth.Cluster.NameOf(node)} does not come to the end of its plan for {group.Id}";
        return null;
    }

    /// <summary>
    /// Reports an instance in the core that should have stopped, because of its own configuration or of a constraint.
    /// </summary>
    private string? FindInstanceThatShouldStop(ResourceGroup group, NodeSet core, RecoveryExemptions exemptions)
    {
        var nodes = core - truth.InMaintenance;
        // CheckWithExemptions runs the check on the nodes. If the check fails, it drops the nodes that the exemptions
        // cover, and repeats the check on the rest.
        var stopProblem = exemptions.CheckWithExemptions(
            nodes, exemptions.ForStop(group, nodes),
            nodesToCheck => FindUnwantedMember(group, nodesToCheck, core.Lowest));
        if (stopProblem is not null) return stopProblem;

        // Now check the constraints. A "tied" stop is one that depends on the state of other groups.
        var simulator = truth.GetSimulatorTruthOrSkip("that nothing runs against a constraint", IsConstrained(group));
        if (simulator is null) return null;
        return exemptions.CheckWithExemptions(
            nodes, exemptions.ForTiedStops(group, nodes),
            nodesToCheck => MisplacedGroupFinder.Find(simulator, group, nodesToCheck));
    }

    /// <summary>
    /// Reports a member of the group that runs on the given nodes although it is deleted, has outdated parameters, or
    /// contradicts its target role or quorum scope.
    /// </summary>
    /// <param name="viewNode">The node whose view counts for a <c>quorum-scope</c>.</param>
    private string? FindUnwantedMember(ResourceGroup group, NodeSet nodesToCheck, NodeId viewNode)
    {
        return group.Members.Select(CheckMember).FirstOrDefault(found => found is not null);

        string? CheckMember(Resource member)
        {
            var orphaned = truth.OrphanedOn(member.Index) & nodesToCheck;
            if (!orphaned.IsEmpty)
                return $"{member.Id} is deleted, and still runs on {truth.Cluster.NamesOf(orphaned)}";
            // The remaining checks apply only to a group that the configuration or an operator wants to run.
            if (!truth.IsWanted(group.Index)) return null;
            var outdated = truth.OutdatedOn(member.Index) & nodesToCheck;
            if (!outdated.IsEmpty)
                return $"{member.Id} runs with former parameters on {truth.Cluster.NamesOf(outdated)}";
            if (!member.Started && truth.ActiveOn(member.Index).Overlaps(nodesToCheck))
                return $"{member.Id} runs, although its target-role is Stopped";
            if (group.StaysUnpromoted && truth.PromotedOn(member.Index).Overlaps(nodesToCheck))
                return $"{member.Id} is promoted, although its target-role is Unpromoted";

            // A group with a quorum-scope may run only in its zone, and only while that zone has quorum.
            if (!group.IsScoped || truth.ViewOf(viewNode) is not { } view) return null;
            var notAdmitted =
                nodesToCheck - ZoneVotes.FindAllowedNodes(group, view.Nodes, isQuorate: true, truth.Cluster);
            return truth.ActiveOn(member.Index).Overlaps(notAdmitted)
                ? $"{member.Id} runs outside the zone {group.QuorumScope}, or without its quorum"
                : null;
        }
    }

    /// <summary>Checks, in this order, that the group runs, is promoted, and replicates if it is a database.</summary>
    private string? FindGroupThatShouldRun(ResourceGroup group, RunnableNodes runnable, RecoveryExemptions exemptions)
    {
        var nodes = runnable.FindForGroup(group);
        var notStarted = exemptions.CheckWithExemptions(
            nodes, exemptions.ForRole(group, nodes, Role.Started),
            nodesToCheck => FindIncompleteGroup(group, nodesToCheck, runnable));
        if (notStarted is not null) return notStarted;

        var notPromoted = exemptions.CheckWithExemptions(
            runnable.FindForPromotion(group, nodes), exemptions.ForRole(group, nodes, Role.Promoted),
            nodesToCheck => FindMissingPromotion(group, nodesToCheck));
        if (notPromoted is not null) return notPromoted;

        return exemptions.CheckWithExemptions(
            nodes, exemptions.ForRole(group, nodes, Role.Promoted),
            nodesToCheck => FindReplicationProblem(group.Members[0], nodesToCheck));
    }

    /// <summary>
    /// Checks a database that has a primary: each other copy must stream from it, and commits must be acknowledged
    /// unless they have to wait for a standby. A procedure, such as a restore or an upgrade, must end once the copies
    /// that it needs are running.
    /// </summary>
    private string? FindReplicationProblem(Resource resource, NodeSet nodes)
    {
        var simulator = truth.GetSimulatorTruthOrSkip("that each copy of a database streams", resource.IsDatabase);
        if (simulator?.FindDatabase(resource.Index) is not { } database) return null;
        var primary = truth.PromotedOn(resource.Index) & nodes;
        var standbys = (truth.ActiveOn(resource.Index) & nodes) - primary;
        if (primary.IsEmpty) return null;
        if (standbys - database.Streaming is { IsEmpty: false } notStreaming)
            return $"{resource.Id} does not stream to {truth.Cluster.NamesOf(notStreaming)}";
        if (database.NodesInOpenProcedure is { IsEmpty: false } needed && (primary | standbys).Contains(needed))
            return $"the procedure of {resource.Id} does not end";

        var mustWait = StrictReplicationRule.MustWait(truth.Cluster, resource, standbys);
        return mustWait || database.Acknowledging.Overlaps(primary) ? null : $"{resource.Id} acknowledges no write";
    }

    /// <summary>
    /// Reports a group that does not run completely on enough nodes. A clone may also run on nodes where it is not
    /// required.
    /// </summary>
    private string? FindIncompleteGroup(ResourceGroup group, NodeSet nodes, RunnableNodes runnable)
    {
        var first = group.Members[0];
        var activeNodes = truth.ActiveOn(first.Index);
        var requiredCount = Math.Min(nodes.Count, first.MaxActive);
        var runsCompletely =
            runnable.GetRequiredMembers(activeNodes, group).All(member => truth.ActiveOn(member.Index) == activeNodes);
        if (runsCompletely && activeNodes.Count >= requiredCount && activeNodes.Count <= first.MaxActive) return null;
        var placementText = requiredCount == 1 ? "exactly one node" : $"{requiredCount} nodes";
        return $"{group.Id} does not run as a whole on {placementText}, although it can";
    }

    private string? FindMissingPromotion(ResourceGroup group, NodeSet nodes)
    {
        // Each instance of a globally unique clone is a group of its own. One promoted instance of the clone is enough.
        if (group.Instance is not null)
            return group.SiblingsIn(truth.Cluster.Groups).All(each => truth.PromotedOn(each.Members[0].Index).IsEmpty)
                ? $"no instance beside {group.Id} is promoted, although one can be"
                : null;
        var requiredCount = Math.Min(nodes.Count, group.Members[0].MaxPromoted);
        return truth.PromotedOn(group.Members[0].Index).Count < requiredCount
            ? $"{group.Id} has fewer than {requiredCount} promoted instances, although it can"
            : null;
    }
}
