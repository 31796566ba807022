using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S1: a resource is never active, or promoted, on more nodes than allowed, whatever the nodes believe. The
/// limit is one node, except for a clone. Nor may a node have more instances of a globally unique clone than allowed,
/// in any role.
/// </summary>
internal sealed class Exclusive(ITruth truth) : IChecker
{
    public Aspect Judges => Aspect.Resources;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        foreach (var index in truth.ChangedResources)
            if (Check(index) is { } offence)
                return offence;
        return null;
    }

    /// <summary>Checks one resource, and returns the violation or null.</summary>
    public string? Check(int index)
    {
        var resource = truth.Cluster.Resources[index];
        var active = truth.ActiveOn(resource.Index);
        IsExercised |= !active.IsEmpty;
        if (IsTooMany(active, resource.MaxActive, truth.Resource(index)))
            return Describe(resource.Id, "active", active);
        var promoted = truth.PromotedOn(resource.Index);
        if (IsTooMany(promoted, resource.MaxPromoted, truth.Promotion(index))
            && !SwitchoverWithoutStopExemption.Excuses(truth, resource, promoted))
            return Describe(resource.Id, "promoted", promoted);
        if (resource.Instance is not { Owner: var clone, Number: var number }) return null;

        // The instances of a globally unique clone are consecutive groups.
        var firstInstanceIndex = truth.Cluster.FindGroupWith(resource.Id) - number;
        return CheckUniqueClone(clone, truth.Cluster.Groups[firstInstanceIndex]);
    }

    private bool IsTooMany(NodeSet nodes, int most, ResourceTruth known) => 
        nodes.Count > most && !ByHandExemption.Excuses(truth, known, nodes, most);

    private string? CheckUniqueClone(UniqueClone clone, ResourceGroup first)
    {
        var promoted = 0;
        foreach (var node in truth.Cluster.AllNodes)
        {
            if (Placers.InstancesOn(node, first, truth) > clone.NodeMax)
                return $"{clone.Id} has more than {clone.NodeMax} instances on {truth.Cluster.NameOf(node)}";
            if (!first.IsPromotable) continue;
            var here = first.SiblingsIn(truth.Cluster.Groups)
                .Count(each => each.Members.Any(member => truth.PromotedOn(member.Index).Contains(node)));
            if (here > clone.PromotedNodeMax)
                return $"{clone.Id} has {here} promoted instances on {truth.Cluster.NameOf(node)}";
            promoted += here;
        }

        return promoted > clone.PromotedMax ? $"{clone.Id} has {promoted} promoted instances" : null;
    }

    private string Describe(string id, string what, NodeSet nodes) =>
        $"{id} is {what} on {truth.Cluster.NamesOf(nodes)}";
}
