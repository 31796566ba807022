using System.Net;
using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Reads the names of the networks of a cluster, and the addresses of a node in them.</summary>
internal static class NetworksText
{
    public static IReadOnlyList<string> ReadNames(ValueReader values, YamlNode? networks)
    {
        var names = new List<string>();
        var items = values.List(networks, "'networks'");
        foreach (var item in items)
        {
            if (values.Scalar(item, "a network's name") is not { } name) continue;
            if (Names.Check(name.Value, "network's name") is { } nameError)
                values.Diagnostics.Error(name.Place, Codes.BadName, nameError);
            if (names.Contains(name.Value))
                values.Diagnostics.Error(name.Place, Codes.DuplicateName, $"network '{name.Value}' is listed twice");
            names.Add(name.Value);
        }

        if (networks is YamlSequence && items.Count is < 2 or > ClusterConfiguration.MaxNetworks)
            values.Diagnostics.Error(
                networks.Place, Codes.BadCluster,
                $"'networks' names 2 to {ClusterConfiguration.MaxNetworks} networks; leave it out for a single one");
        return names;
    }

    /// <param name="networks">The names of the networks; empty for a single network.</param>
    /// <returns>One address for each network, or none if the node has no <c>address</c>.</returns>
    public static IReadOnlyList<string> ReadAddresses(
        ValueReader values, YamlNode? address, IReadOnlyList<string> networks)
    {
        if (address is null) return [];
        var addresses = new List<string>();
        var items = address is YamlSequence list ? list.Items : [address];
        foreach (var item in items)
        {
            if (values.Scalar(item, "'address'") is not { } text) continue;
            if (!AddressText.IsHost(text.Value))
                values.Diagnostics.Error(
                    text.Place, Codes.BadCluster,
                    HasPort(text.Value)
                        ? $"'{text.Value}' includes a port; write that as the node's 'port'"
                        : $"'{text.Value}' is not an IP address such as 10.0.0.1, nor a host name");
            addresses.Add(text.Value);
        }

        if (items.Count != Math.Max(1, networks.Count))
            values.Diagnostics.Error(
                address.Place, Codes.BadCluster,
                networks.Count == 0
                    ? "a node has one address, unless the cluster names several networks: networks: [lan, backup]"
                    : $"a node has one address in each network; write address: [{string.Join(", ", networks)}] with "
                    + "the addresses in the place of the names");
        return addresses;
    }

    private static bool HasPort(string text) => (IPEndPoint.TryParse(text, out var endPoint) && endPoint.Port > 0)
        || (text.Split(':') is [_, var port] && ushort.TryParse(port, out _));
}
