using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Turns constraints, resource sets, groups and containers into pairwise <see cref="Colocation"/> records, and attaches
/// each to its two instances.
/// </summary>
internal sealed class ColocationReader(ClusterState state)
{
    public void Read()
    {
        foreach (var resource in state.Resources) ReadGroups(resource);
        // A top-level resource with a container runs on the node of that container.
        foreach (var inside in state.Primitives)
            if (inside is { Container: { } container } && inside.Parent is null)
                Add(new Colocation(
                    "container",
                    inside,
                    Role.Unknown,
                    container,
                    Role.Unknown,
                    Score.Infinity,
                    "#uname",
                    Influences: true));
        foreach (var constraint in state.Input.Colocations)
        {
            if (constraint.Sets.Count > 0) ReadSets(constraint);
            else
                Add(constraint, constraint.Dependent, constraint.DependentRole, constraint.Primary,
                    constraint.PrimaryRole, constraint.Score);
        }
    }

    /// <summary>Colocates each member of a group with the previous member.</summary>
    private static void ReadGroups(Instance instance)
    {
        Invariant.That(instance.Phase == PlacingPhase.Open);
        foreach (var child in instance.Children) ReadGroups(child);
        if (instance.Kind != ResourceKind.Group || !instance.Meta.Flag("collocated", otherwise: true)) return;
        for (var index = 1; index < instance.Children.Length; index++)
        {
            var member = instance.Children[index];
            // A member that is not critical, or the connection of a bundle's replica, does not move earlier members.
            var influences = member.Settings.IsCritical != false
                && member is not { Definition.IsImplied: true, RemoteNode: not null };
            Add(new Colocation(
                Colocation.OfGroup, member, Role.Unknown, instance.Children[index - 1], Role.Unknown, Score.Infinity,
                "#uname", influences));
        }
    }

    /// <summary>
    /// Adds the colocations of a constraint with sets. In a sequential set each resource depends on the one before it,
    /// or with a negative score avoids all before it. A set as a whole depends on the set after it.
    /// </summary>
    private void ReadSets(ColocationConstraint constraint)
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
                    for (var other = 0; other < index; other++)
                        Add(constraint, set.Resources[index], set.Role, set.Resources[other], set.Role, score);
            }

            if (previous is not null) AddBetween(constraint, previous, set);
            previous = set;
        }
    }

    private void AddBetween(ColocationConstraint constraint, ResourceSet dependents, ResourceSet primaries)
    {
        Invariant.That(dependents != primaries);
        IEnumerable<string> first = dependents.Sequential ? dependents.Resources.Take(1) : dependents.Resources;
        IEnumerable<string> second = primaries.Sequential ? primaries.Resources.TakeLast(1) : primaries.Resources;
        foreach (var dependent in first)
            foreach (var primary in second)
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
        // Only one of the two sides may stand for several resources.
        var ones = state.Resolve(dependent);
        var others = state.Resolve(primary);
        if (ones.Length > 1 && others.Length > 1) return;
        foreach (var one in ones)
            foreach (var other in others)
                if (one != other)
                    Add(new Colocation(
                        constraint.Id, one, RoleIn(one, dependentRole), other, RoleIn(other, primaryRole), score,
                        constraint.NodeAttribute ?? "#uname",
                        constraint.Influence ?? one.Settings.IsCritical ?? true));
    }

    /// <summary>
    /// Returns the role that matters for a colocation. It is unknown for a resource that is never promoted.
    /// </summary>
    private static Role RoleIn(Instance resource, Role role)
    {
        var mayBePromoted = resource.Kind == ResourceKind.Bundle
            || (resource.Clone ?? resource.EnclosingClone?.Clone) is { IsPromotable: true };
        return mayBePromoted && role != Role.Started ? role : Role.Unknown;
    }

    private static void Add(Colocation colocation)
    {
        Invariant.That(colocation.Dependent != colocation.Primary);
        colocation.Dependent.Primaries = [.. colocation.Dependent.Primaries, colocation];
        colocation.Primary.Dependents = [.. colocation.Primary.Dependents, colocation];
    }
}
