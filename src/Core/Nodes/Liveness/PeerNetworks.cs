using System.Numerics;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Tracks, for <see cref="NetworkWatch"/>, on which networks the <see cref="NetworkBeat"/> messages of one peer arrive
/// (paper 4.2.1). Only beats that arrived on at least one network count, so a dead peer or a partition is not mistaken
/// for a network's fault.
/// </summary>
internal sealed class PeerNetworks(NodeId self, int count)
{
    // Masks for the bits of missed beats: the window of the last twenty beats, and the last five beats.
    private const uint Kept = (1 << BeatHistory.KeptBeats) - 1;
    private const uint LastFive = 0b11111;
    private const int MissedToBecomeLossy = 5;
    private const int MissedToRecover = 1;

    private readonly Link[] _links = new Link[count];

    // The newest beat that has arrived on any network, and when it first arrived.
    private (ulong Incarnation, ulong Number) _newest;
    private Instant _newestAt;

    /// <summary>Whether the network is lossy or down for the packets of the peer.</summary>
    public bool IsImpairedHere(int network) => _links[network].Condition != NetworkCondition.Up;

    /// <summary>Whether the network is lossy or down in either direction.</summary>
    public bool IsImpaired(int network) => IsImpairedHere(network) || _links[network].IsImpairedThere;

    /// <summary>Records a beat. One that arrives after its successor is late, and counts as lost.</summary>
    /// <returns>True if the condition of a network has changed, at either end.</returns>
    public bool Receive(Instant now, NetworkBeat beat, TimeSpan heartbeat)
    {
        var order = (beat.Incarnation, beat.Number).CompareTo(_newest);
        // Ignore stale and invalid beats. Incarnations start at one, and the peer may have added a network before us.
        if (order < 0 || beat.Incarnation == 0 || beat.Network >= count) return false;
        var hasChanged = false;
        if (order > 0) hasChanged = BeginBeat(now, beat, heartbeat);
        Invariant.That(_newestAt <= now);
        ref var link = ref _links[beat.Network];
        if (!link.HasNewest)
        {
            link.HasNewest = true;
            link.LastHeard = now;
            link.Lag = now - _newestAt;
        }
        return hasChanged;
    }

    public NetworkEvidence EvidenceOf(int network, string name, Instant now)
    {
        var link = _links[network];
        Invariant.That(link.Missed <= Kept);
        return new NetworkEvidence(
            name, link.Condition, now - link.LastHeard, BitOperations.PopCount(link.Missed), link.Lag,
            link.IsImpairedThere);
    }

    /// <summary>
    /// Returns a network's next condition. A network that comes back counts as lossy at first, because it may flap.
    /// </summary>
    private static NetworkCondition Judge(NetworkCondition last, uint missed)
    {
        Invariant.That(missed <= Kept);
        var lost = BitOperations.PopCount(missed);
        var hasCome = (missed & 1) == 0;
        return last switch
        {
            NetworkCondition.Up when (missed & LastFive) == LastFive => NetworkCondition.Down,
            NetworkCondition.Up or NetworkCondition.Down when hasCome && lost >= MissedToBecomeLossy =>
                NetworkCondition.Lossy,
            _ when missed == Kept => NetworkCondition.Down,
            _ => lost <= MissedToRecover ? NetworkCondition.Up : last,
        };
    }

    /// <summary>
    /// Finishes counting the previous beat and starts a new one. Returns true if a network's condition has changed at
    /// either end. A network's history survives a reboot of the peer.
    /// </summary>
    private bool BeginBeat(Instant now, NetworkBeat beat, TimeSpan heartbeat)
    {
        Invariant.That(beat.Incarnation >= _newest.Incarnation);
        // Count no losses in a burst, where beats are at most a quarter of an interval apart. After a stall, a node
        // reads all beats of one network before those of the next.
        var hadTime = _newest != default && 4 * (now - _newestAt).Ticks > heartbeat.Ticks;
        var hasChanged = false;
        for (var network = 0; network < count; network++)
        {
            ref var link = ref _links[network];
            var before = (link.Condition, link.IsImpairedThere);
            if (hadTime)
            {
                var missedBit = link.HasNewest ? 0U : 1U;
                link.Missed = (link.Missed << 1 | missedBit) & Kept;
            }

            link.HasNewest = false;
            link.Condition = Judge(link.Condition, link.Missed);
            link.IsImpairedThere = network < beat.Impaired.Count && beat.Impaired[network].Contains(self);
            hasChanged |= before != (link.Condition, link.IsImpairedThere);
        }

        _newest = (beat.Incarnation, beat.Number);
        _newestAt = now;
        return hasChanged;
    }

    /// <summary>The state of one network between the peer and this node.</summary>
    /// <param name="Missed">One bit per beat, set if it was lost or late. The lowest bit is the newest.</param>
    /// <param name="HasNewest">Whether the peer's newest beat has arrived on this network.</param>
    private record struct Link(
        NetworkCondition Condition, uint Missed, bool HasNewest, Instant? LastHeard, TimeSpan Lag,
        bool IsImpairedThere);
}
