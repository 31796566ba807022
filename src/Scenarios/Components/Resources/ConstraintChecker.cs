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
/// <remarks>
/// Each <c>Find…</c> method returns the reason why an action is wrong, or null. An <see cref="InRole"/> is a resource
/// in any role, or in the promoted one. In a dependency, <c>First</c> must run before <c>Then</c>. An action's
/// <c>Order</c> is the coordinator's request for it.
/// </remarks>
internal sealed class ConstraintChecker(IServiceTruth truth) : IChecker
{
    private readonly UnseenChangeExemption _unseenChange = new(truth);
    private readonly LeftAloneExemption _leftAlone = new(truth);
    private readonly List<(ClusterConfiguration File, long ReplacedAt)> _replacedFiles = [];
    private ClusterConfiguration _newest = truth.Cluster;

    public Aspect Judges => Aspect.Resources | Aspect.Raised;

    public bool IsExercised { get; private set; }

    /// <summary>The recently replaced files, the newest one, and those that the nodes run.</summary>
    private IEnumerable<ClusterConfiguration> RecentFiles => _replacedFiles.Select(each => each.File)
        .Append(_newest)
        .Concat(truth.Nodes.Select(GetFileAppliedOn));

    public string? Look()
    {
        if (!ReferenceEquals(_newest, truth.Cluster)) _replacedFiles.Add((_newest, truth.Now));
        _newest = truth.Cluster;
        if (_replacedFiles is [var oldest, ..] && !truth.Exemptions.Settling.IsRecent(oldest.ReplacedAt))
            _replacedFiles.RemoveAt(0);
        _unseenChange.Observe();
        _leftAlone.RecordMissingTickets();
        foreach (var begun in truth.NewlyStartedActions)
        {
            var violation = FindViolation(begun);
            if (violation is not null)
                return $"{_newest.NameOf(begun.Node)} gets the {begun.Action.Word()} of "
                    + $"{_newest.Resources[begun.Resource].Id}, although {violation}";
        }

        return null;
    }

    private ClusterConfiguration GetFileAppliedOn(NodeId node) =>
        truth.Revisions.ElementAtOrDefault(truth.ChangeOn(node)) ?? _newest;

    private string? FindViolation(StartedAction begun)
    {
        if (begun.Action is AgentAction.Stop or AgentAction.Demote)
            return FindRunningDependent(begun) ?? FindUndemotedPrimary(begun) ?? FindMissingNotification(begun);
        var subject = new InRole(begun.Resource, IsPromoted: begun.Action is AgentAction.Promote);
        return FindMissingPrerequisite(begun, subject)
            ?? FindAntiColocationConflict(begun, subject)
            ?? FindBan(begun)
            ?? FindCapacityShortage(begun);
    }

    /// <summary>Returns whether the node began the action without a request from the coordinator.</summary>
    private static bool IsBegunByNodeItself(StartedAction begun) => begun.Order.At == 0;

    /// <summary>
    /// Reports an action that a node began by itself without notifying the agent. Notifications that the coordinator
    /// must send are not checked here, but through the scenario fact <c>missed_news</c>.
    /// </summary>
    private static string? FindMissingNotification(StartedAction begun) =>
        begun.IsUnannounced && IsBegunByNodeItself(begun) ? "its agent was not notified of that" : null;

    /// <summary>
    /// Reports a resource that must run before this one, and does not run on enough nodes or on this node.
    /// </summary>
    private string? FindMissingPrerequisite(StartedAction begun, InRole subject)
    {
        foreach (var dependency in GetConstraintsInAllFiles(file => file.PrerequisitesByResource[subject.Resource]))
        {
            // A migrating resource is already running.
            if (dependency.Then != subject || begun.Action == AgentAction.MigrateTo) continue;
            var present = dependency.First.GetTruth(truth).PresentOn;
            if (IsMet(present)) continue;
            if (_unseenChange.ExcusesMissingPrerequisite(begun.Order, dependency.First.Resource, present, IsMet))
                continue;
            return $"it follows {dependency.First.Describe(_newest)}, which is "
                + (present.IsEmpty ? "on no node" : $"only on {_newest.NamesOf(present)}");

            bool IsMet(NodeSet nodes) =>
                nodes.Count >= dependency.MinInstances && (!dependency.IsLocal || nodes.Contains(begun.Node));
        }

        return null;
    }

    /// <summary>
    /// Finds a running resource that depends on the one being stopped or demoted. As in Pacemaker, a resource that
    /// needs any one instance of a clone may keep running while the instances restart.
    /// </summary>
    private string? FindRunningDependent(StartedAction begun)
    {
        foreach (var dependency in GetConstraintsInAllFiles(file => file.DependentsByResource[begun.Resource]))
        {
            var prerequisite = dependency.First.GetTruth(truth);
            var thisNode = NodeSet.Of(begun.Node);
            // A demotion harms only a dependent that needs the promoted role.
            var isHarmlessDemotion = begun.Action == AgentAction.Demote && !dependency.First.IsPromoted;
            if (isHarmlessDemotion || !prerequisite.PresentOn.Contains(thisNode)) continue;
            var isOnlyInstance =
                _newest.Resources[begun.Resource].CloneOptions is null && prerequisite.ActiveOn == thisNode;
            var dependent = dependency.Then.GetTruth(truth);
            // A local dependency concerns this node. Any other concerns all nodes, if this is the only instance.
            var remoteScope = isOnlyInstance ? truth.Nodes : NodeSet.Empty;
            var affectedNodes = dependency.IsLocal ? thisNode : remoteScope;
            // An instance counts as demoted once its agent has recorded the demotion, even if the role continues.
            var dependentNodes = (dependent.PresentOn - dependent.DemotedOnRecord) & affectedNodes;
            foreach (var node in dependentNodes)
            {
                if (IsExcused(begun, dependency.Then, node)) continue;
                if (dependency.First.IsPromoted && _unseenChange.ExcusesUnnoticedRole(prerequisite, begun.Node))
                    continue;
                return $"{dependency.Then.Describe(_newest)} depends on it and runs on {_newest.NameOf(node)}";
            }
        }

        return null;
    }

