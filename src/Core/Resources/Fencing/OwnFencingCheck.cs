using Ocf.Configuration;
using Ocf.Hosting;
using Ocf.Kernel;
using Ocf.Nodes;

namespace Ocf.Resources;

/// <summary>
/// Prevents a fenced node of a pair (a two-node cluster) from taking over. If n1 is fenced only from its storage or
/// network, n1 keeps running and keeps its quorum, while n2 commits changes alone. So before n1 treats n2 as fenced, n1
/// asks the storage and network devices whether n1 is fenced itself. Each node checks after it has fenced the other,
/// so at most one finds itself unfenced. Each also checks beforehand, to avoid fencing a working peer.
/// </summary>
/// <remarks>
/// The caller passes the item that depends on the answer to <see cref="TryHold"/>, which queries each device. It then
/// passes each reply to <see cref="OnReply"/>, which returns the item once all devices have answered or one has found
/// this node fenced.
/// <para>
/// A device that does not answer does not block the fencing. Otherwise neither a fallback device nor
/// <c>fence confirm</c> would work, although both exist for a failed device.
/// </para>
/// </remarks>
internal sealed class OwnFencingCheck(NodeId self)
{
    private const int MaxPendingCalls = 64;

    private static readonly TimeSpan MaxTimeout = TimeSpan.FromSeconds(5);

    // One entry for each device that has yet to answer for a held item.
    private readonly List<(long Call, string Device, object Held)> _pendingCalls = [];

    // Call ids count down, so that they differ from those of FenceExecution, which count up in the same component.
    private long _lastCallId = long.MaxValue;

    /// <summary>
    /// The id of the device that has fenced this incarnation, or null. It stays set after unfencing, because only the
    /// next incarnation counts as unfenced.
    /// </summary>
    public string? FencedBy { get; set; }

    public bool IsFull => _pendingCalls.Count >= MaxPendingCalls;

    /// <summary>
    /// Holds an item until the devices have reported this node's own state. The item is a fence request, the result of
    /// a fencing, or a manual confirmation. This class does not inspect it, and <see cref="OnReply"/> returns it.
    /// </summary>
    /// <returns>False if there is nothing to ask.</returns>
    public bool TryHold(object heldItem, NodeId target, ClusterConfiguration cluster, Effects effects)
    {
        if (!PairRules.FencedNodeKeepsQuorum(cluster) || !cluster.MemberNodes.Contains(target)) return false;
        var countBefore = _pendingCalls.Count;
        foreach (var device in cluster.Fencing)
        {
            if (!device.LeavesPower || !device.Targets.Contains(self)) continue;
            _lastCallId--;
            _pendingCalls.Add((_lastCallId, device.Id, heldItem));
            var timeout = device.Timeout < MaxTimeout ? device.Timeout : MaxTimeout;
            effects.Ask(new PowerCall(_lastCallId, device, self, PowerAction.Check, timeout));
        }

        return _pendingCalls.Count > countBefore;
    }

    /// <summary>Handles a device's reply.</summary>
    /// <returns>
    /// The held item that the reply releases, with the reason if it must not be used; null if nothing is released.
    /// </returns>
    public (object Held, string? Objection)? OnReply(PowerReply reply)
    {
        var index = _pendingCalls.FindIndex(each => each.Call == reply.Id);
        if (index < 0) return null;
        var (_, device, heldItem) = _pendingCalls[index];
        _pendingCalls.RemoveAt(index);
        // A storage or network device answers Off if it has cut this node off.
        var isFenced = reply.Outcome == PowerOutcome.Off || FencedBy is not null;
        if (!isFenced)
        {
            var awaitsOtherDevice = _pendingCalls.Exists(each => each.Held == heldItem);
            return awaitsOtherDevice ? null : (heldItem, null);
        }
        _pendingCalls.RemoveAll(each => each.Held == heldItem);
        device = FencedBy ?? device;
        return (heldItem, $"this node is itself fenced by {device} and may lack changes; bring the other node back");
    }
}
