using Ocf.Configuration;

namespace Ocf.Scenarios;

/// <summary>Adds a node to a cluster file, and sets or clears <c>two-node</c> as the new size needs.</summary>
internal sealed record AddNode(NodeConfiguration Node, int Number) : FileEdit
{
    internal override EditFault? Change(ref YamlMapping file)
    {
        var nodes = file.Find("nodes") as YamlMapping ?? new YamlMapping(Place: default, Entries: []);
        if (nodes.KeyOfNode(Node.Name) is not null)
            return new EditFault(EditFaultKind.Exists, $"there is a node '{Node.Name}' already");
        var previousNodeNames = DeviceTree.NodesOf(file);
        var addresses = MappingBuilder.CreateSequence(Node.Addresses);
        // A single address is written without a list.
        var entry =
            new MappingBuilder().Add("address", addresses.Items is [var singleAddress] ? singleAddress : addresses)
                .AddUnless(Node.Port == NodeConfiguration.DefaultPort, "port", $"{Node.Port}")
                .AddUnless(Node.Zone == "", "zone", Node.Zone)
                .AddUnless(Node.Votes == 1, "votes", $"{Node.Votes}")
                .Add("number", $"{Number}");
        nodes = nodes.Put(Node.Name, entry.Mapping);
        file = file.Put("nodes", nodes);
        // The node becomes a target of each fence device whose host map already names it.
        foreach (var device in file.ItemsOf(DeviceTree.Key).OfType<YamlMapping>().ToList())
            file = DeviceTree.Replace(file, device, [MappedTargets.WithNode(device, previousNodeNames, Node.Name)]);
        // An empty value removes the option.
        file = file.Put("quorum", "two-node", TwoNodeOption.IsApplicable(file) ? "true" : "");
        return null;
    }
}
