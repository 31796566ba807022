using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>
/// The votes of the nodes in one configuration (paper 4.2.4). A node that is not configured has none.
/// </summary>
internal readonly struct Votes
{
    private readonly int[] _of;

    // The nodes that have exactly one vote. They are counted with one set operation instead of a loop.
    private readonly NodeSet _withOne;

    public Votes(IReadOnlyList<NodeConfiguration> nodes)
    {
        _of = new int[nodes.Count];
        foreach (var node in NodeSet.FirstNodes(_of.Length))
        {
            _of[node.Index] = nodes[node.Index].Votes;
            All += _of[node.Index];
            if (_of[node.Index] == 1) _withOne += node;
        }
    }

    /// <summary>The sum of all votes.</summary>
    public int All { get; }

    /// <summary>Returns the sum of the votes of these nodes.</summary>
    public int Of(NodeSet members)
    {
        var votes = (members & _withOne).Count;
        foreach (var node in (members - _withOne) & NodeSet.FirstNodes(_of.Length)) votes += _of[node.Index];
        return votes;
    }

    /// <summary>Whether these nodes have more than half of all votes.</summary>
    public bool IsMajority(NodeSet members) => 2 * Of(members) > All;
}
