using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Applies colocations to the scores of a resource that is being placed, in two directions. A dependent is pulled
/// towards, or pushed away from, the nodes of a primary that is already placed. Before a primary is placed, the scores
/// of its dependents are merged into its own, recursively and scaled by each colocation's score, so that it prefers
/// nodes where they can run.
/// </summary>
internal sealed class ColocationScores(ClusterState state)
{
    /// <summary>
    /// The finite score with which a replica's connection prefers the member that hosts its container.
    /// </summary>
    private const int ConnectionAffinity = 10_000;

    /// <summary>The longest chain of colocations whose scores are merged.</summary>
    private const int MaxMergeDepth = 200;

    /// <summary>
    /// Returns all colocations in which a primitive is the dependent. The first member of a group represents the whole
    /// group.
    /// </summary>
    public static IEnumerable<Colocation> PrimariesOf(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        if (instance is { Parent: null, Primaries: [] }) return [];
        var all = instance.Primaries.AsEnumerable();
        var inner = instance;
        for (var outer = instance.Parent; outer is not null; outer = outer.Parent)
        {
            // Stop at a clone: what is inside a bundle goes where its container goes.
            if (outer.Clone is not null)
            {
                all = all.Concat(Enumerable.Reverse(outer.Primaries));
                break;
            }

            if (outer.Kind is ResourceKind.Group or ResourceKind.Bundle && outer.Children[0] != inner) break;
            all = all.Concat(Enumerable.Reverse(outer.Primaries));
            inner = outer;
        }

        // Among colocations with the same primary, those of a group or clone come first, in order, and then the
        // primitive's own, in reverse.
        return all.Reverse().OrderByDescending(colocation => colocation.Primary.Priority)
            .ThenByDescending(colocation => colocation.Primary.Kind)
            .ThenBy(colocation => colocation.Primary.Id, StringComparer.Ordinal);
    }

    /// <summary>
    /// Returns the colocations in which a primitive is the primary. The last member of a group represents the group.
    /// </summary>
    private IEnumerable<Colocation> DependentsOf(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        var all = instance.Dependents.AsEnumerable();
        var whole = instance;
        if (instance.Parent is { Kind: ResourceKind.Group } group && group.Children[^1] == instance)
        {
            all = all.Concat(group.Dependents);
            whole = group;
        }

        if (whole.Parent is { Clone: not null } clone)
            all = all.Concat(clone.Dependents.Where(colocation => AppliesToInstances(colocation, clone)));
        return all.Reverse().OrderByDescending(colocation => colocation.Dependent.Priority)
            .ThenByDescending(colocation => colocation.Dependent.Kind)
            .ThenBy(colocation => colocation.Dependent.Id, StringComparer.Ordinal);
    }

    /// <summary>Whether a colocation with a whole clone also influences the placement of each instance.</summary>
    private bool AppliesToInstances(Colocation colocation, Instance clone) =>
        (state.Has(Quirk.InstancesYieldToRivals) && colocation.Score < 0)
        || (!clone.IsEverywhere && colocation.PrimaryRole != Role.Promoted);

