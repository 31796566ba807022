using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.TestbedCli;

/// <summary>The state of one node at one moment, as the timeline shows it.</summary>
internal sealed class NodeSnapshot(NodeId self, int nodeCount)
{
    public bool HasPower { get; set; }

    public bool IsRunning { get; set; }

    public bool IsFrozen { get; set; }

    /// <summary>Whether the node was powered off by fencing.</summary>
    public bool WasFenced { get; set; }

    public View? View { get; set; }

    public bool Quorate { get; set; }

    private bool ThinksQuorate => IsRunning && Quorate && View is not null;

    /// <summary>
    /// Returns whether both nodes believe that they have quorum in disjoint views, which is a split brain.
    /// </summary>
    public bool IsInSplitBrainWith(NodeSnapshot other) =>
        ThinksQuorate && other.ThinksQuorate
        && View is { } view && other.View is { } otherView && !view.Nodes.Overlaps(otherView.Nodes);

    /// <summary>
    /// Returns the style and the label of the node's band, the coloured stretch in its row of the timeline. The style
    /// "powerless" means that the node has no quorum, and not that it is switched off.
    /// </summary>
    /// <param name="isSplit">Whether the node is in a split brain with another.</param>
    public (string Style, string Text) Describe(bool isSplit)
    {
        if (!HasPower) return WasFenced ? ("fenced", "off (fenced)") : ("off", "off");
        if (!IsRunning) return ("down", "no daemon");
        if (IsFrozen) return ("frozen", $"frozen ({DescribeView()})");
        if (View is null) return ("joining", "joining");
        if (isSplit) return ("split", DescribeView().Replace("quorate", "thinks quorate"));
        if (View.Members.Count == 1) return (Quorate ? "alone" : "powerless", DescribeView());
        if (!Quorate) return ("powerless", DescribeView());
        return (View.Coordinator == self ? "coordinator" : "member", DescribeView());
    }

    private string DescribeView()
    {
        if (View is not { } view) return "joining";
        var members = view.Members.Count == 1 ? "alone" : $"member, {view.Members.Count} of {nodeCount}";
        var coordinatorSuffix = view.Members.Count > 1 && view.Coordinator == self ? ", coordinator" : "";
        return $"{members}, {(Quorate ? "quorate" : "no quorum")}{coordinatorSuffix}, view {view.Id}";
    }
}
