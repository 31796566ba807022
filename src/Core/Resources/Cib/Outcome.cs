using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>Computes the role and the nodes of every resource once all planned steps have succeeded.</summary>
internal sealed class Outcome(ClusterState state, Transition transition)
{
    /// <summary>
    /// Returns the final placement of each configured primitive and of each replica of a bundle, except for the groups
    /// and clones that <see cref="IsOmittedFromList"/> excludes.
    /// </summary>
    public IReadOnlyList<PlacedResource> ListPlacedResources()
    {
        var placed = new List<PlacedResource>(state.Primitives.Length);
        foreach (var resource in state.Resources)
        {
            if (resource.Kind == ResourceKind.Bundle)
            {
                placed.AddRange(ListReplicas(resource));
                continue;
            }

            if (IsOmittedFromList(resource)) continue;
            foreach (var primitive in resource.Primitives)
            {
                // Implied resources are those that the scheduler has added to the configured ones.
                if (primitive.Definition.IsImplied) continue;
                if (primitive.Parent is { Kind: ResourceKind.Group } group && IsOmittedFromList(group)) continue;
                placed.Add(GetFinalPlacement(primitive));
            }
        }

        // A resource is stopped exactly if it has no node.
        Invariant.That(placed.TrueForAll(each => (each.Role == Role.Stopped) == (each.Nodes.Count == 0)));
        return placed;
    }

    /// <summary>Returns the state before and after the plan, and the steps, of each primitive that has steps.</summary>
    /// <param name="ordered">The planned actions, in the order of their execution.</param>
    /// <param name="plannedActions">
    /// The public form of each action of <paramref name="ordered"/>, at the same index.
    /// </param>
    public IEnumerable<InstanceChange> ListChanges(ClusterAction[] ordered, PlannedAction[] plannedActions)
    {
        var steps = ordered.ToLookup(each => each.Instance, each => plannedActions[each.ExecutionIndex]);
        foreach (var each in state.Primitives.Where(steps.Contains))
        {
            var after = GetFinalPlacement(each);
            var before = after with { Role = each.Role, Nodes = Array.ConvertAll(each.RunningOn, node => node.Name) };
            yield return new InstanceChange(before, after, each.IsFailed, [.. steps[each]]);
        }
    }

    /// <summary>
    /// Whether to omit an unmanaged group or clone that is active only on offline nodes, as Pacemaker does.
    /// </summary>
    private bool IsOmittedFromList(Instance resource)
    {
        if (!state.HasQuirk(Quirk.LeftBehindIsUnlisted) || resource.IsPrimitive) return false;
        if (!Array.Exists(resource.Primitives, IsUnmanagedOnOfflineNodes)) return false;

        // All other primitives of the group or clone must end up stopped.
        return Array.TrueForAll(
            resource.Primitives, each => IsUnmanagedOnOfflineNodes(each) || GetFinalPlacement(each).Nodes.Count == 0);
    }

    private static bool IsUnmanagedOnOfflineNodes(Instance instance) =>
        instance.IsActive && !Placement.IsManaged(instance)
        && Array.TrueForAll(instance.RunningOn, node => !node.IsOnline);

    /// <summary>A replica shows the role of the resource inside and the node of its container.</summary>
    private IEnumerable<PlacedResource> ListReplicas(Instance bundle)
    {
        Invariant.That(bundle.Kind == ResourceKind.Bundle);
        // A bundle's first child holds the replicas. Its second child, if any, is the clone of the resource that runs
        // inside the containers, whose instances have the same numbers as the replicas.
        var innerInstances = bundle.Children.Length > 1 ? bundle.Children[1].Primitives.ToList() : [];
        foreach (var (number, replica) in bundle.Children[0].Children.Index())
        {
            // A replica is named after its last part. Its container is the part whose agent is the bundle's container
            // technology, such as podman.
            var name = replica.Children[^1].Id;
            var technology = bundle.Definition.Container?.Technology;
            var container = GetFinalPlacement(replica.Children.First(each => each.Definition.Type == technology));
            var role = number < innerInstances.Count ? GetFinalPlacement(innerInstances[number]).Role : container.Role;
            if (container.Role == Role.Stopped) role = Role.Stopped;
            yield return new PlacedResource(name, name, bundle.Id, role, role == Role.Stopped ? [] : container.Nodes);
        }
    }

    private PlacedResource GetFinalPlacement(Instance instance)
    {
        var steps = transition.Steps.GetSteps(instance);
        var nodes = Array.ConvertAll(transition.GetFinalActiveNodes(instance), node => node.Name);
        var role = nodes.Length == 0 ? Role.Stopped : GetActiveRoleAfter(instance, steps);
        return new PlacedResource(instance.Id, instance.Definition.Id, instance.EnclosingClone?.Id, role, nodes);
    }

    private static Role GetActiveRoleAfter(Instance instance, ResourceSteps steps)
    {
        if (steps.Promote is { IsPlanned: true }) return Role.Promoted;
        if (steps.Start is { IsPlanned: true }) return instance.ActiveRole;
        return steps.Demotes.Any(demote => demote.IsPlanned) ? Role.Unpromoted : instance.Role;
    }
}
