using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>How a simulated or real machine hangs on its power switches.</summary>
public static class PowerSupplies
{
    /// <summary>A machine is without power when all power switches of one of its levels have cut it.</summary>
    public static bool AreCut(ClusterConfiguration cluster, NodeId node, Predicate<FencingDevice> hasCut) =>
        cluster.LevelsOf(node).Any(level => level.Cuts == FencingScope.Power
            && level.Switches.All(device => device.Cuts != FencingScope.Power || hasCut(device)));

    /// <summary>
    /// A resource does no harm on a machine with power when a level has cut all its paths. Only the devices count that
    /// really stop it, whatever the configuration declares.
    /// </summary>
    public static bool IsPathCut(
        ClusterConfiguration cluster, NodeId node, Resource resource, Predicate<FencingDevice> hasCut) =>
        cluster.LevelsOf(node).Select(level => level.PathsOf(resource).Where(device => device.Stops(resource)).ToList())
            .Any(paths => paths.Count > 0 && paths.All(device => hasCut(device)));
}
