using System.Numerics;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks, for <see cref="NetworkMonitor"/>, on which networks the <see cref="NetworkBeat"/> messages of one peer
/// arrive (paper 4.2.1). Only beats that arrived on at least one network count, so a dead peer or a partition is not
/// mistaken for a network's fault.
/// </summary>
internal sealed class PeerNetworkTracker(NodeId self, int networkCount)
{
    // Masks for the bits of missed beats: the window of the last twenty beats, and the last five beats.
    private const uint WindowMask = (1 << HeartbeatHistory.WindowLength) - 1;
    private const uint LastFiveMask = 0b11111;
    private const int MissedToBecomeLossy = 5;
    private const int MissedToRecover = 1;

    private readonly Link[] _networks = new Link[networkCount];

    // The newest beat that has arrived on any network, and when it first arrived.
    private (ulong Incarnation, ulong Number) _newest;
    private Instant _newestAt;

    /// <summary>Whether the network is lossy or down for the packets from the peer to this node.</summary>
    public bool IsImpairedInbound(int network) => _networks[network].Condition != NetworkCondition.Up;

    /// <summary>Whether the network is lossy or down in either direction.</summary>
    public bool IsImpaired(int network) => IsImpairedInbound(network) || _networks[network].IsImpairedOutbound;

    /// <summary>Records a beat. One that arrives after its successor is late, and counts as lost.</summary>
    /// <returns>True if the condition of a network has changed, at either end.</returns>
    public bool Receive(Instant now, NetworkBeat beat, TimeSpan heartbeatInterval)
    {
        var order = (beat.Incarnation, beat.Number).CompareTo(_newest);
        var isStale = order < 0;
        var isFirstCopyOfBeat = order > 0;

        // Incarnations start at one. The network can be unknown if the peer has added it before this node has.
        var isInvalid = beat.Incarnation == 0 || beat.Network >= networkCount;
        if (isStale || isInvalid) return false;
        var hasChanged = false;
        if (isFirstCopyOfBeat) hasChanged = BeginBeat(now, beat, heartbeatInterval);
        Invariant.That(_newestAt <= now);
        ref var state = ref _networks[beat.Network];
        if (!state.HasNewestBeat)
        {
            state.HasNewestBeat = true;
            state.LastHeard = now;
            state.Lag = now - _newestAt;
        }
        return hasChanged;
    }

    public NetworkEvidence GetEvidence(int network, string name, Instant now)
    {
        var state = _networks[network];
        Invariant.That(state.MissedBits <= WindowMask);
        return new NetworkEvidence(
            name, state.Condition, now - state.LastHeard, BitOperations.PopCount(state.MissedBits), state.Lag,
            state.IsImpairedOutbound);
    }

    /// <summary>
    /// Returns a network's next condition. A network that comes back counts as lossy at first, because it may flap.
    /// </summary>
    private static NetworkCondition GetNextCondition(NetworkCondition current, uint missedBits)
    {
        Invariant.That(missedBits <= WindowMask);
        var missedCount = BitOperations.PopCount(missedBits);
        var hasLastBeatArrived = (missedBits & 1) == 0;
        var areLastFiveMissed = (missedBits & LastFiveMask) == LastFiveMask;
        if (current == NetworkCondition.Up && areLastFiveMissed) return NetworkCondition.Down;

        // Beats still arrive, or arrive again, but many in the window are missing.
        if (hasLastBeatArrived && missedCount >= MissedToBecomeLossy) return NetworkCondition.Lossy;

        // Gaps are expected on a lossy network, so it is down only when the whole window is missing.
        if (missedBits == WindowMask) return NetworkCondition.Down;
        return missedCount <= MissedToRecover ? NetworkCondition.Up : current;
    }

    /// <summary>
    /// Finishes counting the previous beat and starts a new one. Returns true if a network's condition has changed at
    /// either end. A network's history survives a reboot of the peer.
    /// </summary>
    private bool BeginBeat(Instant now, NetworkBeat beat, TimeSpan heartbeatInterval)
    {
        Invariant.That(beat.Incarnation >= _newest.Incarnation);
        // After a stall, this node reads all waiting beats of one network before those of the next, so the other
        // networks would seem to lose them. Therefore count no losses in a burst, that is, while beats arrive at most a
        // quarter of an interval apart.
        var isOutsideBurst = _newest != default && 4 * (now - _newestAt).Ticks > heartbeatInterval.Ticks;
        var hasChanged = false;
        for (var network = 0; network < networkCount; network++)
        {
            ref var state = ref _networks[network];
            var before = (state.Condition, state.IsImpairedOutbound);
            if (isOutsideBurst)
            {
                var missedBit = state.HasNewestBeat ? 0U : 1U;
                state.MissedBits = (state.MissedBits << 1 | missedBit) & WindowMask;
            }

            state.HasNewestBeat = false;
            state.Condition = GetNextCondition(state.Condition, state.MissedBits);
            // The beat lists, for each network, the nodes that the peer hears badly or not at all.
            state.IsImpairedOutbound = network < beat.Impaired.Count && beat.Impaired[network].Contains(self);
            hasChanged |= before != (state.Condition, state.IsImpairedOutbound);
        }

        _newest = (beat.Incarnation, beat.Number);
        _newestAt = now;
        return hasChanged;
    }

    /// <summary>The state of one network between the peer and this node.</summary>
    /// <param name="MissedBits">One bit per beat, set if it was lost or late. The lowest bit is the newest.</param>
    /// <param name="HasNewestBeat">Whether the peer's newest beat has arrived on this network.</param>
    /// <param name="Condition">This node's verdict on the packets from the peer.</param>
    /// <param name="LastHeard">When the last timely beat arrived on this network; null if none has.</param>
    /// <param name="Lag">How much later that beat arrived than on the fastest network.</param>
    /// <param name="IsImpairedOutbound">
    /// Whether the peer finds the network lossy or down for this node's packets.
    /// </param>
    private record struct Link(
        NetworkCondition Condition, uint MissedBits, bool HasNewestBeat, Instant? LastHeard, TimeSpan Lag,
        bool IsImpairedOutbound);
}
