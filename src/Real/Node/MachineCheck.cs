using Ocf.Configuration;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Tests whether this machine could run a proposed cluster file, by binding this node's new addresses and releasing
/// them again. The result also carries warnings, and a digest of the cluster key.
/// </summary>
internal sealed class MachineCheck(RealNode node, HostNames hosts)
{
    /// <param name="newNames">The host names that only the new file has. They must already have been looked up.</param>
    /// <exception cref="ConfigurationFault">This machine cannot run the file.</exception>
    public FileTried Run(
        long id, ClusterKey key, ClusterConfiguration current, ClusterConfiguration next, string[] newNames)
    {
        var endPoints = hosts.EndPointsOf(next, node.Self);
        // Bind the new addresses, which throws if that fails, and release them at once.
        node.Network.PrepareFor(endPoints)?.Dispose();
        // A successful bind does not prove that an address exists: a node with several networks binds even a missing
        // address, because its interface may only be down. So warn about each added address that this machine lacks.
        var currentAddresses = current.Nodes[node.Self.Index].Addresses.SelectMany(hosts.AddressesOf);
        var addedEndPoints = endPoints.Of(node.Self).ExceptBy(currentAddresses, each => each.Address);
        var absentAddresses = addedEndPoints.Select(each => AddressWait.WhyAbsent(each)).OfType<string>();
        var unresolvedNames = newNames.Intersect(hosts.UnresolvedNames(next)).Select(HostNames.DescribeUnresolved);
        var warnings = absentAddresses.Concat(unresolvedNames);
        return new FileTried(id, Error: "", string.Join("; ", warnings), key.Digest)
        {
            IsKeyInUse = node.Network.SharesKeyWith(key with { Former = null }),
        };
    }
}