    /// <summary>
    /// Adjusts the dependent's scores to prefer or avoid the nodes on which the primary has been placed.
    /// </summary>
    /// <param name="isIntent">
    /// Whether an optional colocation is dropped if it would leave no node. Such a colocation never keeps a resource
    /// from running, but it may keep an instance from being promoted.
    /// </param>
    public void Follow(Colocation colocation, int[] scores, bool isIntent = true)
    {
        Invariant.That(scores.Length == state.Nodes.Count);
        // In a cycle of colocations the first one decides.
        if (colocation.Primary.Phase == PlacingPhase.Placing) return;
        // An optional positive colocation has no effect on a clone that has an instance for every node.
        if (colocation.Dependent.IsEverywhere && colocation.DependentRole != Role.Promoted
            && colocation.Score is > 0 and < Score.Infinity) return;
        if (state.Has(Quirk.EachInstanceCounts) && isIntent && Math.Abs(colocation.Score) < Score.Infinity
            && colocation is { Primary.Clone: not null, PrimaryRole: Role.Unknown })
        {
            foreach (var each in colocation.Primary.PlacingOrder.Select(First))
                if (each.Target is not null || colocation.Score > 0)
                    Follow(colocation, each.Target, scores, isIntent);
            return;
        }

        var hosts = HostsFor(colocation).Select(host => NodeFor(colocation.Dependent, host)).ToList();
        // Any member can hold the connection to a bundle's replica, so the colocation becomes a mere preference.
        // Without its container the connection cannot start anyway.
        if (colocation is { Dependent: { RemoteNode: not null, Parent.Definition.IsImplied: true } }
            and { Primary.Target: not { IsRemote: true } })
        {
            colocation = colocation with { Score = ConnectionAffinity };
            isIntent = false;
        }
        if (hosts.Count == 0 && !isIntent && colocation.Score < Score.Infinity) return;
        if (hosts.Count == 0 && colocation.Score > 0)
        {
            // The primary runs nowhere, so every node loses the score.
            var before = (int[])scores.Clone();
            foreach (var node in state.Nodes)
                scores[node.Index] = Score.Add(scores[node.Index], -colocation.Score);
            if (isIntent && colocation.Score < Score.Infinity && !IsPossible(scores) && IsPossible(before))
                before.CopyTo(scores, 0);
        }
        else if (colocation.Score >= Score.Infinity)
        {
            // A mandatory colocation bans every node that does not match a host.
            var isOfClone = colocation is { Primary.Clone: not null, PrimaryRole: not Role.Promoted };
            var attribute = state.Has(Quirk.CloneIgnoresAttribute) && isOfClone ? "#uname" : colocation.Attribute;
            foreach (var node in state.Nodes)
                if (!hosts.Exists(host => AreAlike(host, node, attribute)))
                    scores[node.Index] = Score.MinusInfinity;
            if (isIntent && FollowsRoleOfClone(colocation)) PreferBestInstance(colocation.Primary, scores);
        }
        else
        {
            // Several hosts with the same value of the attribute count once.
            foreach (var host in hosts.DistinctBy(each => each.Attributes[colocation.Attribute]))
                Follow(colocation, host, scores, isIntent);
        }
    }

    private bool FollowsRoleOfClone(Colocation colocation)
    {
        if (colocation.Primary.Clone is null) return false;
        return colocation.PrimaryRole == Role.Promoted
            || (colocation.PrimaryRole == Role.Unpromoted && state.Has(Quirk.RoleColocationsPlace));
    }

    /// <summary>
    /// Adds each instance's own score to its node, so that the dependent prefers the best of several promoted
    /// instances.
    /// </summary>
    private static void PreferBestInstance(Instance clone, int[] scores)
    {
        Invariant.That(clone.Clone is not null);
        foreach (var instance in clone.Children.Select(First))
            if (instance.Target is { Index: var node } && instance.Scores[node] > 0)
                scores[node] = Score.Add(scores[node], instance.Scores[node]);
    }

    /// <summary>
    /// Adds the colocation's score to the nodes that are like the host. Without a host, subtracts it from all nodes.
    /// </summary>
    private void Follow(Colocation colocation, Node? host, int[] scores, bool isIntent)
    {
        Invariant.That(colocation.Score < Score.Infinity);
        var before = (int[])scores.Clone();
        foreach (var node in state.Nodes)
            if (host is null || AreAlike(host, node, colocation.Attribute))
                scores[node.Index] = Score.Add(scores[node.Index], host is null ? -colocation.Score : colocation.Score);
        if (isIntent && colocation.Score > Score.MinusInfinity && IsVoid(before, scores)) before.CopyTo(scores, 0);
    }

    /// <summary>
    /// Whether a preference is dropped because it would remove the last possible node. Pacemaker drops every preference
    /// that leaves no node.
    /// </summary>
    private bool IsVoid(int[] before, int[] after) =>
        !IsPossible(after) && (state.Has(Quirk.HopelessWishesDropped) || IsPossible(before));

    /// <summary>
    /// Merges the scores of the resource's dependents into its own, so that they influence its placement.
    /// </summary>
    public void MergeDependentScores(Instance instance)
    {
        if (instance is { Parent: null, Dependents: [] }) return;
        var dependents = instance.IsPrimitive ? DependentsOf(instance) : instance.Dependents;
        foreach (var colocation in dependents)
            if (Influences(colocation, instance) && (instance.Clone is null || colocation.Score > 0))
                Add(colocation, instance.Scores, sign: 1, depth: 0, owner: instance);
    }

