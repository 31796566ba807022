using System.Net.NetworkInformation;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Finds out which of the configured nodes this machine is.</summary>
internal static class Identity
{
    /// <summary>Returns this machine's node, and throws if that is unknown or ambiguous.</summary>
    /// <param name="asked">The node name that the operator gave; null to detect the node.</param>
    /// <param name="dataDirectory">Null for the default.</param>
    public static NodeId Of(
        ClusterConfiguration configuration, string? asked, string configPath, string? dataDirectory = null)
    {
        var names = string.Join(", ", configuration.Names);
        if (asked is not null)
            return configuration.FindNode(asked)
                ?? throw new ConfigurationFault($"{configPath}: there is no node '{asked}'; there are {names}");
        var search = FindAsync(configuration, dataDirectory, new HostNames(dataDirectory: null));
        var found = search.GetAwaiter().GetResult();
        if (found.Count == 1) return found.Lowest;
        throw new ConfigurationFault($"{configPath}: {WhyUnknown(configuration, found)}");
    }

    /// <summary>
    /// Returns the node that has this machine's host name or, if there is none, the nodes that have one of its
    /// addresses.
    /// </summary>
    /// <param name="resolved">Looks up names if no remembered address is local.</param>
    public static async Task<NodeSet> FindAsync(
        ClusterConfiguration configuration, string? dataDirectory, HostNames resolved)
    {
        var host = Environment.MachineName;
        var named = configuration.FindNode(host) ?? configuration.FindNode(host.Split('.')[0]);
        if (named is { } match) return NodeSet.Of(match);

        // Try the addresses that are saved in each node's data directory before asking the name service.
        var found = WithLocalAddress(
            configuration, node => new HostNames(dataDirectory ?? DataDirectory.DefaultOf(configuration.Name, node)));
        if (!found.IsEmpty) return found;
        await resolved.LookUpAsync(HostNames.NamesOf(configuration, configuration.AllNodes)).ConfigureAwait(false);
        return WithLocalAddress(configuration, _ => resolved);
    }

    public static string WhyUnknown(ClusterConfiguration configuration, NodeSet found) =>
        $"cannot tell which node this machine is: it is called '{Environment.MachineName}' and has "
        + $"{(found.IsEmpty ? "none" : "several")} of the addresses of {string.Join(", ", configuration.Names)}; "
        + "say so with --node";

    private static NodeSet WithLocalAddress(ClusterConfiguration configuration, Func<string, HostNames> namesOf)
    {
        var own = NetworkInterface.GetAllNetworkInterfaces()
            .SelectMany(each => each.GetIPProperties().UnicastAddresses).Select(each => each.Address).ToHashSet();
        var found = NodeSet.Empty;
        foreach (var node in configuration.AllNodes)
        {
            var entry = configuration.Nodes[node.Index];
            if (own.Overlaps(entry.Addresses.SelectMany(namesOf(entry.Name).AddressesOf))) found += node;
        }

        return found;
    }
}
