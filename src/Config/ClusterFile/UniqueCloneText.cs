using System.Net;
using System.Numerics;
using Ocf.Resources;

namespace Ocf.Scenarios;

/// <summary>
/// Reads and writes the cluster file's sections for a globally unique <c>clone</c> and for a <c>bundle</c>. Both
/// describe a template group (the pattern), which is expanded into numbered instances.
/// </summary>
public static class UniqueCloneText
{
    private const string FirstAddressKey = "ip-range-start";

    /// <summary>The keys of <c>network</c>, with the parameters of IPaddr2 that they become.</summary>
    private static readonly (string Key, string Parameter)[] NetworkKeys =
        [(FirstAddressKey, "ip"), ("host-netmask", "cidr_netmask"), ("host-interface", "nic")];

    /// <summary>Expands the clone's pattern into one resource group for each instance.</summary>
    public static IEnumerable<ResourceGroup> Instances(UniqueClone clone)
    {
        var nextResourceIndex = clone.Pattern.Members[0].Index;
        for (var number = 0; number < clone.Max; number++)
        {
            var instance = new CloneInstance(clone, number);
            var address = GetInstanceAddress(clone, number);
            var members = new List<Resource>();
            // An instance of a bundle with a network gets an IP address resource as its first member.
            var templates =
                address is null ? clone.Pattern.Members : [CreateAddressResource(clone), .. clone.Pattern.Members];
            foreach (var member in templates)
                members.Add(member with
                {
                    Index = nextResourceIndex++,
                    Id = $"{member.Id}-{number}",
                    Instance = instance,
                    Parameters = [.. member.Parameters.Select(each => ExpandPlaceholders(each, number, address))],
                });
            yield return clone.Pattern with
            {
                Index = clone.Pattern.Index + number, Id = $"{clone.Id}-{number}", Members = members,
            };
        }
    }

    internal static UniqueClone? ReadClone(
        ValueReader values, YamlNode? node, string where, ResourceGroup pattern, int nodeCount)
    {
        if (values.Mapping(node, $"'clone' of {where}") is not { } clone) return null;
        clone.Get("globally-unique"); // Marks the key as known, so that Finish does not report it.
        var max = values.Number(clone.Get("clone-max"), "'clone-max'", nodeCount, min: 1, UniqueClone.MostInstances);
        var nodeMax = values.Number(
            clone.Get("clone-node-max"), "'clone-node-max'", otherwise: 1, min: 1, UniqueClone.MostInstances);
        var isOrdered = values.Flag(clone.Get("ordered"), "'ordered'", otherwise: false);
        var promotedMax = CloneReader.ReadPromotedMax(values, clone, where, max);
        var promotedNodeMax = values.Number(
            clone.Get("promoted-node-max"), "'promoted-node-max'", otherwise: 1, min: 1, nodeMax);
        foreach (var key in (string[])["notify", "interleave", "clone-min"])
            if (clone.Get(key) is { } unsupported and not YamlScalar { Flag: false })
                values.Diagnostics.Error(
                    unsupported.Place, Codes.Contradiction,
                    $"only an anonymous clone has '{key}'; remove it, or 'globally-unique'");
        clone.Finish();
        return new UniqueClone(pattern, max, nodeMax)
        {
            IsOrdered = isOrdered, PromotedMax = promotedMax, PromotedNodeMax = promotedNodeMax,
        };
    }

