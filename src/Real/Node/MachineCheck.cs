using System.Buffers.Binary;
using Ocf.Configuration;
using Ocf.Hosting;

namespace Ocf.Real;

/// <summary>
/// Tests whether this machine can run a cluster file, by checking its keys and binding its addresses. Neither is kept.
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
        // Check the addresses separately: a node with several networks binds even a missing one, as its interface may
        // be down.
        var currentAddresses = current.Nodes[node.Self.Index].Addresses.SelectMany(hosts.AddressesOf);
        var added = endPoints.Of(node.Self).ExceptBy(currentAddresses, each => each.Address);
        var absentAddresses = added.Select(each => AddressWait.WhyAbsent(each)).OfType<string>();
        var unresolvedNames = newNames.Intersect(hosts.UnresolvedNames(next)).Select(HostNames.DescribeUnresolved);
        var warnings = absentAddresses.Concat(unresolvedNames);

        // The digest identifies the key without revealing it.
        var digest = BinaryPrimitives.ReadUInt64BigEndian(key.Derive("trial", context: [], sizeof(ulong)));
        return new FileTried(id, Error: "", string.Join("; ", warnings), digest);
    }
}
