using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Checks S2 (fence-before-takeover): no resource is recovered from a lost node before that node is off. A start may
/// begin only if no other powered node may still be running the resource. A node may be running it from the moment it
/// begins a start until it stops the resource or finds it stopped. A clone may run on as many nodes as it has
/// instances. The same rules apply to the promoted role.
/// </summary>
internal sealed class FenceBeforeTakeoverChecker(ITruth truth) : IChecker
{
    public Aspect Judges => Aspect.Resources;

    public bool IsExercised { get; private set; }

    /// <summary>Checks the resources that have changed, and returns the first violation or null.</summary>
    public string? Look()
    {
        foreach (var index in truth.ChangedResources)
            if (Check(index) is { } violation)
                return violation;
        return null;
    }

    /// <summary>Checks one resource, and returns the violation or null.</summary>
    public string? Check(int index)
    {
        var resource = truth.Cluster.Resources[index];
        return FindTooManyActive(resource, truth.Resource(resource.Index), resource.MaxActive, "starts", "run")
            ?? FindTooManyActive(
                resource, truth.Promotion(resource.Index), resource.MaxPromoted, "promotes", "have promoted")
            ?? FindTooManyPromotedInstances(resource);
    }

    /// <summary>
    /// Checks a promotion in a globally unique clone. Each instance of such a clone is a resource group of its own, and
    /// the limit on promoted instances applies to all these sibling groups together.
    /// </summary>
    private string? FindTooManyPromotedInstances(Resource resource)
    {
        // Instance is set only for a resource of a globally unique clone. Starting lists the promotions just begun.
        if (resource.Instance is not { Owner: var clone } || truth.Promotion(resource.Index).Starting.Count == 0)
            return null;
        var group = truth.Cluster.Groups[truth.Cluster.FindGroupWith(resource.Id)];
        var promotedSiblingCount = group.SiblingsIn(truth.Cluster.Groups)
            .Count(sibling =>
                sibling != group && sibling.Members.Any(member => !truth.Promotion(member.Index).MayRunOn.IsEmpty));
        return promotedSiblingCount < clone.PromotedMax
            ? null
            : $"{resource.Id} is promoted, while {promotedSiblingCount} other instances may still be, with "
                + $"the power on";
    }

    /// <summary>
    /// Checks the starts or promotions that have just begun. Each is a violation if the other nodes that may still be
    /// active already reach the limit. The two verbs are for the message.
    /// </summary>
    private string? FindTooManyActive(
        Resource resource, ResourceTruth roleTruth, int maxActive, string actionVerb, string stateVerb)
    {
        for (var i = 0; i < roleTruth.Starting.Count; i++)
        {
            var (node, possiblyActiveNodes) = roleTruth.Starting[i];
            IsExercised = true;
            if (possiblyActiveNodes.Count < maxActive) continue;

            // An exemption allows some overlaps of two promoted instances during a switchover.
            var isPromotion = roleTruth == truth.Promotion(resource.Index);
            if (isPromotion && SwitchoverWithoutStopExemption.Excuses(truth, resource, possiblyActiveNodes + node))
                continue;
            return $"{truth.Cluster.NameOf(node)} {actionVerb} {resource.Id}, which "
                + $"{truth.Cluster.NamesOf(possiblyActiveNodes)} may still {stateVerb}, with the power on";
        }

        return null;
    }
}
