using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>A node as read from a file.</summary>
internal sealed record NodeEntry(string Name, Place Place, int Votes, int Port, ClockModel Clock)
{
    public required NodeId Id { get; init; }

    /// <summary>One address for each network; empty if the file gives none.</summary>
    public IReadOnlyList<string> Addresses { get; init; } = [];

    public IReadOnlyList<KeyValuePair<string, int>> Utilization { get; init; } = [];

    public IReadOnlyList<KeyValuePair<string, string>> Attributes { get; init; } = [];

    public bool IsRemote { get; init; }

    public string Zone { get; init; } = "";

    public NodeConfiguration Configuration => new(Name, Votes, Addresses.FirstOrDefault(""), Port)
    {
        FurtherAddresses = Addresses.Skip(1).ToArray(),
        Utilization = Utilization,
        Attributes = Attributes,
        IsRemote = IsRemote,
        Zone = Zone,
    };
}

/// <summary>Reads <c>nodes</c> in its three forms: a list of names, a mapping by name, and a count.</summary>
/// <param name="networks">The names of the networks; empty for a single network.</param>
internal sealed class NodesReader(ValueReader values, IReadOnlyList<string> networks)
{
    private bool _addressesNeeded;

    /// <summary>Returns the nodes, or null if there is no usable list of them.</summary>
    public IReadOnlyList<NodeEntry>? Read(YamlNode? nodes, bool addressesNeeded)
    {
        _addressesNeeded = addressesNeeded;
        if (nodes is null) return null;
        var entries = nodes switch
        {
            YamlSequence list => ReadList(list),
            // A mapping with a 'count' generates that many nodes.
            // If 'count' is itself a mapping, it is a node that has this name.
            YamlMapping mapping when mapping.Find("count") is { } count and not YamlMapping =>
                ReadCount(mapping, count),
            YamlMapping mapping => ReadMapping(mapping),
            _ => null,
        };
        // For a mapping, null means an invalid count, which ReadCount has already reported.
        if (entries is null && nodes is YamlMapping) return null;
        // If nodes are listed but none was read, each was already rejected with an error of its own.
        var listsNodes = nodes is YamlMapping { Entries.Count: > 0 } or YamlSequence { Items.Count: > 0 };
        if (entries is [] && listsNodes) return null;
        if (entries is null)
            values.Diagnostics.Error(
                nodes.Place,
                Codes.WrongType,
                $"'nodes' must be a list of names or a mapping by name, not {nodes.Kind}");
        else if (entries.Count == 0)
            values.Diagnostics.Error(
                nodes.Place, Codes.BadCluster, "'nodes' is empty: a cluster has at least one node");
        else if (entries.Count > NodeSet.Capacity)
            values.Diagnostics.Error(
                nodes.Place,
                Codes.BadCluster,
                $"{entries.Count} nodes are more than the {NodeSet.Capacity} that a cluster can have");
        else
            return Validate(entries);
        return null;
    }

    private List<NodeEntry> ReadList(YamlSequence list)
    {
        var entries = new List<NodeEntry>();
        foreach (var item in list.Items)
            if (values.Scalar(item, "a node's name") is { } name)
                entries.Add(CreateDefaultEntry(name.Value, name.Place, entries.Count));
        return entries;
    }

    private List<NodeEntry>? ReadCount(YamlMapping mapping, YamlNode countNode)
    {
        var reader = new MappingReader(mapping, "'nodes'", values.Diagnostics);
        reader.Get("count"); // Marks the key as known.
        var count = values.Number(countNode, "'count'", otherwise: 0, min: 1, NodeSet.Capacity);
        var pattern = "n{i}";
        if (values.Scalar(reader.Get("name"), "'name'") is { } nameTemplate)
        {
            if (nameTemplate.Value.Contains("{i}", StringComparison.Ordinal)) pattern = nameTemplate.Value;
            else values.Diagnostics.Error(
                nameTemplate.Place, Codes.BadName,
                $"'{nameTemplate.Value}' lacks the place of the number; write {nameTemplate.Value}{{i}}");
        }

        reader.MarkUnsupported("zones");
        reader.Finish(); // Reports any unknown keys.
        if (count == 0) return null;
        return
        [
            .. Enumerable.Range(1, count).Select(i =>
                CreateDefaultEntry(
                    pattern.Replace("{i}", i.ToString(), StringComparison.Ordinal), mapping.Place, i - 1)),
        ];
    }

    private List<NodeEntry> ReadMapping(YamlMapping mapping)
    {
        var entries = new List<NodeEntry>();
        foreach (var (key, value) in mapping.Entries)
        {
            var hasNoSettings = value is YamlScalar { IsNull: true };
            var reader = hasNoSettings
                ? new MappingReader(new YamlMapping(key.Place, Entries: []), $"node '{key.Value}'", values.Diagnostics)
                : values.Mapping(value, $"node '{key.Value}'");
            if (reader is not null) entries.Add(ReadNode(key, reader, entries.Count));
        }

        return entries;
    }

