using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Computes the initial score of every resource on every node from location constraints, stickiness and node health.
/// The scheduler applies these scores before placement begins.
/// </summary>
internal sealed class Preferences(ClusterState state)
{
    private readonly bool _hasRemoteNodes = state.Nodes.Exists(node => node.IsRemote);

    public void Apply()
    {
        Invariant.That(state.Resources.TrueForAll(resource => resource.Phase == PlacingPhase.Open));
        foreach (var resource in state.Resources) Open(resource);
        foreach (var constraint in state.Input.Locations) Apply(constraint);
        foreach (var resource in state.Resources) Close(resource);
        foreach (var instance in state.Primitives)
        {
            if (_hasRemoteNodes) KeepFromRemoteNodes(instance);
            Stick(instance);
        }
    }

    /// <summary>Adds each node's base score to the resource and its children.</summary>
    private void Open(Instance instance)
    {
        Invariant.That(instance.Scores.Length == state.Nodes.Count);
        foreach (var node in state.Nodes)
            instance.Scores[node.Index] = Score.Add(instance.Scores[node.Index], node.Definition.Score);
        foreach (var child in instance.Children) Open(child);
    }

    /// <summary>
    /// Bans the resource from the nodes that no constraint admits it to, in an opt-in cluster or with exclusive
    /// discovery, and adds the nodes' health scores.
    /// </summary>
    private void Close(Instance instance)
    {
        Invariant.That(instance.Mentions.Length == state.Nodes.Count);
        var hasHealth = (instance.IsPrimitive || instance.Clone is not null)
            && !instance.Meta.Flag("allow-unhealthy-nodes");
        var isOptIn = !state.Options.Symmetric
            && instance.Clone is not { HasNamedInstances: true };
        foreach (var node in state.Nodes)
        {
            // A guest's implicit connection resource follows its container, so no constraint has to admit it.
            if (isOptIn && instance.Mentions[node.Index] == Mention.None
                && instance is not { Definition.IsImplied: true, RemoteNode: not null })
                instance.AddScore(node, Score.MinusInfinity, new(ReasonKind.NotAdmitted));
            if (instance.IsExclusive && instance.Mentions[node.Index] != Mention.Exclusive)
                instance.AddScore(node, Score.MinusInfinity, new(ReasonKind.Discovery));
            if (hasHealth) instance.AddScore(node, node.Health.Score, node.Health.Reason);
        }

        foreach (var child in instance.Children) Close(child);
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
                if (state.NodeNamed(name) is { } node)
                    Apply(constraint, constraint.Role, instance, node, constraint.Score);
                continue;
            }

            foreach (var rule in constraint.Rules)
                foreach (var node in state.Nodes)
                {
                    if (!Holds(rule, instance, node)) continue;
                    var role = rule.Role > constraint.Role ? rule.Role : constraint.Role;
                    Apply(constraint, role, instance, node, ScoreOf(rule, node));
                }
        }
    }

    private bool Holds(Rule rule, Instance instance, Node node)
    {
        var rules = state.Rules with { NodeAttributes = node.Attributes, Resource = instance.Definition };
        var parameters = rules.Evaluate(instance.Definition.Parameters);
        var context = rules with { Parameters = parameters, Meta = instance.Meta };
        return context.Holds(rule);
    }

    private static int ScoreOf(Rule rule, Node node) =>
        rule.ScoreAttribute is { } attribute ? node.Attributes.Score(attribute) : rule.Score;

    private static void Apply(LocationConstraint constraint, Role role, Instance instance, Node node, int score)
    {
        Invariant.That(Math.Abs(score) <= Score.Infinity);
        if (role == Role.Promoted)
        {
            foreach (var each in instance.Primitives.Append(instance))
            {
                each.PreferPromotion(node, score, constraint.Reason);
                each.IsExclusive |= constraint.Discovery == "exclusive";
            }

            return;
        }

        Add(constraint, instance, node, score, counts: true);
    }

    /// <summary>
    /// Adds a constraint's score to a resource and its children. In a group only the first member gets it, or it would
    /// count once per member. A ban applies to every member, because the first one may be unmanaged.
    /// </summary>
    private static void Add(LocationConstraint constraint, Instance instance, Node node, int score, bool counts)
    {
        Invariant.That(node.Index < instance.Scores.Length);
        // The connection resource of a bundle's container may run on another node, so the constraint skips it.
        if (instance is { Parent.Definition.IsImplied: true, RemoteNode: not null }) return;
        if (counts) instance.AddScore(node, score, constraint.Reason);
        // Record whether the resource is probed on this node. Exclusive discovery overrides every other setting.
        instance.Mentions[node.Index] = constraint.Discovery switch
        {
            "never" when instance.Mentions[node.Index] != Mention.Exclusive => Mention.Hidden,
            "exclusive" => Mention.Exclusive,
            LocationConstraint.ScoreOnly => instance.Mentions[node.Index],
            _ when instance.Mentions[node.Index] == Mention.Exclusive => Mention.Exclusive,
            _ => Mention.Known,
        };
        instance.IsExclusive |= constraint.Discovery == "exclusive";
        foreach (var child in instance.Children)
        {
            var isFirst = child == instance.Children[0];
            var shares = isFirst || instance.Kind != ResourceKind.Group || score <= Score.MinusInfinity;
            // Only a bundle's container (its first child) chooses a node. The resources inside it follow.
            if (isFirst || instance.Kind != ResourceKind.Bundle) Add(constraint, child, node, score, counts && shares);
        }
    }

    /// <summary>
    /// Bans a resource from the remote nodes that cannot host it. Only members run connections and fence devices, and a
    /// guest cannot host guests.
    /// </summary>
    private void KeepFromRemoteNodes(Instance instance)
    {
        Invariant.That(instance.IsPrimitive);
        foreach (var node in state.Nodes)
        {
            var isExcluded = instance.Home is { } home ? node != home : !CanHost(node, instance);
            if (isExcluded) instance.Scores[node.Index] = Score.MinusInfinity;
        }
    }

    private static bool CanHost(Node node, Instance instance)
    {
        if (node.IsReserved) return false;
        if (node.IsRemote && (instance.IsFenceDevice || instance.RemoteNode is not null)) return false;
        return node.Kind != NodeKind.Guest || (instance.Guest is null && !instance.Definition.IsImplied);
    }

    private static void Stick(Instance instance)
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
