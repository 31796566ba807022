using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>
/// S1: a resource is never active, or promoted, on more nodes than it may be, whatever the nodes believe. That is one
/// node, except for a clone. Nor has a node more instances of a globally unique clone than it may.
/// </summary>
internal sealed class Exclusive(ITruth truth) : IChecker
{
    public Aspect Judges => Aspect.Resources;

    public string? Look()
    {
        foreach (var resource in truth.Cluster.Resources)
        {
            var active = truth.ActiveOn(resource.Index);
            if (active.Count > resource.MaxActive) return Say(resource.Id, "active", active);
            var promoted = truth.PromotedOn(resource.Index);
            var mostPromoted = resource.CloneOptions?.PromotedMax ?? 0;
            if (promoted.Count > mostPromoted) return Say(resource.Id, "promoted", promoted);
        }

        for (var i = 0; i < truth.Cluster.Groups.Count; i++)
            if (truth.Cluster.Groups[i].Instance is { Number: 0, Owner: var clone })
                foreach (var node in truth.Cluster.AllNodes)
                    if (Placers.InstancesOn(node, truth.Cluster.Groups[i], truth) > clone.NodeMax)
                        return $"{clone.Id} has more than {clone.NodeMax} instances on {truth.Cluster.NameOf(node)}";

        return null;
    }

    private string Say(string id, string what, NodeSet nodes) => $"{id} is {what} on {truth.Cluster.NamesOf(nodes)}";
}
