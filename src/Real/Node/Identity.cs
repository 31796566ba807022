using System.Net.NetworkInformation;
using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Real;

/// <summary>Finds out which of the configured nodes this machine is.</summary>
internal static class Identity
{
    /// <param name="dataDirectory">Null for the default.</param>
    public static NodeId Of(
        ClusterConfiguration configuration, string? asked, string configPath, string? dataDirectory = null)
    {
        var names = string.Join(", ", configuration.Names);
        if (asked is not null)
            return configuration.FindNode(asked)
                ?? throw new ConfigurationFault($"{configPath}: there is no node '{asked}'; there are {names}");
        var host = Environment.MachineName;
        if ((configuration.FindNode(host) ?? configuration.FindNode(host.Split('.')[0])) is { } named) return named;
        var found = WithLocalAddress(
            configuration, node => new HostNames(dataDirectory ?? DataDirectory.UsualOf(configuration.Name, node)));
        if (found.Count == 0)
        {
            var resolved = new HostNames(null);
            resolved.LookUpAsync(resolved.UnknownOf(configuration)).GetAwaiter().GetResult();
            found = WithLocalAddress(configuration, _ => resolved);
        }

        if (found.Count == 1) return found.Lowest;
        throw new ConfigurationFault(
            $"{configPath}: cannot tell which node this machine is: it is called '{host}' and has " +
            $"{(found.Count == 0 ? "none" : "several")} of the addresses of {names}; say so with --node");
    }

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