    /// <summary>
    /// Returns the clone's scores that count for its promoted role. A dependent that can run beside any instance is no
    /// reason to demote a primary, although it is in Pacemaker (scenario a-held-follower-does-not-move-its-primary).
    /// </summary>
    public int[] ForPromotion(Instance clone)
    {
        var scores = (int[])clone.Scores.Clone();
        foreach (var colocation in clone.Dependents)
            if (colocation is { Influences: true, Score: > 0, PrimaryRole: Role.Promoted })
                Add(colocation, scores, sign: 1, depth: 0);
        return scores;
    }

    private bool Influences(Colocation colocation, Instance primary) => colocation.Influences
        || (state.Has(Quirk.StoppedIsInfluenced) && !Array.Exists(primary.Primitives, each => each.IsActive));

    /// <summary>
    /// Returns the promotion score on the node, adjusted by the colocations of and with the promoted role.
    /// </summary>
    public int PromotionScore(Instance instance, Node node, int score)
    {
        Invariant.That(instance.IsPrimitive);
        var scores = new int[state.Nodes.Count];
        foreach (var colocation in (instance.EnclosingClone ?? instance).Dependents)
            if (colocation.PrimaryRole == Role.Promoted && colocation.Influences)
                Add(colocation, scores, sign: 1, depth: 0);
        // A dependent that may not run there is no reason against the promotion.
        var sum = Math.Max(0, Score.Add(score, scores[node.Index]));
        Array.Clear(scores);
        foreach (var colocation in (instance.EnclosingClone ?? instance).Primaries)
            if (colocation.DependentRole == Role.Promoted)
                Follow(colocation, scores, isIntent: false);
        return Score.Add(sum, scores[node.Index]);
    }

    /// <summary>
    /// Whether a mandatory colocation ties the promoted role to this node. That overrides the agent's score.
    /// </summary>
    public bool BindsPromotion(Instance instance, Node node)
    {
        Invariant.That(instance.IsPrimitive);
        return (instance.EnclosingClone ?? instance).Primaries.Any(
            colocation => colocation is { DependentRole: Role.Promoted, Score: >= Score.Infinity }
                && !IsIgnoredForPromotion(colocation)
                && HostsOf(colocation.Primary, colocation.PrimaryRole).Contains(node));
    }

    /// <summary>In Pacemaker, a colocation with any instance of a clone binds only an interleaved dependent.</summary>
    private bool IsIgnoredForPromotion(Colocation colocation) =>
        state.Has(Quirk.ColocationRanksPromotion)
        && colocation is
            { Primary.Clone: not null, PrimaryRole: not Role.Promoted, Dependent.Clone.IsInterleaved: false };
    /// <summary>
    /// Adds the scaled scores of the colocation's dependent to the given scores, and recursively those of its own
    /// dependents.
    /// </summary>
    /// <param name="sign">-1 after an odd number of negative colocations in the chain, otherwise 1.</param>
    /// <param name="group">The group that the chain has last entered, whose own dependents are skipped.</param>
    /// <param name="owner">The resource on which the reasons for negative scores are recorded, if any.</param>
    private void Add(
        Colocation colocation, int[] scores, int sign, int depth, Instance? group = null, Instance? owner = null)
    {
        Invariant.That(sign is 1 or -1);
        var dependent = First(colocation.Dependent);
        if (dependent.IsMergingScores || depth > MaxMergeDepth) return;
        var next = (int[])scores.Clone();
        foreach (var node in state.Nodes)
            next[node.Index] = Score.Add(
                next[node.Index], Scale(DependentScoreOn(dependent, node, colocation), sign * colocation.Score));
        if (IsVoid(scores, next)) return;
        dependent.IsMergingScores = true;
        next.CopyTo(scores, 0);
        owner?.Blame(colocation.Score < 0 ? new(ReasonKind.LeftToRival, colocation.Id) : colocation.Reason);
        // Dependents of a group as a whole are merged when the group is placed, unless it has one member.
        if (dependent != colocation.Dependent && colocation.Dependent.Children.Length > 1) group = colocation.Dependent;
        var isInEnteredGroup = group is not null && dependent.Parent == group;
        var more = dependent.IsPrimitive && !isInEnteredGroup ? DependentsOf(dependent) : dependent.Dependents;
        foreach (var further in more)
            if (Influences(further, dependent))
                Add(further, scores, colocation.Score < 0 ? -sign : sign, depth + 1, group, owner);
        dependent.IsMergingScores = false;
    }

