using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Chooses the plugs that this node queries in its periodic checks of a fence device. A plug is the outlet or port that
/// fences one target node. A check covers only a few plugs, so that it rarely delays a fencing on a device that allows
/// one session at a time. Each node begins with the nodes after itself, so the first checks of all members together
/// cover every plug.
/// </summary>
internal sealed class PlugRotation(NodeId self)
{
    /// <summary>The most plugs in one check, besides those that have failed the last one.</summary>
    public const int PlugsPerCheck = 4;

    // Both dictionaries are keyed by device id.
    private readonly SortedDictionary<string, NodeId> _lastCheckedPlug = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, NodeSet> _failedPlugs = new(StringComparer.Ordinal);

    /// <summary>
    /// Returns the plugs for the next check. A plug that failed is included every time, because otherwise the next good
    /// plug would clear the warning.
    /// </summary>
    public NodeId[] ChoosePlugs(FencingDevice device, NodeSet targets)
    {
        var last = _lastCheckedPlug.GetValueOrDefault(device.Id, self);
        // Continue after the last plug that was checked, and wrap around. False sorts first, so higher indexes lead.
        var inRotationOrder = targets.Select(each => each).OrderBy(each => each.Index <= last.Index);
        NodeId[] next = [.. inRotationOrder.Take(PlugsPerCheck)];
        if (next.Length > 0) _lastCheckedPlug[device.Id] = next[^1];
        var failedBefore = _failedPlugs.GetValueOrDefault(device.Id) & targets;
        return [.. failedBefore.Select(each => each).Union(next)];
    }

    public void RecordFailedPlugs(FencingDevice device, IEnumerable<PlugProblem> problems) =>
        _failedPlugs[device.Id] = problems.Aggregate(NodeSet.Empty, (nodes, each) => nodes + each.Target);
}
