using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Decides which sets of nodes have quorum. A rule is safe if no two disjoint sets do; one that allows two needs
/// fencing to decide between them (paper 4.2.4). It must be a pure function, so that a test can enumerate every split.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IQuorumRule
{
    bool IsQuorate(NodeSet members);
}
