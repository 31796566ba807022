using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>Keeps out the peers of another <see cref="ClusterGeneration"/>, and those that have stood down.</summary>
internal sealed class GenerationFilter
{
    private NodeSet _earlier;
    private NodeSet _restored;

    public ClusterGeneration? Own { get; set; }

    /// <param name="own">The last heartbeat of this node.</param>
    public bool Admits(NodeId from, ClusterGeneration? theirs, Heartbeat own, Effects effects)
    {
        (_earlier, _restored) = (_earlier - from, _restored - from);
        var order = (theirs?.Number ?? 0).CompareTo(Own?.Number ?? 0);
        if (order > 0 && theirs is not null) effects.Raise(new NewerGenerationSeen(theirs));

        // At once, before the peer has listened long enough to form a view and to fence.
        if (order < 0) effects.Send(from, own);
        if (Own?.Role == GenerationRole.StoodDown) return false;
        if (order < 0 || theirs?.Role == GenerationRole.StoodDown) _earlier += from;
        else if (order > 0) _restored += from;
        return !(_earlier | _restored).Contains(from);
    }

    public IEnumerable<string> WarningsAbout(NodeSet peers, Func<NodeId, string> nameOf) =>
        (_earlier & peers).Select(node => $"keeps {nameOf(node)} out, whose data are from before a recovery or "
            + "restore: stop that node, move its data directory away and start it again")
        .Concat((_restored & peers).Select(node => $"keeps {nameOf(node)} out, which was restored from a backup: "
            + "restore all nodes, or start that node with an empty data directory and the cluster file of this one"));
}
