using Ocf.Configuration;
using Ocf.Resources;

namespace Ocf.Pacemaker;

/// <summary>
/// Warns of floating addresses in a cluster whose fence devices only block access to storage. A fenced node keeps its
/// address, and another node then brings up the same one.
/// </summary>
internal static class SurvivesFencing
{
    public static Check Check { get; } = new("survives-fencing", Find);

    private static IEnumerable<Finding> Find(ClusterFiles files)
    {
        var devices = files.EnabledFenceDevices.ToList();
        var cutOnlyStorage = devices.TrueForAll(each => FencingScopes.Of(files.TypeOf(each)) == FencingScope.Storage);
        if (devices.Count == 0 || !cutOnlyStorage || !files.IsOptionTrue("stonith-enabled", defaultValue: true))
            return [];
        return from address in files.Primitives
               where Resource.IsAddressType(files.TypeOf(address)) && ClusterFiles.CloneOf(address) is null
               select Finding.Warning(
                   address,
                   $"'{ClusterFiles.IdOf(devices[0])}' cuts only the storage, so a fenced node keeps the address "
                   + $"'{ClusterFiles.IdOf(address)}'",
                   "fence by power, or add a device that cuts the network to the same fencing level");
    }
}
