using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>The votes of the nodes by one configuration.</summary>
internal readonly struct Votes(ClusterConfiguration configuration)
{
    private readonly int[] _of = [.. configuration.Nodes.Select(node => node.Votes)];

    public int All { get; } = configuration.Nodes.Sum(node => node.Votes);

    public int Of(NodeSet nodes)
    {
        var votes = 0;
        foreach (var node in nodes) votes += _of[node.Index];
        return votes;
    }
}
