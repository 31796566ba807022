using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Applies colocations to the scores of a resource that is being placed, in two directions. A dependent is pulled
/// towards, or pushed away from, the nodes of a primary that is already placed. Before a primary is placed, the scores
/// of its dependents are merged into its own, recursively and scaled by each colocation's score, so that it prefers
/// nodes where they can run.
/// </summary>
/// <remarks>
/// For example, if a web server is colocated with a database, the server is the dependent and the database is the
/// primary. The database is placed first, and avoids the nodes on which the server cannot run. The server then follows.
/// <list type="bullet">
/// <item>A <c>scores</c> array has one score for each node, by node index. A node with a negative score is unusable.
/// </item>
/// <item>An instance's <c>Target</c> is the node on which it has been placed. A primary's nodes are its hosts.</item>
/// <item>A colocation is mandatory if its score is plus or minus infinity, and optional otherwise. Its role is
/// <c>Role.Unknown</c> if it names no role.</item>
/// <item>A bundle is a set of replicas. Each has a container, and a connection resource through which a member reaches
/// that container.</item>
/// <item>A quirk is a way in which Pacemaker plans differently. All quirks are off in an Ocf cluster.</item>
/// </list>
/// </remarks>
internal sealed class ColocationScores(ClusterState state)
{
    /// <summary>
    /// The finite score with which a replica's connection prefers the member that hosts its container.
    /// </summary>
    private const int ConnectionAffinity = 10_000;

    /// <summary>The longest chain of colocations whose scores are merged.</summary>
    private const int MaxMergeDepth = 200;

    /// <summary>Pacemaker's name for the node attribute that holds the node's name.</summary>
    private const string NodeNameAttribute = "#uname";

    /// <summary>
    /// Returns all colocations in which a primitive is the dependent. The first member of a group represents the whole
    /// group.
    /// </summary>
    public static IEnumerable<Colocation> GetPrimaryColocations(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        if (instance is { Parent: null, PrimaryColocations: [] }) return [];
        var colocations = instance.PrimaryColocations.AsEnumerable();
        var inner = instance;
        for (var outer = instance.Parent; outer is not null; outer = outer.Parent)
        {
            // A clone is the last enclosing resource that counts. If a bundle encloses that clone, the bundle's
            // colocations place the containers, and the clone's instances merely follow their containers.
            if (outer.CloneSettings is not null)
            {
                colocations = colocations.Concat(Enumerable.Reverse(outer.PrimaryColocations));
                break;
            }

            // The colocations of a group or bundle apply only to its first child.
            if ((outer.Kind is ResourceKind.Group or ResourceKind.Bundle) && outer.Children[0] != inner) break;
            colocations = colocations.Concat(Enumerable.Reverse(outer.PrimaryColocations));
            inner = outer;
        }

        // Sort by the primary: highest priority first, then bundles, clones, groups and primitives, then by id. The
        // sort is stable, so the two reversals decide among colocations with the same primary: those of a group or
        // clone come first, in their order, and then the primitive's own, in reverse.
        return colocations.Reverse().OrderByDescending(colocation => colocation.Primary.Priority)
            .ThenByDescending(colocation => colocation.Primary.Kind)
            .ThenBy(colocation => colocation.Primary.Id, StringComparer.Ordinal);
    }

    /// <summary>
    /// Returns the colocations in which a primitive is the primary. The last member of a group represents the group.
    /// </summary>
    private IEnumerable<Colocation> GetDependentColocations(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        var colocations = instance.DependentColocations.AsEnumerable();
        var outermost = instance;
        if (instance.Parent is { Kind: ResourceKind.Group } group && group.Children[^1] == instance)
        {
            colocations = colocations.Concat(group.DependentColocations);
            outermost = group;
        }

        if (outermost.Parent is { CloneSettings: not null } clone)
            colocations = colocations.Concat(
                clone.DependentColocations.Where(colocation => AppliesToInstances(colocation, clone)));
        // Sort as GetPrimaryColocations does, but by the dependent.
        return colocations.Reverse().OrderByDescending(colocation => colocation.Dependent.Priority)
            .ThenByDescending(colocation => colocation.Dependent.Kind)
            .ThenBy(colocation => colocation.Dependent.Id, StringComparer.Ordinal);
    }

    /// <summary>Whether a colocation with a whole clone also influences the placement of each instance.</summary>
    private bool AppliesToInstances(Colocation colocation, Instance clone)
    {
        // In Pacemaker, each instance makes way for the resources that avoid the clone.
        if (state.HasQuirk(Quirk.InstancesYieldToRivals) && colocation.Score < 0) return true;

        // A clone with an instance for every node has no nodes to choose from. A colocation with the promoted role
        // affects which instance is promoted, and not where the instances run.
        return !clone.HasInstancePerNode && colocation.PrimaryRole != Role.Promoted;
    }

