using Ocf.Kernel;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>How many messages arrived, or were lost, in each second of virtual time.</summary>
internal sealed record MessageRates(
    IReadOnlyList<long> Heartbeats, IReadOnlyList<long> Others, IReadOnlyList<long> Lost)
{
    public long Highest => Heartbeats.Concat(Others).Concat(Lost).DefaultIfEmpty().Max();

    public static MessageRates FromRecording(Recording recording, TimeSpan virtualTime)
    {
        var seconds = (int)(virtualTime.Ticks / TimeSpan.TicksPerSecond) + 1;
        var heartbeats = new long[seconds];
        var others = new long[seconds];
        var lost = new long[seconds];
        foreach (var recorded in recording.Events)
        {
            if (recorded.Content is not Message) continue;
            var counts = recorded.Content is Nodes.Heartbeat ? heartbeats : others;
            counts[recorded.Time / TimeSpan.TicksPerSecond]++;
        }

        foreach (var packet in recording.Lost) lost[packet.Time / TimeSpan.TicksPerSecond]++;
        return new MessageRates(heartbeats, others, lost);
    }
}
