using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Scenarios;

/// <summary>Looks up the nodes of a cluster file by name while the rest of the file is being read.</summary>
internal sealed class NodeNames(IReadOnlyList<NodeEntry> nodes, Diagnostics diagnostics)
{
    private const int MaxNamesInHint = 10;

    public int Count => nodes.Count;

    public NodeSet Ids { get; } = nodes.Aggregate(NodeSet.Empty, (ids, node) => ids + node.Id);

    public IEnumerable<string> All => nodes.Select(node => node.Name);

    public string NameOf(NodeId id) => nodes.First(node => node.Id == id).Name;

    public bool IsRemote(NodeId id) => nodes.First(node => node.Id == id).IsRemote;

    public NodeId? TryFind(string name)
    {
        foreach (var node in nodes)
            if (NodeName.Same(node.Name, name))
                return node.Id;
        return null;
    }

    /// <summary>Returns the node with that name, or reports an error and returns null.</summary>
    public NodeId? Find(string name, Place place)
    {
        var found = TryFind(name);
        if (found is null)
            diagnostics.Error(place, Codes.UnknownNode, $"unknown node '{name}'.{Hint(name)}");
        return found;
    }

    /// <summary>
    /// Returns a hint for an unknown name: the node that was probably meant, or else a list of the nodes.
    /// </summary>
    public string Hint(string name)
    {
        var hint = Suggestion.For(name, All);
        if (hint != "") return hint;
        var ellipsis = Count > MaxNamesInHint ? ", ..." : "";
        return $" The nodes are {string.Join(", ", All.Take(MaxNamesInHint))}{ellipsis}.";
    }
}
