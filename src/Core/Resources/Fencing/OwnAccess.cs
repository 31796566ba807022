using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Keeps a fenced node of a pair from taking over. A device that leaves a node its power also leaves it quorum, while
/// its peer commits alone. So before it takes the peer for fenced, a node asks these devices about itself. Each node
/// asks after it has fenced, so at most one finds itself unfenced. It also asks before, to spare a working peer.
/// </summary>
/// <remarks>
/// A device that gives no answer raises no objection: a further level and <c>fence confirm</c> exist for that case.
/// </remarks>
internal sealed class OwnAccess(NodeId self)
{
    private const int MaxHeld = 64;

    private static readonly TimeSpan MaxTimeout = TimeSpan.FromSeconds(5);

    private readonly List<(long Call, string Device, object Held)> _open = [];

    // Counts down, because the calls of FenceExecution share the component and count up.
    private long _lastCall = long.MaxValue;

    /// <summary>The device that has fenced this incarnation. Unfencing counts only for the next one.</summary>
    public string? FencedBy { get; set; }

    public bool IsFull => _open.Count >= MaxHeld;

    /// <summary>Holds an order to fence, or the proof of it, until the devices have answered.</summary>
    /// <returns>False if there is nothing to ask.</returns>
    public bool TryHold(object held, NodeId target, ClusterConfiguration cluster, Effects effects)
    {
        if (!PairRules.FencedNodeKeepsQuorum(cluster) || !cluster.MemberNodes.Contains(target)) return false;
        var before = _open.Count;
        foreach (var device in cluster.Fencing)
        {
            if (!device.LeavesPower || !device.Targets.Contains(self)) continue;
            _open.Add((--_lastCall, device.Id, held));
            var timeout = device.Timeout < MaxTimeout ? device.Timeout : MaxTimeout;
            effects.Ask(new PowerCall(_lastCall, device, self, PowerAction.Check, timeout));
        }

        return _open.Count > before;
    }

    /// <returns>What this reply releases, and why it must not be used; or null.</returns>
    public (object Held, string? Objection)? OnReply(PowerReply reply)
    {
        var index = _open.FindIndex(each => each.Call == reply.Id);
        if (index < 0) return null;
        var (_, device, held) = _open[index];
        _open.RemoveAt(index);
        if (reply.Outcome != PowerOutcome.Off && FencedBy is null)
            return _open.Exists(each => each.Held == held) ? null : (held, null);
        _open.RemoveAll(each => each.Held == held);
        device = FencedBy ?? device;
        return (held, $"this node is itself fenced by {device} and may lack changes; bring the other node back");
    }
}
