using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Finds out why a node stopped receiving from a peer: the peer is down or frozen, or the network drops its packets.
/// </summary>
internal static class Silence
{
    /// <summary>How old a lost packet may be and still explain the silence, in token timeouts.</summary>
    private const int LookbackTokens = 3;

    /// <summary>Returns the number of the event that caused the silence, or null if none is found.</summary>
    public static long? FindCause(RecordedRun run, long eventNumber, NodeId receiver, NodeId silentPeer)
    {
        // First suspect: the peer is off, stopped or frozen. A key event is an entry of the run's timeline.
        var lastPeerChange = run.FindLastKeyEvent(
            eventNumber,
            keyEvent => keyEvent.Node == silentPeer && keyEvent.What is PowerChanged or DaemonChanged or DaemonFrozen);
        if (lastPeerChange?.What is PowerChanged { IsOn: false } or DaemonChanged { IsRunning: false }
            or DaemonFrozen { IsFrozen: true })
            return lastPeerChange.Number;

        // Second suspect: the network.
        var lostPackets = FindLostPackets(run, eventNumber, receiver, silentPeer);
        if (lostPackets.Any(packet => packet.WasCut))
        {
            // Prefer the last cut before the last lost packet. Blame a later cut only if there is no earlier one.
            var cut =
                run.FindLastAction(lostPackets[^1].Number, IsLinkCut) ?? run.FindLastAction(eventNumber, IsLinkCut);
            return cut?.Number;
        }

        if (lostPackets.Count > 0 && run.FindLastAction(eventNumber, IsLinkDegradation) is { } linkFault)
            return linkFault.Number;

        // Last suspect: the peer or the receiver was away for a while and has since restarted or thawed, or its clock
        // or disk has changed (PartChanged).
        var lastInterruption = run.FindLastKeyEvent(
            eventNumber,
            keyEvent => (keyEvent.Node == silentPeer || keyEvent.Node == receiver) && keyEvent.What
                is DaemonChanged { IsRunning: true } or DaemonFrozen { IsFrozen: false } or PartChanged);
        return lastInterruption?.Number;
    }

    private static bool IsLinkCut(Verb verb) => IsNetworkFault(verb) && verb.RequiredOperations.Contains(Act.CutLinks);

    private static bool IsLinkDegradation(Verb verb) =>
        IsNetworkFault(verb) && !verb.RequiredOperations.Contains(Act.CutLinks);

    private static bool IsNetworkFault(Verb verb) =>
        verb.Kind is { Family: VerbFamily.Network, Role: VerbRole.Fault };

    /// <summary>Returns the packets recently lost between two nodes, in either direction.</summary>
    private static List<LostPacket> FindLostPackets(RecordedRun run, long eventNumber, NodeId one, NodeId other)
    {
        var since = run.EventAt(eventNumber).Time - LookbackTokens * run.Scenario.Cluster.Timing.Token.Ticks;
        return
        [
            .. run.Recording.Lost
                .Where(packet => packet.Number <= eventNumber && packet.Time >= since && IsBetween(packet)),
        ];

        bool IsBetween(LostPacket packet) =>
            (packet.From == one && packet.To == other) || (packet.From == other && packet.To == one);
    }
}
