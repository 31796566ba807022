using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>The names that a condition can refer to: nodes, resources, steps and facts.</summary>
internal sealed class ConditionNames(
    ClusterConfiguration cluster, IReadOnlyList<string> steps, IReadOnlyList<Fact> facts)
{
    public KnownFacts Facts { get; } = new(facts);

    public NodeSet AllNodes => cluster.AllNodes;

    /// <summary>The names of the configured nodes.</summary>
    public IReadOnlyList<string> Nodes { get; } = [.. cluster.Names];

    /// <summary>The names indexed by node number. Unlike <see cref="Nodes"/>, it includes unused numbers.</summary>
    public IReadOnlyList<string> NodesByNumber { get; } = [.. cluster.Nodes.Select(node => node.Name)];

    public IReadOnlyList<string> Resources { get; } =
        [.. cluster.Groups.Select(group => group.Id).Union(cluster.Resources.Select(resource => resource.Id))];

    public IReadOnlyList<string> Steps => steps;

    public NodeId? FindNode(string name) => cluster.FindNode(name);

    /// <summary>
    /// Returns the indices of the resources that an id stands for: one resource, the members of a group, or the members
    /// of all instances of a unique clone. Returns null if the id is unknown.
    /// </summary>
    public int[]? FindResources(string id)
    {
        if (cluster.InstancesOf(id) is [_, ..] instances)
            return [.. instances.SelectMany(group => group.Members).Select(member => member.Index)];
        foreach (var group in cluster.Groups)
        {
            if (group.Id == id) return [.. group.Members.Select(member => member.Index)];
            foreach (var member in group.Members)
                if (member.Id == id)
                    return [member.Index];
        }

        return null;
    }

    /// <summary>Index of the step with that id, or -1.</summary>
    public int FindStep(string id)
    {
        for (var i = 0; i < steps.Count; i++)
            if (steps[i] == id && id != "")
                return i;
        return -1;
    }
}