    internal static UniqueClone? ReadBundle(ValueReader values, YamlNode? node, string where, ResourceGroup pattern)
    {
        if (values.Mapping(node, $"'bundle' of {where}") is not { } bundle) return null;
        var max = values.Number(
            bundle.Get("replicas"), "'replicas'", otherwise: 1, min: 1, UniqueClone.MostInstances);
        var nodeMax = values.Number(
            bundle.Get("replicas-per-host"), "'replicas-per-host'", otherwise: 1, min: 1, UniqueClone.MostInstances);
        var network = new List<KeyValuePair<string, string>>();
        if (values.Mapping(bundle.Get("network"), "'network'") is { } networkSection)
        {
            networkSection.Require(FirstAddressKey);
            foreach (var (key, _) in NetworkKeys)
                if (values.Scalar(networkSection.Get(key), $"'{key}'") is { } value)
                    network.Add(new(key, value.Value));
            networkSection.Finish();
        }

        if (bundle.Get("image") is { } image)
            values.Diagnostics.Error(
                image.Place,
                Codes.Contradiction,
                "a bundle starts no container by itself; put an agent such as ocf:heartbeat:podman into its 'group'");
        foreach (var key in (string[])["promotable", "promoted-max", "notify"])
            if (bundle.Get(key) is { } unsupported)
                values.Diagnostics.Error(
                    unsupported.Place, Codes.Contradiction,
                    $"replicas have no '{key}'; remove it, or write a 'clone' in the place of the 'bundle'");
        bundle.Finish();
        var result = new UniqueClone(pattern, max, nodeMax) { IsBundle = true, Network = network };
        if (network.Count > 0 && GetInstanceAddress(result, max - 1) is null)
            values.Diagnostics.Error(
                bundle.Mapping.Place,
                Codes.BadCluster,
                $"'{FirstAddressKey}' must be the first of {max} IP addresses, such as 10.0.0.10");
        return result;
    }

    /// <summary>Returns the section's key, which is <c>clone</c> or <c>bundle</c>, and its content.</summary>
    internal static (string Key, YamlMapping Value) Write(UniqueClone clone)
    {
        var builder = new MappingBuilder();
        if (!clone.IsBundle)
        {
            var cloneSection = builder.AddFlag("globally-unique", true)
                .Add("clone-max", $"{clone.Max}")
                .AddUnless(clone.NodeMax == 1, "clone-node-max", $"{clone.NodeMax}")
                .AddFlag("promotable", clone.PromotedMax > 0)
                .AddUnless(clone.PromotedMax <= 1, "promoted-max", $"{clone.PromotedMax}")
                .AddUnless(clone.PromotedNodeMax == 1, "promoted-node-max", $"{clone.PromotedNodeMax}")
                .AddFlag("ordered", clone.IsOrdered);
            return ("clone", cloneSection.Mapping);
        }

        var network = new MappingBuilder();
        foreach (var (key, value) in clone.Network) network.Add(key, value);
        var bundleSection = builder.Add("replicas", $"{clone.Max}")
            .AddUnless(clone.NodeMax == 1, "replicas-per-host", $"{clone.NodeMax}")
            .AddUnlessEmpty("network", network);
        return ("bundle", bundleSection.Mapping);
    }

    private static KeyValuePair<string, string> ExpandPlaceholders(
        KeyValuePair<string, string> parameter, int number, string? address)
    {
        var value = parameter.Value.Replace("${instance}", $"{number}", StringComparison.Ordinal);
        return new(parameter.Key, value.Replace("${address}", address ?? "${address}", StringComparison.Ordinal));
    }

    /// <summary>Creates the template of the resource that holds the IP address of each instance.</summary>
    private static Resource CreateAddressResource(UniqueClone bundle) => ResourceOptions.Defaults with
    {
        Id = $"{bundle.Id}-ip",
        Agent = "ocf:heartbeat:IPaddr2",
        Parameters =
        [
            .. from each in bundle.Network
               join known in NetworkKeys on each.Key equals known.Key
               select KeyValuePair.Create(known.Parameter, each.Key == FirstAddressKey ? "${address}" : each.Value),
        ],
    };

    /// <summary>
    /// Returns the IP address of an instance, or null if the clone has no network or the address is out of range.
    /// </summary>
    private static string? GetInstanceAddress(UniqueClone clone, int number)
    {
        var text = clone.Network.FirstOrDefault(each => each.Key == FirstAddressKey).Value;
        if (AddressText.Parse(text) is not { } first) return null;
        var bytes = first.GetAddressBytes();
        // Treat the address as one big number, so that the addition carries from byte to byte.
        var numericAddress = new BigInteger(bytes, isUnsigned: true, isBigEndian: true) + number;
        var sum = numericAddress.ToByteArray(isUnsigned: true, isBigEndian: true);
        if (sum.Length > bytes.Length) return null;
        var leadingZeros = new byte[bytes.Length - sum.Length];
        return new IPAddress([.. leadingZeros, .. sum]).ToString();
    }
}
