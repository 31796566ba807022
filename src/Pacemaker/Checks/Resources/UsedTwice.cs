namespace Ocf.Pacemaker;

/// <summary>
/// Reports two resources that manage the same address or device, which could then be active on two nodes at once.
/// </summary>
internal static class UsedTwice
{
    /// <summary>The agents, each with the parameter that names what only one resource may manage.</summary>
    private static readonly (string Agent, string Parameter)[] ExclusiveParameters =
    [
        ("IPaddr2", "ip"), ("IPaddr", "ip"), ("IPv6addr", "ipv6addr"), ("Filesystem", "device"), ("LVM", "volgrpname"),
        ("LVM-activate", "vgname"), ("VirtualDomain", "config"), ("drbd", "drbd_resource"),
    ];

    public static Check Check { get; } = new("used-twice", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model) =>
        from exclusive in ExclusiveParameters
        from resourcesWithSameValue in model.Primitives.Where(each => each.Type == exclusive.Agent)
            .GroupBy(each => each.Parameter(exclusive.Parameter))
        where resourcesWithSameValue.Key is not null
        from pair in FindOverlaps([.. resourcesWithSameValue])
        select Mistake.Error(
            new(pair.Second),
            $"'{pair.Second.Id}' has the same {exclusive.Parameter} as '{pair.First.Id}': {resourcesWithSameValue.Key}",
            "use it in one resource, and bind others to that one with a colocation and an order");

    /// <summary>
    /// Pairs each resource with an earlier one that it overlaps. All of them name the same address, device or volume
    /// group. Different logical volumes of one group do not overlap, but each of them overlaps the whole group.
    /// </summary>
    private static IEnumerable<(ModelResource First, ModelResource Second)> FindOverlaps(List<ModelResource> resources)
    {
        // The key for a resource that names no logical volume, and so uses the whole volume group, device or address.
        const string wholeKey = "";
        var byVolume = new Dictionary<string, ModelResource>(StringComparer.Ordinal);
        foreach (var resource in resources)
        {
            var volume = resource.Parameter("lvname") ?? wholeKey;
            // A resource that uses the whole overlaps every other, so pair it with the first of the list.
            var earlier = volume == wholeKey
                ? resources[0]
                : byVolume.GetValueOrDefault(volume) ?? byVolume.GetValueOrDefault(wholeKey);
            if (earlier is not null && earlier != resource) yield return (earlier, resource);
            byVolume.TryAdd(volume, resource);
        }
    }
}
