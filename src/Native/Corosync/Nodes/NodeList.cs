using Ocf.Resources;

namespace Ocf.Native;

/// <summary>The configured nodes that can be members, in the order of their numbers.</summary>
internal sealed record NodeList(IReadOnlyList<NodeSummary> All, StatusDetails Details)
{
    public NodeSummary Self => Find(Details.Node)
        ?? throw new CsException(CsError.NotSupported, "a remote node has no membership");

    /// <summary>
    /// Whether the node has quorum. In a two-node cluster a single node has it even before it fences its peer, unlike
    /// what Ocf's own clients see.
    /// </summary>
    public bool IsQuorate => Details is { IsQuorate: true, HasLeft: false };

    /// <summary>
    /// Returns the Corosync id for a node number. It is one higher, because Corosync reserves the id 0.
    /// </summary>
    public static uint ToCorosyncId(int number) => (uint)number + 1;

    public NodeSummary? Find(string name) => All.Cast<NodeSummary?>().FirstOrDefault(node => node?.Name == name);

    /// <summary>Returns the node with a Corosync id. The id 0 stands for the local node.</summary>
    public NodeSummary Get(uint id) => id == 0
        ? Self
        : All.Where(node => ToCorosyncId(node.Number) == id).Cast<NodeSummary?>().FirstOrDefault()
            ?? throw new CsException(CsError.NotExist, $"no node has the id {id}");
}
