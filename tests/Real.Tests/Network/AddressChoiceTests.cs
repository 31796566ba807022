using System.Net;
using Ocf.Real;

namespace Ocf.Tests;

/// <summary>The address of each node, where host names have several.</summary>
public sealed class AddressChoiceTests
{
    [Theory]
    [InlineData("172.17.0.1 192.0.2.1", "192.0.2.2", "192.0.2.1 192.0.2.2")]
    [InlineData("172.17.0.1 192.0.2.1", "172.17.0.1 192.0.2.2", "192.0.2.1 192.0.2.2")]
    [InlineData("172.17.0.1 192.0.2.1", "172.18.0.1 192.0.2.2", "192.0.2.1 192.0.2.2")]
    [InlineData("10.0.0.1 192.0.2.1", "10.0.0.2 192.0.2.2", "10.0.0.1 10.0.0.2")]
    public void A_node_uses_the_address_that_reaches_its_peer(string own, string peer, string expected)
    {
        var local = Parse(own);
        // Each address has a /24, and the last one has the default route.
        var choice = new AddressSelector(
            local.Contains, target => local.FirstOrDefault(each => IsSameNetwork(each, target), local[^1]));

        Assert.Equal(Parse(expected), choice.Choose([local, Parse(peer)], self: 0));
    }

    private static bool IsSameNetwork(IPAddress one, IPAddress other) =>
        one.GetAddressBytes().Take(3).SequenceEqual(other.GetAddressBytes().Take(3));

    private static IPAddress[] Parse(string addresses) => [.. addresses.Split(' ').Select(IPAddress.Parse)];
}
