using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds the resources that groups and mandatory colocations force onto the same node, directly or through other
/// resources. Only a resource that runs on a single node makes this transitive: one without instances, or the only
/// promoted instance of a clone.
/// </summary>
internal sealed class SharedNodes
{
    /// <summary>A union-find structure: by resource index, the index of the parent. A root is its own parent.</summary>
    private readonly int[] _parents;

    public SharedNodes(int resourceCount, IEnumerable<ColocationLink> colocations)
    {
        _parents = [.. Enumerable.Range(0, resourceCount)];
        foreach (var link in colocations.Where(each => each.DemandsSameNode))
        {
            // A colocation places its dependents with its primaries. Resources that may run on several nodes have no
            // key, and are left out.
            int[] dependents = [.. link.Dependents.Select(each => KeyOf(each, link.DependentRole)).OfType<int>()];
            int[] primaries = [.. link.Primaries.Select(each => KeyOf(each, link.PrimaryRole)).OfType<int>()];
            if (dependents.Length == 0 || primaries.Length == 0) continue;

            // Merge all their sets into one.
            foreach (var each in dependents.Concat(primaries)) _parents[RootOf(each)] = RootOf(primaries[0]);
        }
    }

    /// <summary>
    /// Returns a key that is equal for all resources that must run on the same node. Returns null for a resource that
    /// may run on several nodes.
    /// </summary>
    public int? KeyOf(ModelResource resource, Role role)
    {
        // The outermost resource is the group or clone that contains this one, or else the resource itself.
        var outermost = resource.Outermost;
        if (resource.HasInstances)
            return role == Role.Promoted && resource.HasOnePrimary ? RootOf(outermost.Index) : null;

        // The members of a group share a node, unless the group has Pacemaker's meta attribute collocated=false.
        var staysTogether = CibValue.ParseBoolean(outermost.Definition.Meta.ValueOf("collocated") ?? "") != false;
        return RootOf(staysTogether ? outermost.Index : resource.Index);
    }

    /// <summary>Returns the root of the index's set, and shortens the path to it on the way.</summary>
    private int RootOf(int index)
    {
        while (_parents[index] != index)
        {
            _parents[index] = _parents[_parents[index]];
            index = _parents[index];
        }

        return index;
    }
}
