using Ocf.Kernel;
using Ocf.Scenarios;

namespace Ocf.Sim;

/// <summary>
/// Finds out why a node stopped receiving from a peer: the peer is down or frozen, or the network drops its packets.
/// </summary>
internal static class Silence
{
    /// <summary>How old a lost packet may be and still explain the silence, in token timeouts.</summary>
    private const int Memory = 3;

    /// <summary>Returns the number of the event that caused the silence, or null if none is found.</summary>
    public static long? CauseOf(RecordedRun run, long number, NodeId hearer, NodeId lost)
    {
        var state = run.LastKeyEvent(
            number, change => change.Node == lost && change.What is PowerChanged or DaemonChanged or DaemonFrozen);
        if (state?.What is PowerChanged { IsOn: false } or DaemonChanged { IsRunning: false }
            or DaemonFrozen { IsFrozen: true })
            return state.Number;
        var packets = LostBetween(run, number, hearer, lost);
        if (packets.Any(packet => packet.WasCut))
            return (run.LastAction(packets[^1].Number, Cuts) ?? run.LastAction(number, Cuts))?.Number;
        if (packets.Count > 0 && run.LastAction(number, Loses) is { } link) return link.Number;
        // Otherwise either the peer or the receiver was temporarily away.
        return run.LastKeyEvent(
            number,
            change => (change.Node == lost || change.Node == hearer) && change.What
                is DaemonChanged { IsRunning: true } or DaemonFrozen { IsFrozen: false } or PartChanged)?.Number;
    }

    private static bool Cuts(Verb verb) => IsOfLinks(verb) && verb.Needs.Contains(Act.CutLinks);

    private static bool Loses(Verb verb) => IsOfLinks(verb) && !verb.Needs.Contains(Act.CutLinks);

    private static bool IsOfLinks(Verb verb) =>
        verb.Kind is { Family: VerbFamily.Network, Role: VerbRole.Fault };

    private static List<LostPacket> LostBetween(RecordedRun run, long number, NodeId one, NodeId other)
    {
        var since = run.EventAt(number).Time - Memory * run.Scenario.Cluster.Timing.Token.Ticks;
        return
        [
            .. run.Recording.Lost.Where(packet => packet.Number <= number && packet.Time >= since && IsBetween(packet)),
        ];

        bool IsBetween(LostPacket packet) =>
            (packet.From == one && packet.To == other) || (packet.From == other && packet.To == one);
    }
}
