using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// The votes of the nodes in one configuration (paper 4.2.4). A node that is not configured has none.
/// </summary>
internal readonly struct Votes
{
    private readonly int[] _votesByNode;

    // The nodes that have exactly one vote. They are counted with one set operation instead of a loop.
    private readonly NodeSet _singleVoteNodes;

    public Votes(IReadOnlyList<NodeConfiguration> nodes)
    {
        _votesByNode = new int[nodes.Count];
        foreach (var node in NodeSet.FirstNodes(_votesByNode.Length))
        {
            _votesByNode[node.Index] = nodes[node.Index].Votes;
            Total += _votesByNode[node.Index];
            if (_votesByNode[node.Index] == 1) _singleVoteNodes += node;
        }
    }

    /// <summary>The sum of all votes.</summary>
    public int Total { get; }

    /// <summary>Returns the sum of the votes of these nodes.</summary>
    public int SumOf(NodeSet members)
    {
        var votes = (members & _singleVoteNodes).Count;
        foreach (var node in (members - _singleVoteNodes) & NodeSet.FirstNodes(_votesByNode.Length))
            votes += _votesByNode[node.Index];
        return votes;
    }

    /// <summary>Whether these nodes have more than half of all votes.</summary>
    public bool IsMajority(NodeSet members) => 2 * SumOf(members) > Total;
}
