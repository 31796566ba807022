using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;

namespace Ocf.Resources;

/// <summary>
/// Keeps a fenced node of a pair from taking over. A device that leaves a node its power also leaves it quorum, while
/// its peer commits alone. So before it takes the peer for fenced, a node asks these devices about itself. Each node
/// fences first and asks then, so at most one finds itself unfenced.
/// </summary>
/// <remarks>
/// A device that gives no answer raises no objection: a further level and <c>fence confirm</c> exist for that case.
/// </remarks>
internal sealed class OwnAccess(NodeId self)
{
    private const int MaxHeld = 64;

    private static readonly TimeSpan MaxTimeout = TimeSpan.FromSeconds(5);

    private readonly List<(long Call, string Device, object Proof)> _open = [];

    // Counts down, because the calls of FenceExecution share the component and count up.
    private long _lastCall = long.MaxValue;

    public bool IsFull => _open.Count >= MaxHeld;

    /// <summary>Whether a node may run on with quorum after it was fenced.</summary>
    public static bool MattersIn(ClusterConfiguration cluster) =>
        cluster.Quorum.TwoNode && cluster.Fencing.Any(device => device.LeavesPower);

    /// <summary>Holds the proof that the target is fenced until the devices have answered.</summary>
    /// <returns>False if there is nothing to ask.</returns>
    public bool TryHold(object proof, NodeId target, ClusterConfiguration cluster, Effects effects)
    {
        if (!MattersIn(cluster) || !cluster.MemberNodes.Contains(target)) return false;
        var before = _open.Count;
        foreach (var device in cluster.Fencing)
        {
            if (!device.LeavesPower || !device.Targets.Contains(self)) continue;
            _open.Add((--_lastCall, device.Id, proof));
            var timeout = device.Timeout < MaxTimeout ? device.Timeout : MaxTimeout;
            effects.Ask(new PowerCall(_lastCall, device, self, PowerAction.Check, timeout));
        }

        return _open.Count > before;
    }

    /// <returns>The proof that this reply releases, and why it must not be used; or null.</returns>
    public (object Proof, string? Objection)? OnReply(PowerReply reply)
    {
        var index = _open.FindIndex(each => each.Call == reply.Id);
        if (index < 0) return null;
        var (_, device, proof) = _open[index];
        _open.RemoveAt(index);
        if (reply.Outcome != PowerOutcome.Off)
            return _open.Exists(each => each.Proof == proof) ? null : (proof, null);
        _open.RemoveAll(each => each.Proof == proof);
        return (proof, $"this node is itself fenced by {device} and may lack changes; bring the other node back");
    }
}
