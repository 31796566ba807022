using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;

namespace Ocf.Resources;

/// <summary>
/// A dynamic location score, which the current situation gives a group or one of its members on some nodes.
/// </summary>
/// <param name="Group">The index of the group.</param>
/// <param name="Member">The resource index of the member; -1 for the whole group.</param>
/// <param name="Nodes">The nodes on which the score is added.</param>
/// <param name="Score">The score to add. Minus infinity is a ban.</param>
/// <param name="Role">The role to which the score applies; <c>Unknown</c> for every role.</param>
/// <param name="Reason">The cause that explanations show for this score.</param>
internal readonly record struct DynamicScore(int Group, int Member, NodeSet Nodes, int Score, Role Role, Reason Reason)
{
    /// <summary>Whether the score stands in for stickiness while the group is between two nodes.</summary>
    public bool IsStickinessOfInactiveGroup => Reason.Kind == ReasonKind.None && Score < Resources.Score.Infinity;
}

/// <summary>
/// Computes the dynamic location scores: the bans and preferences that commands, failures and lost nodes add to the
/// configured ones.
/// </summary>
/// <remarks>
/// The terms of this file:
/// - <c>group.Members</c> are the resources of a group, whereas <c>situation.Members</c> are the nodes of the view.
/// - <c>situation.Table</c> has the reported state of each resource on each node. Its queries return sets of nodes.
/// - The situation is stale while the coordinator's copy of the replicated state (with the node attributes) may be
///   outdated.
/// - A resource is blocked on a node if it has failed there with <c>on-fail: block</c>, and so must be left as it is.
/// - If group A is colocated with group B, then A is a follower, and B is its primary.
/// </remarks>
internal readonly struct DynamicScoreBuilder(
    SchedulerModel model, Situation situation, LostNodes losses, List<DynamicScore> scores)
{
    /// <summary>The <see cref="DynamicScore.Member"/> of a score that applies to the whole group.</summary>
    private const int WholeGroup = -1;

    /// <summary>
    /// The bonus for nodes that are not degraded, out of space or often fenced. It outweighs ordinary preferences, but
    /// not what an operator or a constraint demands.
    /// </summary>
    private const int SteadyNodeBonus = Score.Infinity / 2;

    /// <summary>Appends all dynamic scores of the group to the list.</summary>
    public void AddScores(ResourceGroup group)
    {
        AddBans(group);
        AddSteadyNodeBonus(group);

        // For a promotable clone, an operator's move applies to the promoted role.
        var role = group.CloneOptions is null ? Role.Unknown : Role.Promoted;
        if (FindPinnedNodes(group) is { IsEmpty: false } pinnedNodes)
            AddScores(group, pinnedNodes, Score.Infinity, ReasonKind.None, role);
        else if (FindPreferredNode(group) is var (preferredNode, score, reasonKind))
            AddScores(group, NodeSet.Of(preferredNode), score, reasonKind, role);

        AddStaleStateScores(group);
    }

    /// <summary>If any node is unsteady (degraded, out of space or often fenced), prefers the other nodes.</summary>
    private void AddSteadyNodeBonus(ResourceGroup group)
    {
        if (!situation.Unsteady.Overlaps(situation.Members)) return;
        // A follower gets no bonus of its own, because its scores are added to its primary's. Two bonuses would add up
        // to INFINITY, and tie with an operator's move (scenario a-switchover-works-beside-a-degraded-node).
        if (model.FollowerGroups.Contains(group.Index)) return;
        foreach (var node in situation.Members - situation.Unsteady)
        {
            // The bonus must not override a configured negative score.
            if (group.Scores[node.Index] >= 0) AddScores(group, NodeSet.Of(node), SteadyNodeBonus, ReasonKind.Unsteady);
        }
    }

    /// <summary>While the node attributes may be outdated, keeps a group that is placed by them where it is.</summary>
    private void AddStaleStateScores(ResourceGroup group)
    {
        if (!situation.IsStale || !model.GetStalePolicy(situation).NeedsCurrentState(group)) return;
        var table = situation.Table;
        var firstResource = group.Members[0].Index;
        var nodesWhereInactive =
            table.In(firstResource, ResourceState.Stopped) | table.In(firstResource, ResourceState.Starting);
        AddScores(group, situation.Members & nodesWhereInactive, Score.MinusInfinity, ReasonKind.StaleState);
        AddScores(group, situation.Members - nodesWhereInactive, Score.Infinity, ReasonKind.StaleState);
    }

    private void AddScores(
        ResourceGroup group, NodeSet nodes, int score, ReasonKind reasonKind, Role role = Role.Unknown) =>
        scores.Add(new DynamicScore(group.Index, Member: WholeGroup, nodes, score, role, new(reasonKind)));

    private void AddBan(
        ResourceGroup group, NodeSet nodes, ReasonKind reasonKind, string? subject = null, int member = WholeGroup)
    {
        nodes &= situation.Members;
        if (nodes.IsEmpty) return;
        scores.Add(
            new DynamicScore(group.Index, member, nodes, Score.MinusInfinity, Role.Unknown, new(reasonKind, subject)));
    }

    /// <summary>
    /// Adds all bans of the group: first those that concern it as a whole, then those of its resources.
    /// </summary>
    private void AddBans(ResourceGroup group)
    {
        var table = situation.Table;
        var memberNodes = situation.Members;
        var nodesWhereBlocked = NodeSet.Empty;
        // A placement lock keeps a group stopped after its node has shut down (shutdown-lock), or after it ran on two
        // nodes (multiple-active; such a lock has no node). A "missing" lock is one that is still being written. It
        // counts already, or the plan would make room for a move that never comes.
        var placementLock = PlacementLock.FindMissingLock(group, situation) ?? situation.LockOn(group);
        if (placementLock is not null && placementLock.KeepsStopped(situation))
            AddBan(
                group, memberNodes, ReasonKind.Setting,
                placementLock.Node is null ? "multiple-active" : "shutdown-lock");
        if (QuorumScopeRules.HasLostZoneQuorum(group, situation))
            AddBan(group, memberNodes, ReasonKind.ZoneQuorum, group.QuorumScope);

        // Do not start the group on a remote node that is about to stop its resources.
        var nodesWhereStopped = table.In(group.Members[0].Index, ResourceState.Stopped);
        AddBan(group, FindRemoteNodesAboutToStop() & nodesWhereStopped, ReasonKind.Leaving);

        // Collect the nodes on which the group is blocked; they are exempt from the bans below. A blocked resource
        // cannot leave its node, so a ban would only push away the resources that it follows. A node on which the
        // resource is stopped is not exempt, or its start would be retried there endlessly
        // (scenario a-blocking-start-that-cannot-run-is-not-repeated).
        for (var i = 0; i < group.Members.Count; i++)
            nodesWhereBlocked |= table.Demanding(group.Members[i].Index, OnFail.Block)
                - table.In(group.Members[i].Index, ResourceState.Stopped);
        AddBan(group, situation.Banned[group.Index] - nodesWhereBlocked, ReasonKind.OperatorBan);
        var nodesAtInstanceLimit = InstanceLimits.GetFullNodes(group, situation);
        AddBan(group, nodesAtInstanceLimit - nodesWhereBlocked, ReasonKind.InstanceLimit, group.Instance?.Owner.Id);
        AddBan(group, MigrationLimits.FindForbiddenNodes(group, situation) - nodesWhereBlocked, ReasonKind.Migration);
        // Do not start the group on a member whose attributes may still be those of its previous boot.
        var catchingUp = situation.CatchingUp & nodesWhereStopped;
        if (model.StalePolicy.NeedsCurrentState(group))
            AddBan(group, catchingUp - nodesWhereBlocked, ReasonKind.StaleState);
        AddResourceBans(group, nodesWhereBlocked);
    }

    /// <summary>
    /// Bans the nodes that cannot run one of the group's enabled resources. A group runs as a whole, so it avoids each
    /// node that cannot run one of its critical resources. For any other resource, only that resource is banned.
    /// </summary>
    private void AddResourceBans(ResourceGroup group, NodeSet nodesWhereBlocked)
    {
        var table = situation.Table;
        var memberNodes = situation.Members;
        var criticalCount = group.CriticalMemberCount;
        for (var i = 0; i < situation.GetEnabledMemberCount(group); i++)
        {
            var index = group.Members[i].Index;
            var id = group.Members[i].Id;
            // A ban of a critical member applies to the whole group, except where the group is blocked.
            var isCritical = i < criticalCount;
            var bannedMember = isCritical ? WholeGroup : index;
            var exemptNodes = isCritical ? nodesWhereBlocked : NodeSet.Empty;
            // Failures from before a node's restart are kept in the replicated state, so they count only if that is
            // not stale.
            var previouslyFailed =
                situation is { IsStale: false, FailedBefore: { } bans } ? bans[index] : NodeSet.Empty;
            AddBan(
                group, (table.BannedOn(index) | previouslyFailed) - exemptNodes, ReasonKind.Failures, id, bannedMember);
            if (group.Members[i].LeavesAfterRepeatedFailures)
            {
                var failing = table.FailedOn(index, RepeatedFailures.Limit);
                AddBan(group, failing - exemptNodes, ReasonKind.RepeatedFailures, id, bannedMember);
            }

            AddBan(group, FindNodesBlockedByRivals(index) - exemptNodes, ReasonKind.Rival, id, bannedMember);
            // If any member node reports an invalid configuration, no node can run the resource.
            var nodesReportingInvalid = table.InvalidSays(index);
            if (group.CloneOptions is null && nodesReportingInvalid.Overlaps(memberNodes))
                AddBan(group, memberNodes, ReasonKind.Invalid, id, bannedMember);
        }
    }

    /// <summary>
    /// Returns the remote nodes that will stop their resources because all members are leaving; empty if a member stays
    /// (scenario the-last-member-moves-no-resource-to-a-remote-node-that-leaves).
    /// </summary>
    private NodeSet FindRemoteNodesAboutToStop()
    {
        var cluster = situation.Configuration;
        var areAllMembersLeaving = situation.Leaving.Contains(situation.Members & cluster.MemberNodes);
        if (!areAllMembersLeaving) return NodeSet.Empty;
        var remotes = situation.Members & cluster.RemoteNodes;
        var mayKeepResources = cluster.Properties.NoQuorumPolicy is NoQuorumPolicy.Freeze or NoQuorumPolicy.Ignore;
        if (!mayKeepResources) return remotes;
        // Even under these two policies, a remote node loses its resources if it has a watchdog without a poison pill.
        return remotes.Where(node => cluster.FindWatchdog(node) is { IsPoisonPill: false });
    }

    /// <summary>
    /// Returns the nodes on which the resource could never start, because a rival (a resource that it must avoid) stays
    /// there until an operator acts (scenario a-resource-avoids-the-node-of-a-blocked-rival).
    /// </summary>
    private NodeSet FindNodesBlockedByRivals(int resource)
    {
        var table = situation.Table;
        var rivals = model.RivalsByResource[resource];
        var nodes = NodeSet.Empty;
        for (var i = 0; i < rivals.Count; i++)
        {
            // The relation must be symmetric, or the rival could move to this resource's node.
            Invariant.That(model.RivalsByResource[rivals[i]].Contains(resource));
            // The rival stays where it is blocked, where its stop has failed, and where it runs unmanaged.
            nodes |= table.Demanding(rivals[i], OnFail.Block) | table.In(rivals[i], ResourceState.StopFailed);
            if (!situation.IsManaged[model.GroupOf(rivals[i]).Index]) nodes |= table.RunningOn(rivals[i]);
        }

        return nodes & table.In(resource, ResourceState.Stopped);
    }

    /// <summary>
    /// Returns the nodes on which the group must stay for now; for a clone, on which its promoted role must. A group is
    /// pinned in two cases. While a lost node is not known off, a start on a better node would have to wait for the
    /// fencing. And while this node still awaits the attributes of the others, it cannot tell which node is better.
    /// </summary>
    private NodeSet FindPinnedNodes(ResourceGroup group)
    {
        // A detached node (Spared) that is known to run no part of the group holds up no start, so it does not count as
        // lost.
        var harmlessDetachedNodes = losses.Spared & situation.Detached.GetNodesWithAllStopped(group.Members);
        var lost = losses.NotKnownOff - harmlessDetachedNodes;
        // LacksAttributes means protocol level 1, which has no node attributes to wait for.
        var awaitsAttributes = !situation.IsStateCurrent && !situation.LacksAttributes;
        if (lost.IsEmpty && !awaitsAttributes) return NodeSet.Empty;
        // Pin only an active group. A stopped one would start on its last node, and be stopped again for the better one
        // (scenario a-stopped-resource-starts-at-its-best-place-during-a-fencing).
        if (group.CloneOptions is null)
            return situation.IsActive(group) && FindCurrentOrLastNode(group) is { } currentNode
                ? NodeSet.Of(currentNode)
                : NodeSet.Empty;
        // For a promotable clone, HomesOf returns the nodes on which it is promoted.
        return group.IsPromotable && !situation.IsStale ? situation.HomesOf(group) & situation.Members : NodeSet.Empty;
    }

    /// <summary>
    /// Returns the node that the group should move to or stay on, with the score to add there. Returns null if the
    /// ordinary scores decide.
    /// </summary>
    private (NodeId Node, int Score, ReasonKind Why)? FindPreferredNode(ResourceGroup group)
    {
        // The instances of a clone without roles are all alike: there is nothing to move.
        if (group.CloneOptions is { IsPromotable: false }) return null;
        if (situation.Preferred[group.Index] is { } preferred) return (preferred, Score.Infinity, ReasonKind.Move);
        // During a live migration the group counts as running on neither node, so neither gets its stickiness. Give it
        // to the target. Otherwise a tie would be broken anew, and the migration could be abandoned for an equally
        // good node (scenario a-displaced-resource-arrives-where-its-dry-run-said).
        if (FindMigrationTarget(group) is { } target) return (target, group.TotalStickiness, ReasonKind.None);
        // A placement lock ends when the group is active, but stays in the state until its removal is committed.
        // Ignore it meanwhile, or it would draw the group away from where it has just started
        // (scenario a-resource-stays-where-it-has-started-despite-its-lock).
        if (situation.IsActive(group)) return null;
        if (situation.LockOn(group) is { Node: { } lockedNode }) return (lockedNode, Score.Infinity, ReasonKind.None);

        // Between its stop and its start, a group keeps its stickiness on the node that was chosen for it.
        // A running group also wins a tie there, so a stopped one gets one more point
        // (scenario a-restart-for-an-order-keeps-a-resource-on-a-tied-node).
        return group.CloneOptions is null && FindCurrentOrLastNode(group) is { } lastTarget
            ? (lastTarget, Score.Add(group.TotalStickiness, 1), default)
            : null;
    }

    /// <summary>
    /// Returns the target node of a live migration in which a resource of the group has left its source (the state
    /// <c>Departed</c>) and has not arrived yet; null if there is no such migration.
    /// </summary>
    private NodeId? FindMigrationTarget(ResourceGroup group)
    {
        if (group.CloneOptions is not null || !situation.Table.HasAny(ResourceState.Departed)) return null;
        foreach (var member in group.Members)
            if (situation.Table.In(member.Index, ResourceState.Departed).Overlaps(situation.Members)
                && Copy.FindMigrationTargets(situation, member) is { IsEmpty: false } target)
                return target.Lowest;
        return null;
    }

    /// <summary>
    /// Returns the node on which the group's first member runs, or else where it was last placed. Returns null if it
    /// was never placed, or if its primaries now run only on other nodes.
    /// </summary>
    private NodeId? FindCurrentOrLastNode(ResourceGroup group)
    {
        var running = situation.Table.RunningOn(group.Members[0].Index) & situation.Members;
        if (!running.IsEmpty) return running.Lowest;
        // A follower's scores are added to its primary's, so a hint for its last node must not point away from the
        // primary (scenarios a-stopped-follower-does-not-move-a-primary-that-returns and
        // stopped-followers-do-not-move-their-storage).
        var primaryNodes = NodeSet.Empty;
        foreach (var primary in model.PrimariesByGroup[group.Index]) primaryNodes |= situation.HomesOf(primary);
        primaryNodes &= situation.Members;
        if (situation.LastTargets[group.Index] is not { } lastTarget) return null;
        var isAwayFromPrimaries = !primaryNodes.IsEmpty && !primaryNodes.Contains(lastTarget);
        return isAwayFromPrimaries ? null : lastTarget;
    }
}