    /// <summary>
    /// Adjusts the dependent's scores to prefer or avoid the nodes on which the primary has been placed.
    /// </summary>
    /// <param name="isDroppable">
    /// Whether an optional colocation is dropped if it would leave no node. This is true when choosing a node, so that
    /// an optional colocation never keeps a resource from running. It is false when computing a promotion score, so
    /// such a colocation may keep an instance from being promoted.
    /// </param>
    public void ApplyToDependent(Colocation colocation, int[] scores, bool isDroppable = true)
    {
        Invariant.That(scores.Length == state.Nodes.Count);
        // If the primary is still being placed, the colocations form a cycle. Ignore this one, which closes the cycle.
        if (colocation.Primary.Phase == PlacingPhase.Placing) return;
        // An optional positive colocation has no effect on a clone that has an instance for every node.
        var isOptionalAttraction = colocation.Score is > 0 and < Score.Infinity;
        if (isOptionalAttraction && colocation.Dependent.HasInstancePerNode
            && colocation.DependentRole != Role.Promoted) return;
        // Pacemaker applies an optional colocation with a clone once for each instance, even for a stopped one.
        if (state.HasQuirk(Quirk.EachInstanceCounts) && isDroppable && Math.Abs(colocation.Score) < Score.Infinity
            && colocation is { Primary.CloneSettings: not null, PrimaryRole: Role.Unknown })
        {
            foreach (var each in colocation.Primary.PlacingOrder.Select(GetFirstMember))
                if (each.Target is not null || colocation.Score > 0)
                    ApplyToDependent(colocation, each.Target, scores, isDroppable);
            return;
        }

        var hosts = GetPrimaryHosts(colocation).Select(host => GetEffectiveHost(colocation.Dependent, host)).ToList();
        // Any member can hold the connection to a bundle's replica, so the colocation of that connection with its
        // container becomes a mere preference, unless the container is on a remote node. Without its container the
        // connection cannot start anyway.
        var isReplicaConnection = colocation.Dependent is { RemoteNode: not null, Parent.Definition.IsImplied: true };
        if (isReplicaConnection && colocation.Primary.Target is not { IsRemote: true })
        {
            colocation = colocation with { Score = ConnectionAffinity };
            isDroppable = false;
        }
        // An optional colocation that cannot be dropped has no effect while its primary runs nowhere.
        if (hosts.Count == 0 && !isDroppable && colocation.Score < Score.Infinity) return;
        if (hosts.Count == 0 && colocation.Score > 0)
        {
            ApplyWithoutHost(colocation, scores, isDroppable);
        }
        else if (colocation.Score >= Score.Infinity)
        {
            BanNodesAwayFromHosts(colocation, hosts, scores);
            if (isDroppable && FollowsRoleOfClone(colocation)) PreferBestInstance(colocation.Primary, scores);
        }
        else
        {
            // Several hosts with the same value of the attribute count once.
            foreach (var host in hosts.DistinctBy(each => each.Attributes[colocation.Attribute]))
                ApplyToDependent(colocation, host, scores, isDroppable);
        }
    }

    /// <summary>
    /// Applies a positive colocation whose primary runs nowhere, so that every node loses the colocation's score. That
    /// is undone if the colocation is optional and droppable, and has removed the last usable node.
    /// </summary>
    private void ApplyWithoutHost(Colocation colocation, int[] scores, bool isDroppable)
    {
        var before = (int[])scores.Clone();
        foreach (var node in state.Nodes)
            scores[node.Index] = Score.Add(scores[node.Index], -colocation.Score);
        if (isDroppable && colocation.Score < Score.Infinity && !HasUsableNode(scores) && HasUsableNode(before))
            before.CopyTo(scores, 0);
    }

    /// <summary>Applies a mandatory positive colocation, which bans every node that matches no host.</summary>
    private void BanNodesAwayFromHosts(Colocation colocation, List<Node> hosts, int[] scores)
    {
        // With a clone, Pacemaker ignores the colocation's attribute and demands the same node.
        var isWithCloneInstance = colocation is { Primary.CloneSettings: not null, PrimaryRole: not Role.Promoted };
        var ignoresAttribute = state.HasQuirk(Quirk.CloneIgnoresAttribute) && isWithCloneInstance;
        var attribute = ignoresAttribute ? NodeNameAttribute : colocation.Attribute;
        foreach (var node in state.Nodes)
            if (!hosts.Exists(host => HaveSameAttribute(host, node, attribute)))
                scores[node.Index] = Score.MinusInfinity;
    }

