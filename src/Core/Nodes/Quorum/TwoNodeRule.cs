using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// The quorum rule for <c>two-node</c>, as in Corosync's votequorum(5): either of two nodes may act alone. Both sides
/// of a cut link are quorate, so the fencing race decides. A node that has just started must first have seen the other
/// (wait-for-all), which <see cref="NodeQuorum"/> enforces.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class TwoNodeRule : IQuorumRule
{
    public bool IsQuorate(NodeSet members) => !members.IsEmpty;
}
