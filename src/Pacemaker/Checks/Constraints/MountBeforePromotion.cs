using Ocf.Resources.Scheduling;

namespace Ocf.Pacemaker;

/// <summary>
/// Finds file systems on DRBD that are not ordered after its promotion. A DRBD device can be mounted only once it is
/// promoted, so a mount that waits only for DRBD's start, or for nothing, races with the promotion in every failover.
/// </summary>
internal static class MountBeforePromotion
{
    private const string DrbdDevicePrefix = "/dev/drbd";
    private const string DeviceByNamePrefix = "/dev/drbd/by-res/";

    /// <summary>The prefixes of a <c>device</c> parameter that names a block device.</summary>
    private static readonly string[] BlockDevicePrefixes = ["/dev/", "-U", "-L", "UUID=", "LABEL="];

    public static Check Check { get; } = new("mount-before-promotion", Find);

    private static IEnumerable<Mistake> Find(ClusterModel model)
    {
        ModelResource[] disks = [.. model.Primitives.Where(each => each is { Type: "drbd", IsPromotable: true })];
        if (disks.Length == 0) return [];
        var candidates = new DrbdCandidates(model, disks);
        var mounts =
            from mount in model.Primitives
            where mount.Type == "Filesystem"
            let candidateDisks = candidates.FindFor(mount)
            where candidateDisks.Length > 0
            select (Mount: mount, Disks: candidateDisks);

        // For each mount, ask whether its start waits for the promotion of its disks.
        var results = model.PlannedOrder.CheckWaits(mounts, each => new(each.Disks, "promote", each.Mount, "start"));
        return results.Where(result => !result.Waits).Select(result => Describe(result.Item.Mount, result.Item.Disks));
    }

    /// <summary>
    /// Describes the mistake. It is only a warning for a logical volume or a label, which may be on another disk.
    /// </summary>
    private static Mistake Describe(ModelResource mount, ModelResource[] disks)
    {
        var isCertain = GetDevice(mount).StartsWith(DrbdDevicePrefix, StringComparison.Ordinal);
        // Constraints name the outermost resource: the group or clone that contains a primitive.
        var disk = disks[0].Outermost;
        var mountUnit = mount.Outermost;
        var subject = disks.Length == 1 ? $"'{disks[0].Id}'" : "its DRBD";
        var remedyPrefix = disks.Length == 1 ? "add" : "for the DRBD that holds it, add an order like";
        var mistake = new Mistake(
            new(mount), isCertain,
            $"'{mount.Id}' does not wait for the promotion of {subject}, so its mount can fail"
            + (isCertain ? "" : " if its device is on that DRBD"),
            $"{remedyPrefix} <rsc_order first=\"{disk.Id}\" first-action=\"promote\" then=\"{mountUnit.Id}\" "
            + "then-action=\"start\"/>");
        return mistake.WithClusterFileRemedy(
            $"{remedyPrefix} 'order: promote {disk.IdInClusterFile} then start {mountUnit.IdInClusterFile}' under "
            + $"'constraints'");
    }

    private static string GetDevice(ModelResource mount) => mount.Parameter("device") ?? "";

    /// <summary>
    /// Infers from the constraints which DRBD resource holds a device, because only DRBD's own configuration has that
    /// mapping.
    /// </summary>
    private sealed class DrbdCandidates(ClusterModel model, ModelResource[] disks)
    {
        /// <summary>The DRBD resources by the name that DRBD's own configuration gives them.</summary>
        private readonly Dictionary<string, ModelResource[]> _byName =
            BuildIndex(disks.Select(disk => (disk.Parameter("drbd_resource") ?? "", disk)));

        /// <summary>The DRBD resources that each outermost resource is directly colocated with.</summary>
        private readonly Dictionary<ModelResource, ModelResource[]> _byColocatedResource = BuildIndex(
            from link in model.Colocations
            where link.Score > 0
            from primary in link.Primaries
            join disk in disks on primary.Outermost equals disk.Outermost
            from dependent in link.Dependents
            select (dependent.Outermost, disk));

        /// <summary>
        /// The DRBD resources by the <see cref="SharedNodes"/> key of their promoted instance. Resources have the same
        /// key if a chain of colocations keeps them on one node.
        /// </summary>
        private readonly Dictionary<int, ModelResource[]> _bySharedNode = BuildIndex(
            from disk in disks
            let sharedNodeKey = model.SharedNodes.KeyOf(disk, Role.Promoted)
            where sharedNodeKey is not null
            select (sharedNodeKey.Value, disk));

        /// <summary>
        /// Returns the DRBD resources that may hold the mount's device; none if it does not seem to be on DRBD.
        /// </summary>
        public ModelResource[] FindFor(ModelResource mount)
        {
            var device = GetDevice(mount);
            // Use the strongest evidence there is: the name, then a direct colocation, then an indirect one.
            if (device.StartsWith(DeviceByNamePrefix, StringComparison.Ordinal))
                return _byName.GetValueOrDefault(device[DeviceByNamePrefix.Length..].Split('/')[0], []);
            if (!Array.Exists(BlockDevicePrefixes, prefix => device.StartsWith(prefix, StringComparison.Ordinal)))
                return [];
            if (_byColocatedResource.TryGetValue(mount.Outermost, out var colocated)) return colocated;
            if (model.SharedNodes.KeyOf(mount, Role.Started) is { } sharedNodeKey
                && _bySharedNode.TryGetValue(sharedNodeKey, out var onSameNode))
                return onSameNode;
            return device.StartsWith(DrbdDevicePrefix, StringComparison.Ordinal) ? disks : [];
        }

        private static Dictionary<TKey, ModelResource[]> BuildIndex<TKey>(
            IEnumerable<(TKey Key, ModelResource Disk)> pairs)
            where TKey : notnull =>
            pairs.Distinct().GroupBy(each => each.Key, each => each.Disk)
                .ToDictionary(grouping => grouping.Key, grouping => grouping.ToArray());
    }
}