    /// <summary>Whether the colocation is with a clone's promoted role or, in Pacemaker, its unpromoted one.</summary>
    private bool FollowsRoleOfClone(Colocation colocation)
    {
        if (colocation.Primary.CloneSettings is null) return false;
        return colocation.PrimaryRole == Role.Promoted
            || (colocation.PrimaryRole == Role.Unpromoted && state.HasQuirk(Quirk.RoleColocationsPlace));
    }

    /// <summary>
    /// Adds each instance's own score to its node, so that the dependent prefers the best of several promoted
    /// instances.
    /// </summary>
    private static void PreferBestInstance(Instance clone, int[] scores)
    {
        Invariant.That(clone.CloneSettings is not null);
        foreach (var instance in clone.Children.Select(GetFirstMember))
            if (instance.Target is { Index: var node } && instance.Scores[node] > 0)
                scores[node] = Score.Add(scores[node], instance.Scores[node]);
    }

    /// <summary>
    /// Adds the colocation's score to the nodes that share the host's value of the colocation's attribute. If the host
    /// is null, subtracts the score from all nodes.
    /// </summary>
    private void ApplyToDependent(Colocation colocation, Node? host, int[] scores, bool isDroppable)
    {
        Invariant.That(colocation.Score < Score.Infinity);
        var before = (int[])scores.Clone();
        foreach (var node in state.Nodes)
            if (host is null || HaveSameAttribute(host, node, colocation.Attribute))
                scores[node.Index] = Score.Add(scores[node.Index], host is null ? -colocation.Score : colocation.Score);
        if (isDroppable && colocation.Score > Score.MinusInfinity && ShouldDropPreference(before, scores))
            before.CopyTo(scores, 0);
    }

    /// <summary>
    /// Whether a preference is dropped because it would remove the last possible node. Pacemaker drops every preference
    /// that leaves no node.
    /// </summary>
    private bool ShouldDropPreference(int[] before, int[] after) =>
        !HasUsableNode(after) && (state.HasQuirk(Quirk.HopelessWishesDropped) || HasUsableNode(before));

    /// <summary>
    /// Merges the scores of the resource's dependents into its own, so that they influence its placement.
    /// </summary>
    public void MergeDependentScores(Instance instance)
    {
        if (instance is { Parent: null, DependentColocations: [] }) return;
        var dependents = instance.IsPrimitive ? GetDependentColocations(instance) : instance.DependentColocations;
        foreach (var colocation in dependents)
            // A clone does not make way for the resources that avoid it, so only positive colocations count for it.
            if (HasInfluence(colocation, instance) && (instance.CloneSettings is null || colocation.Score > 0))
                MergeDependent(colocation, instance.Scores, sign: 1, depth: 0, reasonRecipient: instance);
    }

    /// <summary>
    /// Returns a copy of the clone's scores, merged with the scores of the dependents of its promoted role. Unlike in
    /// Pacemaker, a dependent that can run beside any instance does not count, so it never causes a demotion
    /// (scenario <c>a-held-follower-does-not-move-its-primary</c>).
    /// </summary>
    public int[] GetPromotionScores(Instance clone)
    {
        var scores = (int[])clone.Scores.Clone();
        foreach (var colocation in clone.DependentColocations)
            if (colocation is { Influences: true, Score: > 0, PrimaryRole: Role.Promoted })
                MergeDependent(colocation, scores, sign: 1, depth: 0);
        return scores;
    }

    /// <summary>
    /// Whether the dependent's scores affect where the primary is placed. In Pacemaker they always do while the primary
    /// is stopped, even with <c>influence=false</c>.
    /// </summary>
    private bool HasInfluence(Colocation colocation, Instance primary) => colocation.Influences
        || (state.HasQuirk(Quirk.StoppedIsInfluenced) && !Array.Exists(primary.Primitives, each => each.IsActive));

    /// <summary>
    /// Returns the promotion score on the node, adjusted by the colocations of and with the promoted role.
    /// </summary>
    public int AdjustPromotionScore(Instance instance, Node node, int score)
    {
        Invariant.That(instance.IsPrimitive);
        var scores = new int[state.Nodes.Count];
        foreach (var colocation in (instance.EnclosingClone ?? instance).DependentColocations)
            if (colocation.PrimaryRole == Role.Promoted && colocation.Influences)
                MergeDependent(colocation, scores, sign: 1, depth: 0);
        // The dependents cannot push the sum below zero, so a dependent that is banned here cannot veto the promotion.
        var sum = Math.Max(0, Score.Add(score, scores[node.Index]));
        // Reuse the array for the opposite direction: the colocations in which the promoted role is the dependent.
        Array.Clear(scores);
        foreach (var colocation in (instance.EnclosingClone ?? instance).PrimaryColocations)
            if (colocation.DependentRole == Role.Promoted)
                ApplyToDependent(colocation, scores, isDroppable: false);
        return Score.Add(sum, scores[node.Index]);
    }

