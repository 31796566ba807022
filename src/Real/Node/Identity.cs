using System.Net.NetworkInformation;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Finds out which of the configured nodes this machine is.</summary>
internal static class Identity
{
    /// <summary>Returns this machine's node, and throws if that is unknown or ambiguous.</summary>
    /// <param name="nodeName">The node name that the operator gave; null to detect the node.</param>
    /// <param name="dataDirectory">Null for the default.</param>
    public static NodeId Resolve(
        ClusterConfiguration configuration, string? nodeName, string configPath, string? dataDirectory = null)
    {
        var names = string.Join(", ", configuration.Names);
        if (nodeName is not null)
            return configuration.FindNode(nodeName)
                ?? throw new ConfigurationFault($"{configPath}: there is no node '{nodeName}'; there are {names}");
        var search = FindAsync(configuration, dataDirectory, new HostNames(dataDirectory: null));
        var found = search.GetAwaiter().GetResult();
        if (found.Count == 1) return found.Lowest;
        throw new ConfigurationFault($"{configPath}: {DescribeUnknownIdentity(configuration, found)}");
    }

    /// <summary>
    /// Returns the node that has this machine's host name or, if there is none, the nodes that have one of its
    /// addresses.
    /// </summary>
    /// <param name="resolver">Looks up names if no remembered address is local.</param>
    public static async Task<NodeSet> FindAsync(
        ClusterConfiguration configuration, string? dataDirectory, HostNames resolver)
    {
        var host = Environment.MachineName;
        var named = configuration.FindNode(host) ?? configuration.FindNode(host.Split('.')[0]);
        if (named is { } match) return NodeSet.Of(match);

        // Try the addresses that are saved in each node's data directory before asking the name service.
        var found = FindNodesWithLocalAddress(
            configuration,
            node => new HostNames(dataDirectory ?? DataDirectory.DefaultPathOf(configuration.Name, node)));
        if (!found.IsEmpty) return found;
        await resolver.LookUpAsync(HostNames.GetHostNames(configuration, configuration.AllNodes)).ConfigureAwait(false);
        return FindNodesWithLocalAddress(configuration, _ => resolver);
    }

    /// <summary>Returns the error text for a search that has found no node, or several.</summary>
    public static string DescribeUnknownIdentity(ClusterConfiguration configuration, NodeSet found) =>
        $"cannot tell which node this machine is: it is called '{Environment.MachineName}' and has "
        + $"{(found.IsEmpty ? "none" : "several")} of the addresses of {string.Join(", ", configuration.Names)}; "
        + "say so with --node";

    private static NodeSet FindNodesWithLocalAddress(
        ClusterConfiguration configuration, Func<string, HostNames> hostNamesOf)
    {
        var localAddresses = NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(each => each.GetIPProperties().UnicastAddresses).Select(each => each.Address).ToHashSet();
        var found = NodeSet.Empty;
        foreach (var node in configuration.AllNodes)
        {
            var entry = configuration.Nodes[node.Index];
            if (localAddresses.Overlaps(entry.Addresses.SelectMany(hostNamesOf(entry.Name).AddressesOf))) found += node;
        }

        return found;
    }
}
