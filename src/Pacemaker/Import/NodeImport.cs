using System.Buffers.Binary;
using System.Xml;
using Ocf.Configuration;
using Ocf.Kernel;
using Ocf.Resources.Scheduling;
using Ocf.Scenarios;

namespace Ocf.Pacemaker;

/// <summary>Merges the nodes of the CIB with the node list of corosync.conf. The listed nodes come first.</summary>
/// <remarks>
/// A "listed" node has a section in that node list. An "unlisted" node is a member that only the CIB has. A remote node
/// is defined by a connection resource. A "ring" is Corosync's word for a network.
/// </remarks>
internal sealed class NodeImport
{
    private readonly List<NodeConfiguration> _nodes = [];
    private readonly List<string> _pacemakerNames = [];
    // Collects what the import has changed or left out, for the report to the user.
    private readonly ImportLedger _ledger;

    /// <exception cref="XmlException">There are no nodes, or too many.</exception>
    public NodeImport(SchedulerInput input, CorosyncFile? corosync, ImportLedger ledger)
    {
        _ledger = ledger;
        List<CorosyncSection> listed = [.. corosync?.Nodes ?? []];
        var connections = input.Resources.Where(IsConnection).ToList();
        var nodesWithoutConnection =
            input.Nodes.Where(node => !connections.Exists(each => each.Id == node.Name)).ToList();

        // This begins as all members of the CIB. MatchListedNodes removes those that are listed.
        var unlisted = nodesWithoutConnection.FindAll(node => node.Kind == NodeKind.Member);
        CheckNodeCount(Math.Max(listed.Count, unlisted.Count));
        var matches = MatchListedNodes(listed, unlisted);

        // Each network must reach every node, and unlisted and remote nodes have only one address.
        var hasSingleAddressNodes = unlisted.Count + connections.Count > 0;
        RingCount = hasSingleAddressNodes ? 1 : CountCompleteRings(listed);

        foreach (var (section, node) in listed.Zip(matches)) AddListed(section, node, corosync?.FindSection("quorum"));
        foreach (var node in unlisted)
            AddUnlisted(node, hasNodeList: listed.Count > 0, hasCorosyncFile: corosync is not null);
        foreach (var each in connections) AddRemote(each, input.Nodes.FirstOrDefault(node => node.Name == each.Id));
        foreach (var node in nodesWithoutConnection.Where(each => each.Kind != NodeKind.Member))
            ledger.ReportOmitted(
                node, ImportImpact.Placement,
                $"the remote node {node.Name} is left out: no ocf:pacemaker:remote has it");
    }

    public IReadOnlyList<NodeConfiguration> All => _nodes;

    /// <summary>The nodes' names in Pacemaker, by node index.</summary>
    public IReadOnlyList<string> PacemakerNames => _pacemakerNames;

    public NodeSet Ids => NodeSet.FirstNodes(_nodes.Count);

    /// <summary>The <c>nodeid</c> of each node in <c>corosync.conf</c>, by its name in Ocf.</summary>
    public Dictionary<string, uint> CorosyncIds { get; } = [];

    /// <summary>The number of Corosync rings (networks) that are imported.</summary>
    public int RingCount { get; }

    /// <summary>
    /// A placeholder address for the next node to be added. It is from the range reserved for documentation, so no
    /// machine has it.
    /// </summary>
    private string NextPlaceholderAddress => $"192.0.2.{_nodes.Count + 1}";

    /// <summary>Whether the resource is Pacemaker's connection to a remote node. Ocf needs no such resource.</summary>
    public static bool IsConnection(ResourceDefinition resource) =>
        resource is { Class: "ocf", Provider: "pacemaker", Type: "remote" };

    /// <summary>Finds a node by its name in Pacemaker. Returns null if there is none.</summary>
    public NodeId? Find(string? pacemakerName)
    {
        var index = _pacemakerNames.FindIndex(each => NodeName.Same(each, pacemakerName));
        return index >= 0 ? new NodeId((byte)index) : null;
    }

    public NodeSet FindAll(IEnumerable<string?> pacemakerNames) =>
        pacemakerNames.Select(Find).OfType<NodeId>().Aggregate(NodeSet.Empty, (all, node) => all + node);

    public string NameOf(NodeId node) => _nodes[node.Index].Name;

    /// <summary>Counts ring 0 and the consecutive further rings on which every listed node has an address.</summary>
    private static int CountCompleteRings(List<CorosyncSection> listed)
    {
        var furtherRings = Enumerable.Range(1, ClusterConfiguration.MaxNetworks - 1)
            .TakeWhile(ring => listed.All(each => AddressText.IsHost(each[$"ring{ring}_addr"] ?? "")));
        return 1 + furtherRings.Count();
    }

    private static void CheckNodeCount(int count)
    {
        if (count == 0) throw new XmlException("this CIB has no nodes; give a corosync.conf with a nodelist too");
        if (count > NodeSet.Capacity)
            throw new XmlException($"a cluster has at most {NodeSet.Capacity} nodes here, including remote ones");
    }

    /// <summary>
    /// Whether the node's id derives from this address. Without a nodeid, Corosync uses the IPv4 address, possibly with
    /// its highest bit cleared.
    /// </summary>
    private static bool HasIdFromAddress(NodeDefinition node, string? address)
    {
        if (AddressText.Parse(address)?.GetAddressBytes() is not { Length: 4 } bytes) return false;
        var id = BinaryPrimitives.ReadUInt32BigEndian(bytes);
        return node.Id == $"{id}" || node.Id == $"{id & int.MaxValue}";
    }