    /// <summary>
    /// Whether a mandatory colocation ties the promoted role to this node. That overrides the agent's score.
    /// </summary>
    public bool IsPromotionBoundTo(Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        return (instance.EnclosingClone ?? instance).PrimaryColocations.Any(
            colocation => colocation is { DependentRole: Role.Promoted, Score: >= Score.Infinity }
                && !IsIgnoredForPromotion(colocation)
                && GetHostsInRole(colocation.Primary, colocation.PrimaryRole).Contains(node));
    }

    /// <summary>
    /// Whether the colocation does not bind the promoted role. That is so in Pacemaker if the primary is a clone in a
    /// role other than promoted, and the dependent is a clone that is not interleaved.
    /// </summary>
    private bool IsIgnoredForPromotion(Colocation colocation) =>
        state.HasQuirk(Quirk.ColocationRanksPromotion)
        && colocation is
            { Primary.CloneSettings: not null, PrimaryRole: not Role.Promoted,
                Dependent.CloneSettings.IsInterleaved: false };

    /// <summary>
    /// Adds the scaled scores of the colocation's dependent to the given scores, and recursively those of its own
    /// dependents.
    /// </summary>
    /// <param name="sign">-1 after an odd number of negative colocations in the chain, otherwise 1.</param>
    /// <param name="enteredGroup">The group that the chain has last entered, whose own dependents are skipped.</param>
    /// <param name="reasonRecipient">
    /// The resource on which the reasons for negative scores are recorded, if any.
    /// </param>
    private void MergeDependent(
        Colocation colocation, int[] scores, int sign, int depth, Instance? enteredGroup = null,
        Instance? reasonRecipient = null)
    {
        Invariant.That(sign is 1 or -1);
        var dependent = GetFirstMember(colocation.Dependent);
        // IsMergingScores is set further up the recursion if the colocations form a cycle.
        if (dependent.IsMergingScores || depth > MaxMergeDepth) return;
        var merged = (int[])scores.Clone();
        foreach (var node in state.Nodes)
        {
            var scaledScore = Scale(GetDependentScore(dependent, node, colocation), sign * colocation.Score);
            merged[node.Index] = Score.Add(merged[node.Index], scaledScore);
        }

        if (ShouldDropPreference(scores, merged)) return;
        dependent.IsMergingScores = true;
        merged.CopyTo(scores, 0);
        reasonRecipient?.UpdateBanReasons(
            colocation.Score < 0 ? new(ReasonKind.LeftToRival, colocation.Id) : colocation.Reason);
        // If the dependent is a group, its first member stands for it here. The dependents of the group as a whole are
        // merged when the group is placed, and not here. So remember a group of several members, in order to skip them.
        if (dependent != colocation.Dependent && colocation.Dependent.Children.Length > 1)
            enteredGroup = colocation.Dependent;
        var isInEnteredGroup = enteredGroup is not null && dependent.Parent == enteredGroup;
        var nestedColocations = dependent.IsPrimitive && !isInEnteredGroup
            ? GetDependentColocations(dependent)
            : dependent.DependentColocations;
        foreach (var nested in nestedColocations)
            if (HasInfluence(nested, dependent))
                MergeDependent(
                    nested, scores, colocation.Score < 0 ? -sign : sign, depth + 1, enteredGroup, reasonRecipient);
        dependent.IsMergingScores = false;
    }

    /// <summary>
    /// Returns the dependent's score for the node. For a colocation by attribute, that is the best score among the
    /// nodes with the same value.
    /// </summary>
    private int GetDependentScore(Instance dependent, Node node, Colocation colocation)
    {
        if (colocation.Attribute == NodeNameAttribute) return dependent.Scores[node.Index];
        var matching =
            state.Nodes.Where(other => other.IsAvailable && HaveSameAttribute(other, node, colocation.Attribute));
        return matching.Select(other => dependent.Scores[other.Index]).DefaultIfEmpty(Score.MinusInfinity).Max();
    }

