using System.Globalization;
using Ocf.Kernel;

namespace Ocf.Resources.Scheduling;

/// <summary>
/// Adds the nodes and resources that a configuration implies without listing them: remote nodes behind connections, the
/// connections to guest nodes, and the containers, addresses and connections of a bundle.
/// </summary>
/// <remarks>
/// A connection is the resource through which the cluster reaches a remote node. A guest node is a remote node that
/// runs inside a resource, such as a virtual machine. A bundle is a set of identical containers, called replicas.
/// </remarks>
internal sealed class ImpliedResourceExpander
{
    // The last part of a replica's IPv4 address runs from 1 to this number.
    private const int HostsPerSubnet = 254;

    private readonly List<NodeDefinition> _nodes;
    private readonly List<ResourceDefinition> _resources;

    private ImpliedResourceExpander(SchedulerInput input)
    {
        _nodes = [.. input.Nodes];
        _nodes.RemoveAll(node => node.Kind != NodeKind.Member);
        _resources = new List<ResourceDefinition>(input.Resources.Count);
        foreach (var definition in input.Resources)
        {
            _resources.Add(definition.Kind == ResourceKind.Bundle ? ExpandBundle(definition) : definition);
            AddImpliedNodes(definition);
        }

        // The configured list of nodes may have an entry with an administrator's settings for an implied node. Use that
        // entry, but keep the implied kind and id.
        foreach (var node in input.Nodes.Where(node => node.Kind != NodeKind.Member))
        {
            var index = _nodes.FindIndex(known => known.Name == node.Name);
            if (index < 0) continue;
            _nodes[index] = node with { Kind = _nodes[index].Kind, Id = _nodes[index].Id };
        }
    }

    /// <summary>
    /// Returns all nodes and resources, including the implied ones. Most configurations imply none, and their lists
    /// are returned as they are.
    /// </summary>
    public static (IReadOnlyList<NodeDefinition> Nodes, IReadOnlyList<ResourceDefinition> Resources) ExpandAll(
        SchedulerInput input)
    {
        if (input.Nodes.All(node => node.Kind == NodeKind.Member) && !input.Resources.Any(ImpliesNodesOrResources))
            return (input.Nodes, input.Resources);
        var expander = new ImpliedResourceExpander(input);
        return ([.. expander._nodes.OrderBy(node => node.Kind)], expander._resources);
    }

    private static bool ImpliesNodesOrResources(ResourceDefinition definition) =>
        definition.Kind == ResourceKind.Bundle || IsConnection(definition) || FindGuestName(definition) is not null
        || definition.Children.Any(ImpliesNodesOrResources);

    private static bool IsConnection(ResourceDefinition definition) =>
        definition is { Class: "ocf", Provider: "pacemaker", Type: "remote" };

    /// <summary>Returns the name of the guest node that runs inside this resource; null if there is none.</summary>
    private static string? FindGuestName(ResourceDefinition definition) => FindMetaAttribute(definition, "remote-node");

    private static string? FindMetaAttribute(ResourceDefinition definition, string name)
    {
        for (var block = 0; block < definition.Meta.Count; block++)
            for (var index = 0; index < definition.Meta[block].Values.Count; index++)
                if (definition.Meta[block].Values[index].Key == name)
                    return definition.Meta[block].Values[index].Value;
        return null;
    }

    /// <summary>Adds the remote and guest nodes that a resource implies, and the connection to each guest.</summary>
    private void AddImpliedNodes(ResourceDefinition definition)
    {
        for (var index = 0; index < definition.Children.Count; index++) AddImpliedNodes(definition.Children[index]);
        if (definition.Kind != ResourceKind.Primitive) return;
        if (IsConnection(definition)) AddNode(definition.Id, NodeKind.Remote);
        if (FindGuestName(definition) is not { } guest) return;
        AddNode(guest, NodeKind.Guest);
        _resources.Add(CreateConnection(guest, definition.Id));
    }

    private void AddNode(string name, NodeKind kind)
    {
        Invariant.That(kind != NodeKind.Member);
        if (!_nodes.Exists(node => node.Name == name)) _nodes.Add(new NodeDefinition(name, name, kind));
    }

    private static ResourceDefinition CreateConnection(string node, string container) =>
        CreateImpliedPrimitive(id: node, provider: "pacemaker", type: "remote", monitorInterval: "30s", container);