    /// <summary>
    /// Finds the CIB node for each section of the node list, and removes it from <paramref name="unmatched"/>. The
    /// strongest evidence is tried first: the name, the id, the short host name, and then a guess.
    /// </summary>
    private NodeDefinition?[] MatchListedNodes(List<CorosyncSection> listed, List<NodeDefinition> unmatched)
    {
        var matches = new NodeDefinition?[listed.Count];

        // By name.
        MatchRemaining((section, node) => NodeName.Same(node.Name, section["name"] ?? section["ring0_addr"]));

        // By node id.
        MatchRemaining((section, node) =>
            section["nodeid"] is { } id ? id == node.Id : HasIdFromAddress(node, section["ring0_addr"]));

        // By the host name without its domain, unless the section has only an IP address.
        MatchRemaining((section, node) => (section["name"] ?? section["ring0_addr"]) is { } host
            && AddressText.Parse(host) is null && NodeName.Same(node.Name.Split('.')[0], host.Split('.')[0]));

        // Guess that a section without a name belongs to the next unmatched node.
        MatchRemaining((section, _) => section["name"] is null, isGuess: true);
        return matches;

        void MatchRemaining(Func<CorosyncSection, NodeDefinition, bool> isMatch, bool isGuess = false)
        {
            foreach (var (i, section) in listed.Index())
            {
                if (matches[i] is not null || unmatched.Find(each => isMatch(section, each)) is not { } node) continue;
                matches[i] = node;
                unmatched.Remove(node);
                // Ask the user to check a guess, and a match whose name in corosync.conf differs from the CIB's.
                if (isGuess || !NodeName.Same(node.Name, section["name"] ?? node.Name))
                    _ledger.AddRemark(
                        section, "name", ImportImpact.Setup,
                        $"{section["name"] ?? section["ring0_addr"]} is taken to be the CIB's {node.Name}: check that");
            }
        }
    }

    /// <summary>Adds a node of the node list. <paramref name="node"/> is its match in the CIB, if it has one.</summary>
    private void AddListed(CorosyncSection section, NodeDefinition? node, CorosyncSection? quorum)
    {
        var listedName = section.Consume("name");
        var address = section.Consume("ring0_addr") ?? "";
        var name = node?.Name ?? listedName ?? address;
        if (uint.TryParse(section.Consume("nodeid") ?? node?.Id, out var id))
            CorosyncIds[NameSanitizer.Sanitize(name)] = id;
        if (!AddressText.IsHost(address))
        {
            address = NextPlaceholderAddress;
            _ledger.AddRemark(
                section, "ring0_addr", ImportImpact.Setup, $"the IP address of {name} is not known: replace {address}");
        }

        var votes = section.ConsumeNumber("quorum_votes") ?? quorum?.ConsumeNumber("votes") ?? 1;
        Add(node, new NodeConfiguration(name, votes, address)
        {
            FurtherAddresses =
                [.. Enumerable.Range(1, RingCount - 1).Select(i => section.Consume($"ring{i}_addr") ?? "")],
        });
    }

    private void AddUnlisted(NodeDefinition node, bool hasNodeList, bool hasCorosyncFile)
    {
        if (hasNodeList)
            _ledger.AddRemark(
                node, ImportImpact.Quorum,
                $"corosync.conf lacks {node.Name}, which has a vote here: remove the node, or replace "
                + $"{NextPlaceholderAddress}");
        else
            _ledger.AddRemark(
                node, ImportImpact.Setup,
                $"the address of {node.Name} is not known: replace {NextPlaceholderAddress}"
                + (hasCorosyncFile ? "" : ", or give corosync.conf too"));
        Add(node, new NodeConfiguration(node.Name, Votes: 1, NextPlaceholderAddress));
    }

    private void AddRemote(ResourceDefinition connection, NodeDefinition? node)
    {
        var name = connection.Id;
        var parameters = new Attributes(_ledger, connection.Parameters);
        var address = parameters.Consume("server|addr") ?? name;
        foreach (var key in (string[])["port", "reconnect_interval"])
            parameters.AddRemark(key, ImportImpact.Operation, "is left out: a remote node connects by itself here");
        foreach (var each in connection.Operations)
            _ledger.ReportOmitted(
                each, ImportImpact.Operation, $"the operations of {name} are left out: heartbeats watch a remote node");
        if (!AddressText.IsHost(address))
        {
            address = NextPlaceholderAddress;
            _ledger.AddRemark(name, ImportImpact.Setup, $"the address of {name} is not known: replace {address}");
        }

        Add(node, new NodeConfiguration(name, Votes: 0, address) { IsRemote = true });
    }

    /// <summary>Adds a node under a name that Ocf accepts, with the attributes of its CIB node, if any.</summary>
    private void Add(NodeDefinition? source, NodeConfiguration node)
    {
        CheckNodeCount(_nodes.Count + 1);
        var name = NameSanitizer.Sanitize(node.Name);
        var attributes = new Attributes(_ledger, source?.Attributes ?? []);
        if (name != node.Name)
            _ledger.AddRemark(
                source, ImportImpact.Setup,
                $"{node.Name} is called {name} here: {NameSanitizer.ExplainChange(node.Name)}");
        // A node's score matters only when planning from a CIB, so it need not be reported as left out.
        _ledger.FindElement(source)?.IgnoreAttributes("score");
        _pacemakerNames.Add(node.Name);
        _nodes.Add(node with
        {
            Name = name,
            Port = NodeConfiguration.DefaultPort,
            Utilization = new Attributes(_ledger, source?.Utilization ?? []).ConsumeUtilization(),
            Attributes = attributes.ConsumeAll(
                attributes.Names.Where(attributeName => NodeAttributesText.Check(name, attributeName) is null)),
        });
    }
}