    /// <summary>
    /// Creates a node with one vote and an exact clock, numbered by its position. The modulo only keeps the number
    /// valid until <see cref="Read"/> rejects a list that is too long.
    /// </summary>
    private static NodeEntry CreateDefaultEntry(string name, Place place, int position) =>
        new(name, place, Votes: 1, Port: 0, ClockModel.Right) { Id = new NodeId((byte)(position % NodeSet.Capacity)) };

    private NodeEntry ReadNode(YamlScalar name, MappingReader node, int position)
    {
        var number = values.Number(
            node.Get("number"), "'number'", position % NodeSet.Capacity, min: 0, NodeSet.Capacity - 1);
        var isRemote = values.Flag(node.Get("remote"), "'remote'", otherwise: false);
        var votes = values.Number(node.Get("votes"), "'votes'", isRemote ? 0 : 1, min: 0, max: 255);
        if (isRemote && votes > 0)
            values.Diagnostics.Error(
                name.Place, Codes.Contradiction, $"the remote node '{name.Value}' cannot vote; remove 'votes'");
        var addresses = NetworksText.ReadAddresses(values, node.Get("address"), networks);
        var port = values.Number(node.Get("port"), "'port'", NodeConfiguration.DefaultPort, min: 1, max: 65535);
        var clock = ReadClock(node.Get("clock"));
        var utilization = UtilizationText.Read(values, node.Get("utilization"));
        var zone = ZoneCheck.Read(values, node.Get("zone"));
        var attributes = NodeAttributesText.Read(values, node.Get("attributes"), name.Value);
        node.MarkUnsupported("disk");
        node.Finish();
        // A node without an address has no port either.
        return new NodeEntry(name.Value, name.Place, votes, addresses.Count == 0 ? 0 : port, clock)
        {
            Addresses = addresses,
            Id = new NodeId((byte)number),
            Utilization = utilization,
            Attributes = attributes,
            IsRemote = isRemote,
            Zone = zone,
        };
    }

    private ClockModel ReadClock(YamlNode? node)
    {
        if (values.Mapping(node, "'clock'") is not { } clock) return ClockModel.Right;
        var drift = values.RatePpm(clock.Get("drift"), "'drift'");
        var offset = values.SignedTime(clock.Get("offset"), "'offset'");
        clock.Finish();
        return new ClockModel(offset, drift);
    }

    /// <summary>Reports invalid or duplicate names, numbers and addresses, and returns the entries unchanged.</summary>
    private List<NodeEntry> Validate(List<NodeEntry> entries)
    {
        var usedNames = new SortedSet<string>(StringComparer.OrdinalIgnoreCase);
        var usedEndpoints = new SortedSet<string>(StringComparer.Ordinal);
        var namesByNumber = new string?[NodeSet.Capacity];
        foreach (var entry in entries)
        {
            if (namesByNumber[entry.Id.Index] is { } other)
                values.Diagnostics.Error(
                    entry.Place,
                    Codes.DuplicateName,
                    $"node '{entry.Name}' has the number {entry.Id.Index}, as has '{other}'; a node without "
                    + "'number' has its place in the list, counted from 0");
            namesByNumber[entry.Id.Index] = entry.Name;
            if (Names.CheckReferable(entry.Name, "node's name") is { } nameError)
                values.Diagnostics.Error(entry.Place, Codes.BadName, nameError);
            if (!usedNames.Add(entry.Name))
                values.Diagnostics.Error(entry.Place, Codes.DuplicateName, $"node '{entry.Name}' is listed twice");
            if (entry.Addresses.Count == 0 && _addressesNeeded)
                values.Diagnostics.Error(
                    entry.Place,
                    Codes.MissingKey,
                    $"node '{entry.Name}' lacks its address; write {entry.Name}: {{address: 10.0.0.1}}");
            // Normalise IP addresses, so that two spellings of the same address are equal.
            string[] nodeAddresses = [.. entry.Addresses.Select(text => AddressText.Parse(text)?.ToString() ?? text)];
            if (nodeAddresses.Distinct().Count() < nodeAddresses.Length)
                values.Diagnostics.Error(
                    entry.Place, Codes.DuplicateName, $"node '{entry.Name}' has the same address in two networks");
            else if (!TryReserveEndpoints(nodeAddresses, entry.Port))
                values.Diagnostics.Error(
                    entry.Place, Codes.DuplicateName, $"node '{entry.Name}' has the address and port of another node");
        }

        if (entries.Sum(entry => entry.Votes) == 0)
            values.Diagnostics.Error(
                entries[0].Place, Codes.BadCluster, "no node has a vote, so there is never quorum");
        return entries;

        // Records a node's endpoints as used. Returns false at the first one that is in use already.
        bool TryReserveEndpoints(string[] hosts, int port) =>
            hosts.All(address => usedEndpoints.Add($"{address} {port}"));
    }
}