    /// <summary>
    /// Returns the node that counts as the host. A container on a remote node is reached through the member that holds
    /// that node's connection.
    /// </summary>
    private static Node GetEffectiveHost(Instance dependent, Node node)
    {
        Invariant.That(node.Connection?.Target is not { IsRemote: true });
        return dependent.RemoteNode is not null && node.Connection?.Target is { } member ? member : node;
    }

    /// <summary>Returns the first member of a group, which is placed first, or else the instance itself.</summary>
    private static Instance GetFirstMember(Instance instance) =>
        instance.Kind == ResourceKind.Group && instance.Children.Length > 0
            ? GetFirstMember(instance.Children[0])
            : instance;

    /// <summary>Weights a dependent's score by a colocation's score, as a fraction of infinity.</summary>
    public static int Scale(int dependentScore, int colocationScore)
    {
        Invariant.That(Math.Abs(dependentScore) <= Score.Infinity);
        // If the dependent avoids both the node and the primary, the product would be positive. But that must not
        // attract the primary to the node.
        if (dependentScore == 0 || (dependentScore < 0 && colocationScore < 0)) return 0;
        if (Math.Abs(colocationScore) >= Score.Infinity) return colocationScore > 0 ? dependentScore : -dependentScore;
        // Pacemaker rounds a result of zero towards the sign of the colocation, even if the dependent avoids the node.
        var scaled = (int)((long)dependentScore * colocationScore / Score.Infinity);
        return scaled != 0 ? scaled : Math.Sign(colocationScore);
    }

    private bool HasUsableNode(int[] scores) =>
        state.Nodes.Exists(node => scores[node.Index] >= 0 && node.IsAvailable);

    /// <summary>Whether two nodes have the same value of the attribute.</summary>
    public static bool HaveSameAttribute(Node host, Node node, string attribute) =>
        attribute == NodeNameAttribute ? host == node : host.Attributes[attribute] == node.Attributes[attribute];

    /// <summary>
    /// Returns the nodes that host the colocation's primary. A dependent colocated with a group needs the whole group.
    /// One that must keep away avoids every member of a group and every instance of a clone, even a blocked one.
    /// </summary>
    public IEnumerable<Node> GetPrimaryHosts(Colocation colocation) => colocation switch
    {
        { Score: >= Score.Infinity, Primary: { Kind: ResourceKind.Group, Children: [.., var last] } } =>
            GetHostsInRole(last, colocation.PrimaryRole),
        { Score: <= Score.MinusInfinity, PrimaryRole: Role.Unknown, Primary.Kind: not ResourceKind.Bundle } =>
            colocation.Primary.Primitives.Select(each => each.Target).OfType<Node>(),
        _ => GetHostsInRole(colocation.Primary, colocation.PrimaryRole),
    };

    /// <summary>Returns the nodes on which the resource has been placed in that role.</summary>
    private IEnumerable<Node> GetHostsInRole(Instance primary, Role role)
    {
        Invariant.That(role != Role.Started);
        if (primary is { Kind: ResourceKind.Bundle, Children: [var replicas, ..] })
        {
            // The bundle's first child holds the replicas, whose containers have the nodes. Its later children are the
            // clones of the resources inside the containers, and those have the roles.
            foreach (var replica in replicas.Children)
            {
                if (GetFirstMember(replica) is not { Target: { } host, IsBlocked: false }) continue;
                var hasRole = role == Role.Unknown
                    || primary.Children.Skip(1)
                        .Any(clone => WillHaveRole(clone.Children[replica.Number].Primitives[0], role));
                if (hasRole) yield return host;
            }

            yield break;
        }

        var representative = GetFirstMember(primary);
        IEnumerable<Instance> candidates = representative.CloneSettings is null
            ? [representative]
            : representative.PlacingOrder.Select(GetFirstMember);
        foreach (var instance in candidates)
            if (instance.Target is { } node && WillHaveRole(instance, role))
            {
                var isIgnored = representative.CloneSettings is not null && IsBlockedOrFrozen(instance);
                if (!isIgnored) yield return node;
            }
    }

    /// <summary>
    /// Whether a clone instance does not count as a host: it is blocked or, in Pacemaker, frozen because its ticket is
    /// lost.
    /// </summary>
    private bool IsBlockedOrFrozen(Instance instance) =>
        instance.IsBlocked || (instance.IsFrozen && state.HasQuirk(Quirk.FrozenIsNoCompany));

    private static bool WillHaveRole(Instance instance, Role role) => role switch
    {
        Role.Promoted => instance.NextRole == Role.Promoted,
        Role.Unpromoted => instance.NextRole is Role.Unpromoted,
        _ => instance.NextRole != Role.Stopped,
    };
}
