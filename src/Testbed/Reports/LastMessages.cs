using Ocf.Kernel;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>One message in the sequence diagram of a failure.</summary>
internal sealed record MessageLine(TimeSpan At, string From, string To, string Name, bool IsLost);

/// <summary>Collects the last messages that nodes exchanged before a failure, except heartbeats.</summary>
internal static class LastMessages
{
    private const int MaxMessages = 20;

    /// <summary>Returns the latest messages, delivered or lost, up to the event with the given number.</summary>
    public static IReadOnlyList<MessageLine> CollectBefore(Scenario scenario, Recording recording, long eventNumber)
    {
        var delivered = recording.Events.Take((int)eventNumber).Reverse()
            // IsTelling accepts every message except heartbeats and acknowledgements.
            .Where(each => EventWords.IsTelling(each.Content) && each.From is not null && each.Node is not null)
            .Take(MaxMessages)
            .Select(
                each => (each.Number, Line: CreateLine(each.Time, each.From, each.Node, each.Content, isLost: false)));
        var lost = recording.Lost.Reverse()
            .Where(packet => packet.Number <= eventNumber && EventWords.IsTelling(packet.Message))
            .Take(MaxMessages)
            .Select(packet =>
                (packet.Number, Line: CreateLine(packet.Time, packet.From, packet.To, packet.Message, isLost: true)));
        return [.. delivered.Concat(lost).OrderBy(each => each.Number).TakeLast(MaxMessages).Select(each => each.Line)];

        MessageLine CreateLine(long time, NodeId? from, NodeId? to, Event? content, bool isLost) => new(
            new TimeSpan(time), NameOf(from), NameOf(to), EventWords.NameOf(content), isLost);

        string NameOf(NodeId? node) => node is { } known ? scenario.Cluster.NameOf(known) : "";
    }
}
