using Ocf.Configuration;
using Ocf.Groups;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>The nodes that have reported a disk that fills (<see cref="OwnDisk"/>).</summary>
internal sealed class ShortDisks(ClusterConfiguration configuration)
{
    /// <summary>The value of the manager's status that counts them. It is absent while there are none.</summary>
    public const string StatusName = "nodes short of disk space";

    public NodeSet Low { get; private set; }

    public NodeSet Full { get; private set; }

    /// <returns>False if no plan changes.</returns>
    public bool Take(AttributesChanged changed)
    {
        var before = Full;
        if (changed.IsWhole) (Low, Full) = (NodeSet.Empty, NodeSet.Empty);
        for (var i = 0; i < changed.Changes.Count; i++)
        {
            var (name, value) = changed.Changes[i];
            if (name != AttributeName.Disk(name.Owner) || configuration.FindNode(name.Owner) is not { } node) continue;
            Low = value == AttributeName.DiskIsLow ? Low + node : Low - node;
            Full = value == AttributeName.DiskIsFull ? Full + node : Full - node;
        }

        return Full != before;
    }

    /// <summary>A node that is away cannot take its report back.</summary>
    public IEnumerable<string> WarningsOn(NodeId self, NodeSet members)
    {
        foreach (var node in (Low & members) - self)
            yield return $"knows that {configuration.NameOf(node)} is short of space for its data directory";
        foreach (var node in Full - self)
            yield return $"knows that {configuration.NameOf(node)} " + (members.Contains(node)
                ? "has no space for its data directory, so resources prefer other nodes"
                : "had no space for its data directory when it was last a member");
    }
}
