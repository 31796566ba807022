using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Turns constraints, resource sets, groups and containers into pairwise <see cref="Colocation"/> records, and attaches
/// each to its two instances.
/// </summary>
/// <remarks>
/// In a colocation, one resource (the dependent) is placed relative to another (the primary). Each colocation names a
/// node attribute, and two resources count as together if their nodes have the same value of that attribute. If a
/// colocation has <c>Influences</c> set, the dependent's preferences also affect where the primary is placed. The role
/// <c>Unknown</c> stands for any role.
/// </remarks>
internal sealed class ColocationBuilder(ClusterState state)
{
    /// <summary>The built-in attribute with the node's name. A colocation by it means the very same node.</summary>
    private const string SameNode = "#uname";

    public void AddAll()
    {
        foreach (var resource in state.Resources) AddGroupColocations(resource);
        // A top-level resource with a container runs on the node of that container.
        foreach (var primitive in state.Primitives)
            if (primitive is { Container: { } container } && primitive.Parent is null)
                Add(new Colocation(
                    "container",
                    primitive,
                    Role.Unknown,
                    container,
                    Role.Unknown,
                    Score.Infinity,
                    SameNode,
                    Influences: true));
        foreach (var constraint in state.Input.Colocations)
        {
            if (constraint.Sets.Count > 0) AddSetColocations(constraint);
            else
                Add(constraint, constraint.Dependent, constraint.DependentRole, constraint.Primary,
                    constraint.PrimaryRole, constraint.Score);
        }
    }

    /// <summary>Colocates each member of a group with the previous member.</summary>
    private static void AddGroupColocations(Instance instance)
    {
        Invariant.That(instance.Phase == PlacingPhase.Open);
        foreach (var child in instance.Children) AddGroupColocations(child);
        if (instance.Kind != ResourceKind.Group || !instance.Meta.GetBoolean("collocated", defaultValue: true)) return;
        for (var index = 1; index < instance.Children.Length; index++)
        {
            var member = instance.Children[index];
            // A member normally influences where the previous member is placed. There are two exceptions: a member
            // with critical=false, and the implied resource that connects the cluster to a container of a bundle.
            var influences = member.Settings.IsCritical != false
                && member is not { Definition.IsImplied: true, RemoteNode: not null };
            Add(new Colocation(
                Colocation.GroupColocationId, member, Role.Unknown, instance.Children[index - 1], Role.Unknown,
                Score.Infinity,
                SameNode, influences));
        }
    }

    /// <summary>
    /// Adds the colocations of a constraint with sets. In a sequential set each resource depends on the one before it,
    /// or with a negative score avoids all before it. A set as a whole depends on the set after it.
    /// </summary>
    private void AddSetColocations(ColocationConstraint constraint)
    {
        Invariant.That(constraint.Sets.Count > 0);
        ResourceSet? previous = null;
        foreach (var set in constraint.Sets)
        {
            var score = set.Score ?? constraint.Score;
            for (var index = 1; index < set.Resources.Count && set.Sequential; index++)
            {
                if (score >= 0)
                    Add(constraint, set.Resources[index], set.Role, set.Resources[index - 1], set.Role, score);
                else
                    for (var earlierIndex = 0; earlierIndex < index; earlierIndex++)
                        Add(constraint, set.Resources[index], set.Role, set.Resources[earlierIndex], set.Role, score);
            }

            if (previous is not null) AddBetweenSets(constraint, previous, set);
            previous = set;
        }
    }

    /// <summary>
    /// Colocates one set with the next. A sequential set is a chain already, so only one end of it is linked: the first
    /// of the dependents, or the last of the primaries.
    /// </summary>
    private void AddBetweenSets(ColocationConstraint constraint, ResourceSet dependents, ResourceSet primaries)
    {
        Invariant.That(dependents != primaries);
        IEnumerable<string> dependentIds = dependents.Sequential ? dependents.Resources.Take(1) : dependents.Resources;
        IEnumerable<string> primaryIds = primaries.Sequential ? primaries.Resources.TakeLast(1) : primaries.Resources;
        foreach (var dependent in dependentIds)
            foreach (var primary in primaryIds)
                Add(constraint, dependent, dependents.Role, primary, primaries.Role, constraint.Score);
    }

    private void Add(
        ColocationConstraint constraint,
        string dependent,
        Role dependentRole,
        string primary,
        Role primaryRole,
        int score)
    {
        Invariant.That(Math.Abs(score) <= Score.Infinity);
        if (score == 0) return;
        // An id may stand for several resources (a tag). The colocation is ignored if both of its ids do.
        var dependents = state.Resolve(dependent);
        var primaries = state.Resolve(primary);
        if (dependents.Length > 1 && primaries.Length > 1) return;
        foreach (var dependentInstance in dependents)
            foreach (var primaryInstance in primaries)
                if (dependentInstance != primaryInstance)
                    Add(new Colocation(
                        constraint.Id, dependentInstance, GetEffectiveRole(dependentInstance, dependentRole),
                        primaryInstance, GetEffectiveRole(primaryInstance, primaryRole), score,
                        constraint.NodeAttribute ?? SameNode,
                        constraint.Influence ?? dependentInstance.Settings.IsCritical ?? true));
    }

    /// <summary>
    /// Returns the role that matters for a colocation. <c>Unknown</c> means any role, and is returned for a resource
    /// that is never promoted, and in place of <c>Started</c>.
    /// </summary>
    private static Role GetEffectiveRole(Instance resource, Role role)
    {
        var mayBePromoted = resource.Kind == ResourceKind.Bundle
            || (resource.CloneSettings ?? resource.EnclosingClone?.CloneSettings) is { IsPromotable: true };
        return mayBePromoted && role != Role.Started ? role : Role.Unknown;
    }

    private static void Add(Colocation colocation)
    {
        Invariant.That(colocation.Dependent != colocation.Primary);
        // Each list is named after the other side: the dependent lists its primaries, and the primary its dependents.
        colocation.Dependent.PrimaryColocations = [.. colocation.Dependent.PrimaryColocations, colocation];
        colocation.Primary.DependentColocations = [.. colocation.Primary.DependentColocations, colocation];
    }
}
