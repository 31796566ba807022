using System.Text.Json;
using Ocf.Cli;
using Ocf.Scenarios;
using Ocf.Sim;

namespace Ocf.TestbedCli;

/// <summary>Writes the events of a run in order, as one JSON object per line.</summary>
/// <remarks>
/// Key events are those that a report's timeline (its <c>Story</c>) describes in words. Times are passed in ticks.
/// </remarks>
internal static class EventLines
{
    /// <summary>
    /// Writes every event of a simulated run with its number and the number of its cause, every key event in words, and
    /// every lost packet. Heartbeats that caused nothing else are only counted, in one line per second of virtual time.
    /// </summary>
    public static void WriteSimulated(ScenarioResults results, Stream stream)
    {
        var writer = new SimulatedRunWriter(results, stream);
        writer.Begin();
        foreach (var recorded in results.Recording.Events) writer.Add(recorded);
        writer.Finish();
    }

    /// <summary>
    /// Writes only the key events of a run on real nodes, where packets are not observed and causes are unknown.
    /// </summary>
    public static void WriteReal(ScenarioResults results, Stream stream)
    {
        Write(stream, time: 0, "run", json =>
        {
            json.WriteString("scenario", results.Report.Name);
            json.WriteString("world", results.Report.World);
            json.WriteNumber("seed", results.Report.ShownSeed);
        });
        foreach (var line in results.Report.Story)
            Write(stream, line.At.Ticks, line.Kind, json =>
            {
                if (line.Node != "") json.WriteString("node", line.Node);
                json.WriteString("text", line.Text);
            });
    }

    private static void Write(Stream stream, long time, string kind, Action<Utf8JsonWriter> writeProperties)
    {
        using (var json = new Utf8JsonWriter(stream, JsonText.SingleLineOptions))
        {
            json.WriteStartObject();
            json.WriteNumber("ns", time * TimeSpan.NanosecondsPerTick);
            json.WriteString("kind", kind);
            writeProperties(json);
            json.WriteEndObject();
        }

        stream.WriteByte((byte)'\n');
    }

    /// <summary>Merges the events, lost packets and key events of a simulated run, ordered by number.</summary>
    private sealed class SimulatedRunWriter(ScenarioResults results, Stream stream)
    {
        private readonly Recording _recording = results.Recording;
        private readonly IReadOnlyList<KeyEvent> _keyEvents = results.ShownRun.Story;
        private readonly HashSet<long> _causeNumbers = FindCauseNumbers(results.Recording);
        private int _nextKeyEvent;
        private int _nextLostPacket;
        private long _heartbeatCount;
        private long _currentSecond;

        public void Begin() => Write(time: 0, "run", json =>
        {
            json.WriteString("scenario", results.Scenario.Name);
            json.WriteNumber("seed", results.ShownRun.Seed);
            json.WriteString("traceHash", SimulatedRun.FormatHash(results.ShownRun.TraceHash));
        });

        public void Add(RecordedEvent recorded)
        {
            // A key event or lost packet carries the number of the event during which it occurred. First write the key
            // events that precede this event, then this event, and then whatever occurred during it.
            WriteKeyEvents(recorded.Number - 1);
            FlushHeartbeats(recorded.Time);
            if (!HasOwnLine(recorded.Number)) _heartbeatCount++;
            else
                Write(recorded.Time, EventWords.KindOf(recorded), json =>
                {
                    json.WriteNumber("event", recorded.Number);
                    if (recorded.Cause > 0 && HasOwnLine(recorded.Cause)) json.WriteNumber("cause", recorded.Cause);
                    if (recorded.Node is { } node) json.WriteString("node", NameOf(node));
                    if (recorded.From is { } from) json.WriteString("from", NameOf(from));
                    if (recorded.Content is not null) json.WriteString("what", EventWords.NameOf(recorded.Content));
                });
            WriteLostPackets(recorded.Number);
            WriteKeyEvents(recorded.Number);
        }

        public void Finish()
        {
            WriteLostPackets(long.MaxValue);
            WriteKeyEvents(long.MaxValue);
            if (_heartbeatCount > 0) WriteHeartbeatCount(results.ShownRun.VirtualTime.Ticks);
        }

        /// <summary>Returns whether an event gets a line: it is no heartbeat, or has caused something else.</summary>
        private bool HasOwnLine(long number) =>
            _causeNumbers.Contains(number) || !EventWords.IsBeat(_recording.Events[(int)number - 1].Content);

        private void WriteLostPackets(long lastEventNumber)
        {
            for (; _nextLostPacket < _recording.Lost.Count
                && _recording.Lost[_nextLostPacket].Number <= lastEventNumber; _nextLostPacket++)
            {
                var packet = _recording.Lost[_nextLostPacket];
                if (EventWords.IsBeat(packet.Message)) continue;
                Write(packet.Time, "lost", json =>
                {
                    json.WriteNumber("event", packet.Number);
                    json.WriteString("node", NameOf(packet.To));
                    json.WriteString("from", NameOf(packet.From));
                    json.WriteString("what", EventWords.NameOf(packet.Message));
                    json.WriteBoolean("wasCut", packet.WasCut);
                });
            }
        }

        private void WriteKeyEvents(long lastEventNumber)
        {
            for (; _nextKeyEvent < _keyEvents.Count
                && _keyEvents[_nextKeyEvent].Number <= lastEventNumber; _nextKeyEvent++)
            {
                var keyEvent = _keyEvents[_nextKeyEvent];
                Write(keyEvent.Time, keyEvent.What.Kind, json =>
                {
                    json.WriteNumber("event", keyEvent.Number);
                    if (keyEvent.Node is { } node) json.WriteString("node", NameOf(node));
                    json.WriteString("text", keyEvent.Text);
                });
            }
        }

        /// <summary>Writes the number of heartbeats of the last second, once a new second has begun.</summary>
        private void FlushHeartbeats(long now)
        {
            var second = now / TimeSpan.TicksPerSecond;
            if (second == _currentSecond) return;
            if (_heartbeatCount > 0) WriteHeartbeatCount((_currentSecond + 1) * TimeSpan.TicksPerSecond);
            _currentSecond = second;
        }

        private void WriteHeartbeatCount(long time)
        {
            Write(time, "heartbeats", json => json.WriteNumber("count", _heartbeatCount));
            _heartbeatCount = 0;
        }

        private void Write(long time, string kind, Action<Utf8JsonWriter> writeProperties) =>
            EventLines.Write(stream, time, kind, writeProperties);

        private string NameOf(Kernel.NodeId node) => results.Scenario.Cluster.NameOf(node);

        /// <summary>
        /// Returns the numbers of the events that caused something other than a heartbeat or its timer.
        /// </summary>
        private static HashSet<long> FindCauseNumbers(Recording recording)
        {
            var causes = new HashSet<long>();
            foreach (var recorded in recording.Events)
                if (!EventWords.IsBeat(recorded.Content))
                    causes.Add(recorded.Cause);
            return causes;
        }
    }
}
