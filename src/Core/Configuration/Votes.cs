using Ocf.Kernel;

namespace Ocf.Configuration;

/// <summary>The votes of the nodes by one configuration (paper 4.2.4). A node that it lacks has none.</summary>
internal readonly struct Votes
{
    private readonly int[] _of;

    public Votes(IReadOnlyList<NodeConfiguration> nodes)
    {
        _of = new int[nodes.Count];
        for (var i = 0; i < _of.Length; i++) All += _of[i] = nodes[i].Votes;
    }

    public int All { get; }

    public int Of(NodeSet members)
    {
        var votes = 0;
        foreach (var node in members & NodeSet.FirstNodes(_of.Length)) votes += _of[node.Index];
        return votes;
    }

    /// <summary>Whether these nodes have more than half of all votes.</summary>
    public bool AreMostlyWith(NodeSet members) => 2 * Of(members) > All;
}
