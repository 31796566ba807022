using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Which half of a split pair a remote node works for (paper 4.2.3). It takes the newest view, so halves that both want
/// it would take it by turns, and the winner would fence it for a view that it has not taken. So it stays where it is
/// until one half has the <see cref="Authority"/> (a-remote-node-stays-with-one-half-until-the-other-is-fenced).
/// </summary>
internal sealed class RivalAttachments(ClusterConfiguration configuration)
{
    private readonly Authority _authority = new(configuration);

    public void Take(Event happened) => _authority.Take(happened);

    /// <summary>Those of the remote nodes that this half has to leave to the other one.</summary>
    public NodeSet FindTaken(NodeSet remotes, Connectivity picture, View view)
    {
        var taken = NodeSet.Empty;
        foreach (var node in _authority.IsContested ? remotes : NodeSet.Empty)
        {
            // One that this view names with an older beacon is about to take it.
            var said = picture.Said[node.Index];
            if ((said.Beacon & ViewId.Spent) == 0 && IsWithRival(said, view)
                && (!view.Remotes.Contains(node) || HasOvertaken(said, view))) taken += node;
        }

        return taken;
    }

    /// <summary>The remote node has taken a later view of the other half, so it is not to blame for this one.</summary>
    public bool HasOvertaken(Heartbeat said, View view) =>
        !_authority.ExcludesRivals && IsWithRival(said, view) && ViewId.FromPacked(said.Beacon).CompareTo(view.Id) > 0;

    private static bool IsWithRival(Heartbeat said, View view) =>
        ViewId.FromPacked(said.Beacon) is { Epoch: > 0, Founder: var founder } && !view.Contains(founder);
}
