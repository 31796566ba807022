using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks invariant S17 (constraints-hold): no agent action begins in violation of the constraints in the cluster file,
/// whoever requested it. Invariant L1 (converges) checks the same constraints once the cluster is at rest. While a
/// change of the file propagates, only constraints that are in all recent revisions apply.
/// </summary>
/// <remarks>
/// Each <c>Find…</c> method returns the reason why an action is wrong, or null. A <see cref="ResourceInRole"/> is a
/// resource in any role, or in the promoted one. In a dependency, <c>First</c> must run before <c>Then</c>. An action's
/// <c>Order</c> is the coordinator's request for it.
/// </remarks>
internal sealed class ConstraintChecker(IServiceTruth truth) : IChecker
{
    // Excuses an action if the cluster could not yet know of the change that makes it wrong.
    private readonly UnseenChangeExemption _unseenChangeExemption = new(truth);
    private readonly LeftAloneExemption _leftAloneExemption = new(truth);
    private readonly List<(ClusterConfiguration File, long ReplacedAt)> _replacedFiles = [];
    private ClusterConfiguration _newestFile = truth.Cluster;

    public Aspect Judges => Aspect.Resources | Aspect.Raised;

    public bool IsExercised { get; private set; }

    /// <summary>The recently replaced files, the newest one, and those that the nodes run.</summary>
    private IEnumerable<ClusterConfiguration> RecentFiles => _replacedFiles.Select(each => each.File)
        .Append(_newestFile)
        .Concat(truth.Nodes.Select(GetFileAppliedOn));

    /// <summary>Examines the actions that have just begun. Returns the first violation, or null.</summary>
    public string? Look()
    {
        // Remember a replaced file for as long as nodes may still act on decisions that were made under it.
        if (!ReferenceEquals(_newestFile, truth.Cluster)) _replacedFiles.Add((_newestFile, truth.Now));
        _newestFile = truth.Cluster;
        if (_replacedFiles is [var oldest, ..] && !truth.Exemptions.Settling.IsRecent(oldest.ReplacedAt))
            _replacedFiles.RemoveAt(0);
        _unseenChangeExemption.Observe();
        _leftAloneExemption.RecordMissingTickets();
        foreach (var startedAction in truth.NewlyStartedActions)
        {
            var violation = FindViolation(startedAction);
            if (violation is not null)
                return $"{_newestFile.NameOf(startedAction.Node)} gets the {startedAction.Action.Word()} of "
                    + $"{_newestFile.Resources[startedAction.Resource].Id}, although {violation}";
        }

        return null;
    }

    /// <summary>Returns the revision of the cluster file that the node runs, or else the newest one.</summary>
    private ClusterConfiguration GetFileAppliedOn(NodeId node) =>
        truth.Revisions.ElementAtOrDefault(truth.ChangeOn(node)) ?? _newestFile;

    private string? FindViolation(StartedAction startedAction)
    {
        if (startedAction.Action is AgentAction.Stop or AgentAction.Demote)
            return FindRunningDependent(startedAction) ?? FindUndemotedPrimary(startedAction)
                ?? FindMissingNotification(startedAction);
        var startingRole =
            new ResourceInRole(startedAction.Resource, IsPromoted: startedAction.Action is AgentAction.Promote);
        return FindMissingPrerequisite(startedAction, startingRole)
            ?? FindAntiColocationConflict(startedAction, startingRole)
            ?? FindBan(startedAction)
            ?? FindCapacityShortage(startedAction);
    }

    /// <summary>Returns whether the node began the action without a request from the coordinator.</summary>
    private static bool IsBegunByNodeItself(StartedAction startedAction) => startedAction.Order.At == 0;

    /// <summary>
    /// Reports an action that a node began by itself without notifying the agent. Notifications that the coordinator
    /// must send are not checked here, but through the scenario fact <c>missed_news</c>.
    /// </summary>
    private static string? FindMissingNotification(StartedAction startedAction) =>
        startedAction.IsUnannounced && IsBegunByNodeItself(startedAction) ? "its agent was not notified of that" : null;

