using Ocf.Configuration;
using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// How a node assesses a peer, in more detail than alive or dead (paper 4.2.1). "Token" is the timeout after which a
/// silent peer is lost.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum PeerCondition
{
    /// <summary>The peer has not been heard since this node started.</summary>
    Unknown,

    /// <summary>The peer's heartbeats arrive in time.</summary>
    Alive,

    /// <summary>The peer has been silent for half a token. It still counts as heard.</summary>
    Suspect,

    /// <summary>The peer has been silent for a token, or for less with <c>fast-detection</c>.</summary>
    Dead,

    /// <summary>The peer is heard again after a silence, but not yet for long enough to count.</summary>
    Returning,

    /// <summary>The peer has announced that it is leaving on purpose.</summary>
    Left,
}

/// <summary>A node's assessment of a peer, with the observations on which it is based.</summary>
/// <param name="Node">The name of the peer.</param>
/// <param name="Silence">
/// The time since the peer's last heartbeat, excluding any time for which this node was stalled.
/// </param>
/// <param name="Suspicion">From 0 while no heartbeat is overdue, to 100 when the peer counts as dead.</param>
/// <param name="Missed">How many of its last twenty heartbeats were lost or overtaken.</param>
/// <param name="IsPortClosed">Its machine has answered that no process listens.</param>
/// <param name="IsLossy">This node counts the link from the peer as bad.</param>
/// <param name="IsLossyThere">The peer counts the link from this node as bad.</param>
/// <param name="IsOneWay">The peer is heard, and says that it does not hear this node.</param>
/// <param name="HasSlowDisk">The peer says that its own disk is slow.</param>
/// <param name="HasSlowProcessor">The peer says that many of its own timers are late.</param>
/// <param name="RoundTrip">The latest round-trip time, if the peer is heard and has answered.</param>
/// <param name="LacksCarrier">The peer is not heard, and the interface of this node has no carrier.</param>
/// <param name="Networks">
/// The state of each network, if there are several and the peer is heard; otherwise empty.
/// </param>
/// <param name="IsRouter">
/// True if the peer is a router, not a node. Its name is then its address, and ping replies count as heartbeats.
/// </param>
[Wire]
public sealed partial record PeerEvidence(
    [Max(255)] string Node,
    PeerCondition Condition,
    TimeSpan Silence,
    [Max(100)] int Suspicion,
    [Max(HeartbeatHistory.WindowLength)] int Missed,
    bool IsPortClosed,
    bool IsLossy,
    bool IsLossyThere,
    bool IsOneWay,
    bool HasSlowDisk,
    bool HasSlowProcessor,
    TimeSpan? RoundTrip,
    bool LacksCarrier,
    [Max(ClusterConfiguration.MaxNetworks)] IReadOnlyList<NetworkEvidence> Networks,
    bool IsRouter = false)
{
    /// <summary>Whether the peer is alive, and no link, network, disk or processor fault is reported.</summary>
    public bool IsWell =>
        Condition == PeerCondition.Alive && !(IsImpaired || HasSlowDisk || HasSlowProcessor)
        && Networks.All(network => network.Complaint is null);

    internal bool IsHeard => Condition is PeerCondition.Alive or PeerCondition.Suspect;

    /// <summary>Whether the link as a whole loses packets in either direction, or is one-way.</summary>
    internal bool IsImpaired => IsLossy || IsLossyThere || IsOneWay;

    /// <summary>The condition and its reasons as readable text, such as "dead: no heartbeat within 1000 ms".</summary>
    public string Verdict
    {
        get
        {
            var reasons = new List<string>();
            var signOfActivity = IsRouter ? "answer to a ping" : "heartbeat";
            if (Condition is PeerCondition.Suspect or PeerCondition.Dead)
                reasons.Add($"no {signOfActivity} within {Silence.Ticks / TimeSpan.TicksPerMillisecond} ms");
            if (IsPortClosed) reasons.Add("its machine reports that the process has ended");
            if (LacksCarrier) reasons.Add("the link of this node is down");
            if (IsLossy)
                reasons.Add($"{Missed} of its last {HeartbeatHistory.WindowLength} heartbeats were lost or late");
            if (IsLossyThere) reasons.Add("it misses many heartbeats of this node");
            if (IsOneWay) reasons.Add("it receives nothing from this node");
            reasons.AddRange(Networks.Select(network => network.Complaint).OfType<string>());
            if (HasSlowDisk) reasons.Add("its disk is slow");
            if (HasSlowProcessor) reasons.Add("its processor is slow");
            var conditionText = Condition.ToString().ToLowerInvariant();
            return reasons.Count == 0 ? conditionText : $"{conditionText}: {string.Join("; ", reasons)}";
        }
    }
}

/// <summary>The condition of a peer has changed, or a complaint about its link or disk has begun or ended.</summary>
public sealed record PeerJudged(NodeId Peer, PeerEvidence Evidence) : Event;

/// <summary>Requests this node's current assessment of its peers.</summary>
[Wire(1, 2), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record GetLiveness : ClientRequest;

/// <summary>The answer to <c>GetLiveness</c>: the assessment of each peer, ordered by node number.</summary>
[Wire(1, 3), Since(2)]
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record LivenessTold([Max(NodeSet.Capacity)] IReadOnlyList<PeerEvidence> Peers) : ClientAnswer;
