using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>How well one of several networks carries the packets of a peer (paper 4.2.1 and 4.2.2).</summary>
public enum NetworkCondition
{
    Up,

    /// <summary>A quarter of the last twenty beats were lost or late there, and more than one still are.</summary>
    Lossy,

    /// <summary>The last five beats came on other networks only; of a lossy network, the last twenty.</summary>
    Down,
}

/// <summary>What a node has seen of one network, for one peer.</summary>
/// <param name="Network">Its name in the configuration.</param>
/// <param name="Silence">Since the last beat of the peer came there in time; null if none has.</param>
/// <param name="Missed">How many of the last twenty beats that came at all were lost or late there.</param>
/// <param name="Lag">How much later than on the quickest network that last beat came.</param>
/// <param name="IsImpairedThere">The peer says that the network is lossy or down for the packets of this node.</param>
[Wire]
public sealed partial record NetworkEvidence(
    [Max(63)] string Network,
    NetworkCondition Condition,
    TimeSpan? Silence,
    [Max(BeatHistory.KeptBeats)] int Missed,
    TimeSpan Lag,
    bool IsImpairedThere)
{
    /// <summary>What is wrong with the network, for people; null if nothing is.</summary>
    public string? Complaint => Condition switch
    {
        NetworkCondition.Down => $"the network {Network} carries none of its packets",
        NetworkCondition.Lossy => $"the network {Network} loses or delays many of its packets",
        _ => IsImpairedThere ? $"it misses packets of this node on the network {Network}" : null,
    };
}

/// <summary>
/// Sent with each regular heartbeat, once for each network. It travels on that network only, where every other message
/// travels on all of them.
/// </summary>
/// <param name="Network">The place of the network in the configuration.</param>
/// <param name="Number">Grows with each heartbeat of an incarnation, and is the same on all networks.</param>
/// <param name="Impaired">By network: the peers for which the sender finds it lossy or down.</param>
[Wire(1, 4), Since(2)]
public sealed partial record NetworkBeat(
    [Max(ClusterConfiguration.MaxNetworks - 1)] int Network,
    ulong Incarnation,
    ulong Number,
    [Max(ClusterConfiguration.MaxNetworks)] IReadOnlyList<NodeSet> Impaired) : Message;

/// <summary>The networks to a peer have become worse or better. Told to checkers.</summary>
public sealed record NetworksJudged(NodeId Peer) : Event;
