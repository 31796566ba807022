using Ocf.Kernel;

namespace Ocf.Nodes;

/// <summary>
/// Sends keep-alives between heartbeats when the token timeout is long, so that silences are measured precisely.
/// </summary>
/// <remarks>
/// A long token also means a long heartbeat interval. A peer measures an outage from the last packet before it to the
/// first packet after it, which can add two heartbeat intervals. Without keep-alives, 6 s without a link could thus get
/// a node fenced despite a token of 10 s (scenario <c>an-outage-of-nearly-a-token-stops-nothing</c>).
/// </remarks>
internal static class KeepAliveSender
{
    private const int MaxPacketsPerHeartbeat = 10;

    /// <summary>
    /// How many copies of the request in <see cref="RequestKeepAlives"/> are sent at once. A live peer then counts as
    /// dead only if four packets are lost: two heartbeats and both answers. Without a link detector, it takes as many
    /// lost heartbeats for the token to expire.
    /// </summary>
    private const int RequestCopies = 2;

    /// <summary>
    /// The target time between two packets. It is the heartbeat interval of the default token, so that a longer token
    /// never causes more packets than the default.
    /// </summary>
    private static readonly TimeSpan TargetInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>Schedules the keep-alives until the next heartbeat. Called at each regular heartbeat.</summary>
    public static void Schedule(TimeSpan heartbeatInterval, Effects effects)
    {
        Invariant.That(heartbeatInterval > TimeSpan.Zero, heartbeatInterval);

        // The count includes the heartbeat itself. The division rounds up.
        var packetsForTarget = (heartbeatInterval.Ticks - 1) / TargetInterval.Ticks + 1;
        var packetCount = (int)Math.Min(packetsForTarget, MaxPacketsPerHeartbeat);
        var interval = new TimeSpan(heartbeatInterval.Ticks / packetCount);
        if (packetCount > 1) effects.After(interval, new KeepAliveDue(interval, packetCount - 1));
    }

    /// <summary>
    /// Sends a keep-alive to the peers, and schedules the next one. <paramref name="lastHeartbeats"/> has the last
    /// heartbeat of each peer, by node index.
    /// </summary>
    public static void Send(
        KeepAliveDue timer, NodeSet peers, Heartbeat[] lastHeartbeats, ulong incarnation, Effects effects)
    {
        Invariant.That(timer.Left > 0, timer.Left);
        effects.Send(FilterSupporting(peers, lastHeartbeats), new KeepAlive(incarnation));
        if (timer.Left > 1) effects.After(timer.Interval, timer with { Left = timer.Left - 1 });
    }

    /// <summary>
    /// Requests a keep-alive from peers that have missed a heartbeat. A link detector, which detects failures sooner
    /// than the token, may declare a peer dead after two missed heartbeats. A link with 1 % loss soon drops two in a
    /// row, so the peer gets another chance to be heard
    /// (scenario <c>adaptive-liveness-keeps-a-pair-on-a-lossy-link</c>).
    /// </summary>
    public static void RequestKeepAlives(NodeSet peers, Heartbeat[] lastHeartbeats, ulong incarnation, Effects effects)
    {
        peers = FilterSupporting(peers, lastHeartbeats);
        for (var i = 0; i < RequestCopies && !peers.IsEmpty; i++)
            effects.Send(peers, new KeepAlive(incarnation, WantsAnswer: true));
    }

    /// <summary>Returns the peers whose release supports keep-alives.</summary>
    private static NodeSet FilterSupporting(NodeSet peers, Heartbeat[] lastHeartbeats)
    {
        var supportingPeers = peers;
        foreach (var peer in peers)
        {
            var newestSupportedLevel = lastHeartbeats[peer.Index].Newest;
            if (newestSupportedLevel < FeatureLevel.KeepAlives) supportingPeers -= peer;
        }

        return supportingPeers;
    }
}

/// <summary>
/// Sent between two heartbeats when the token is long, so that the start and end of a silence are measured precisely.
/// </summary>
/// <param name="WantsAnswer">The sender has missed a heartbeat, and asks for a keep-alive at once.</param>
[Wire(1, 32), Since(FeatureLevel.KeepAlives)]
internal sealed partial record KeepAlive(ulong Incarnation, bool WantsAnswer = false) : Message
{
    internal override int PeerLevel => FeatureLevel.KeepAlives;
}

/// <summary>The timer for the next keep-alive.</summary>
/// <param name="Left">How many keep-alives remain before the next heartbeat, including this one.</param>
internal sealed record KeepAliveDue(TimeSpan Interval, int Left) : Alarm;