    /// <summary>
    /// Returns the dependent's score for the node. For a colocation by attribute, that is the best score among the
    /// nodes with the same value.
    /// </summary>
    private int DependentScoreOn(Instance dependent, Node node, Colocation colocation)
    {
        if (colocation.Attribute == "#uname") return dependent.Scores[node.Index];
        var matching = state.Nodes.Where(other => other.IsAvailable && AreAlike(other, node, colocation.Attribute));
        return matching.Select(other => dependent.Scores[other.Index]).DefaultIfEmpty(Score.MinusInfinity).Max();
    }

    /// <summary>
    /// Returns the node that counts as the host. A container on a remote node is reached through the member that holds
    /// that node's connection.
    /// </summary>
    private static Node NodeFor(Instance dependent, Node node)
    {
        Invariant.That(node.Connection?.Target is not { IsRemote: true });
        return dependent.RemoteNode is not null && node.Connection?.Target is { } member ? member : node;
    }

    /// <summary>Returns the first member of a group, which is placed first; any other resource is its own.</summary>
    private static Instance First(Instance instance) =>
        instance.Kind == ResourceKind.Group && instance.Children.Length > 0 ? First(instance.Children[0]) : instance;

    /// <summary>Weights a dependent's score by a colocation's score, as a fraction of infinity.</summary>
    public static int Scale(int intent, int score)
    {
        Invariant.That(Math.Abs(intent) <= Score.Infinity);
        if (intent == 0 || (intent < 0 && score < 0)) return 0;
        if (Math.Abs(score) >= Score.Infinity) return score > 0 ? intent : -intent;
        // Pacemaker rounds a result of zero towards the sign of the colocation, even if the dependent avoids the node.
        var scaled = (int)((long)intent * score / Score.Infinity);
        return scaled != 0 ? scaled : Math.Sign(score);
    }

    private bool IsPossible(int[] scores) =>
        state.Nodes.Exists(node => scores[node.Index] >= 0 && node.IsAvailable);

    /// <summary>Whether two nodes have the same value of the attribute. <c>#uname</c> is the node's name.</summary>
    public static bool AreAlike(Node host, Node node, string attribute) =>
        attribute == "#uname" ? host == node
            : host.Attributes[attribute] == node.Attributes[attribute];

    /// <summary>
    /// Returns the nodes that host the colocation's primary. A dependent colocated with a group needs the whole group.
    /// One that must keep away avoids every member of a group and every instance of a clone, even a blocked one.
    /// </summary>
    public IEnumerable<Node> HostsFor(Colocation colocation) => colocation switch
    {
        { Score: >= Score.Infinity, Primary: { Kind: ResourceKind.Group, Children: [.., var last] } } =>
            HostsOf(last, colocation.PrimaryRole),
        { Score: <= Score.MinusInfinity, PrimaryRole: Role.Unknown, Primary.Kind: not ResourceKind.Bundle } =>
            colocation.Primary.Primitives.Select(each => each.Target).OfType<Node>(),
        _ => HostsOf(colocation.Primary, colocation.PrimaryRole),
    };

    /// <summary>Returns the nodes on which the resource has been placed in that role.</summary>
    private IEnumerable<Node> HostsOf(Instance primary, Role role)
    {
        Invariant.That(role != Role.Started);
        if (primary is { Kind: ResourceKind.Bundle, Children: [var replicas, ..] })
        {
            // The resource inside the bundle has the role, and its container has the node.
            foreach (var replica in replicas.Children)
            {
                if (First(replica) is not { Target: { } host, IsBlocked: false }) continue;
                var hasRole = role == Role.Unknown
                    || primary.Children.Skip(1).Any(clone => Fits(clone.Children[replica.Number].Primitives[0], role));
                if (hasRole) yield return host;
            }

            yield break;
        }

        var speaker = First(primary);
        IEnumerable<Instance> candidates = speaker.Clone is null
            ? [speaker]
            : speaker.PlacingOrder.Select(First);
        foreach (var instance in candidates)
            if (instance.Target is { } node && Fits(instance, role))
            {
                var isIgnored = speaker.Clone is not null && IsBlockedOrFrozen(instance);
                if (!isIgnored) yield return node;
            }
    }

    private bool IsBlockedOrFrozen(Instance instance) =>
        instance.IsBlocked || (instance.IsFrozen && state.Has(Quirk.FrozenIsNoCompany));

    private static bool Fits(Instance instance, Role role) => role switch
    {
        Role.Promoted => instance.NextRole == Role.Promoted,
        Role.Unpromoted => instance.NextRole is Role.Unpromoted,
        _ => instance.NextRole != Role.Stopped,
    };
}
