using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Computes the initial score of every resource on every node from location constraints, stickiness and node health.
/// The scheduler applies these scores before placement begins.
/// </summary>
/// <remarks>
/// The terms are Pacemaker's:
/// <list type="bullet">
/// <item>In an opt-in cluster (not symmetric), a resource runs only where a location constraint admits it.</item>
/// <item>Discovery is a constraint's setting for probes. With exclusive discovery, the resource is probed and may run
/// only on the nodes of such constraints.</item>
/// <item>A guest is a remote node inside a resource (its container), such as a virtual machine. A bundle is a resource
/// that consists of containers and what runs in them.</item>
/// <item>A connection is the resource through which a member reaches a remote node. Its <c>RemoteNode</c> is
/// set.</item>
/// <item>An implied resource is generated rather than configured, as the parts of a bundle are.</item>
/// </list>
/// </remarks>
internal sealed class Preferences(ClusterState state)
{
    private readonly bool _hasRemoteNodes = state.Nodes.Exists(node => node.IsRemote);

    public void Apply()
    {
        Invariant.That(state.Resources.TrueForAll(resource => resource.Phase == PlacingPhase.Open));
        foreach (var resource in state.Resources) AddBaseScores(resource);
        foreach (var constraint in state.Input.Locations) Apply(constraint);
        foreach (var resource in state.Resources) AddBansAndHealthScores(resource);
        foreach (var instance in state.Primitives)
        {
            if (_hasRemoteNodes) BanFromUnsuitableNodes(instance);
            AddStickiness(instance);
        }
    }

    /// <summary>Adds each node's base score to the resource and its children.</summary>
    private void AddBaseScores(Instance instance)
    {
        Invariant.That(instance.Scores.Length == state.Nodes.Count);
        foreach (var node in state.Nodes)
            instance.Scores[node.Index] = Score.Add(instance.Scores[node.Index], node.Definition.Score);
        foreach (var child in instance.Children) AddBaseScores(child);
    }

    /// <summary>
    /// Bans the resource from the nodes that no constraint admits it to, in an opt-in cluster or with exclusive
    /// discovery, and adds the nodes' health scores.
    /// </summary>
    private void AddBansAndHealthScores(Instance instance)
    {
        Invariant.That(instance.DiscoveryModes.Length == state.Nodes.Count);
        var appliesHealthScore = (instance.IsPrimitive || instance.CloneSettings is not null)
            && !instance.Meta.GetBoolean("allow-unhealthy-nodes");
        // A clone with named instances only wraps them. Its instances are admitted one by one.
        var isOptIn = !state.Options.Symmetric
            && instance.CloneSettings is not { HasNamedInstances: true };
        foreach (var node in state.Nodes)
        {
            // The discovery mode is None if no constraint has admitted the resource to the node. A guest's implied
            // connection follows its container, so no constraint has to admit it.
            var isAdmitted = instance.DiscoveryModes[node.Index] != DiscoveryMode.None;
            var isImpliedConnection = instance is { Definition.IsImplied: true, RemoteNode: not null };
            if (isOptIn && !isAdmitted && !isImpliedConnection)
                instance.AddScore(node, Score.MinusInfinity, new(ReasonKind.NotAdmitted));
            if (instance.HasExclusiveDiscovery && instance.DiscoveryModes[node.Index] != DiscoveryMode.Exclusive)
                instance.AddScore(node, Score.MinusInfinity, new(ReasonKind.Discovery));
            if (appliesHealthScore) instance.AddScore(node, node.Health.Score, node.Health.Reason);
        }

        foreach (var child in instance.Children) AddBansAndHealthScores(child);
    }

    /// <summary>Applies a constraint to the node that it names, or else to every node that matches a rule.</summary>
    private void Apply(LocationConstraint constraint)
    {
        Invariant.That(Math.Abs(constraint.Score) <= Score.Infinity);
        for (var index = 0; index < constraint.Resources.Count; index++)
        foreach (var instance in state.Resolve(constraint.Resources[index]))
        {
            if (constraint.Node is { } name)
            {
                if (state.FindNodeByName(name) is { } node)
                    Apply(constraint, constraint.Role, instance, node, constraint.Score);
                continue;
            }

            foreach (var rule in constraint.Rules)
                foreach (var node in state.Nodes)
                {
                    if (!IsRuleSatisfied(rule, instance, node)) continue;
                    // Both the rule and the constraint may name a role. The higher one wins, and Promoted is highest.
                    var role = rule.Role > constraint.Role ? rule.Role : constraint.Role;
                    Apply(constraint, role, instance, node, GetRuleScore(rule, node));
                }
        }
    }

