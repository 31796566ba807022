using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Spreads the instances of a clone over the nodes, and chooses which of them are promoted. It first places the clone's
/// primaries and merges the scores of its dependents. Then it keeps running instances on their nodes where possible,
/// places the others, and finally promotes by promotion score.
/// </summary>
/// <remarks>
/// Terms:
/// <list type="bullet">
/// <item>The clone's "primaries" are the resources that it follows by a colocation, not its promoted instances. Its
/// "dependents", or "followers", are the resources that follow the clone.</item>
/// <item>An instance is a single resource (a primitive) or a group of them. Its <c>Target</c> is the node that
/// placement gives it, and its phase is <c>Open</c> until its placement begins.</item>
/// <item>The instances of an anonymous clone are interchangeable, whereas those of a unique clone are not.</item>
/// <item>A bundle is a set of containers. Its instances (replicas) are generated, which <c>IsImplied</c> marks.</item>
/// <item>A quirk is a way in which Pacemaker plans differently. All quirks are off in an Ocf cluster, and on when a
/// Pacemaker configuration is planned for comparison.</item>
/// </list>
/// </remarks>
internal sealed class ClonePlacement(
    ClusterState state, Placement placement, ColocationScores colocations, Instance clone)
{
    private readonly CloneSettings _settings =
        clone.CloneSettings ?? throw new ArgumentException("not a clone", nameof(clone));

    // By node: how many instances have been placed there.
    private readonly int[] _instanceCountByNode = new int[state.Nodes.Count];

    /// <summary>
    /// By node: whether the clone as a whole has a negative score. No instance stays there, whatever its own score.
    /// </summary>
    private readonly bool[] _isBannedByNode = Array.ConvertAll(clone.Scores, score => score < 0);

    // The clone's scores that count for the promoted role; null to use its ordinary scores.
    private int[]? _promotionScores;

    // How many instances have been given a node so far.
    private int _placedCount;

    public void Place()
    {
        Invariant.That(clone.Phase == PlacingPhase.Placing);
        PlacePrimaries();
        ComputeScores();
        PlaceInstances();
        if (_settings.IsPromotable) ChoosePromotedInstances();
    }

    /// <summary>Places the resources with which the clone, or the bundle that contains it, is colocated.</summary>
    private void PlacePrimaries()
    {
        foreach (var colocation in clone.PrimaryColocations) placement.Place(colocation.Primary);
        // The first child of a bundle is the clone of its containers, which obey the bundle's mandatory colocations.
        if (clone.Parent is { } bundle && bundle.Children[0] == clone)
            foreach (var colocation in bundle.PrimaryColocations)
            {
                placement.Place(colocation.Primary);
                if (colocation.DependentRole == Role.Promoted || Math.Abs(colocation.Score) < Score.Infinity) continue;
                foreach (var child in clone.Children)
                    colocations.ApplyToDependent(colocation, child.Primitives[0].Scores);
            }
    }

    /// <summary>Adds the preferences of the dependents, and the agents' promotion scores, to the scores.</summary>
    private void ComputeScores()
    {
        var allowedNodeCount = state.Nodes.Count(node => node.IsAvailable && clone.Scores[node.Index] >= 0);
        clone.HasInstancePerNode = _settings.Max >= allowedNodeCount;

        // Save the scores for the promoted role before the dependents' preferences are merged in, so that the
        // dependents do not move that role. In Pacemaker they do.
        if (_settings.IsPromotable && !state.HasQuirk(Quirk.FollowersMovePrimary))
            _promotionScores = colocations.GetPromotionScores(clone);
        clone.UpdateBanReasons(default); // Drops the reasons recorded for nodes whose score is not negative.
        colocations.MergeDependentScores(clone);
        // In Pacemaker, a node is no longer banned if the dependents' preferences outweigh its negative score.
        if (state.HasQuirk(Quirk.FollowersLiftBan))
            foreach (var node in state.Nodes)
                _isBannedByNode[node.Index] &= clone.Scores[node.Index] < 0;
        if (_settings.IsPromotable) AddPromotionScores();
    }

    /// <summary>Gives each instance a node, or none, and moves as few running instances as possible.</summary>
    private void PlaceInstances()
    {
        var instances = clone.Children.Order(new InstancePlacementComparer(state, clone)).ToList();
        var nodeLimit = _settings.NodeMax;
        clone.PlacingOrder = instances;
        // In Pacemaker, an instance that cannot stay may take the node of a healthy one.
        var mayDisplace = state.HasQuirk(Quirk.InstancesDisplace);
        var areInterchangeable = !_settings.IsUnique && !mayDisplace;
        // Alternate between keeping the instances that can stay, and placing one that cannot.
        while (true)
        {
            KeepRunningInstances(instances, nodeLimit);
            if (mayDisplace) break;
            var hasPlaced =
                areInterchangeable ? TryPlaceCheapestToMove(instances, nodeLimit) : TryPlaceNextByNumber(instances);
            if (!hasPlaced) break;
        }

        // Place the instances that are still open.
        foreach (var instance in instances) Place(instance, nodeLimit);
        if (state.HasQuirk(Quirk.MovingGroupOverlooked)) EnforceNodeLimit(instances, nodeLimit);
        if (areInterchangeable) SwapTargetsToAvoidMoves(instances);
    }

    /// <summary>Places each unplaced instance that may stay on its current node.</summary>
    private void KeepRunningInstances(List<Instance> instances, int nodeLimit)
    {
        foreach (var instance in instances)
            if (instance.Phase == PlacingPhase.Open && FindNodeToKeep(instance, nodeLimit) is { } node)
                TryToKeep(instance, node, nodeLimit);
    }

    /// <summary>
    /// Places the one instance that is cheapest to move: an instance without a node to stay on, or else the one with
    /// the worst node. Otherwise a well-placed instance might move to a better node, and each new plan during that move
    /// could vacate a different node (scenario <c>a-clone-moves-one-instance-to-a-better-node</c>).
    /// </summary>
    /// <returns>False if no instance that could stay is left to place.</returns>
    private bool TryPlaceCheapestToMove(List<Instance> instances, int nodeLimit)
    {
        var unplaced = instances.FindAll(each => each.Phase == PlacingPhase.Open);
        if (!unplaced.Exists(each => FindUsableCurrentNode(each, nodeLimit) is not null)) return false;
        var cheapestToMove = unplaced.Find(
            each => FindUsableCurrentNode(each, nodeLimit) is null || !Placement.IsManaged(each.Primitives[0]));
        cheapestToMove ??= unplaced[^1];
        Place(cheapestToMove, nodeLimit);
        Invariant.That(cheapestToMove.Phase == PlacingPhase.Placed);
        return true;
    }

    /// <summary>
    /// Places the next unique instance that cannot stay, in the order of their numbers. Returns false if none is left.
    /// The numbers are used because an order based on what runs would change with each start
    /// (scenario <c>two-instances-that-want-one-node-come-to-rest</c>).
    /// </summary>
    private bool TryPlaceNextByNumber(List<Instance> instances)
    {
        var placedCountBefore = _placedCount;
        // Keep instances first. Each one that stays fills a node, so another may no longer have a better node to go to.
        KeepRunningInstances(instances, _settings.NodeMax);
        if (_placedCount > placedCountBefore) return true;
        // Unmanaged instances come first (false sorts before true), because they cannot move.
        var next = instances.Where(each => each.Phase == PlacingPhase.Open)
            .MinBy(each => (Placement.IsManaged(each.Primitives[0]), each.Number));
        if (next is not null) Place(next, _settings.NodeMax);
        Invariant.That(next is null or { Phase: PlacingPhase.Placed });
        return next is not null;
    }

    /// <summary>
    /// Swaps targets between anonymous instances, which are interchangeable, so that an instance stays on its node if
    /// another one was assigned to that node.
    /// </summary>
    private void SwapTargetsToAvoidMoves(List<Instance> instances)
    {
        foreach (var instance in instances.ToArray())
        {
            var active = Array.Find(instance.Primitives, each => each.IsActive);
            if (active?.RunningOn is not [var node] || instance.Primitives[0].Target == node) continue;
            var other = instances.Find(each => each.Primitives[0].Target == node && !RunsOn(each, node));
            if (other is null) continue;
            Invariant.That(other != instance);
            // Swap the list positions too, because the order of the nodes breaks ties between promotion scores.
            var instanceIndex = instances.IndexOf(instance);
            var otherIndex = instances.IndexOf(other);
            instances[instanceIndex] = other;
            instances[otherIndex] = instance;
            Invariant.That(other.Primitives.Length == instance.Primitives.Length);
            foreach (var (primitive, otherPrimitive) in instance.Primitives.Zip(other.Primitives))
            {
                var target = primitive.Target;
                var role = primitive.NextRole;
                primitive.AssignTo(otherPrimitive.Target);
                otherPrimitive.AssignTo(target);
                primitive.NextRole = otherPrimitive.NextRole;
                otherPrimitive.NextRole = role;
            }
        }
    }

    /// <summary>
    /// Removes the target of each instance that exceeds the limit of its node. Such an excess arises only when
    /// Pacemaker is imitated: it does not count a cloned group that moves, or an instance that could not stop, and so
    /// assigns one more instance to their node. Ocf does not start the extra instance. As in Pacemaker, the extra
    /// instance gets no other node, and still adds to the node's load.
    /// </summary>
    private void EnforceNodeLimit(List<Instance> instances, int nodeLimit)
    {
        Invariant.That(instances.TrueForAll(each => each.Phase == PlacingPhase.Placed));
        foreach (var node in state.Nodes)
        {
            var instancesOnNode = instances.FindAll(each => each.Primitives[0].Target == node);
            if (instancesOnNode.Count <= nodeLimit) continue;
            foreach (var extra in instancesOnNode.OrderByDescending(each => RunsOn(each, node)).Skip(nodeLimit))
            foreach (var each in extra.Primitives.Where(Placement.IsManaged))
            {
                // AssignTo(null) below releases the capacity. Add it once more first, so that the load stays the same.
                each.Target?.AdjustUsage(each.CapacityNeeds, sign: 1);
                each.AssignTo(node: null);
                each.NextRole = Role.Stopped;
            }
        }
    }

    private static bool RunsOn(Instance instance, Node node) =>
        Array.Exists(instance.Primitives, each => each.RunningOn.Contains(node));

    /// <summary>
    /// Whether this is an instance of a cloned group, which Pacemaker overlooks if it moves (see
    /// <see cref="EnforceNodeLimit"/>).
    /// </summary>
    private bool MayBeOverlooked(Instance instance) =>
        state.HasQuirk(Quirk.MovingGroupOverlooked) && !instance.IsPrimitive && !_settings.IsUnique;

    /// <summary>Returns the node on which the instance runs healthily and may stay; otherwise null.</summary>
    private Node? FindUsableCurrentNode(Instance instance, int nodeLimit)
    {
        Invariant.That(nodeLimit > 0);
        var firstPrimitive = instance.Primitives[0];
        // A bundle's replica (a generated, or implied, resource) has no node to keep unless its container runs.
        if (instance.LeadPrimitive is { Definition.IsImplied: true, IsActive: false }) return null;
        if (Array.Find(instance.Primitives, each => each.IsActive) is not { RunningOn: [var node] }) return null;
        var mayStay = !firstPrimitive.IsFailed && node.IsAvailable && _instanceCountByNode[node.Index] < nodeLimit
            && instance.LeadPrimitive.Scores[node.Index] >= 0;
        return mayStay ? node : null;
    }

    /// <summary>
    /// Returns the instance's current node if it may stay there and no other node is better; otherwise null.
    /// </summary>
    private Node? FindNodeToKeep(Instance instance, int nodeLimit)
    {
        Invariant.That(instance.Phase == PlacingPhase.Open); // Placing overwrites the scores.
        var scores = instance.Primitives[0].Scores;
        if (MayBeOverlooked(instance)) return FindUsableCurrentNode(instance, nodeLimit);
        if (FindUsableCurrentNode(instance, nodeLimit) is not { } node) return null;
        var hasBetterNode = state.Nodes.Exists(
            other =>
                other.IsAvailable && _instanceCountByNode[other.Index] < nodeLimit
                    && scores[other.Index] > scores[node.Index]);
        return hasBetterNode ? null : node;
    }

    /// <summary>
    /// Tries to place an instance on its current node. If a colocation pulls it to another node, the placement is
    /// undone, and the instance is placed after the others. Otherwise it would take the node of another instance, and
    /// both would restart.
    /// </summary>
    private void TryToKeep(Instance instance, Node node, int nodeLimit)
    {
        var firstPrimitive = instance.Primitives[0];
        var snapshot = Array.ConvertAll(instance.Primitives, each => (each, each.NextRole, (int[])each.Scores.Clone()));
        firstPrimitive.NodeToKeep = node;
        Place(instance, nodeLimit);
        if (firstPrimitive.Target is not { } other || other == node) return;
        // The instance was placed on another node, so remove it from the counts.
        Invariant.That(_instanceCountByNode[other.Index] > 0);
        _instanceCountByNode[other.Index]--;
        _placedCount--;
        // Pacemaker lets a cloned group keep a new node on which no instance runs, although it is no longer counted.
        if (MayBeOverlooked(instance) && !RunsOn(clone, other)) return;
        foreach (var (each, role, scores) in snapshot)
        {
            each.AssignTo(node: null);
            scores.CopyTo(each.Scores, 0);
            each.Phase = PlacingPhase.Open;
            each.NextRole = role;
            placement.Reservations?.Update(each);
        }

        instance.Phase = PlacingPhase.Open;
    }

    /// <summary>Bans the nodes that the instance cannot use, places it, and counts it on its node.</summary>
    private void Place(Instance instance, int nodeLimit)
    {
        if (instance.Phase != PlacingPhase.Open) return;
        // An active, unmanaged primitive cannot be moved. It pins its whole instance to that node.
        var pinnedNode =
            Array.Find(instance.Primitives, each => each.IsActive && !Placement.IsManaged(each))?.RunningOn[0];
        foreach (var node in state.Nodes)
            if (IsRuledOut(instance, node, nodeLimit, pinnedNode))
                // The connection to a bundle's container need not run on the container's node, so it is not banned.
                foreach (var each in instance.Primitives.Where(each => each.RemoteNode is null))
                {
                    each.Scores[node.Index] = Score.MinusInfinity;
                    each.RecordBanReason(node, clone.GetBanReason(node).OrHigherPrecedence(new(ReasonKind.Sibling)));
                }

        foreach (var each in instance.Primitives) placement.Reservations?.Update(each);
        placement.Place(instance);
        // In Pacemaker, an unmanaged instance beyond clone-max adds nothing to the load of its node.
        if (_placedCount >= _settings.Max && state.HasQuirk(Quirk.SurplusHasNoLoad))
            foreach (var each in instance.Primitives)
                each.AssignTo(node: null);
        // A pinned group occupies its node even if its first member gets no target.
        var occupiedNode = instance.Primitives[0].Target ?? (instance.IsPrimitive ? null : pinnedNode);
        if (occupiedNode is not { } target) return;
        _instanceCountByNode[target.Index]++;
        _placedCount++;
        Invariant.That(_placedCount <= clone.Children.Length);
    }

    /// <summary>
    /// Whether the instance cannot use the node: the node or the clone is full, the clone is banned there, the instance
    /// is pinned elsewhere, or it is a bundle's replica whose container is banned there.
    /// </summary>
    private bool IsRuledOut(Instance instance, Node node, int nodeLimit, Node? pinnedNode)
    {
        if (_instanceCountByNode[node.Index] >= nodeLimit || _placedCount >= _settings.Max
            || _isBannedByNode[node.Index])
            return true;
        if (pinnedNode is not null && node != pinnedNode) return true;
        return instance.Definition.IsImplied && instance.LeadPrimitive.Scores[node.Index] <= Score.MinusInfinity;
    }

    /// <summary>Adds the agents' promotion scores to the placement scores of the instances.</summary>
    private void AddPromotionScores()
    {
        Invariant.That(_settings.IsPromotable);
        foreach (var instance in clone.Primitives)
            foreach (var node in state.Nodes)
            {
                if (GetAgentScore(instance, node) is not { } score) continue;
                if (node.IsAvailable) instance.BestPromotionScore = Math.Max(instance.BestPromotionScore, score);
                var isGroupMember = instance.Parent != clone;
                if (state.HasQuirk(Quirk.GroupsIgnorePromotionScore) && isGroupMember) continue;
                // A negative promotion score is not added if it would keep the instance from running on the node.
                var sum = Score.Add(instance.Scores[node.Index], score);
                var wouldRuleOutNode = sum < 0 && instance.Scores[node.Index] >= 0;
                if (!wouldRuleOutNode) instance.Scores[node.Index] = sum;
            }
    }

    /// <summary>
    /// Returns the promotion score that the agent has reported on a node; null if none counts for this instance.
    /// </summary>
    /// <remarks>
    /// The instances of an anonymous clone share one score per node, so the score may belong to another instance. It is
    /// ignored for an instance that has been probed somewhere and does not run on the node, if another instance runs
    /// there or the clone was never probed there.
    /// </remarks>
    private int? GetAgentScore(Instance instance, Node node)
    {
        Invariant.That(_settings.IsPromotable);
        var isProbedAnywhere = instance.IsKnownOn.Contains(true);
        var mayBelongToPeer = !_settings.IsUnique && isProbedAnywhere && !instance.RunningOn.Contains(node);
        if (mayBelongToPeer && IsOccupiedOrUnprobed(node)) return null;
        return state.PromotionScoreOf(instance, node);
    }

    private bool IsOccupiedOrUnprobed(Node node) =>
        Array.Exists(clone.Primitives, peer => peer.RunningOn.Contains(node))
        || Array.TrueForAll(clone.Primitives, peer => !peer.IsKnownOn[node.Index]);

    /// <summary>Chooses the instances to promote, best first, within the limits per node and per clone.</summary>
    private void ChoosePromotedInstances()
    {
        Invariant.That(_settings.IsPromotable);
        foreach (var instance in clone.Children) instance.PromotionScore = ComputePromotionScore(instance);
        var promotedCount = 0;
        var promotedByNode = new int[state.Nodes.Count];
        // Ties go to the higher current role. After that, a degraded node or an unclean container comes last. In
        // Pacemaker, so does an instance that is banned from the node on which it runs.
        var candidates = clone.PlacingOrder
            .OrderByDescending(instance => instance.PromotionScore)
            .ThenByDescending(GetRetainedRole)
            .ThenBy(each =>
                each.Primitives[0].Target is { IsDegraded: true } or { IsBundleContainer: true, IsUnclean: true })
            .ThenBy(instance => state.HasQuirk(Quirk.RoleMovesWithInstance) && IsBannedFromCurrentNode(instance));
        foreach (var instance in candidates)
        {
            var firstPrimitive = instance.Primitives[0];
            if (firstPrimitive.Target is not { } node) continue;
            var hasRoom =
                promotedByNode[node.Index] < _settings.PromotedNodeMax && promotedCount < _settings.PromotedMax;
            // An unmanaged instance keeps its current role, and counts against the limits if that is promoted.
            var isPromoted = Placement.IsManaged(firstPrimitive)
                ? node.IsAvailable && instance.PromotionScore >= 0 && hasRoom && MayPromote(instance)
                : firstPrimitive.Role == Role.Promoted;
            if (!isPromoted) continue;
            promotedCount++;
            promotedByNode[node.Index]++;
            foreach (var each in instance.Primitives) each.NextRole = Role.Promoted;
        }
    }

    private static bool IsBannedFromCurrentNode(Instance instance) =>
        instance.Primitives[0] is { RunningOn: [var current] } firstPrimitive
            && firstPrimitive.Scores[current.Index] < 0;

    /// <summary>
    /// Returns the instance's current role if it stays on its node, and <c>Stopped</c> if it moves. In Pacemaker, an
    /// instance that moves keeps its role too.
    /// </summary>
    private Role GetRetainedRole(Instance instance)
    {
        if (state.HasQuirk(Quirk.RoleMovesWithInstance)) return instance.Primitives.Max(each => each.Role);
        var firstPrimitive = instance.Primitives[0];
        return firstPrimitive.Target is { } node && firstPrimitive.RunningOn.Contains(node)
            ? firstPrimitive.Role
            : Role.Stopped;
    }

    private static bool MayPromote(Instance instance) =>
        instance.Settings.TargetRole is not (Role.Unpromoted or Role.Stopped)
        && !Array.Exists(instance.Primitives, each => each.HasFailedToPromote);

    /// <summary>
    /// Computes the score for promoting the instance on its target, from the agent's score, location preferences and
    /// colocations. A negative result forbids the promotion.
    /// </summary>
    private int ComputePromotionScore(Instance instance)
    {
        Invariant.That(_settings.IsPromotable);
        var firstPrimitive = instance.Primitives[0];
        if (firstPrimitive.Target is not { } node) return Score.MinusInfinity;
        if (!Placement.IsManaged(firstPrimitive) && firstPrimitive.Role == Role.Promoted) return Score.Infinity;
        var agentScores = instance.Primitives.Select(each => GetAgentScore(each, node)).OfType<int>().ToList();
        // Without any reported score, the score is negative, so the instance is normally not promoted.
        var score = agentScores.Count == 0 ? -1 : agentScores.Aggregate(0, Score.Add);
        foreach (var (preferred, value, _) in firstPrimitive.PromotionPreferences)
            if (preferred == node)
                score = Score.Add(score, value);
        // A mandatory colocation of the promoted role with this node overrides a negative score, but not a ban.
        if (score is < 0 and > Score.MinusInfinity && colocations.IsPromotionBoundTo(firstPrimitive, node))
            return Score.Infinity;
        if (score < 0) return score;
        // In Pacemaker, a colocation of the promoted role also outweighs the clone's own preference for a node.
        if (state.HasQuirk(Quirk.ColocationRanksPromotion))
        {
            if (colocations.IsPromotionBoundTo(firstPrimitive, node)) score = Score.Infinity;

            // If a colocation wants the promotion elsewhere, return before the clone's preference is added.
            var withoutPreference = colocations.AdjustPromotionScore(firstPrimitive, node, score);
            if (withoutPreference < 0) return withoutPreference;
        }

        var clonePreference = (_promotionScores ?? clone.Scores)[node.Index];
        return colocations.AdjustPromotionScore(firstPrimitive, node, Score.Add(score, clonePreference));
    }
}