    private static ResourceDefinition CreateImpliedPrimitive(
        string id, string provider, string type, string monitorInterval, string? container = null) =>
        new(ResourceKind.Primitive, id)
        {
            Class = "ocf",
            Provider = provider,
            Type = type,
            IsImplied = true,
            Meta = container is null ? [] : [CreateBlock(("container", container))],
            Operations =
            [
                new OperationDefinition(
                    id + "-monitor",
                    "monitor",
                    Written.Milliseconds(monitorInterval),
                    Role.Unknown,
                    Enabled: true,
                    OnFail: null,
                    Timeout: null,
                    Meta: []),
            ],
        };

    private static AttributeBlock CreateBlock(params IEnumerable<(string Name, string Value)> values) =>
        new(Id: "", Score: 0, Rule: null, [.. values.Select(pair => KeyValuePair.Create(pair.Name, pair.Value))]);

    private static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>
    /// Gives a bundle its children: a clone of the replicas and, if the bundle holds a resource, a clone of that.
    /// </summary>
    private ResourceDefinition ExpandBundle(ResourceDefinition bundle)
    {
        if (bundle.Container is not { } container) return bundle;
        var replicas = new List<ResourceDefinition>();
        for (var number = 0; number < container.Replicas; number++)
            replicas.Add(CreateReplica(bundle, container, number));
        var count = FormatNumber(container.Replicas);
        var children = new List<ResourceDefinition>
        {
            new(ResourceKind.Clone, bundle.Id + "-replicas")
            {
                IsImplied = true,
                Meta =
                [
                    CreateBlock(("globally-unique", "true"), ("clone-max", count),
                        ("clone-node-max", FormatNumber(container.ReplicasPerHost))),
                ],
                Children = replicas,
            },
        };
        if (bundle.Children is [var innerResource, ..])
            children.Add(new ResourceDefinition(
                ResourceKind.Clone, bundle.Id + (container.PromotedMax > 0 ? "-master" : "-clone"))
            {
                Meta =
                [
                    CreateBlock(("clone-max", count), ("clone-node-max", "1"),
                        ("globally-unique", container.ReplicasPerHost > 1 ? "true" : "false"),
                        ("promotable", container.PromotedMax > 0 ? "true" : "false"),
                        ("promoted-max", FormatNumber(container.PromotedMax))),
                    .. innerResource.Meta,
                ],
                Children = [innerResource],
            });
        return bundle with { Children = children };
    }

    /// <summary>Creates one replica: a group of its container, with an address and a connection if needed.</summary>
    private ResourceDefinition CreateReplica(ResourceDefinition bundle, ContainerDefinition container, int number)
    {
        var replicaName = $"{bundle.Id}-{FormatNumber(number)}";
        var containerId = $"{bundle.Id}-{container.Technology}-{FormatNumber(number)}";
        var members = new List<ResourceDefinition>();
        if (container.FirstAddress is { } firstAddress)
            members.Add(CreateImpliedPrimitive(
                $"{bundle.Id}-ip-{OffsetAddress(firstAddress, number)}", "heartbeat", "IPaddr2", "60s"));
        members.Add(CreateImpliedPrimitive(containerId, "heartbeat", container.Technology, "60s"));
        if (container.HasConnection)
        {
            members.Add(CreateConnection(replicaName, containerId));
            AddNode(replicaName, NodeKind.Guest);
        }

        return new ResourceDefinition(
            ResourceKind.Group, replicaName + "-replica") { IsImplied = true, Children = members };
    }

    /// <summary>Adds an offset to an IPv4 address. Any other text is returned unchanged.</summary>
    private static string OffsetAddress(string address, int offset)
    {
        Invariant.That(offset >= 0);
        if (address.Split('.') is not [var first, var second, var third, var fourth]) return address;
        if (!byte.TryParse(third, CultureInfo.InvariantCulture, out var network)) return address;
        if (!byte.TryParse(fourth, CultureInfo.InvariantCulture, out var host)) return address;

        // Count the hosts from zero, and carry into the third part: 10.0.0.254 plus one is 10.0.1.1.
        var hostIndex = host + offset - 1;
        var subnet = FormatNumber(network + hostIndex / HostsPerSubnet);
        return $"{first}.{second}.{subnet}.{FormatNumber(hostIndex % HostsPerSubnet + 1)}";
    }
}
