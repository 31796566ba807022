using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S1 (no-split-brain): a resource is never active, or promoted, on more nodes than allowed, whatever the nodes
/// believe. The limit is one node, except for a clone. A globally unique clone has numbered instances, of which several
/// may share a node, so its limits for each node are checked too.
/// </summary>
internal sealed class ExclusivityChecker(ITruth truth) : IChecker
{
    public Aspect Judges => Aspect.Resources;

    public bool IsExercised { get; private set; }

    public string? Look()
    {
        foreach (var resourceIndex in truth.ChangedResources)
            if (Check(resourceIndex) is { } violation)
                return violation;
        return null;
    }

    /// <summary>Checks one resource, and returns the violation or null.</summary>
    public string? Check(int resourceIndex)
    {
        var resource = truth.Cluster.Resources[resourceIndex];
        var active = truth.ActiveOn(resource.Index);
        IsExercised |= !active.IsEmpty;
        // An exemption may excuse an excess, such as an instance that an operator has started by hand.
        if (ExceedsLimitWithoutExemption(active, resource.MaxActive, truth.Resource(resourceIndex)))
            return Describe(resource.Id, "active", active);
        var promoted = truth.PromotedOn(resource.Index);
        if (ExceedsLimitWithoutExemption(promoted, resource.MaxPromoted, truth.Promotion(resourceIndex))
            && !SwitchoverWithoutStopExemption.Excuses(truth, resource, promoted))
            return Describe(resource.Id, "promoted", promoted);
        // Only an instance of a globally unique clone has further limits.
        if (resource.Instance is not { Owner: var clone, Number: var number }) return null;

        // The instances of a globally unique clone are consecutive groups.
        var firstInstanceIndex = truth.Cluster.FindGroupWith(resource.Id) - number;
        return CheckUniqueClone(clone, truth.Cluster.Groups[firstInstanceIndex]);
    }

    private bool ExceedsLimitWithoutExemption(NodeSet nodes, int limit, ResourceTruth resourceTruth) => 
        nodes.Count > limit && !ByHandExemption.Excuses(truth, resourceTruth, nodes, limit);

    private string? CheckUniqueClone(UniqueClone clone, ResourceGroup firstInstance)
    {
        var totalPromoted = 0;
        foreach (var node in truth.Cluster.AllNodes)
        {
            if (PlacementInfluences.CountInstancesOn(node, firstInstance, truth) > clone.NodeMax)
                return $"{clone.Id} has more than {clone.NodeMax} instances on {truth.Cluster.NameOf(node)}";
            if (!firstInstance.IsPromotable) continue;
            var promotedOnNode = firstInstance.SiblingsIn(truth.Cluster.Groups)
                .Count(each => each.Members.Any(member => truth.PromotedOn(member.Index).Contains(node)));
            if (promotedOnNode > clone.PromotedNodeMax)
                return $"{clone.Id} has {promotedOnNode} promoted instances on {truth.Cluster.NameOf(node)}";
            totalPromoted += promotedOnNode;
        }

        return totalPromoted > clone.PromotedMax ? $"{clone.Id} has {totalPromoted} promoted instances" : null;
    }

    private string Describe(string id, string role, NodeSet nodes) =>
        $"{id} is {role} on {truth.Cluster.NamesOf(nodes)}";
}