    /// <summary>
    /// Reports a resource that must run before this one, and does not run on enough nodes or on this node.
    /// </summary>
    private string? FindMissingPrerequisite(StartedAction startedAction, ResourceInRole startingRole)
    {
        foreach (var dependency in GetConstraintsInAllFiles(
            file => file.PrerequisitesByResource[startingRole.Resource]))
        {
            // A migrating resource is already running.
            if (dependency.Then != startingRole || startedAction.Action == AgentAction.MigrateTo) continue;
            var prerequisiteNodes = dependency.First.GetTruth(truth).PresentOn;
            if (IsMet(prerequisiteNodes)) continue;
            if (_unseenChangeExemption.ExcusesMissingPrerequisite(
                startedAction.Order, dependency.First.Resource, prerequisiteNodes, IsMet))
                continue;
            if (StaleDecisionExemption.ExcusesStartAfterPause(truth, startedAction)) continue;
            return $"it follows {dependency.First.Describe(_newestFile)}, which is "
                + (prerequisiteNodes.IsEmpty ? "on no node" : $"only on {_newestFile.NamesOf(prerequisiteNodes)}");

            bool IsMet(NodeSet nodes) =>
                nodes.Count >= dependency.MinInstances && (!dependency.IsLocal || nodes.Contains(startedAction.Node));
        }

        return null;
    }

    /// <summary>
    /// Finds a running resource that depends on the one being stopped or demoted. As in Pacemaker, a resource that
    /// needs any one instance of a clone may keep running while the instances restart.
    /// </summary>
    private string? FindRunningDependent(StartedAction startedAction)
    {
        foreach (var dependency in GetConstraintsInAllFiles(file => file.DependentsByResource[startedAction.Resource]))
        {
            var prerequisite = dependency.First.GetTruth(truth);
            var thisNode = NodeSet.Of(startedAction.Node);
            // A demotion harms only a dependent that needs the promoted role.
            var isHarmlessDemotion = startedAction.Action == AgentAction.Demote && !dependency.First.IsPromoted;
            if (isHarmlessDemotion || !prerequisite.PresentOn.Contains(thisNode)) continue;
            var isOnlyInstance =
                _newestFile.Resources[startedAction.Resource].CloneOptions is null && prerequisite.ActiveOn == thisNode;
            var dependent = dependency.Then.GetTruth(truth);
            // Only losing the last instance breaks a dependency for all nodes. A local one breaks for this node alone.
            var nonLocalAffectedNodes = isOnlyInstance ? truth.Nodes : NodeSet.Empty;
            var affectedNodes = dependency.IsLocal ? thisNode : nonLocalAffectedNodes;
            // A dependent whose agent has noted a demotion, but not yet carried it out, no longer counts as promoted.
            var dependentNodes = (dependent.PresentOn - dependent.DemotedOnRecord) & affectedNodes;
            foreach (var node in dependentNodes)
            {
                if (IsExcused(startedAction, dependency.Then, node)) continue;
                if (dependency.First.IsPromoted
                    && _unseenChangeExemption.ExcusesUnnoticedRole(prerequisite, startedAction.Node))
                    continue;
                return $"{dependency.Then.Describe(_newestFile)} depends on it and runs on {_newestFile.NameOf(node)}";
            }
        }

        return null;
    }

    /// <summary>
    /// Reports a replica of a disabled clone that is stopped before its primary is demoted. Synchronous replication
    /// needs the replicas until then.
    /// </summary>
    private string? FindUndemotedPrimary(StartedAction startedAction)
    {
        var group = GetGroup(startedAction.Resource);
        var promotedRole = truth.Promotion(startedAction.Resource);
        var isStopAfterDisable = startedAction.Action == AgentAction.Stop && truth.DisabledSince(group) < truth.Now;
        if (!isStopAfterDisable || IsBegunByNodeItself(startedAction)
            || promotedRole.StartedOn.Contains(startedAction.Node))
            return null;

        // This is a replica that the coordinator stops after a disable. Look for a primary that is not demoted yet.
        var relatedGroups = RelatedGroups.Find(group, _newestFile);
        foreach (var node in promotedRole.ActiveOn - promotedRole.DemotedOnRecord)
        {
            if (StaleDecisionExemption.ExcusesOrder(truth, startedAction.Order)
                || _unseenChangeExemption.ExcusesDisturbedGroups(relatedGroups))
                continue;
            var isAnyRelatedGroupExcused =
                relatedGroups.Exists(each => IsExcused(startedAction, new ResourceInRole(each.Members[0].Index), node));
            if (isAnyRelatedGroupExcused) continue;
            return $"its primary on {_newestFile.NameOf(node)} has yet to be demoted";
        }

        return null;
    }

