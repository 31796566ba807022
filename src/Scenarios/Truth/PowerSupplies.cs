using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>Models how a simulated or real machine is wired to its power switches and other fence devices.</summary>
public static class PowerSupplies
{
    /// <summary>
    /// Returns whether the machine is without power. That is so if all power switches of one of its power fencing
    /// levels are off. A level is a set of devices that together fence the node. <paramref name="hasCut"/> says whether
    /// a device is off. Devices of the level that do not switch power are ignored.
    /// </summary>
    public static bool AreCut(ClusterConfiguration cluster, NodeId node, Predicate<FencingDevice> hasCut) =>
        cluster.LevelsOf(node).Any(level => level.Cuts == FencingScope.Power
            && level.FencingSwitches.All(device => device.Cuts != FencingScope.Power || hasCut(device)));

    /// <summary>
    /// Returns whether one fencing level has cut all access paths of the resource, such as both storage fabrics. The
    /// resource can then do no harm although the machine has power. Only devices that really stop the resource count,
    /// whatever the configuration declares.
    /// </summary>
    public static bool IsPathCut(
        ClusterConfiguration cluster, NodeId node, Resource resource, Predicate<FencingDevice> hasCut) =>
        cluster.LevelsOf(node)
            .Select(level => level.PathsOf(resource).Where(device => device.StopsResource(resource)).ToList())
            .Any(paths => paths.Count > 0 && paths.All(device => hasCut(device)));
}
