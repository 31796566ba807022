using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// How well one of several redundant networks carries the packets of a peer (paper 4.2.1 and 4.2.2). It is measured
/// with <see cref="NetworkBeat"/> messages, called beats below.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum NetworkCondition
{
    /// <summary>The peer's beats arrive on this network in time.</summary>
    Up,

    /// <summary>
    /// At least five of the last twenty beats were lost or late on this network. It is up again when at most one is.
    /// </summary>
    Lossy,

    /// <summary>
    /// The last five beats arrived only on other networks. A lossy network is down only after twenty such beats.
    /// </summary>
    Down,
}

/// <summary>What a node has observed about one network, for one peer.</summary>
/// <param name="Network">The network's name in the configuration.</param>
/// <param name="Silence">The time since the peer's last timely beat on this network, or null if there was none.</param>
/// <param name="Missed">
/// How many of the last twenty beats that arrived on any network were lost or late on this one.
/// </param>
/// <param name="Lag">How much later the last beat arrived than on the fastest network.</param>
/// <param name="IsImpairedThere">True if the peer reports the network as lossy or down for this node's packets.</param>
[Wire]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record NetworkEvidence(
    [Max(63)] string Network,
    NetworkCondition Condition,
    TimeSpan? Silence,
    [Max(HeartbeatHistory.WindowLength)] int Missed,
    TimeSpan Lag,
    bool IsImpairedThere)
{
    /// <summary>A readable description of what is wrong with the network, or null if nothing is.</summary>
    public string? Complaint => Condition switch
    {
        NetworkCondition.Down => $"the network {Network} carries none of its packets",
        NetworkCondition.Lossy => $"the network {Network} loses or delays many of its packets",
        _ => IsImpairedThere ? $"it misses packets of this node on the network {Network}" : null,
    };
}

/// <summary>
/// A small packet that tests one network. With each regular heartbeat, a node sends one beat on each network. A beat
/// travels on its own network only, whereas every other message travels on all of them.
/// </summary>
/// <param name="Network">The index of the network in the configuration.</param>
/// <param name="Number">Grows with each heartbeat of an incarnation, and is the same on all networks.</param>
/// <param name="Impaired">By network index: the peers for which the sender finds that network lossy or down.</param>
[Wire(1, 4), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record NetworkBeat(
    [Max(ClusterConfiguration.MaxNetworks - 1)] int Network,
    ulong Incarnation,
    ulong Number,
    [Max(ClusterConfiguration.MaxNetworks)] IReadOnlyList<NodeSet> Impaired) : Message;

/// <summary>The condition of the networks to a peer has changed. Reported to checkers.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NetworksJudged(NodeId Peer) : Event;