    /// <summary>Reports a resource on the same node that a negative colocation must keep apart from this one.</summary>
    private string? FindAntiColocationConflict(StartedAction startedAction, ResourceInRole startingRole)
    {
        foreach (var (dependent, primary, isTogether) in GetConstraintsInAllFiles(
            file => file.ColocationsByResource[startingRole.Resource]))
        {
            if (isTogether || (dependent != startingRole && primary != startingRole)) continue;
            var conflictingResource = dependent == startingRole ? primary : dependent;
            var isConflictOnNode =
                (conflictingResource.GetTruth(truth).ActiveOn - conflictingResource.GetTruth(truth).DemotedOnRecord)
                    .Contains(startedAction.Node);
            if (isConflictOnNode && !IsExcused(startedAction, conflictingResource, startedAction.Node))
                return $"{conflictingResource.Describe(_newestFile)} runs there, with which it must not share a node";
        }
        return null;
    }

    /// <summary>Reports a start on a node from which every recent file bans the resource.</summary>
    private string? FindBan(StartedAction startedAction)
    {
        if (startedAction.Action == AgentAction.Promote) return null;
        var isBanned =
            RecentFiles.All(
                file => NodeLocationRules.Forbids(
                    file, file.Groups[GetGroup(startedAction.Resource).Index], startedAction.Node));
        return isBanned ? "the file bans it from that node" : null;
    }

    /// <summary>Reports a start for which the node lacks the capacity, according to every recent file.</summary>
    private string? FindCapacityShortage(StartedAction startedAction)
    {
        if (startedAction.Action == AgentAction.Promote
            || _newestFile.Resources[startedAction.Resource].Utilization.Count == 0)
            return null;
        IsExercised |= _newestFile.Properties.PlacementStrategy != PlacementStrategy.Default;
        var resourcesOnNode = Enumerable.Range(0, truth.ResourceCount)
            .Where(each => each != startedAction.Resource && truth.ActiveOn(each).Contains(startedAction.Node))
            .ToList();
        if (RecentFiles.Any(file => Fits(file, resourcesOnNode))) return null;
        return _unseenChangeExemption.ExcusesCapacityShortage(
            startedAction, resourcesOnNode, knownResources => RecentFiles.Any(file => Fits(file, knownResources)))
            ? null
            : "what runs there leaves too little capacity";

        // The default placement strategy ignores capacities.
        bool Fits(ClusterConfiguration file, List<int> otherResources) =>
            file.Properties.PlacementStrategy == PlacementStrategy.Default
            || file.Resources[startedAction.Resource].Utilization
                .All(requirement => HasRoomFor(file, otherResources, requirement.Key, requirement.Value));

        bool HasRoomFor(ClusterConfiguration file, List<int> otherResources, string name, long requiredAmount)
        {
            if (requiredAmount <= 0) return true;
            var usedAmount = otherResources.Sum(each => AmountOf(file.Resources[each].Utilization, name));
            return requiredAmount + usedAmount <= AmountOf(file.Nodes[startedAction.Node.Index].Utilization, name);
        }

        static long AmountOf(IReadOnlyList<KeyValuePair<string, int>> amounts, string name) =>
            amounts.FirstOrDefault(each => each.Key == name).Value;
    }

    /// <summary>
    /// Whether an exemption explains why the cluster could not first stop the other instance on that node.
    /// </summary>
    private bool IsExcused(StartedAction startedAction, ResourceInRole other, NodeId node) =>
        _unseenChangeExemption.ExcusesHiddenInstance(startedAction.Order, other.Resource, node)
        || OutOfReachExemption.Excuses(truth, startedAction, node)
        || _leftAloneExemption.Excuses(startedAction, other, node, RecentFiles);

    /// <summary>
    /// Returns the selected constraints that every recent file has. Finding one marks the checker as exercised.
    /// </summary>
    private IEnumerable<T> GetConstraintsInAllFiles<T>(Func<PlacementRequirements, IEnumerable<T>> selectConstraints)
    {
        foreach (var constraint in selectConstraints(PlacementRequirements.ForCluster(_newestFile)))
        {
            if (!RecentFiles.All(
                file => selectConstraints(PlacementRequirements.ForCluster(file)).Contains(constraint))) continue;
            IsExercised = true;
            yield return constraint;
        }
    }

    private ResourceGroup GetGroup(int resource) =>
        _newestFile.Groups[_newestFile.FindGroupWith(_newestFile.Resources[resource].Id)];
}
