using System.Numerics;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Compares the networks on which the beats of one peer come (paper 4.2.1). A network is judged only by beats that came
/// on some network. So a dead peer and a partition are not taken for its fault.
/// </summary>
internal sealed class PeerNetworks(NodeId self, int count)
{
    private const uint Kept = (1 << BeatHistory.KeptBeats) - 1;
    private const uint LastFive = 0b11111;

    private readonly Link[] _links = new Link[count];
    private (ulong Incarnation, ulong Number) _newest;
    private Instant _newestAt;

    /// <summary>Whether the network is lossy or down for the packets of the peer.</summary>
    public bool IsImpairedHere(int network) => _links[network].Condition != NetworkCondition.Up;

    /// <summary>The same in either direction.</summary>
    public bool IsImpaired(int network) => IsImpairedHere(network) || _links[network].IsImpairedThere;

    /// <summary>A beat that the next one has overtaken is late, and counts as lost.</summary>
    /// <param name="heartbeat">The time between two beats.</param>
    /// <returns>True if a network is judged otherwise now, at either end.</returns>
    public bool Receive(Instant now, NetworkBeat beat, TimeSpan heartbeat)
    {
        var order = (beat.Incarnation, beat.Number).CompareTo(_newest);
        // Incarnations begin with one. And the peer may have applied a further network before this node.
        if (order < 0 || beat.Incarnation == 0 || beat.Network >= count) return false;
        var hasChanged = order > 0 && BeginBeat(now, beat, heartbeat);
        Invariant.That(_newestAt <= now);
        ref var link = ref _links[beat.Network];
        if (!link.HasNewest) (link.HasNewest, link.LastHeard, link.Lag) = (true, now, now - _newestAt);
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

    /// <summary>A network that returns is lossy at first, because it may come and go.</summary>
    private static NetworkCondition Judge(NetworkCondition last, uint missed)
    {
        Invariant.That(missed <= Kept);
        var (lost, hasCome) = (BitOperations.PopCount(missed), (missed & 1) == 0);
        return last switch
        {
            NetworkCondition.Up when (missed & LastFive) == LastFive => NetworkCondition.Down,
            NetworkCondition.Up or NetworkCondition.Down when hasCome && lost >= 5 => NetworkCondition.Lossy,
            _ when missed == Kept => NetworkCondition.Down,
            _ => lost <= 1 ? NetworkCondition.Up : last,
        };
    }

    /// <summary>Closes the count of the last beat. What is known of a network outlasts a reboot of the peer.</summary>
    private bool BeginBeat(Instant now, NetworkBeat beat, TimeSpan heartbeat)
    {
        Invariant.That(beat.Incarnation >= _newest.Incarnation);
        // A node that has stood still reads all beats of one network, and only then those of the next.
        var hadTime = _newest != default && 4 * (now - _newestAt).Ticks > heartbeat.Ticks;
        var hasChanged = false;
        for (var network = 0; network < count; network++)
        {
            ref var link = ref _links[network];
            var before = (link.Condition, link.IsImpairedThere);
            if (hadTime) link.Missed = (link.Missed << 1 | (link.HasNewest ? 0U : 1U)) & Kept;
            (link.HasNewest, link.Condition) = (false, Judge(link.Condition, link.Missed));
            link.IsImpairedThere = network < beat.Impaired.Count && beat.Impaired[network].Contains(self);
            hasChanged |= before != (link.Condition, link.IsImpairedThere);
        }

        (_newest, _newestAt) = ((beat.Incarnation, beat.Number), now);
        return hasChanged;
    }

    /// <param name="Missed">A bit for each beat that did not come in time, the newest lowest.</param>
    private record struct Link(
        NetworkCondition Condition, uint Missed, bool HasNewest, Instant? LastHeard, TimeSpan Lag,
        bool IsImpairedThere);
}
