using Ocf.Kernel;

namespace Ocf.Groups;

/// <summary>
/// Identifies one request of one client ("program" in the API), uniquely for the lifetime of the cluster.
/// </summary>
/// <remarks>
/// This folder has the group services, one in each subfolder. <c>Messaging</c> orders messages within a view, and
/// <c>State</c> keeps the replicated state. The others, such as barriers, queues and transactions, build on these two,
/// and share this type to match an agreed result to the request that caused it.
/// </remarks>
/// <param name="Node">The node that received the request.</param>
/// <param name="Life">The incarnation of the node that received it.</param>
/// <param name="Number">Grows with each request of that incarnation.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly partial record struct ProgramCall(NodeId Node, ulong Life, ulong Number) : IComparable<ProgramCall>
{
    public int CompareTo(ProgramCall other)
    {
        if (Node != other.Node) return Node.CompareTo(other.Node);
        return Life != other.Life ? Life.CompareTo(other.Life) : Number.CompareTo(other.Number);
    }
}
