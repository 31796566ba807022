using Ocf.Resources;

namespace Ocf.Native;

/// <summary>
/// The configured nodes that can be members, in the order of their numbers. The Corosync-compatible libraries use this
/// list to translate between Ocf's nodes and Corosync's node ids.
/// </summary>
internal sealed record NodeList(IReadOnlyList<NodeSummary> All, StatusDetails Details)
{
    public NodeSummary Self => Find(Details.Node)
        ?? throw new CsException(CsError.NotSupported, "a remote node has no membership");

    /// <summary>
    /// Whether the local node has quorum, as Corosync's clients see it. In a two-node cluster, a lone node has quorum
    /// here even before it has fenced its peer. Ocf's own clients see quorum only after that fencing.
    /// </summary>
    public bool IsQuorate => Details is { IsQuorate: true, HasLeft: false };

    /// <summary>
    /// Returns the Corosync id for a node number. It is one higher, because Corosync reserves the id 0.
    /// </summary>
    public static uint ToCorosyncId(int number) => (uint)number + 1;

    // NodeSummary is a struct, so the cast is needed for FirstOrDefault to return null when no node matches.
    public NodeSummary? Find(string name) => All.Cast<NodeSummary?>().FirstOrDefault(node => node?.Name == name);

    /// <summary>Returns the node with a Corosync id. The id 0 stands for the local node.</summary>
    public NodeSummary Get(uint id) => id == 0
        ? Self
        : All.Where(node => ToCorosyncId(node.Number) == id).Cast<NodeSummary?>().FirstOrDefault()
            ?? throw new CsException(CsError.NotExist, $"no node has the id {id}");
}