    private bool IsRuleSatisfied(Rule rule, Instance instance, Node node)
    {
        var rules = state.Rules with { NodeAttributes = node.Attributes, Resource = instance.Definition };
        var parameters = rules.MergeBlocks(instance.Definition.Parameters);
        var context = rules with { Parameters = parameters, Meta = instance.Meta };
        return context.IsSatisfied(rule);
    }

    private static int GetRuleScore(Rule rule, Node node) =>
        rule.ScoreAttribute is { } attribute ? node.Attributes.GetScore(attribute) : rule.Score;

    /// <summary>
    /// Applies a constraint's score to one resource on one node. A constraint about the promoted role only affects the
    /// choice of the promoted instance.
    /// </summary>
    private static void Apply(LocationConstraint constraint, Role role, Instance instance, Node node, int score)
    {
        Invariant.That(Math.Abs(score) <= Score.Infinity);
        if (role == Role.Promoted)
        {
            foreach (var target in instance.Primitives.Append(instance))
            {
                target.AddPromotionPreference(node, score, constraint.Reason);
                target.HasExclusiveDiscovery |= constraint.Discovery == LocationConstraint.Exclusive;
            }

            return;
        }

        AddConstraintScore(constraint, instance, node, score, addsScore: true);
    }

    /// <summary>
    /// Adds a constraint's score to a resource and its children. In a group only the first member gets the score, or it
    /// would count once per member. A ban applies to every member, because the first one may be unmanaged. If
    /// <paramref name="addsScore"/> is false, only the constraint's discovery setting is recorded.
    /// </summary>
    private static void AddConstraintScore(
        LocationConstraint constraint, Instance instance, Node node, int score, bool addsScore)
    {
        Invariant.That(node.Index < instance.Scores.Length);
        // The connection resource of a bundle's container may run on another node, so the constraint skips it.
        if (instance is { Parent.Definition.IsImplied: true, RemoteNode: not null }) return;
        if (addsScore) instance.AddScore(node, score, constraint.Reason);
        // Record whether the resource is probed on this node. Exclusive discovery overrides every other setting.
        instance.DiscoveryModes[node.Index] = constraint.Discovery switch
        {
            LocationConstraint.Exclusive => DiscoveryMode.Exclusive,
            _ when instance.DiscoveryModes[node.Index] == DiscoveryMode.Exclusive => DiscoveryMode.Exclusive,
            LocationConstraint.Never => DiscoveryMode.Hidden,
            LocationConstraint.ScoreOnly => instance.DiscoveryModes[node.Index],
            _ => DiscoveryMode.Known,
        };
        instance.HasExclusiveDiscovery |= constraint.Discovery == LocationConstraint.Exclusive;
        foreach (var child in instance.Children)
        {
            var isFirst = child == instance.Children[0];
            var inheritsScore = isFirst || instance.Kind != ResourceKind.Group || score <= Score.MinusInfinity;
            // Only a bundle's container (its first child) chooses a node. The resources inside it follow.
            if (isFirst || instance.Kind != ResourceKind.Bundle)
                AddConstraintScore(constraint, child, node, score, addsScore && inheritsScore);
        }
    }

    /// <summary>
    /// Bans a resource from the remote nodes that cannot host it. Only members run connections and fence devices, and a
    /// guest cannot host guests.
    /// </summary>
    private void BanFromUnsuitableNodes(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        foreach (var node in state.Nodes)
        {
            // A resource inside a bundle can run only on the guest node of its own container.
            var isExcluded =
                instance.BundleNode is { } containerNode ? node != containerNode : !CanHost(node, instance);
            if (isExcluded) instance.Scores[node.Index] = Score.MinusInfinity;
        }
    }

    private static bool CanHost(Node node, Instance instance)
    {
        if (node.IsBundleContainer) return false;
        if (node.IsRemote && (instance.IsFenceDevice || instance.RemoteNode is not null)) return false;
        return node.Kind != NodeKind.Guest || (instance.Guest is null && !instance.Definition.IsImplied);
    }

    private static void AddStickiness(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        // A resource that runs on several nodes sticks to them only if it is unmanaged and not blocked.
        if (instance.RunningOn.Length > 1 && (instance.IsBlocked || Placement.IsManaged(instance))) return;
        // By default, clone instances have a slight preference for the node on which they run.
        var defaultStickiness = instance.EnclosingClone is null || instance.Definition.IsImplied ? 0 : 1;
        var stickiness = Placement.IsManaged(instance)
            ? instance.Settings.Stickiness ?? defaultStickiness
            : Score.Infinity;
        foreach (var node in instance.RunningOn)
            instance.Scores[node.Index] = Score.Add(instance.Scores[node.Index], stickiness);
    }
}