    /// <summary>
    /// Reports a replica of a disabled clone that is stopped before its primary is demoted. Synchronous replication
    /// needs the replicas until then.
    /// </summary>
    private string? FindUndemotedPrimary(StartedAction begun)
    {
        var group = GetGroup(begun.Resource);
        var promotedRole = truth.Promotion(begun.Resource);
        var isStopAfterDisable = begun.Action == AgentAction.Stop && truth.DisabledSince(group) < truth.Now;
        if (!isStopAfterDisable || IsBegunByNodeItself(begun) || promotedRole.StartedOn.Contains(begun.Node))
            return null;

        // This is a replica that the coordinator stops after a disable. Look for a primary that is not demoted yet.
        var relatedGroups = RelatedGroups.Find(group, _newest);
        foreach (var node in promotedRole.ActiveOn - promotedRole.DemotedOnRecord)
        {
            if (StaleDecisionExemption.ExcusesOrder(truth, begun.Order)
                || _unseenChange.ExcusesDisturbed(relatedGroups))
                continue;
            var isAnyRelatedGroupExcused =
                relatedGroups.Exists(each => IsExcused(begun, new InRole(each.Members[0].Index), node));
            if (isAnyRelatedGroupExcused) continue;
            return $"its primary on {_newest.NameOf(node)} has yet to be demoted";
        }

        return null;
    }

    /// <summary>Reports a resource on the same node that a negative colocation must keep apart from this one.</summary>
    private string? FindAntiColocationConflict(StartedAction begun, InRole subject)
    {
        foreach (var (dependent, primary, isTogether) in GetConstraintsInAllFiles(
            file => file.ColocationsByResource[subject.Resource]))
        {
            if (isTogether || (dependent != subject && primary != subject)) continue;
            var rival = dependent == subject ? primary : dependent;
            var isRivalHere =
                (rival.GetTruth(truth).ActiveOn - rival.GetTruth(truth).DemotedOnRecord).Contains(begun.Node);
            if (isRivalHere && !IsExcused(begun, rival, begun.Node))
                return $"{rival.Describe(_newest)} runs there, with which it must not share a node";
        }
        return null;
    }

    private string? FindBan(StartedAction begun)
    {
        if (begun.Action == AgentAction.Promote) return null;
        var isBanned =
            RecentFiles.All(
                file => NodeLocationRules.Forbids(file, file.Groups[GetGroup(begun.Resource).Index], begun.Node));
        return isBanned ? "the file bans it from that node" : null;
    }

    /// <summary>Reports a start for which the node lacks the capacity, according to every recent file.</summary>
    private string? FindCapacityShortage(StartedAction begun)
    {
        if (begun.Action == AgentAction.Promote || _newest.Resources[begun.Resource].Utilization.Count == 0)
            return null;
        IsExercised |= _newest.Properties.PlacementStrategy != PlacementStrategy.Default;
        var others = Enumerable.Range(0, truth.ResourceCount)
            .Where(each => each != begun.Resource && truth.ActiveOn(each).Contains(begun.Node)).ToList();
        if (RecentFiles.Any(file => Fits(file, others))) return null;
        return _unseenChange.ExcusesCapacityShortage(begun, others, seen => RecentFiles.Any(file => Fits(file, seen)))
            ? null
            : "what runs there leaves too little capacity";

        // The default placement strategy ignores capacities.
        bool Fits(ClusterConfiguration file, List<int> otherResources) =>
            file.Properties.PlacementStrategy == PlacementStrategy.Default
            || file.Resources[begun.Resource].Utilization
                .All(requirement => HasRoomFor(file, otherResources, requirement.Key, requirement.Value));

        bool HasRoomFor(ClusterConfiguration file, List<int> otherResources, string name, long requiredAmount)
        {
            if (requiredAmount <= 0) return true;
            var usedAmount = otherResources.Sum(each => AmountOf(file.Resources[each].Utilization, name));
            return requiredAmount + usedAmount <= AmountOf(file.Nodes[begun.Node.Index].Utilization, name);
        }

        static long AmountOf(IReadOnlyList<KeyValuePair<string, int>> amounts, string name) =>
            amounts.FirstOrDefault(each => each.Key == name).Value;
    }

    /// <summary>
    /// Whether an exemption explains why the cluster could not first stop the other instance on that node.
    /// </summary>
    private bool IsExcused(StartedAction begun, InRole other, NodeId node) =>
        _unseenChange.ExcusesHiddenInstance(begun.Order, other.Resource, node)
        || OutOfReachExemption.Excuses(truth, begun, node)
        || _leftAlone.Excuses(begun, other, node, RecentFiles);

    /// <summary>
    /// Returns the selected constraints that every recent file has. Finding one marks the checker as exercised.
    /// </summary>
    private IEnumerable<T> GetConstraintsInAllFiles<T>(Func<PlacementRequirements, IEnumerable<T>> select)
    {
        foreach (var constraint in select(PlacementRequirements.ForCluster(_newest)))
        {
            if (!RecentFiles.All(file => select(PlacementRequirements.ForCluster(file)).Contains(constraint))) continue;
            IsExercised = true;
            yield return constraint;
        }
    }

    private ResourceGroup GetGroup(int resource) =>
        _newest.Groups[_newest.FindGroupWith(_newest.Resources[resource].Id)];
}
