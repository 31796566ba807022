namespace Ocf.Resources;

/// <summary>
/// Computes the weight of a running group (paper 4.2.4). A witness prefers the partition whose groups have the greater
/// total weight. The groups' priorities matter most. Next comes the number of services that would have to fail over.
/// Instances of clones matter least, because they may run in the other partition too.
/// </summary>
internal static class ServiceWeight
{
    // Each weight is 4096 times the previous one, so that it outweighs any realistic sum of the lesser kind.
    private const long CloneInstanceWeight = 1;
    private const long FailoverWeight = 1 << 12;
    private const long WeightPerPriority = 1 << 24;

    public static long Compute(ResourceGroup group, bool isPromoted)
    {
        // A promoted instance, or the only instance of a clone, would have to fail over like any other service.
        var mayRunElsewhereToo = group.CloneOptions is { Max: not 1 } && !isPromoted;
        if (mayRunElsewhereToo) return CloneInstanceWeight;
        return FailoverWeight + WeightPerPriority * Math.Max(0, group.Priority);
    }
}
